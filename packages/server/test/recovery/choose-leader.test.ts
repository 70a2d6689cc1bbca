import { EpochHistory } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type Candidate,
  chooseLeader,
  firstOffsetAtRisk,
} from "../../src/recovery/choose-leader.ts";

/** A replica in a model of a partition. Each record is represented by its leader epoch. */
interface Replica extends Candidate {
  readonly records: readonly number[];
}

function replicaOf(nodeId: number, records: readonly number[], ledEpoch?: number): Replica {
  let epochs = EpochHistory.empty;
  for (const [start, epoch] of records.entries()) epochs = epochs.assign({ epoch, start });
  if (ledEpoch !== undefined) epochs = epochs.assign({ epoch: ledEpoch, start: records.length });
  return {
    nodeId,
    condition: "intact",
    records,
    logStart: 0,
    logEnd: records.length,
    epochs,
    sizeBytes: 1,
  };
}

test("a leader that wrote nothing wins over a deposed leader that wrote later", () => {
  const deposed = replicaOf(1, [5, 6]);
  const last = replicaOf(2, [5, 5, 5], 7);
  expect(chooseLeader([deposed, last])?.leader).toBe(last);
});

test("a corrupt former leader yields to an intact replica with the same records", () => {
  const corrupt: Replica = { ...replicaOf(1, [5, 5], 7), condition: "corrupt" };
  const intact = replicaOf(2, [5, 5]);
  expect(chooseLeader([corrupt, intact])?.leader).toBe(intact);
});

test("a log that continues the last leader's log is not truncated", () => {
  const longer = replicaOf(2, [5, 5, 5]);
  expect(chooseLeader([replicaOf(1, [5], 6), longer])?.leader).toBe(longer);
});

test("a missing log still shows which replica has diverged", () => {
  const latest: Replica = { ...replicaOf(3, [5, 5, 5], 7), condition: "missing" };
  const leader = replicaOf(2, [5, 5]);
  const deposed = replicaOf(1, [5, 6, 6, 6]);
  expect(chooseLeader([deposed, leader, latest])).toEqual({ latest, leader, commonEnd: 2 });
});

test("if two suspect logs have the same end offset, the one with more bytes leads", () => {
  const repaired: Replica = { ...replicaOf(1, [5, 5]), condition: "suspect" };
  const replaced: Replica = { ...repaired, nodeId: 2, sizeBytes: 2 };
  expect(chooseLeader([repaired, replaced])?.leader).toBe(replaced);
});

const steps = fc.array(
  fc.record({
    action: fc.constantFrom("append", "replicate", "shrink", "elect", "commit"),
    nodeId: fc.integer({ min: 0, max: 2 }),
  }),
  { maxLength: 60, size: "max" },
);

test("the chosen replica has every committed record, whatever the history", () => {
  const property = fc.property(steps, (history) => {
    const partition = new Partition();
    for (const { action, nodeId } of history) {
      partition[action](nodeId);
      const { replicas, committed } = partition;
      expect(chooseLeader(replicas)?.leader?.records.slice(0, committed.length)).toEqual(committed);
    }
  });
  fc.assert(property, { numRuns: 1_000 });
});

test("whichever replica leads, exactly the records that it lacks are at risk", () => {
  const property = fc.property(steps, (history) => {
    const partition = new Partition();
    for (const { action, nodeId } of history) partition[action](nodeId);
    for (const leader of partition.replicas) {
      for (const follower of partition.replicas) {
        const firstLacking = follower.records.findIndex((each, at) => each !== leader.records[at]);
        expect(firstOffsetAtRisk(follower, leader) ?? -1).toBe(firstLacking);
      }
    }
  });
  fc.assert(property, { numRuns: 1_000 });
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
