import { crc32c, type Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import {
  buildMarkerBatch,
  iterateBatches,
  type LocatedBatch,
  readMarker,
  stampBatch,
} from "@sordini/records";
import { MemoryFiles } from "@sordini/storage-testing";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import type { CleaningOptions, PartitionLog } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  type FoundRecord,
  type Keyed,
  recordsOf,
} from "./cleaning-world.ts";
import { createLog, logId, type Opened, openOn, readAll, TestClock } from "./world.ts";

// A leader and a follower clean their logs independently, in passes that may stop early. The
// follower copies at random times, and is sometimes rebuilt. Both must always give a Kafka client
// the committed view (I31, I44), and no marker may remain in the end.

const producerId = fc.constantFrom(1, 2, 3);
const key = fc.constantFrom("a", "b", "c", "d", "e");
const records = fc.array(fc.tuple(key, fc.option(fc.constant("value"), { freq: 4 })), {
  minLength: 1,
  maxLength: 3,
});

function stepOf<const Kind extends string, Fields>(
  kind: Kind,
  weight: number,
  fields: { [Name in keyof Fields]: fc.Arbitrary<Fields[Name]> },
) {
  return { weight, arbitrary: fc.record<Fields>(fields).map((values) => ({ kind, ...values })) };
}

const step = fc.oneof(
  stepOf("append", 8, { producerId: fc.option(producerId), records }),
  stepOf("end", 8, { producerId, isCommit: fc.boolean() }),
  stepOf("clean", 6, {
    isLeader: fc.boolean(),
    mapBytesMax: fc.constantFrom(60, 100, 1 << 16),
    stepsMax: fc.oneof(fc.nat(12), fc.constant(1_000_000), fc.constant(1_000_000)),
  }),
  stepOf("expire", 2, {}),
  stepOf("copy", 5, { bytesMax: fc.constantFrom(1, 300, 1 << 20) }),
  stepOf("wait", 2, { ms: fc.nat(1_000) }),
  stepOf("rebuild", 1, {}),
);

test("compaction preserves the committed view on every replica", async () => {
  const steps = fc.array(step, { minLength: 1, maxLength: 80, size: "max" });
  const property = fc.property(steps, async (generated) => {
    const partition = await Partition.start();
    for (const each of generated) {
      if (each.kind === "append") partition.append(each.producerId, each.records);
      else if (each.kind === "end") partition.end(each.producerId, each.isCommit);
      else if (each.kind === "wait") partition.clock.nowMs += each.ms;
      else if (each.kind === "rebuild") partition.follower = await Replica.start(partition.clock);
      else if (each.kind === "expire") await partition.expire([partition.leader]);
      else if (each.kind === "copy") await partition.copy(each.bytesMax);
      else {
        let stepsLeft = each.stepsMax;
        const pace = () => Promise.resolve(--stepsLeft > 0);
        const replica = each.isLeader ? partition.leader : partition.follower;
        await partition.clean(replica, { mapBytesMax: each.mapBytesMax, pace });
      }
      if (each.kind === "copy" || each.kind === "clean") await expectCommittedView(partition);
    }
    await expectAllMarkersToExpire(partition);
  });
  await fc.assert(property, { numRuns: 25 * inject("runsFactor") });
});

/** A log with the transaction state that a broker derives from the batches that it appends. */
class Replica {
  readonly #world: Opened;
  readonly log: PartitionLog;
  /** The first offset of each producer's open transaction. */
  readonly #open = new Map<number, Offset>();
  #aborted: AbortedTransaction[] = [];

  constructor(world: Opened, log: PartitionLog) {
    this.#world = world;
    this.log = log;
  }

  static async start(clock: TestClock): Promise<Replica> {
    const world = await openOn(new MemoryFiles(), { clock });
    const log = await createLog(world, logId(0), { compaction, segmentBytesMax: 250 });
    return new Replica(world, log);
  }

  get lastStable(): Offset {
    return Math.min(this.log.logEnd, ...this.#open.values());
  }

  onTransactionalBatch(producer: number, baseOffset: Offset): void {
    if (!this.#open.has(producer)) this.#open.set(producer, baseOffset);
  }

  append(bytes: Uint8Array): void {
    const batch = [...iterateBatches(bytes)][0] as LocatedBatch;
    const { producerId: producer, baseOffset, nextOffset, isTransactional } = batch.header;
    this.log.append({ bytes, baseOffset: this.log.logEnd, nextOffset });
    const marker = readMarker(bytes, batch);
    const firstOffset = this.#open.get(producer);
    if (marker?.result === "abort" && firstOffset !== undefined) {
      this.#aborted.push({ producerId: producer, firstOffset, markerOffset: baseOffset });
    }
    if (marker !== null) this.#open.delete(producer);
    else if (isTransactional) this.onTransactionalBatch(producer, baseOffset);
  }

  async clean(options: Partial<CleaningOptions>): Promise<void> {
    await this.#world.directory.flush();
    const isAborted: CleaningOptions["isAborted"] = ({ producerId: producer, baseOffset }) =>
      this.#aborted.some(
        (each) =>
          each.producerId === producer &&
          each.firstOffset <= baseOffset &&
          baseOffset < each.markerOffset,
      );
    await this.log.clean(cleaningUpTo(this.lastStable, { isAborted, isForced: true, ...options }));
    this.#aborted = this.#aborted.filter(({ markerOffset }) => markerOffset >= this.log.cleanedEnd);
  }

  /** Reads as Kafka's clients do: a producer is aborted from a listed offset to its next abort. */
  async readCommitted(): Promise<FoundRecord[]> {
    const bytes = await readAll(this.log, { end: this.lastStable });
    let listed = this.#aborted;
    const abortedProducers = new Set<number>();
    return [...iterateBatches(bytes)].flatMap((batch) => {
      const { header, position } = batch;
      for (const each of listed) {
        if (each.firstOffset <= header.lastOffset) abortedProducers.add(each.producerId);
      }
      listed = listed.filter(({ firstOffset }) => firstOffset > header.lastOffset);
      if (readMarker(bytes, batch)?.result === "abort") abortedProducers.delete(header.producerId);
      if (header.isControl) return [];
      if (header.isTransactional && abortedProducers.has(header.producerId)) return [];
      return recordsOf(bytes.subarray(position, position + header.sizeBytes));
    });
  }
}

/** Two replicas, and the records that were really committed. */
class Partition {
  readonly clock: TestClock;
  readonly leader: Replica;
  follower: Replica;
  #removalEnd = 0;
  readonly committed = new Map<Offset, Keyed>();
  readonly uncommitted = new Map<number, Map<Offset, Keyed>>();

  constructor(clock: TestClock, leader: Replica, follower: Replica) {
    this.clock = clock;
    this.leader = leader;
    this.follower = follower;
  }

  static async start(): Promise<Partition> {
    const clock = new TestClock();
    return new Partition(clock, await Replica.start(clock), await Replica.start(clock));
  }

  /** Appends a batch, which is transactional unless `id` is null. */
  append(id: number | null, keyed: readonly Keyed[]): void {
    const { log } = this.leader;
    const timestamp = this.clock.nowMs;
    const baseOffset = log.logEnd;
    let target = this.committed;
    if (id === null) appendKeyed(log, keyed, { timestamp });
    else {
      const producer = { id, epoch: 0, baseSequence: 0, isTransactional: true };
      appendKeyed(log, keyed, { timestamp, producer });
      this.leader.onTransactionalBatch(id, baseOffset);
      target = this.uncommitted.get(id) ?? new Map<Offset, Keyed>();
      this.uncommitted.set(id, target);
    }
    for (const [index, record] of keyed.entries()) target.set(baseOffset + index, record);
  }

  end(id: number, isCommit: boolean): void {
    const bytes = buildMarkerBatch(
      {
        producerId: id,
        producerEpoch: 0,
        result: isCommit ? "commit" : "abort",
        coordinatorEpoch: 0,
      },
      { timestamp: this.clock.nowMs, crc32c },
    );
    stampBatch(bytes, 0, { baseOffset: this.leader.log.logEnd, leaderEpoch: 0 });
    this.leader.append(bytes);
    if (isCommit) {
      for (const [offset, record] of this.uncommitted.get(id) ?? []) {
        this.committed.set(offset, record);
      }
    }
    this.uncommitted.delete(id);
  }

  async copy(bytesMax: number): Promise<void> {
    const { log } = this.leader;
    const read = await log.read({ offset: this.follower.log.logEnd, bytesMax, end: log.logEnd });
    for (const bytes of read.recordSets) {
      for (const { position, header } of iterateBatches(bytes)) {
        this.follower.append(bytes.slice(position, position + header.sizeBytes));
      }
    }
  }

  /** Runs the passes that resolve transactions, start the markers' retention, and remove them. */
  async expire(replicas: readonly Replica[]): Promise<void> {
    for (const { log } of replicas) log.sealBelow(log.logEnd);
    for (let pass = 0; pass < 3; pass++) {
      for (const replica of replicas) await this.clean(replica);
      this.clock.nowMs += compaction.deleteRetentionMs;
    }
  }

  async clean(replica: Replica, options: Partial<CleaningOptions> = {}): Promise<void> {
    const cleanedByBoth = Math.min(this.leader.log.cleanedEnd, this.follower.log.cleanedEnd);
    this.#removalEnd = Math.max(this.#removalEnd, cleanedByBoth);
    await replica.clean({ tombstoneRemovalEnd: this.#removalEnd, ...options });
  }
}

async function expectCommittedView(partition: Partition): Promise<void> {
  const { leader, follower } = partition;
  const stable = [...partition.committed].filter(([offset]) => offset < leader.lastStable);
  for (const replica of [leader, follower]) {
    const read = (await replica.readCommitted()).map(
      ({ offset, key: name, value }) => [offset, [name, value]] as const,
    );
    expect(read).toEqual(read.map(([offset]) => [offset, partition.committed.get(offset)]));
    if (replica.log.logEnd < leader.log.logEnd) continue;
    expect(replica.lastStable).toBe(leader.lastStable);
    expect(latestOffsets(read)).toEqual(latestOffsets(stable));
  }
}

async function expectAllMarkersToExpire(partition: Partition): Promise<void> {
  const replicas = [partition.leader, partition.follower];
  for (const id of partition.uncommitted.keys()) partition.end(id, id % 2 === 0);
  while (partition.follower.log.logEnd < partition.leader.log.logEnd) await partition.copy(1 << 20);
  await partition.expire(replicas);
  await expectCommittedView(partition);
  for (const { log } of replicas) {
    const headers = Array.from(iterateBatches(await readAll(log)), ({ header }) => header);
    expect(headers.filter((each) => each.isControl || each.isTransactional)).toEqual([]);
  }
}

/** Returns the offset of each key's latest value. */
function latestOffsets(written: readonly (readonly [Offset, Keyed])[]): Map<string | null, Offset> {
  const latest = new Map<string | null, Offset>();
  for (const [offset, [name, value]] of written.toSorted(([a], [b]) => a - b)) {
    if (value === null) latest.delete(name);
    else latest.set(name, offset);
  }
  return latest;
}
