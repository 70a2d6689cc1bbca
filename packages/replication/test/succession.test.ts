import { describe, expect, test } from "vitest";
import { JoinedEpochs } from "../src/succession.ts";

function joined(leaderEpochs: readonly number[], { outOfSyncIn = -1 } = {}): JoinedEpochs {
  const epochs = new JoinedEpochs();
  for (const leaderEpoch of leaderEpochs) {
    epochs.onJoined({ leaderEpoch, leader: 1, wasInSync: leaderEpoch !== outOfSyncIn });
  }
  return epochs;
}

describe("the outcome of an epoch", () => {
  test("is known once the leadership has ended", () => {
    const epochs = joined([3, 4]);
    expect(epochs.outcomeOf(4)).toBeNull();
    epochs.onLeadershipEnded(4, { highWatermark: 7, isComplete: true });
    expect(epochs.outcomeOf(4)).toEqual({ highWatermark: 7, isComplete: true });
    expect(epochs.outcomeOf(3)).toBeNull();
  });

  test("is empty if this process has skipped the epoch", () => {
    expect(joined([3]).outcomeOf(4)).toEqual({ highWatermark: 0, isComplete: false });
  });

  test("is unknown if an earlier process may have led, or the epoch is forgotten", () => {
    expect(joined([]).outcomeOf(4)).toBeNull();
    expect(joined([5]).outcomeOf(4)).toBeNull();
    const epochs = joined([0]);
    epochs.onLeadershipEnded(0, { highWatermark: 7, isComplete: true });
    for (let leaderEpoch = 1; leaderEpoch <= 8; leaderEpoch++) {
      epochs.onJoined({ leaderEpoch, leader: 2, wasInSync: true });
    }
    expect(epochs.outcomeOf(0)).toBeNull();
  });
});

test.each([
  ["all earlier epochs, latest first", { outOfSyncIn: -1, recoveryEpoch: 0 }, [4, 2, 1]],
  ["none before the replica was out of sync", { outOfSyncIn: 2, recoveryEpoch: 0 }, [4, 2]],
  ["none before an election by logs", { outOfSyncIn: -1, recoveryEpoch: 3 }, [4]],
  ["none for the winner of such an election", { outOfSyncIn: -1, recoveryEpoch: 5 }, []],
])("a new leader's predecessors are %s", (_, { outOfSyncIn, recoveryEpoch }, expected) => {
  const epochs = joined([1, 2, 4, 5], { outOfSyncIn });
  const predecessors = epochs.predecessorsOf({ leaderEpoch: 5, recoveryEpoch });
  expect(predecessors.map(({ leaderEpoch }) => leaderEpoch)).toEqual(expected);
});
