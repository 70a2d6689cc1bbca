export type {
  CompatibilityLevel,
  CompatibilityResult,
  CompatibilitySetting,
  FoundSchema,
  Referrer,
  RegisteredSchema,
  RegistryDescription,
  RegistryMode,
  Schema,
  SchemaMetadata,
  SchemaReference,
  SchemaType,
  SchemaVersion,
  SubjectOptionChanges,
  SubjectOptions,
  SubjectVersion,
} from "@sordini/model/schemas";
export * from "./api/client.ts";
export {
  AuthenticationError,
  ConnectionError,
  type ErrorCode,
  type ItemResult,
  NonRetriableError,
  ProducerFencedError,
  RetryAfter,
  SerializationError,
  SordiniError,
  TimeoutError,
  TransactionAbortedError,
  TransactionOutcomeUnknownError,
} from "./errors.ts";
export { isFatal } from "./retries/fatal-errors.ts";
export { partitionOfKey } from "./producer/partitioner.ts";
export { planRedrive, redrive } from "./redrive/redrive.ts";
export { deadLetterOf } from "./run/dead-letters.ts";
export { bytes, json, string } from "./serdes/serializers.ts";
export type { StandardSchema } from "./types/standard-schema.ts";
export type * from "./types/acl-admin.ts";
export type * from "./types/admin.ts";
export type * from "./types/cluster-admin.ts";
export type * from "./types/topic-admin.ts";
export type * from "./types/backup-admin.ts";
/** @internal */
export type * from "./types/batch-admin.ts";
export type * from "./types/change-options.ts";
export type * from "./types/client.ts";
export type * from "./types/connection-admin.ts";
export type * from "./types/quarantine-admin.ts";
export type * from "./types/event-admin.ts";
export type * from "./types/consumer.ts";
export type * from "./types/diagnostics.ts";
export type * from "./types/group.ts";
export type * from "./types/group-admin.ts";
export type * from "./types/health-admin.ts";
export type * from "./types/move-admin.ts";
export type * from "./types/probe.ts";
export type * from "./types/producer.ts";
export type * from "./types/jobs.ts";
export type * from "./types/queue.ts";
export type * from "./types/queue-admin.ts";
export type * from "./types/quota-admin.ts";
export type * from "./types/schema-registry.ts";
export type * from "./types/redrive.ts";
export type * from "./types/security.ts";
export type { Bytes, RecordSide, Serde } from "./types/serde.ts";
/** @internal Streams prepares the serdes of the schema registry itself. */
export type {
  Decoder,
  Framer,
  SchemaId,
  SerdeContext,
  SerdeHeaders,
  SerdePreparation,
  SerdeRegistry,
} from "./types/serde.ts";
export type * from "./types/topic.ts";
/** @internal */
export type * from "./types/traffic-admin.ts";
export type * from "./types/transaction.ts";
export type * from "./types/transaction-admin.ts";
export type * from "./types/user-admin.ts";
