import { type ErrorName, isFailure, type Millis } from "@sordini/base";
import type { PartitionFailure, ProduceSuccess } from "@sordini/broker";
import type { RecordName } from "@sordini/toolkit/history";
import { keepsRecords } from "../cluster/shape.ts";
import { callerNamed, type Location, type PartitionName } from "./cluster-client.ts";
import { batchOf, rebuiltBatchOf } from "./load-batches.ts";
import type { LoadProducerOptions } from "./load-producer.ts";
import { LoadLoop } from "./load-loop.ts";

/** The maximum number of batches per producer id. */
const batchesMax = 40;
/** Replaces `batchesMax` when the producer state has a small bound, so that runs reach it. */
const shortLivedBatchesMax = 4;
/** The possible pauses before a retry. */
const retryMs = [1, 20, 200];
/** The possible timeouts of a Produce request. */
const waitMs = [50, 300, 900];
/** The possible ages of timestamps: current, about a day old, or in the future. */
const agesMs: readonly Millis[] = [0, 0, 100_000_000, -1_800_000];
const sequenceEnd = 2 ** 31;
/** The errors that a producer must never receive if it sends its batches in order. */
const refusals: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "INVALID_PRODUCER_EPOCH",
  "DUPLICATE_SEQUENCE_NUMBER",
]);
/** The errors that reject the records themselves, so that a retry is pointless. */
const recordErrors: ReadonlySet<ErrorName> = new Set(["MESSAGE_TOO_LARGE", "INVALID_TIMESTAMP"]);

/** The probability of resending an acknowledged batch, as a slow network might. */
const resendProbability = 0.3;
/** The fraction of those repeated batches that are built again with other timestamps. */
const rebuiltProbability = 0.3;
/** The probability of bumping the epoch and restarting the sequence before a batch. */
const nextEpochProbability = 0.1;
/** The probability that a producer ends by reusing its last sequence numbers for other records. */
const reuseProbability = 0.2;
/** The probability that an erratic client first sends a batch far too early or very late. */
const erraticProbability = 0.25;
/** This exceeds what one producer id ever sends, so the gap remains however late a batch is. */
const sequenceGap = 10_000;
/** The number of recent batches per producer that a partition deduplicates (I27). */
const rememberedMax = 5;

interface Batch {
  readonly names: readonly RecordName[];
  readonly bytes: Uint8Array;
}

interface StoredBatch extends Batch {
  /** The same records with other timestamps, as sarama sends them in a retry. */
  readonly rebuilt: Uint8Array;
  readonly baseOffset: number;
}

/**
 * Retries each batch until it gets a response, as idempotent producers do. Under any fault, each
 * record must be stored once and in order (I27).
 */
export class IdempotentProducer extends LoadLoop {
  readonly #options: LoadProducerOptions;
  #ids = 0;
  /** For each finished producer id, a function that resends one of its batches. */
  readonly #lateRetries: (() => Promise<void>)[] = [];

  constructor(options: LoadProducerOptions) {
    super();
    this.#options = options;
  }

  protected override async next(): Promise<void> {
    const { client, partitions } = this.#options;
    await client.process.sleep(client.chance.within(1, 50));
    const known = partitions();
    if (known.length > 0 && !this.isStopped) await this.#write(client.chance.pick(known));
  }

  /** Writes batches with a new producer id. Stops early if the topic is deleted. */
  async #write(partition: PartitionName): Promise<void> {
    const { client, recorder, thinkMs, recordsPerBatchMax } = this.#options;
    const { chance, process } = client;
    const location = await this.#locate(partition);
    if (location === null) return;
    const { topicId } = location;
    const number = recorder.newProducer();
    const ageMs = chance.pick(agesMs);
    const producer = { id: process.nodeId * 1_000 + this.#ids++, epoch: 0 };
    let late: StoredBatch | null = null;
    // An unknown producer may start at any sequence. Some start just before the wraparound.
    let baseSequence = chance.pick([0, 0, sequenceEnd - 5]);
    const stored: StoredBatch[] = [];
    const lifetime =
      client.cluster.shape.producerEntriesMax > 0 ? shortLivedBatchesMax : batchesMax;
    for (let left = chance.between(1, lifetime); left > 0 && !this.isStopped; left--) {
      const count = chance.between(1, recordsPerBatchMax);
      if (stored.length > 0 && chance.isHit(nextEpochProbability)) {
        late = stored.at(-1) ?? null;
        stored.length = 0;
        producer.epoch++;
        baseSequence = 0;
      }
      const names = Array.from({ length: count }, () => recorder.sent(number));
      const startMs = process.wallMs() - ageMs;
      const bytes = batchOf(names, { startMs, producer: { ...producer, baseSequence } });
      recorder.pending += 1;
      if (stored.length > 0 && this.#isErratic()) {
        const ahead = { ...producer, baseSequence: (baseSequence + sequenceGap) % sequenceEnd };
        await this.#sendOutOfOrder([recorder.sent(number)], ahead, { partition, topicId });
      }
      if (this.#lateRetries.length > 0 && this.#isErratic()) await chance.pick(this.#lateRetries)();
      const baseOffset = await this.#deliver({ names, bytes }, partition, topicId);
      if (baseOffset !== null) {
        if (late !== null) await this.#sendLate(late, partition, topicId);
        late = null;
        const rebuilt = rebuiltBatchOf(names, { startMs, producer: { ...producer, baseSequence } });
        stored.push({ names, bytes, rebuilt, baseOffset });
        if (chance.isHit(resendProbability)) await this.#resend(stored, partition, topicId);
      }
      recorder.pending -= 1;
      if (baseOffset === null) return;
      baseSequence = (baseSequence + count) % sequenceEnd;
      await process.sleep(chance.within(0, thinkMs));
    }
    const last = stored.at(-1);
    if (last === undefined) return;
    this.#lateRetries.push(() => this.#resend(stored, partition, topicId));
    if (!chance.isHit(reuseProbability)) return;
    // A broker cannot compare the content of batches that it has recompressed.
    if (!["producer", "uncompressed"].includes(client.cluster.shape.compression)) return;
    const names = last.names.map(() => recorder.sent(number));
    baseSequence = (baseSequence - names.length + sequenceEnd) % sequenceEnd;
    await this.#sendOutOfOrder(names, { ...producer, baseSequence }, { partition, topicId });
  }

  #isErratic(): boolean {
    const { cluster, chance } = this.#options.client;
    return cluster.shape.erratic && chance.isHit(erraticProbability);
  }

  /**
   * Sends a batch that skips ahead in the sequence, or that reuses a sequence for other records.
   * The broker may reject it, but must neither store it out of order nor acknowledge it as a
   * duplicate.
   */
  async #sendOutOfOrder(
    names: readonly RecordName[],
    producer: { readonly id: number; readonly epoch: number; readonly baseSequence: number },
    { partition, topicId }: { readonly partition: PartitionName; readonly topicId: string },
  ): Promise<void> {
    const { recorder } = this.#options;
    const bytes = batchOf(names, { producer });
    const location = await this.#locate(partition);
    const topicExists = location?.topicId === topicId;
    const result = topicExists ? await this.#send(bytes, location) : null;
    const number = recorder.partition(topicId, partition.partition);
    for (const [i, name] of names.entries()) {
      if (result === null) recorder.recordFailed(name, "no response");
      else if (isFailure<ProduceSuccess>(result)) recorder.recordFailed(name, result.error);
      else recorder.recordAcknowledged(name, number, result.baseOffset + i);
    }
  }

  /** Retries a batch and returns its offset, or null if the producer gave up. */
  async #deliver(batch: Batch, partition: PartitionName, topicId: string): Promise<number | null> {
    const { client, recorder } = this.#options;
    let reason = "the run is over";
    while (!this.isStopped) {
      const location = await this.#locate(partition);
      const isGone =
        location === null ? !this.#topicExists(partition) : location.topicId !== topicId;
      if (isGone) {
        reason = "its topic was deleted";
        break;
      }
      const result = location === null ? null : await this.#send(batch.bytes, location);
      if (result !== null && !isFailure<ProduceSuccess>(result)) {
        const number = recorder.partition(topicId, partition.partition);
        for (const [i, name] of batch.names.entries()) {
          recorder.recordAcknowledged(name, number, result.baseOffset + i);
        }
        return result.baseOffset;
      }
      if (result !== null && recordErrors.has(result.error)) {
        reason = result.error;
        break;
      }
      if (result !== null && refusals.has(result.error)) {
        const [first = 0] = batch.names;
        recorder.recordRefused(
          first,
          recorder.partition(topicId, partition.partition),
          result.message,
        );
        reason = result.error;
        break;
      }
      client.invalidateMetadata(partition.topic);
      await client.process.sleep(client.chance.pick(retryMs));
    }
    for (const name of batch.names) recorder.recordFailed(name, reason);
    return null;
  }

  /** Resends an acknowledged batch. Any leader must respond with the same offset. */
  async #resend(
    stored: readonly StoredBatch[],
    partition: PartitionName,
    topicId: string,
  ): Promise<void> {
    const { client, recorder } = this.#options;
    const location = await this.#locate(partition);
    if (location?.topicId !== topicId) return;
    const { names, bytes, rebuilt, baseOffset } = client.chance.pick(stored.slice(-rememberedMax));
    // A rebuilt batch is compared with the stored records, so those must not have been deleted.
    const isRebuilt = keepsRecords(client.cluster.shape) && client.chance.isHit(rebuiltProbability);
    const result = await this.#send(isRebuilt ? rebuilt : bytes, location);
    if (result === null) return;
    const number = recorder.partition(topicId, partition.partition);
    const [first = 0] = names;
    if (!isFailure<ProduceSuccess>(result)) {
      if (result.baseOffset !== baseOffset) {
        recorder.recordAcknowledged(first, number, result.baseOffset);
      }
    } else if (refusals.has(result.error)) recorder.recordRefused(first, number, result.message);
  }

  /** Resends a batch of an old producer epoch. It must not be stored again. */
  async #sendLate({ bytes }: Batch, partition: PartitionName, topicId: string): Promise<void> {
    const location = await this.#locate(partition);
    if (location?.topicId === topicId) await this.#send(bytes, location);
  }

  #topicExists({ topic }: PartitionName): boolean {
    return this.#options.partitions().some((known) => known.topic === topic);
  }

  async #locate(partition: PartitionName): Promise<Location | null> {
    const { client } = this.#options;
    if (client.locate(partition) === null) await client.refreshMetadata(partition.topic);
    return client.locateMonotonic(partition);
  }

  /**
   * Returns null if there is no usable response. A deposed leader may lack acknowledged batches and
   * report a sequence error, which is ignored so that the batch is retried with the new leader.
   */
  async #send(bytes: Uint8Array, to: Location): Promise<ProduceSuccess | PartitionFailure | null> {
    const { client } = this.#options;
    const { topicId, partition, leader, leaderEpoch } = to;
    const timeoutMs = client.chance.pick(waitMs);
    const result = await client.request(leader, "produce again", (broker) => {
      const batches = bytes.slice(); // The broker modifies the buffer.
      const partitions = [{ topicId, partition, leaderEpoch, batches }];
      const request = {
        caller: callerNamed(`idempotent ${client.process.nodeId}`),
        acks: -1,
        timeoutMs,
      };
      return new Promise<ProduceSuccess | PartitionFailure>((resolve) => {
        void broker.api.produce(
          { acks: request.acks, partitions, onResult: (_, response) => resolve(response) },
          request,
        );
      });
    });
    if (result.outcome !== "responded") return null;
    const { reply } = result;
    const isRefused = isFailure<ProduceSuccess>(reply) && refusals.has(reply.error);
    return isRefused && client.isReplaced(to) ? null : reply;
  }
}
