import { utf8Decode, utf8Encode } from "@sordini/base";
import {
  deadLetterHeaderLengthMax,
  deadLetterPrefix,
  jobIdHeader,
  originalTopicHeaders,
  type Recipient,
} from "@sordini/model";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { ConsumedRecord } from "../types/consumer.ts";
import type { RedriveSource } from "../types/redrive.ts";
import { deadJobOf } from "./dead-jobs.ts";

/** Where a dead letter was consumed before it failed. */
export interface Origin {
  readonly topic: string;
  readonly partition: number | undefined;
}

/** The headers that one framework adds to its dead letters. */
interface Convention {
  readonly topicHeader: string;
  readonly partitionHeader: string;
  readonly readPartition: (bytes: Uint8Array) => number | undefined;
  /** Where it records the group that has failed, and the offset at which. */
  readonly failure?: {
    readonly groupHeader: string;
    readonly offsetHeader: string;
    readonly readOffset: (bytes: Uint8Array) => number | undefined;
  };
  /** The prefixes of all headers that describe the failure. */
  readonly prefixes: readonly string[];
}

const conventions: readonly Convention[] = [
  {
    topicHeader: originalTopicHeaders.sordini,
    partitionHeader: `${deadLetterPrefix}partition`,
    readPartition: readDecimal,
    failure: {
      groupHeader: `${deadLetterPrefix}group`,
      offsetHeader: `${deadLetterPrefix}offset`,
      readOffset: readLongDecimal,
    },
    prefixes: [deadLetterPrefix],
  },
  // The dead letters that Kafka's brokers write for share groups (KIP-1191).
  {
    topicHeader: originalTopicHeaders.shareGroup,
    partitionHeader: "__dlq.errors.partition",
    readPartition: readDecimal,
    failure: {
      groupHeader: "__dlq.errors.group",
      offsetHeader: "__dlq.errors.offset",
      readOffset: readLongDecimal,
    },
    prefixes: ["__dlq.errors."],
  },
  // Kafka Connect, with errors.deadletterqueue.context.headers.enable (KIP-298).
  {
    topicHeader: originalTopicHeaders.connect,
    partitionHeader: "__connect.errors.partition",
    readPartition: readDecimal,
    prefixes: ["__connect.errors."],
  },
  // Spring's DeadLetterPublishingRecoverer.
  {
    topicHeader: originalTopicHeaders.spring,
    partitionHeader: "kafka_dlt-original-partition",
    readPartition: readInt32,
    failure: {
      groupHeader: "kafka_dlt-original-consumer-group",
      offsetHeader: "kafka_dlt-original-offset",
      readOffset: readInt64,
    },
    prefixes: ["kafka_dlt-"],
  },
  // Spring's retry topics.
  {
    topicHeader: originalTopicHeaders.springRetry,
    partitionHeader: "kafka_original-partition",
    readPartition: readInt32,
    prefixes: ["kafka_original-", "kafka_exception-", "retry_topic-"],
  },
];

const failurePrefixes = conventions.flatMap(({ prefixes }) => prefixes);

type Letter = Pick<ConsumedRecord, "topic" | "rawKey" | "rawValue" | "headers">;
export type StoredLetter = Letter & Pick<ConsumedRecord, "partition" | "offset">;

/** Returns where a dead letter is sent back to, or null if it cannot be sent. */
export function destinationOf(
  letter: Letter,
  { to, skippedTopics }: Pick<RedriveSource, "to" | "skippedTopics">,
): Origin | null {
  // A dead letter that only refers to its record is never sent as it is. See `Copies.complete`.
  if (letter.headers.has(`${deadLetterPrefix}omitted`)) return null;
  const isEmpty = letter.rawKey === null && letter.rawValue === null;
  const isFromBroker = letter.headers.has("__dlq.errors.topic");
  if (isEmpty && isFromBroker && !letter.headers.has(`${deadLetterPrefix}topic`)) return null;
  const origin = originOf(letter);
  if (origin !== null && skippedTopics?.includes(origin.topic)) return null;
  if (to === undefined || origin?.topic === to) return origin;
  return { topic: to, partition: undefined };
}

/** Returns the record that a dead letter is sent as, by default to its original topic. */
export function originalOf(letter: StoredLetter, to?: string) {
  const headers = originalHeaders(letter);
  const job = letter.headers.has(jobIdHeader) ? null : deadJobOf(letter);
  // A job keeps an id such as `0:17` only in its own topic, because another has its own `0:17`.
  if (job !== null && (to === undefined || to === job.queue.topic)) {
    headers.push([jobIdHeader, utf8Encode(job.id)]);
  }
  return {
    // A Streams app adds a key if its dead-letter topic is compacted.
    key: letter.headers.has(`${deadLetterPrefix}keyless`) ? null : letter.rawKey,
    value: letter.rawValue,
    headers,
    timestampMs: streamsTimestampOf(letter),
  };
}

/**
 * Returns the origin that a dead letter's headers name, or null if they name no valid topic other
 * than its own. An internal topic is never an origin, because a forged letter for `_schemas` could
 * delete any schema. Spring appends headers at each failure, so the first ones count.
 */
export function originOf(letter: Pick<ConsumedRecord, "topic" | "headers">): Origin | null {
  const found = findConvention(letter);
  if (found === null) return null;
  const { topic, partitionHeader, readPartition } = found;
  const [partitionBytes] = letter.headers.getAll(partitionHeader);
  return { topic, partition: partitionBytes ? readPartition(partitionBytes) : undefined };
}

/** Returns the group that has failed a record, and the record's offset, if its letter says both. */
export function recipientOf(letter: Letter): (Recipient & { readonly offset: number }) | null {
  const failure = findConvention(letter)?.failure;
  if (failure === undefined) return null;
  const [groupBytes] = letter.headers.getAll(failure.groupHeader);
  const [offsetBytes] = letter.headers.getAll(failure.offsetHeader);
  const [incarnation] = letter.headers.getAll(`${deadLetterPrefix}incarnation`);
  if (!groupBytes?.length || !offsetBytes) return null;
  const group = utf8Decode(groupBytes);
  const offset = failure.readOffset(offsetBytes);
  // A name that may have been shortened would match no group, not even its own.
  if (offset === undefined || group.length >= deadLetterHeaderLengthMax) return null;
  return { group, offset, incarnation: incarnation ? utf8Decode(incarnation) : undefined };
}

function findConvention(letter: Pick<ConsumedRecord, "topic" | "headers">) {
  for (const convention of conventions) {
    const [topicBytes] = letter.headers.getAll(convention.topicHeader);
    if (!topicBytes) continue;
    const topic = utf8Decode(topicBytes);
    const isValid = /^[\w.-]{1,249}$/.test(topic);
    if (isValid && topic !== letter.topic && !isInternalTopic(topic))
      return { ...convention, topic };
  }
  return null;
}

/** Returns the headers that the record had before it became a dead letter. */
export function originalHeaders({ headers }: Pick<ConsumedRecord, "headers">) {
  return [...headers].filter(([name]) => !isFailureHeader(name));
}

/** Returns whether a header is one that a framework adds to its dead letters. */
export function isFailureHeader(name: string): boolean {
  return failurePrefixes.some((prefix) => name.startsWith(prefix));
}

/**
 * Returns the original timestamp of a record that has failed in a Streams app, and undefined for
 * other dead letters. That timestamp can be the event time, so the current time would put the
 * record in another window, and could move the watermark past records that are yet to be written.
 */
export function streamsTimestampOf({ headers }: Pick<ConsumedRecord, "headers">) {
  const [bytes] = headers.getAll(`${deadLetterPrefix}timestamp`);
  if (!bytes || !headers.has(`${deadLetterPrefix}node`)) return undefined;
  return readLongDecimal(bytes);
}

function readLongDecimal(bytes: Uint8Array): number | undefined {
  const text = utf8Decode(bytes);
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

function readInt64(bytes: Uint8Array): number | undefined {
  if (bytes.length !== 8) return undefined;
  return Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0));
}

function readDecimal(bytes: Uint8Array): number | undefined {
  const text = utf8Decode(bytes);
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function readInt32(bytes: Uint8Array): number | undefined {
  if (bytes.length !== 4) return undefined;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}
