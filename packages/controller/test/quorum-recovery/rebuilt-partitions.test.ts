import { EpochHistory } from "@sordini/base";
import type { LogDirectory } from "@sordini/storage";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type FoundPartition, type FoundReplica, rebuildPartition } from "../../src/index.ts";

/** A replica in a model of a partition. Each record is represented by its leader epoch. */
interface Replica extends FoundReplica {
  readonly records: readonly number[];
}

function replicaOf(nodeId: number, records: readonly number[], ledEpoch?: number): Replica {
  let epochs = EpochHistory.empty;
  for (const [start, epoch] of records.entries()) epochs = epochs.assign({ epoch, start });
  if (ledEpoch !== undefined) epochs = epochs.assign({ epoch: ledEpoch, start: records.length });
  const summary = { brokerId: nodeId, logStart: 0, logEnd: records.length, epochs: epochs.entries };
  const id = { topicId: "topic", partition: 0 };
  return { ...id, ...summary, condition: "intact", records, directory: directoryWith(1) };
}

function directoryWith(sizeBytes: number): LogDirectory {
  const log = { sizeBytes, quarantineRecords: async () => "copy" };
  return { get: () => log } as unknown as LogDirectory;
}

async function leaderOf(replicas: readonly Replica[]): Promise<Replica | undefined> {
  const ignore = (): void => undefined;
  const silent = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const { best } = (await rebuildPartition(replicas, silent)) as FoundPartition;
  return replicas.find(({ brokerId }) => brokerId === best);
}

test("a leader that wrote nothing wins over a deposed leader that wrote later", async () => {
  const deposed = replicaOf(1, [5, 6]);
  const last = replicaOf(2, [5, 5, 5], 7);
  expect(await leaderOf([deposed, last])).toBe(last);
});

test("a corrupt former leader yields to an intact replica with the same records", async () => {
  const corrupt: Replica = { ...replicaOf(1, [5, 5], 7), condition: "corrupt" };
  const intact = replicaOf(2, [5, 5]);
  expect(await leaderOf([corrupt, intact])).toBe(intact);
});

test("a log that continues the last leader's log is not truncated", async () => {
  const longer = replicaOf(2, [5, 5, 5]);
  expect(await leaderOf([replicaOf(1, [5], 6), longer])).toBe(longer);
});

test("the last leader shows which replica has diverged, even beside a longer log", async () => {
  const longer = replicaOf(3, [1, 1]);
  expect(await leaderOf([replicaOf(1, [1], 3), replicaOf(2, [2]), longer])).toBe(longer);
});

test("a missing log still shows which replica has diverged", async () => {
  const latest: Replica = { ...replicaOf(3, [5, 5, 5], 7), condition: "missing" };
  const leader = replicaOf(2, [5, 5]);
  const deposed = replicaOf(1, [5, 6, 6, 6]);
  expect(await leaderOf([deposed, leader, latest])).toBe(leader);
});

test("if two suspect logs have the same end offset, the one with more bytes leads", async () => {
  const repaired: Replica = { ...replicaOf(1, [5, 5]), condition: "suspect" };
  const replaced: Replica = { ...repaired, brokerId: 2, directory: directoryWith(2) };
  expect(await leaderOf([repaired, replaced])).toBe(replaced);
});

const steps = fc.array(
  fc.record({
    action: fc.constantFrom("append", "replicate", "shrink", "elect", "commit"),
    nodeId: fc.integer({ min: 0, max: 2 }),
  }),
  { maxLength: 60, size: "max" },
);

test("the chosen replica has every committed record, whatever the history", async () => {
  const property = fc.property(steps, async (history) => {
    const partition = new Partition();
    for (const { action, nodeId } of history) {
      partition[action](nodeId);
      const { replicas, committed } = partition;
      expect((await leaderOf(replicas))?.records.slice(0, committed.length)).toEqual(committed);
    }
  });
  await fc.assert(property, { numRuns: 1_000 });
});

/** A model of ISR replication with clean elections. */
class Partition {
  readonly replicas = [replicaOf(0, [], 0), replicaOf(1, []), replicaOf(2, [])];
  committed: readonly number[] = [];
  readonly #isr = new Set([0, 1, 2]);
  #leader = 0;
  #epoch = 0;

  append(): void {
    const records = [...this.#recordsOf(this.#leader), this.#epoch];
    this.replicas[this.#leader] = replicaOf(this.#leader, records);
  }

  /** The follower truncates where it diverges, copies one record, and may rejoin the ISR. */
  replicate(nodeId: number): void {
    if (nodeId === this.#leader) return;
    const leaderRecords = this.#recordsOf(this.#leader);
    const records = leaderRecords.slice(0, this.#matchingCount(nodeId) + 1);
    this.replicas[nodeId] = replicaOf(nodeId, records);
    if (records.length === leaderRecords.length) this.#isr.add(nodeId);
  }

  shrink(nodeId: number): void {
    if (nodeId !== this.#leader) this.#isr.delete(nodeId);
  }

  elect(nodeId: number): void {
    if (!this.#isr.has(nodeId)) return;
    this.#leader = nodeId;
    this.replicas[nodeId] = replicaOf(nodeId, this.#recordsOf(nodeId), ++this.#epoch);
  }

  commit(): void {
    const count = Math.min(...[...this.#isr].map((nodeId) => this.#matchingCount(nodeId)));
    this.committed = this.#recordsOf(this.#leader).slice(0, count);
  }

  #matchingCount(nodeId: number): number {
    const leaderRecords = this.#recordsOf(this.#leader);
    return this.#recordsOf(nodeId).filter((epoch, at) => epoch === leaderRecords[at]).length;
  }

  #recordsOf(nodeId: number): readonly number[] {
    return (this.replicas[nodeId] as Replica).records;
  }
}
