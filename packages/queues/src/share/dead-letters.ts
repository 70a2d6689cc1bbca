import { assert, type Failure, failure, isFailure, isRetriable, type Offset } from "@sordini/base";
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
  type LetterContent,
  type LetterLog,
  type ProducerIdentity,
  recordIdOf,
} from "@sordini/model";
import { iterateRecords, recordBytesOf, type RecordView } from "@sordini/records";
import { sendIntended } from "../append-once.ts";
import { deadLetterHeadersMax } from "../limits.ts";
import type { PartitionLeaders } from "../queue-ports.ts";
import type { Delivery } from "../window/delivery.ts";
import type { LetterIntent } from "../window/letter-intent.ts";
import type { ShareWindow } from "../window/share-window.ts";
import type { RecordRange } from "../window/unfinished-ranges.ts";
import {
  type Chunk,
  type ChunkReader,
  type ChunkReaderOptions,
  isCostlyToSearch,
} from "./chunk-reader.ts";
import { type DeadLetterTopicOptions, prepareDeadLetterTopic } from "./dead-letter-topic.ts";
import { buildLetters, type DeadLetter, splitLetters } from "./letter-batches.ts";

export interface DeadLetterOptions extends ChunkReaderOptions, DeadLetterTopicOptions {
  readonly view: ClusterView;
  readonly clock: ClusterClock;
  readonly leaders: PartitionLeaders;
  readonly groupId: string;
  readonly leader: LeaderReplica;
  readonly isClosed: () => boolean;
  readonly chunkReader: ChunkReader;
  readonly window: ShareWindow;
  /** Resolves to null once the window's changes are durable. */
  readonly commit: () => Promise<Failure | null>;
  /** Returns a producer id and an epoch that no earlier batch has had. */
  readonly nextProducer: () => Promise<ProducerIdentity | Failure>;
  /**
   * Called for records whose dead letters have committed, or that no longer need one. `lostCount`
   * of them had left the log, so that their dead letters only name them.
   */
  readonly onFinished: (offsets: readonly Offset[], lostCount: number) => void;
}

interface Target {
  readonly log: LetterLog & PartitionRef;
  readonly hasCopies: boolean;
  readonly needsKeys: boolean;
  readonly batchBytesMax: number;
}

type Content = Pick<Chunk, "to" | "batches">;
type ReadOptions = DeadLetterOptions & Pick<Target, "hasCopies">;
type Death = Pick<Delivery, "deliveryCount" | "reason">;

/** Stands in for a job that has succeeded or been removed since its letter was first sent. */
const ended: Death = { deliveryCount: 1, reason: null };
export const kafkaPrefix = "__dlq.errors.";
/** Stands in for an error that exceeded the limits of the window or of its stored page. */
const unknownReason = {
  name: "Failed",
  message: "The record was rejected, or has reached the group's share.delivery.count.limit",
};

/**
 * Copies failed records to the dead-letter topic (KIP-1191) exactly once, and returns the last
 * error. A record that the topic refuses stays pending, and holds back no other. If an earlier
 * attempt has left a `LetterIntent`, this only sends that batch again (docs/design/queues.md).
 */
export async function writeDeadLetters(
  ranges: readonly RecordRange[],
  options: DeadLetterOptions,
): Promise<Failure | null> {
  const { view, groupId, window, onFinished } = options;
  if (window.jobs.letterIntent !== null) return resume(window.jobs.letterIntent, options);
  const topic = view.shareGroupSettings(groupId).deadLetterTopic;
  const refused = topic !== null && (await prepareDeadLetterTopic(topic, options));
  if (refused) return refused;
  const target = topic === null ? null : findTarget(topic, options);
  if (target !== null && isFailure<Target>(target)) return target;
  const pending = new Map<Offset, Death>();
  for (const { from, to, delivery } of ranges) {
    for (let offset = from; offset < to; offset++) pending.set(offset, delivery);
  }
  if (target === null) {
    onFinished([...pending.keys()], 0);
    return null;
  }
  let lastError: Failure | null = null;
  while (pending.size > 0 && !mustStop(lastError, options)) {
    const read = await readLetters(pending, { ...options, hasCopies: target.hasCopies });
    if (isFailure<DeadLetter[]>(read)) return read;
    const letters = read.filter(({ offset }) => window.needsDeadLetter(offset));
    lastError = (await append(letters, target, options)) ?? lastError;
  }
  return lastError;
}

/** Reads one chunk, removes its offsets from `pending`, and returns their dead letters. */
async function readLetters(
  pending: Map<Offset, Death>,
  options: ReadOptions,
): Promise<DeadLetter[] | Failure> {
  const { leader, chunkReader } = options;
  const [offset = 0] = pending.keys();
  const deleted = { to: Math.min(leader.logStart, offset + entriesPerStepMax), batches: [] };
  if (offset < deleted.to) return takeLetters(deleted, pending, options);
  const chunk = await chunkReader.read({
    offset,
    isolation: "readUncommitted",
    recordCount: 0,
    shouldExtract: isCostlyToSearch,
  });
  if (isFailure<Chunk>(chunk)) return chunk;
  const letters = takeLetters(chunk, pending, options);
  const message = `Offset ${offset} of ${leader.name} cannot be read yet`;
  return letters.length > 0 ? letters : failure("OFFSET_NOT_AVAILABLE", message);
}

/**
 * Finds the partition for the dead letters. The topic must have opted in, because the broker
 * appends to it without checking ACLs.
 */
function findTarget(name: string, { view, leader, groupId }: DeadLetterOptions): Target | Failure {
  const topic = view.topicState(name);
  if (isFailure<TopicState>(topic)) return topic;
  if (!view.topicSetting(name, "errors.deadletterqueue.group.enable")) {
    const message = `Set errors.deadletterqueue.group.enable=true on the topic ${name}`;
    return failure("INVALID_CONFIG", message);
  }
  if (topic.topicId === leader.ref.topicId) {
    return failure("INVALID_CONFIG", `The group consumes its own dead-letter topic ${name}`);
  }
  const partition = leader.ref.partition % topic.partitions.size;
  return {
    log: { topic: name, topicId: topic.topicId, partition },
    hasCopies: view.shareGroupSettings(groupId).copiesDeadLetters,
    needsKeys: view.topicSetting(name, "cleanup.policy").includes("compact"),
    batchBytesMax: view.topicSetting(name, "max.message.bytes"),
  };
}

/** Removes the offsets at the start of a chunk from `pending`, and returns their dead letters. */
function takeLetters(
  chunk: Content,
  pending: Map<Offset, Death>,
  options: ReadOptions,
): DeadLetter[] {
  const letters: DeadLetter[] = [];
  const end = chunk.batches.find(isCostlyToSearch)?.from ?? chunk.to;
  for (const { from, bytes, header } of chunk.batches) {
    if (from >= end) break;
    for (const record of iterateRecords(recordBytesOf(bytes, { position: 0, header }), header)) {
      const delivery = pending.get(record.offset);
      if (delivery === undefined) continue;
      pending.delete(record.offset);
      letters.push(deadLetterOf({ offset: record.offset, record }, delivery, options));
    }
  }
  // Compaction or retention has removed the remaining records.
  for (const [offset, delivery] of pending) {
    if (offset >= end) break;
    pending.delete(offset);
    letters.push(deadLetterOf({ offset, record: null }, delivery, options));
  }
  // Every copy of a batch must have the same order, even if compaction runs between two attempts.
  return letters.sort((a, b) => a.offset - b.offset);
}

/**
 * Builds a dead letter with Kafka's headers. If the group copies records, the dead letter also gets
 * the original key, value and headers, and the headers that `redrive` reads.
 */
function deadLetterOf(
  { offset, record }: { readonly offset: Offset; readonly record: RecordView | null },
  { deliveryCount, reason }: Death,
  { view, leader, groupId: group, hasCopies }: ReadOptions,
): DeadLetter {
  const { name: error, message } = reason ?? unknownReason;
  const attempts = String(deliveryCount);
  const origin = {
    topic: view.topicName(leader.ref.topicId) ?? "",
    partition: String(leader.ref.partition),
    offset: String(offset),
    group,
  };
  const standard = Object.entries({ ...origin, "delivery.count": attempts, message }).map(
    ([field, value]) => [kafkaPrefix + field, value] as const,
  );
  const id = recordIdOf({ topic: origin.topic, partition: leader.ref.partition, offset });
  if (!hasCopies || record === null) {
    const omitted = hasCopies ? deadLetterHeaders({ omitted: "deleted" }) : [];
    const content = { key: null, value: null, headers: [...standard, ...omitted] };
    return { offset, id, content, hasCopy: false, isRecordLost: record === null };
  }
  const own = copiedHeadersOf(record);
  const fields = { ...origin, timestamp: String(record.timestamp), attempts, error, message };
  const described = reason?.stack ? { ...fields, stack: reason.stack } : fields;
  const headers = [...(own ?? []), ...standard, ...deadLetterHeaders(described)];
  const content = { key: record.key, value: record.value, headers };
  return { offset, id, content, hasCopy: true, lacksHeaders: own === null };
}

/**
 * Returns the headers to copy into a dead letter, or null if they exceed the limits. A small
 * compressed batch can have millions of headers, and parsing them would exhaust the heap.
 */
function copiedHeadersOf(record: RecordView): LetterContent["headers"] | null {
  const count = record.readHeaderCount();
  if (count > deadLetterHeadersMax.count || record.headersSizeBytes > deadLetterHeadersMax.bytes) {
    return null;
  }
  return record
    .readHeaders()
    .filter(({ key }) => !isFailureHeader(key))
    .map(({ key, value }) => [key, value]);
}

/** Returns whether a header describes a failure, and so is not one of the record's own. */
export function isFailureHeader(key: string): boolean {
  return key.startsWith(deadLetterPrefix) || key.startsWith(kafkaPrefix);
}

/** Appends dead letters in batches, and returns the last error. */
async function append(
  letters: readonly DeadLetter[],
  target: Target,
  options: DeadLetterOptions,
): Promise<Failure | null> {
  const valid = letters.filter(({ content }) => !target.needsKeys || content.key);
  const message = `The compacted topic ${target.log.topic} refuses dead letters without a key`;
  let lastError = valid.length < letters.length ? failure("INVALID_RECORD", message) : null;
  for (const batch of splitLetters(valid, target.batchBytesMax)) {
    if (mustStop(lastError, options)) break;
    lastError = (await storeIntentAndSend(batch, target, options)) ?? lastError;
  }
  return lastError;
}

function mustStop(last: Failure | null, { window, isClosed }: DeadLetterOptions): boolean {
  return (
    isClosed() || window.jobs.letterIntent !== null || (last !== null && isRetriable(last.error))
  );
}

/**
 * Stores a `LetterIntent` for the letters, and then appends them. It does neither if the partition
 * is unavailable or the batch is too large for it.
 */
async function storeIntentAndSend(
  letters: readonly DeadLetter[],
  { log, batchBytesMax, hasCopies }: Target,
  options: DeadLetterOptions,
): Promise<Failure | null> {
  const { leaders, leader, window, nextProducer, commit } = options;
  const found = await leaders.offsetsOf(refOf(log), internalTimeoutMs);
  if (isFailure(found)) return found;
  const producer = await nextProducer();
  if (isFailure(producer)) return producer;
  const batch = await buildLetters(letters, { ...producer, batchBytesMax }, options);
  if (isFailure<Uint8Array>(batch)) return batch;
  const intent = {
    ...log,
    ...producer,
    queueTopicId: leader.ref.topicId,
    fromOffset: found.highWatermark,
    hasCopies,
    offsets: letters.map(({ offset }) => offset),
  };
  window.jobs.letterIntent = intent;
  return (await commit()) ?? send(intent, { letters, batch }, options);
}

/** Builds and sends an intent's batch again, after an error or a failover. */
async function resume(intent: LetterIntent, options: DeadLetterOptions): Promise<Failure | null> {
  const { view, leader, window } = options;
  if (
    intent.queueTopicId !== leader.ref.topicId ||
    view.topicName(intent.topicId) !== intent.topic
  ) {
    // A topic was deleted or restored. The jobs are still pending, and get new letters.
    window.jobs.letterIntent = null;
    return null;
  }
  // A job that has ended keeps its place, because any copy of the batch may be the stored one.
  const pending = new Map(intent.offsets.map((at) => [at, window.jobs.deliveryOf(at) ?? ended]));
  const letters: DeadLetter[] = [];
  while (pending.size > 0) {
    const read = await readLetters(pending, { ...options, hasCopies: intent.hasCopies });
    if (isFailure<DeadLetter[]>(read)) return read;
    letters.push(...read);
  }
  const build = (batchBytesMax: number) =>
    buildLetters(letters, { ...intent, batchBytesMax }, options);
  let batch = await build(view.topicSetting(intent.topic, "max.message.bytes"));
  // A limit that was lowered after the first attempt does not apply.
  if (isFailure<Uint8Array>(batch) && !isRetriable(batch.error)) batch = await build(Infinity);
  return isFailure<Uint8Array>(batch) ? batch : send(intent, { letters, batch }, options);
}

/** Appends an intent's batch, and then ends the intent and finishes its jobs in one step. */
async function send(
  intent: LetterIntent,
  { letters, batch }: { readonly letters: readonly DeadLetter[]; readonly batch: Uint8Array },
  { leaders, view, groupId, window, onFinished }: DeadLetterOptions,
): Promise<Failure | null> {
  const { topic, partition, fromOffset } = intent;
  assert(letters.length === intent.offsets.length, "each job of an intent must have a dead letter");
  const result = await sendIntended(leaders, { partition: refOf(intent), batch, fromOffset });
  if (isFailure(result)) {
    // Neither an invalid batch nor a topic that the group has left may hold back other letters.
    const isRefused = result.error === "MESSAGE_TOO_LARGE" || result.error === "INVALID_RECORD";
    const hasLeft = view.shareGroupSettings(groupId).deadLetterTopic !== topic;
    if (isRefused || hasLeft) window.jobs.letterIntent = null;
    return result;
  }
  window.jobs.letterIntent = null;
  // This leader has been fenced, or the coordinator has lost writes. The jobs stay pending.
  if (result.baseOffset === null) return null;
  const lost = letters.filter((each) => each.isRecordLost && window.needsDeadLetter(each.offset));
  for (const [i, { offset, hasCopy }] of letters.entries()) {
    const letter = { topic, partition, offset: result.baseOffset + i };
    window.jobs.onLetterWritten(offset, letter, { hasCopy });
  }
  onFinished(intent.offsets, lost.length);
  return null;
}

function refOf({ topicId, partition }: PartitionRef): PartitionRef {
  return { topicId, partition };
}
