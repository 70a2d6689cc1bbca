import {
  escapedBytesOf,
  type Failure,
  failure,
  isFailure,
  isRetriable,
  type Offset,
} from "@sordini/base";
import {
  type ClusterClock,
  type ClusterView,
  entriesPerStepMax,
  internalTimeoutMs,
  type LeaderReplica,
  type TopicState,
} from "@sordini/broker/feature";
import type { PartitionRef } from "@sordini/metadata";
import {
  deadLetterHeaders,
  deadLetterPrefix,
  deadLetterStackHeader,
  type LetterPosition,
} from "@sordini/model";
import {
  BatchBuilder,
  type CheckedRecords,
  iterateRecords,
  opaqueBatch,
  permissiveRecordRules,
  readBatchHeader,
  type RecordContent,
  recordBytesOf,
  type RecordView,
  withBlock,
} from "@sordini/records";
import type { Delivery, RecordRange } from "@sordini/replication";
import { deadLetterHeadersMax, shareReadBytesMin } from "../limits.ts";
import type { PartitionLeaders } from "../queue-ports.ts";
import {
  type Chunk,
  ChunkReader,
  type ChunkReaderOptions,
  isCostlyToSearch,
} from "./chunk-reader.ts";
import { type DeadLetterTopicOptions, prepareDeadLetterTopic } from "./dead-letter-topic.ts";

export interface DeadLetterOptions extends ChunkReaderOptions, DeadLetterTopicOptions {
  readonly view: ClusterView;
  readonly clock: ClusterClock;
  readonly leaders: PartitionLeaders;
  readonly groupId: string;
  readonly leader: LeaderReplica;
  readonly isClosed: () => boolean;
  /** Called for each dead letter that has committed, directly before `onFinished`. */
  readonly onWritten: (offset: Offset, letter: LetterPosition, facts: { hasCopy: boolean }) => void;
  /** Returns false for a record whose worker has reported a success in the meantime. */
  readonly isPending: (offset: Offset) => boolean;
  /**
   * Called for records whose dead letters have committed, or that no longer need one. `lostCount`
   * of them had left the log, so that their dead letters only name them.
   */
  readonly onFinished: (offsets: readonly Offset[], lostCount: number) => void;
}

interface Target {
  readonly topic: string;
  readonly partition: PartitionRef;
  readonly batchBytesMax: number;
}

type Content = Pick<Chunk, "to" | "batches">;

interface DeadLetter {
  readonly offset: Offset;
  readonly content: RecordContent;
  readonly isRecordLost?: boolean;
}

export const kafkaPrefix = "__dlq.errors.";
/** Stands in for an error that exceeded the limits of the window or of its stored page. */
const unknownReason = {
  name: "Failed",
  message: "The record was rejected, or has reached the group's share.delivery.count.limit",
};

/**
 * Copies failed records to the dead-letter topic (KIP-1191). Returns the last error, or null
 * if all are finished. A record that the topic refuses stays pending, and holds back no other.
 */
export async function writeDeadLetters(
  ranges: readonly RecordRange[],
  options: DeadLetterOptions,
): Promise<Failure | null> {
  const { view, groupId, leader, isClosed, isPending, onFinished } = options;
  const topic = view.shareGroupSettings(groupId).deadLetterTopic;
  const refused = topic !== null && (await prepareDeadLetterTopic(topic, options));
  if (refused) return refused;
  const target = topic === null ? null : findTarget(topic, options);
  if (target !== null && isFailure<Target>(target)) return target;
  const pending = new Map<Offset, Delivery>();
  for (const { from, to, delivery } of ranges) {
    for (let offset = from; offset < to; offset++) pending.set(offset, delivery);
  }
  if (target === null) {
    onFinished([...pending.keys()], 0);
    return null;
  }
  const reader = new ChunkReader(leader, options);
  let lastError: Failure | null = null;
  for (const offset of pending.keys()) {
    if (isClosed()) break;
    const deleted = { to: Math.min(leader.logStart, offset + entriesPerStepMax), batches: [] };
    const chunk =
      offset < deleted.to
        ? deleted
        : await reader.read({
            offset,
            isolation: "readUncommitted",
            recordCount: 0,
            shouldExtract: isCostlyToSearch,
          });
    if (isFailure<Content>(chunk)) return chunk;
    const letters = takeLetters(chunk, pending, options).filter((each) => isPending(each.offset));
    lastError = (await append(letters, target, options)) ?? lastError;
    if (lastError !== null && isRetriable(lastError.error)) break;
  }
  return lastError;
}

/**
 * Finds the partition for the dead letters. The topic must have opted in, because the broker
 * appends to it without checking ACLs.
 */
function findTarget(name: string, { view, leader }: DeadLetterOptions): Target | Failure {
  const topic = view.topicState(name);
  if (isFailure<TopicState>(topic)) return topic;
  if (!view.topicSetting(name, "errors.deadletterqueue.group.enable")) {
    const message = `Set errors.deadletterqueue.group.enable=true on the topic ${name}`;
    return failure("INVALID_CONFIG", message);
  }
  if (topic.topicId === leader.ref.topicId) {
    return failure("INVALID_CONFIG", `The group consumes its own dead-letter topic ${name}`);
  }
  return {
    topic: name,
    partition: { topicId: topic.topicId, partition: leader.ref.partition % topic.partitions.size },
    batchBytesMax: view.topicSetting(name, "max.message.bytes"),
  };
}

/** Removes the offsets at the start of a chunk from `pending`, and returns their dead letters. */
function takeLetters(
  chunk: Content,
  pending: Map<Offset, Delivery>,
  options: DeadLetterOptions,
): DeadLetter[] {
  const letters: DeadLetter[] = [];
  const end = chunk.batches.find(isCostlyToSearch)?.from ?? chunk.to;
  for (const { from, bytes, header } of chunk.batches) {
    if (from >= end) break;
    for (const record of iterateRecords(recordBytesOf(bytes, { position: 0, header }), header)) {
      const delivery = pending.get(record.offset);
      if (delivery === undefined) continue;
      pending.delete(record.offset);
      letters.push({
        offset: record.offset,
        content: deadLetterOf({ offset: record.offset, record }, delivery, options),
      });
    }
  }
  // Compaction or retention has removed the remaining records.
  for (const [offset, delivery] of pending) {
    if (offset >= end) break;
    pending.delete(offset);
    const content = deadLetterOf({ offset, record: null }, delivery, options);
    letters.push({ offset, content, isRecordLost: true });
  }
  return letters;
}

/**
 * Builds a dead letter with Kafka's headers. If the group copies records, the dead letter also gets
 * the original key, value and headers, and the headers that `redrive` reads.
 */
function deadLetterOf(
  { offset, record }: { readonly offset: Offset; readonly record: RecordView | null },
  { deliveryCount, reason }: Delivery,
  { view, leader, groupId: group }: DeadLetterOptions,
): RecordContent {
  const { name: error, message } = reason ?? unknownReason;
  const attempts = String(deliveryCount);
  const origin = {
    topic: view.topicName(leader.ref.topicId) ?? "",
    partition: String(leader.ref.partition),
    offset: String(offset),
    group,
  };
  const standard = Object.entries({ ...origin, "delivery.count": attempts, message }).map(
    ([field, value]) => ({ key: kafkaPrefix + field, value }),
  );
  if (!view.shareGroupSettings(group).copiesDeadLetters) return { value: null, headers: standard };
  if (record === null) {
    const omitted = { key: `${deadLetterPrefix}omitted`, value: "deleted" };
    return { value: null, headers: [...standard, omitted] };
  }
  const own = copiedHeadersOf(record);
  const fields = { ...origin, timestamp: String(record.timestamp), attempts, error, message };
  const described = reason?.stack ? { ...fields, stack: reason.stack } : fields;
  const added = deadLetterHeaders(described).map(([key, value]) => ({ key, value }));
  const topicId = { key: `${deadLetterPrefix}topic-id`, value: leader.ref.topicId };
  const headers = [...own, ...standard, ...added, topicId];
  return { key: record.key, value: record.value, headers };
}

/**
 * Returns the headers to copy into a dead letter, or only their count if they exceed the limits. A
 * small compressed batch can have millions of headers, and parsing them would exhaust the heap.
 */
function copiedHeadersOf(record: RecordView) {
  const count = record.readHeaderCount();
  if (count > deadLetterHeadersMax.count || record.headersSizeBytes > deadLetterHeadersMax.bytes) {
    return [{ key: `${deadLetterPrefix}omitted-headers`, value: String(count) }];
  }
  return record
    .readHeaders()
    .filter(({ key }) => !isFailureHeader(key))
    .map(({ key, value }) => ({ key: escapedBytesOf(key) ?? key, value }));
}

/** Returns whether a header describes a failure, and so is not one of the record's own. */
export function isFailureHeader(key: string): boolean {
  return key.startsWith(deadLetterPrefix) || key.startsWith(kafkaPrefix);
}

/** Returns the letter without its stack, or null if it has none. */
function withoutStack(letter: DeadLetter): DeadLetter | null {
  const all = letter.content.headers ?? [];
  const headers = all.filter(({ key }) => key !== deadLetterStackHeader);
  if (headers.length === all.length) return null;
  return { ...letter, content: { ...letter.content, headers } };
}

/** Appends dead letters in batches, and returns the last error. A retriable error stops it. */
async function append(
  letters: readonly DeadLetter[],
  target: Target,
  options: DeadLetterOptions,
): Promise<Failure | null> {
  const { leaders, clock, crc32c, isClosed, onFinished } = options;
  const bytesMax = Math.min(shareReadBytesMin, target.batchBytesMax);
  let lastError: Failure | null = null;
  let countMax = Infinity;
  for (let start = 0; start < letters.length && !isClosed(); ) {
    let builder = new BatchBuilder({ bytesMax });
    const appendNext = () => {
      const letter = letters[start + builder.count];
      return letter !== undefined && builder.append(letter.content, clock.wallMs());
    };
    while (builder.count < countMax && appendNext());
    if (builder.count === 0) {
      // A large record gets a batch of its own, so that only it can be refused.
      builder = new BatchBuilder({ bytesMax: Infinity });
      appendNext();
    }
    const sent = letters.slice(start, start + builder.count);
    const offsets = sent.map(({ offset }) => offset);
    const batch = await compressToFit(builder.build({ crc32c }), target, options);
    const result = isFailure<Uint8Array>(batch)
      ? batch
      : await leaders.appendForOffset(target.partition, batch, internalTimeoutMs);
    if (typeof result === "number") {
      const log = { topic: target.topic, partition: target.partition.partition };
      for (const [i, { offset, content }] of sent.entries()) {
        // Only a letter that copies its record sets a key, even if that is null.
        options.onWritten(offset, { ...log, offset: result + i }, { hasCopy: "key" in content });
      }
      onFinished(offsets, sent.filter((each) => each.isRecordLost).length);
    } else if (isRetriable(result.error)) return result;
    else if (offsets.length === 1) {
      const shorter = result.error === "MESSAGE_TOO_LARGE" && withoutStack(sent[0] as DeadLetter);
      const error = shorter ? await append([shorter], target, options) : result;
      if (error !== null && isRetriable(error.error)) return error;
      lastError = error ?? lastError;
    } else {
      // Sending the letters singly keeps one that is refused from holding back the others.
      countMax = 1;
      continue;
    }
    start += offsets.length;
  }
  return lastError;
}

/**
 * Compresses a batch that is too large for the dead-letter topic, because the original record may
 * also have fit only when compressed. It uses gzip, which every client can read.
 */
export async function compressToFit(
  bytes: Uint8Array,
  { batchBytesMax }: Pick<Target, "batchBytesMax">,
  { inspector, crc32c, leader }: Pick<DeadLetterOptions, "inspector" | "crc32c" | "leader">,
): Promise<Uint8Array | Failure> {
  if (bytes.length <= batchBytesMax) return bytes;
  const batch = { position: 0, header: readBatchHeader(bytes, 0) };
  const targetCompression = { codec: "gzip", batchBytesMax } as const;
  const query = { kind: "check", rules: permissiveRecordRules, targetCompression } as const;
  const result = await inspector.inspect(opaqueBatch(bytes, batch), query, `queues:${leader.name}`);
  if (isFailure<CheckedRecords>(result)) return result;
  return withBlock(bytes, batch, { block: result.block as Uint8Array, codec: "gzip", crc32c });
}
