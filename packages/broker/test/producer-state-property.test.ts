import { Budget, crc32c, isFailure, Prng, randomBelow, type Timers } from "@sordini/base";
import { BatchBuilder, type BatchHeader, iterateBatches, stampBatch } from "@sordini/records";
import type { ProducerCheckResult } from "@sordini/replication";
import {
  type LogConfig,
  type LogDirectory,
  openLogDirectory,
  type PartitionLog,
} from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { producerBatchOf } from "../src/replicas/producer-replay.ts";
import { ProducerStateManager } from "../src/replicas/producer-state-manager.ts";
import { TestInspector } from "./test-inspector.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

// Checks I28: after any appends, truncations, deletions and crashes, the producer state loaded from
// a snapshot and the later batches equals the state that all batches of the log would give.

const id = { topicId: "AAAAAAAAAAAAAAAAAAAAAQ", partition: 0 };
const config: LogConfig = {
  segmentBytesMax: 700,
  segmentAgeMsMax: 3_600_000,
  indexIntervalBytes: 256,
  durability: "fsync",
  retentionMs: -1,
  retentionBytes: -1,
  compaction: null,
};
/** The limits are small, so that most reads go to the disk. */
const limits = {
  tailBytesMax: 1_000,
  journalFileCount: 2,
  journalFileBytes: 16 << 10,
  reserveBytes: 1_024,
  reopenFreeBytesMin: 4_096,
};
const soon: Timers["soon"] = (callback) => void Promise.resolve().then(callback);

interface Written {
  readonly id: number;
  readonly epoch: number;
  readonly baseSequence: number;
  readonly offset: number;
}

/** One log and its producer state, across restarts. */
class LogUnderTest {
  readonly #rng: Prng;
  readonly #time = new VirtualTime();
  #files = new MemoryFiles();
  #directory: LogDirectory | undefined;
  #producers!: ProducerStateManager;
  #leaderEpoch = 0;
  /** Records below it are never truncated. */
  #highWatermark = 0;
  /** The batches in the log, each with one record. */
  #written: Written[] = [];
  snapshots = 0;
  readonly tombstoneRemovalEnd = 0;

  constructor(seed: number) {
    this.#rng = new Prng(seed);
  }

  get replica() {
    return { role: "leader", highWatermark: this.#highWatermark } as const;
  }

  onProducersLoaded(): void {}

  async open(): Promise<void> {
    const files = this.#files;
    const log = new MemoryLog();
    const inspector = new TestInspector();
    const opened = await openLogDirectory({
      ports: { files, clock: this.#time, timers: untimed, crc32c, log, inspector },
      rng: this.#rng,
      directory: "/data",
      clusterId: "WW5Yn0CuTfGkTVYnAAAAAA",
      nodeId: 1,
      events: { onProgress: () => this.#onLogProgress(files), onOffline: never },
      config,
      limits,
    });
    if (isFailure(opened)) throw new Error(opened.message);
    this.#directory = opened;
    if (this.#log === undefined) await opened.create(id, config);
    this.#producers = new ProducerStateManager(this.#log as PartitionLog, this, {
      clock: this.#time,
      timers: { soon, after: never },
      budget: { update: () => undefined },
      replays: new Budget<null>({ total: 1 }),
    });
    this.#leaderEpoch += 1; // A restarted leader always has a new epoch.
  }

  async work(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) {
      const log = this.#log as PartitionLog;
      const roll = randomBelow(this.#rng, 100);
      if (roll < 85) this.#append(log);
      else if (roll < 93) await this.#directory?.flush();
      else if (roll < 96) await this.#truncate(log);
      else if (roll < 98) await this.#delete(log);
      else await this.#producers.load({ asLeader: true });
    }
  }

  /** Simulates a kill or a power loss, and reopens the log. */
  async crash(): Promise<void> {
    const isKilled = randomBelow(this.#rng, 2) === 0;
    this.#files = isKilled ? this.#files.kill() : this.#files.losePower(this.#rng);
    await this.open();
    this.#written = this.#written.filter(({ offset }) => offset < (this.#log?.logEnd ?? 0));
  }

  /**
   * Returns the differences from the expected state. Each producer's last five batches must be
   * duplicates, even if they were deleted, and only its next sequence number may be accepted.
   */
  async differences(): Promise<string[]> {
    await this.#producers.load({ asLeader: true });
    this.snapshots += this.#files.paths().filter((path) => path.endsWith(".producers")).length;
    return [...new Set(this.#written.map((written) => written.id))].flatMap((producer) => {
      const own = this.#written.filter((written) => written.id === producer);
      const last = own.at(-1) as Written;
      const next = { ...last, baseSequence: last.baseSequence + 1 };
      const gap = { ...last, baseSequence: last.baseSequence + 2 };
      return [
        ...own.slice(-5).map((written) => this.#differs(written, `at ${written.offset}`)),
        this.#differs(next, "append"),
        this.#differs(gap, "OUT_OF_ORDER_SEQUENCE_NUMBER"),
      ].flat();
    });
  }

  #differs(written: Written, expected: string): string[] {
    const result = this.#producers.table?.check(producerBatchOf(headerOf(written)));
    if (result === undefined) return ["the producer state is not loaded"];
    const found = isFailure<ProducerCheckResult>(result)
      ? result.error
      : result.kind === "append"
        ? "append"
        : `at ${result.baseOffset}`;
    if (found === expected) return [];
    return [`${written.id}/${written.baseSequence}: ${found}, expected ${expected}`];
  }

  get #log(): PartitionLog | undefined {
    return this.#directory?.get(id);
  }

  #onLogProgress(files: MemoryFiles): void {
    const log = this.#log;
    if (files !== this.#files || log === undefined) return;
    if (randomBelow(this.#rng, 2) === 0) this.#highWatermark = log.durableEnd;
    void this.#producers.onProgress();
  }

  async #delete(log: PartitionLog): Promise<void> {
    const highWatermark = this.#highWatermark;
    const start = this.#between(log.logStart, highWatermark);
    await this.#producers.snapshotCovering(start);
    await log.raiseLogStart(start);
  }

  #append(log: PartitionLog): void {
    const producer = randomBelow(this.#rng, 4);
    const last = this.#written.findLast((written) => written.id === producer);
    const written = {
      id: producer,
      epoch: 0,
      offset: log.logEnd,
      baseSequence: (last?.baseSequence ?? -1) + 1,
    };
    const bytes = bytesOf(written);
    stampBatch(bytes, 0, { baseOffset: log.logEnd, leaderEpoch: this.#leaderEpoch });
    this.#written.push(written);
    this.#producers.appended(bytes, { position: 0, header: headerOf(written) }, log.logEnd);
    log.append({ bytes, baseOffset: log.logEnd, nextOffset: log.logEnd + 1 });
  }

  /** Truncates uncommitted records, as a follower of a new leader would. */
  async #truncate(log: PartitionLog): Promise<void> {
    await this.#directory?.flush(); // Nothing is committed during a truncation.
    const end = this.#between(this.#highWatermark, log.logEnd);
    await this.#producers.whileTruncating(() => log.truncateTo(end));
    this.#written = this.#written.filter(({ offset }) => offset < end);
    this.#leaderEpoch += 1;
  }

  #between(from: number, to: number): number {
    return from + randomBelow(this.#rng, to - from + 1);
  }
}

/** Storage stores arrivals after a delay, which never ends here. */
const untimed = { soon, after: () => ({ cancel: () => undefined }) };

function never(): never {
  throw new Error("unexpected call");
}

function bytesOf({ id: producer, epoch, baseSequence }: Omit<Written, "offset">): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ value: `${producer}/${baseSequence}` }, 1000);
  return builder.build({ crc32c, producer: { id: producer, epoch, baseSequence } });
}

function headerOf(written: Omit<Written, "offset">): BatchHeader {
  const [located] = iterateBatches(bytesOf(written));
  if (located === undefined) throw new Error("no batch");
  return located.header;
}

test("a snapshot plus the later batches equals a replay of the whole log (I28, B45)", async () => {
  let snapshots = 0;
  const property = fc.property(fc.integer({ min: 0 }), async (seed) => {
    const subject = new LogUnderTest(seed);
    await subject.open();
    for (let times = 0; times < 4; times++) {
      await subject.work(60);
      expect(await subject.differences()).toEqual([]);
      await subject.crash();
      expect(await subject.differences()).toEqual([]);
    }
    snapshots += subject.snapshots;
  });
  // The example gives the broker a reason to store the same snapshot twice.
  await fc.assert(property, { numRuns: 20 * inject("runsFactor"), examples: [[639381145]] });
  expect(snapshots).toBeGreaterThan(0);
});
