import { entriesPerRequestMax } from "@sordini/base";
import type { JobChange, JobQuery } from "@sordini/model";
import type { CallName, CallRequest } from "@sordini/model/calls";
import {
  type CompatibilityLevel,
  metadataLengthMax,
  type RegistryMode,
  type SchemaType,
} from "@sordini/model/schemas";
import * as v from "valibot";
import { eventFilterEntriesMax, groupsPerCallMax, referencesPerCallMax } from "../limits.ts";

// These schemas check only types and sizes, and drop unknown fields. The broker validates the
// values after it has checked the caller's permissions.

/** JSON can spell a lone surrogate, which would become another name when it is stored as UTF-8. */
const text = v.pipe(
  v.string(),
  v.transform((value) => value.toWellFormed()),
);
const int64 = v.pipe(v.number(), v.safeInteger());
const int32 = v.pipe(int64, v.minValue(-(2 ** 31)), v.maxValue(2 ** 31 - 1));
const count = v.optional(v.pipe(int32, v.minValue(0)));
const flag = v.optional(v.boolean(), false);
const noFields = v.object({});

/** The registry ignores malformed fields of metadata and options. */
const smallObject = v.optional(
  v.custom<object>(
    (value) =>
      typeof value === "object" &&
      value !== null &&
      hasDepthAtMost(value, 4) &&
      JSON.stringify(value).length <= metadataLengthMax,
    `it must be a JSON object of at most ${metadataLengthMax} characters and 4 levels`,
  ),
);

const version = v.union([int32, v.literal("latest")]);
const scope = { subject: v.nullable(text) };
const schemaDetails = { subject: v.optional(text), fetchMaxId: flag };
const subjectFilter = { prefix: v.optional(text), deleted: flag };
const withSchema = {
  subject: text,
  normalize: flag,
  schema: v.object({
    schemaType: choice<SchemaType>(),
    schema: text,
    references: list(v.object({ name: text, subject: text, version: int32 }), referencesPerCallMax),
    metadata: smallObject,
  }),
};
const position = v.object({ topicId: text, partition: int32, leaderEpoch: int32, offset: int64 });
const cursor = v.object({ nodeId: int32, startedAtMs: int64, sequence: int64 });
const restoredOffset = v.object({
  topicId: text,
  partition: int32,
  offset: int64,
  metadata: text,
});
const restoredShare = v.object({
  topicId: text,
  partition: int32,
  progress: v.object({
    start: int64,
    next: int64,
    counts: v.object({
      ...v.entriesFromList(["ready", "active", "retrying", "deadLettering"], int32),
      ...v.entriesFromList(["dead", "expired"], int64),
    }),
  }),
  pages: list(v.object({ index: int64, content: text }), entriesPerRequestMax),
});
const jobId = v.pipe(text, v.maxLength(512));
const recordPosition = { topic: text, partition: int32, offset: int64 };
const restoredCredential = v.object({
  ...v.entriesFromList(["mechanism", "salt", "storedKey", "serverKey"], text),
  iterations: int32,
  isSuperseded: flag,
});

/** The type makes a schema that differs from its contract a compile error. */
export const requestSchemas: {
  readonly [Name in CallName]: v.GenericSchema<unknown, CallRequest<Name>>;
} = {
  inspectCluster: v.object({ brokerId: v.nullable(int32), wholeHost: flag }),
  inspectBroker: noFields,
  describeObjectStore: v.object({ topic: v.nullable(text) }),
  describeHistory: v.object({
    of: choice<"traffic" | "lag">(),
    topic: v.optional(text),
    group: v.optional(text),
  }),
  describeTraffic: v.object({ includeTopics: flag }),
  describeBacklogs: v.object({ positions: list(position, entriesPerRequestMax) }),
  describeGroupProgress: v.object({ groupIds: list(text, groupsPerCallMax) }),
  listEvents: v.object({
    nodeIds: list(int32, eventFilterEntriesMax),
    after: list(cursor, eventFilterEntriesMax),
    types: list(text, eventFilterEntriesMax),
    sinceMs: int64,
    topic: v.optional(text),
    group: v.optional(text),
  }),
  listConnections: v.object({ plaintextOnly: flag }),
  listNodeVersions: noFields,
  listQuarantine: v.object({ nodeIds: list(int32, eventFilterEntriesMax) }),
  deleteQuarantined: v.object({ nodeId: int32, path: v.pipe(text, v.maxLength(4096)) }),
  checkAcl: v.object({
    principal: v.nullable(text),
    host: v.nullable(text),
    operation: text,
    resourceType: text,
    resourceName: text,
  }),
  alterReplicationFactor: v.object({ topic: text, replicationFactor: int32, validateOnly: flag }),
  describeMoves: noFields,
  planBalance: v.object({ drain: list(int32, entriesPerRequestMax) }),
  abortTransaction: v.object({ transactionalId: text }),
  adoptObjectStore: v.object({}),
  forgetObjectStore: v.object({ url: text, loseTieredRecords: v.boolean() }),
  createBackup: v.object({ reupload: v.optional(text) }),
  listJobs: v.object({
    groupId: text,
    topic: text,
    state: choice<JobQuery["state"]>(),
    limit: int32,
    cursor: v.nullable(jobId),
    id: v.nullable(jobId),
  }),
  changeJob: v.object({
    groupId: text,
    topic: text,
    action: choice<JobChange["action"]>(),
    id: jobId,
    topicId: v.nullish(text),
  }),
  listHandledJobs: v.object({
    groupId: text,
    topic: text,
    partition: int32,
    letter: v.object(recordPosition),
  }),
  describeTopicQueues: v.object({ topic: text }),
  findDeadLetterPrefix: v.object({}),
  listBackups: v.object({ limit: int32 }),
  restoreGroup: v.object({
    groupId: text,
    offsets: list(restoredOffset, entriesPerRequestMax),
    shares: list(restoredShare, 100),
    onlyIfSubscribed: v.optional(v.boolean(), false),
  }),
  restoreUser: v.object({ user: text, credentials: list(restoredCredential, 2) }),
  setBalancing: v.object({ enabled: v.boolean() }),
  setBrokerMode: v.object({ brokerId: int32, mode: text, validateOnly: flag }),

  findSchemaRegistry: noFields,
  describeSchemaRegistry: noFields,
  takeOverSchemaRegistry: noFields,
  registerSchema: v.object({ ...withSchema, id: v.optional(int32), version: v.optional(int32) }),
  lookUpSchema: v.object({ ...withSchema, deleted: flag }),
  checkSchemaCompatibility: v.object({ ...withSchema, version: v.optional(version) }),
  getSchema: v.union([
    v.object({ id: int32, ...schemaDetails }),
    v.object({ guid: text, ...schemaDetails }),
  ]),
  getSchemaVersion: v.object({ subject: text, version, deleted: flag }),
  listSubjects: v.object(subjectFilter),
  listSchemaVersions: v.object({ subject: text, deleted: flag }),
  listSchemas: v.object({ ...subjectFilter, latestOnly: flag, offset: count, limit: count }),
  listSchemaUses: v.object({ id: int32, deleted: flag }),
  listSchemaReferrers: v.object({ subject: text, version, deleted: flag }),
  deleteSubject: v.object({ subject: text, permanent: flag }),
  deleteSchemaVersion: v.object({ subject: text, version: int32, permanent: flag }),
  getCompatibility: v.object({ ...scope, defaultToGlobal: flag }),
  setCompatibility: v.object({
    ...scope,
    level: v.nullish(choice<CompatibilityLevel>()),
    options: smallObject,
  }),
  clearCompatibility: v.object(scope),
  getRegistryMode: v.object({ ...scope, defaultToGlobal: flag }),
  setRegistryMode: v.object({ ...scope, mode: choice<RegistryMode>(), force: flag }),
  clearRegistryMode: v.object(scope),
};

function list<Item>(item: v.GenericSchema<unknown, Item>, lengthMax: number) {
  return v.pipe(v.array(item), v.maxLength(lengthMax, `it may have at most ${lengthMax} entries`));
}

/** Accepts any string, because the registry has its own error for each kind of wrong choice. */
function choice<Choice extends string>(): v.GenericSchema<unknown, Choice> {
  return v.pipe(
    text,
    v.transform((value) => value as Choice),
  );
}

function hasDepthAtMost(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  return depth > 0 && Object.values(value).every((item) => hasDepthAtMost(item, depth - 1));
}
