// These functions convert the errors that stop an instance into ones that say what to do.

import { quoted } from "@sordini/base";
import { SordiniError, type Topic, TransactionAbortedError } from "@sordini/client";
import type { OriginId } from "../contracts/task.ts";
import { RecordFailedError, StreamsError } from "../errors.ts";
import { isMissingTopic, topicNameOf } from "../topics.ts";

export interface RefusedRecord {
  readonly topic: Topic;
  readonly origin: OriginId;
  /** The partition of the task that has written the record. */
  readonly partition: number;
}

/** Returns the reason of an abort, and any other error unchanged. */
export function causeOf(error: unknown): unknown {
  return error instanceof TransactionAbortedError ? (error.cause ?? error) : error;
}

/** Explains why a transaction can never commit. `refused` is the first record that failed. */
export function refusedError(cause: unknown, refused: RefusedRecord | null): unknown {
  if (refused === null || !(cause instanceof SordiniError)) return cause;
  const topic = topicNameOf(refused.topic);
  // Records are also discarded when something else has failed, such as the commit of the offsets.
  if (cause.topic !== topic && cause.code !== "INVALID_TIMESTAMP") return cause;
  const subject = `Cannot write ${describeOrigin(refused)} to topic "${topic}"`;
  if (isMissingTopic(cause)) {
    const advice = "Create it again or, if it is an internal topic, run `sordini streams reset`.";
    const message = `${subject}, because the topic no longer exists. ${advice}`;
    return new StreamsError("MISSING_TOPIC", message, { cause });
  }
  const message = `${subject}: ${cause.message}`;
  if (!recordErrors.has(cause.code)) return new SordiniError(cause.code, message, { topic, cause });
  const { origin, partition } = refused;
  const { topic: source = null, offset = null } = origin.kind === "record" ? origin : {};
  return new RecordFailedError(message, { topic: source, partition, offset, cause });
}

/** Whether a record was refused for its own content, so that other records can still be written. */
export function isRecordError(error: unknown): error is SordiniError {
  return error instanceof SordiniError && recordErrors.has(error.code);
}

const recordErrors: ReadonlySet<string> = new Set([
  "MESSAGE_TOO_LARGE",
  "RECORD_LIST_TOO_LARGE",
  "INVALID_RECORD",
  "INVALID_TIMESTAMP",
]);

function describeOrigin({ origin, partition }: RefusedRecord): string {
  if (origin.kind === "entry") {
    return `the record for entry ${quoted(origin.key)} of store "${origin.store}"`;
  }
  return `the result of offset ${origin.offset} of ${origin.topic}-${partition}`;
}

/** Explains an error that has ended the consumer's loop. */
export function consumerError(app: string, cause: unknown): unknown {
  if (!(cause instanceof SordiniError)) return cause;
  if (cause.code === "UNSUPPORTED_ASSIGNOR") {
    return new SordiniError(
      cause.code,
      `App "${app}" needs the "range" assignor on Kafka. Add it to the brokers' ` +
        `group.consumer.assignors. ${cause.message}`,
      { cause },
    );
  }
  return cause;
}

export function missingOffsetsError(app: string, partitions: readonly string[]): StreamsError {
  return new StreamsError(
    "MISSING_OFFSETS",
    `App "${app}" has lost its committed offsets for ${partitions.join(", ")}, so it cannot tell ` +
      "which records it has processed. The offsets have expired (offsets.retention.minutes), or " +
      "the group or the topic was deleted. Start over with `sordini streams reset`, or keep the " +
      "state and set the offsets with `sordini group reset`.",
  );
}

export function lostRecordsError(cause: SordiniError, offset: number): SordiniError {
  const { topic, partition } = cause;
  return new SordiniError(
    cause.code,
    `The repartition topic "${topic}" no longer has offset ${offset} of partition ${partition}, ` +
      "so records were lost before they were processed. Only the app may delete its records. " +
      "Run `sordini streams reset` to compute the results again.",
    { topic, partition, cause },
  );
}
