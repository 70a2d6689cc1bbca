import { type ErrorName, isFailure, type Millis } from "@sordini/base";
import type { PartitionFailure, ProduceSuccess } from "@sordini/broker";
import type { RecordName } from "../checkers/history.ts";
import { keepsRecords } from "../cluster/shape.ts";
import { callerNamed, type Location, type PartitionName } from "./cluster-client.ts";
import { batchOf, rebuiltBatchOf } from "./load-batches.ts";
import type { LoadProducerOptions } from "./load-producer.ts";
import { LoadLoop } from "./load-loop.ts";

/** Of the batches of one producer id to one partition: then another id begins. */
const batchesMax = 40;
/** Replaces `batchesMax` when the producer state has a small bound, so that runs reach it. */
const shortLivedBatchesMax = 4;
/** A pause before a batch is sent again. */
const retryMs = [1, 20, 200];
/** How long a leader may wait before it answers. */
const waitMs = [50, 300, 900];
/** What a producer's events are dated, before now: a day old, in the future, or new. */
const agesMs: readonly Millis[] = [0, 0, 100_000_000, -1_800_000];
const sequenceEnd = 2 ** 31;
/** What no producer is told that sends one batch after the other. */
const refusals: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "INVALID_PRODUCER_EPOCH",
  "DUPLICATE_SEQUENCE_NUMBER",
]);
/** What is wrong with the records: no other answer will come. */
const recordErrors: ReadonlySet<ErrorName> = new Set(["MESSAGE_TOO_LARGE", "INVALID_TIMESTAMP"]);

/** Of answers after which their batch comes again, as over a network that was slow. */
const againProbability = 0.3;
/** The share of those repeated batches that are built again with other timestamps. */
const rebuiltProbability = 0.3;
/** Of batches before which a producer begins its sequence anew, in its next epoch. */
const nextEpochProbability = 0.1;
/** Of producer ids that give the place of their last batch to other records in the end. */
const reuseProbability = 0.2;
/** Of batches before which an erratic client sends one that comes too early, or very late. */
const erraticProbability = 0.25;
/** More than one producer id ever sends: however long a batch is on its way, the gap stays. */
const sequenceGap = 10_000;
/** Batches of which a partition knows that it has them (I27). */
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
 * Sends each batch again and again until it has an answer, as idempotent producers do: whatever
 * happens on the way, each record stands there once, and in its order (I27).
 */
export class IdempotentProducer extends LoadLoop {
  readonly #options: LoadProducerOptions;
  #ids = 0;
  /** Sends a batch again, for each producer id that is done. */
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

  /** Batches under one producer id, as long as the partition is the one that it was. */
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
    // A producer that nobody knows may begin anywhere: here sometimes short of the last sequence.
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
        await this.#sendOutOfTurn([recorder.sent(number)], ahead, { partition, topicId });
      }
      if (this.#lateRetries.length > 0 && this.#isErratic()) await chance.pick(this.#lateRetries)();
      const baseOffset = await this.#deliver({ names, bytes }, partition, topicId);
      if (baseOffset !== null) {
        if (late !== null) await this.#sendLate(late, partition, topicId);
        late = null;
        const rebuilt = rebuiltBatchOf(names, { startMs, producer: { ...producer, baseSequence } });
        stored.push({ names, bytes, rebuilt, baseOffset });
        if (chance.isHit(againProbability)) await this.#again(stored, partition, topicId);
      }
      recorder.pending -= 1;
      if (baseOffset === null) return;
      baseSequence = (baseSequence + count) % sequenceEnd;
      await process.sleep(chance.within(0, thinkMs));
    }
    const last = stored.at(-1);
    if (last === undefined) return;
    this.#lateRetries.push(() => this.#again(stored, partition, topicId));
    if (!chance.isHit(reuseProbability)) return;
    // Records that the broker packs anew cannot be told from others.
    if (!["producer", "uncompressed"].includes(client.cluster.shape.compression)) return;
    const names = last.names.map(() => recorder.sent(number));
    baseSequence = (baseSequence - names.length + sequenceEnd) % sequenceEnd;
    await this.#sendOutOfTurn(names, { ...producer, baseSequence }, { partition, topicId });
  }

  #isErratic(): boolean {
    const { cluster, chance } = this.#options.client;
    return cluster.shape.erratic && chance.isHit(erraticProbability);
  }

  /**
   * A batch may overtake others; and a client may not know that its last batch is stored, and give
   * its place in the sequence to other records. They may be refused, but not stored out of order,
   * nor answered as if they were there.
   */
  async #sendOutOfTurn(
    names: readonly RecordName[],
    producer: { readonly id: number; readonly epoch: number; readonly baseSequence: number },
    { partition, topicId }: { readonly partition: PartitionName; readonly topicId: string },
  ): Promise<void> {
    const { recorder } = this.#options;
    const bytes = batchOf(names, { producer });
    const location = await this.#locate(partition);
    const isThere = location?.topicId === topicId;
    const result = isThere ? await this.#send(bytes, location) : null;
    const number = recorder.partition(topicId, partition.partition);
    for (const [i, name] of names.entries()) {
      if (result === null) recorder.hasFailed(name, "no answer");
      else if (isFailure<ProduceSuccess>(result)) recorder.hasFailed(name, result.error);
      else recorder.isAcknowledged(name, number, result.baseOffset + i);
    }
  }

  /**
   * Its offset. Null: nobody knows whether it is there, and nobody will ask any more.
   */
  async #deliver(batch: Batch, partition: PartitionName, topicId: string): Promise<number | null> {
    const { client, recorder } = this.#options;
    let why = "the run is over";
    while (!this.isStopped) {
      const location = await this.#locate(partition);
      const isGone = location === null ? !this.#isThere(partition) : location.topicId !== topicId;
      if (isGone) {
        why = "its topic was deleted";
        break;
      }
      const result = location === null ? null : await this.#send(batch.bytes, location);
      if (result !== null && !isFailure<ProduceSuccess>(result)) {
        const number = recorder.partition(topicId, partition.partition);
        for (const [i, name] of batch.names.entries()) {
          recorder.isAcknowledged(name, number, result.baseOffset + i);
        }
        return result.baseOffset;
      }
      if (result !== null && recordErrors.has(result.error)) {
        why = result.error;
        break;
      }
      if (result !== null && refusals.has(result.error)) {
        const [first = 0] = batch.names;
        recorder.wasRefused(
          first,
          recorder.partition(topicId, partition.partition),
          result.message,
        );
        why = result.error;
        break;
      }
      client.forget(partition.topic);
      await client.process.sleep(client.chance.pick(retryMs));
    }
    for (const name of batch.names) recorder.hasFailed(name, why);
    return null;
  }

  /** One that was answered comes again: the answer must be the same, whoever leads by now. */
  async #again(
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
        recorder.isAcknowledged(first, number, result.baseOffset);
      }
    } else if (refusals.has(result.error)) recorder.wasRefused(first, number, result.message);
  }

  /** A copy from an epoch that is over: whatever is answered, it must not be stored again. */
  async #sendLate({ bytes }: Batch, partition: PartitionName, topicId: string): Promise<void> {
    const location = await this.#locate(partition);
    if (location?.topicId === topicId) await this.#send(bytes, location);
  }

  #isThere({ topic }: PartitionName): boolean {
    return this.#options.partitions().some((known) => known.topic === topic);
  }

  async #locate(partition: PartitionName): Promise<Location | null> {
    const { client } = this.#options;
    if (client.locate(partition) === null) await client.learn(partition.topic);
    return client.locateOnward(partition);
  }

  /**
   * Null: no answer, or none that counts. A leader that was replaced lacks what was acknowledged
   * since, and refuses what follows on that; whoever leads now is asked the same again.
   */
  async #send(bytes: Uint8Array, to: Location): Promise<ProduceSuccess | PartitionFailure | null> {
    const { client } = this.#options;
    const { topicId, partition, leader, leaderEpoch } = to;
    const timeoutMs = client.chance.pick(waitMs);
    const result = await client.ask(leader, "produce again", (broker) => {
      const batches = bytes.slice(); // the broker writes into what it is given
      const partitions = [{ topicId, partition, leaderEpoch, batches }];
      const request = {
        caller: callerNamed(`idempotent ${client.process.nodeId}`),
        acks: -1,
        timeoutMs,
      };
      return new Promise<ProduceSuccess | PartitionFailure>((resolve) => {
        broker.produce({ ...request, partitions }, (_, answer) => resolve(answer));
      });
    });
    if (result.outcome !== "answered") return null;
    const { reply } = result;
    const isRefused = isFailure<ProduceSuccess>(reply) && refusals.has(reply.error);
    return isRefused && client.isReplaced(to) ? null : reply;
  }
}
