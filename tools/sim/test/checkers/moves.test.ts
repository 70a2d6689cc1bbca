import type { PartitionState } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { checkReplicaChange } from "../../src/checkers/moves/replica-changes.ts";

const topicId = "AAAAAAAAAAAAAAAAAAAAAQ";

/** A partition that is moving from brokers 1, 2 and 3 to brokers 2, 3 and 4. */
const was: PartitionState = {
  topicId,
  partition: 0,
  replicas: [2, 3, 4, 1],
  reassignment: { adding: [4], removing: [1], original: [1, 2, 3] },
  isr: [1, 2, 3],
  leader: 2,
  leaderEpoch: 4,
  partitionEpoch: 7,
};

/** Checks the step to a state without a move, in which the other replicas were removed. */
function endMove(change: Pick<PartitionState, "replicas" | "isr"> & Partial<PartitionState>) {
  const { replicas, leaderEpoch = 5 } = change;
  const removed = was.replicas.filter((id) => !replicas.includes(id));
  const removals = removed.map((brokerId) => ({ brokerId, leaderEpoch }));
  const fields = { topicId, partition: 0, leader: 2, leaderEpoch, partitionEpoch: 8, removals };
  return () => checkReplicaChange({ name: "orders-0", was, now: { ...fields, ...change } }, 2);
}

describe("the checker of replica changes", () => {
  test("accepts a completion without a dead replica that stays, and a cancellation", () => {
    expect(endMove({ replicas: [2, 3, 4], isr: [2, 4] })).not.toThrow();
    expect(endMove({ replicas: [1, 2, 3], isr: [1, 2, 3] })).not.toThrow();
  });

  test("rejects a completion before the new replica is in sync", () => {
    expect(endMove({ replicas: [2, 3, 4], isr: [2, 3] })).toThrow(/^I58: .*4 is not in sync/);
  });

  test("rejects a completion below min.insync.replicas or without a leader", () => {
    expect(endMove({ replicas: [2, 3, 4], isr: [4], leader: 4 })).toThrow(/^I58: .*needs 2/);
    expect(endMove({ replicas: [2, 3, 4], isr: [2, 4], leader: -1 })).toThrow(/^I58: .*no leader/);
  });

  test("rejects a removal that is not recorded with a new leader epoch", () => {
    const completed = { replicas: [2, 3, 4], isr: [2, 3, 4] };
    expect(endMove({ ...completed, leaderEpoch: 4 })).toThrow(/^I59: /);
    expect(endMove({ ...completed, removals: [] })).toThrow(/^I59: /);
  });
});
