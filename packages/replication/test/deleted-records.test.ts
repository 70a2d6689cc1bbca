import { EpochHistory } from "@sordini/base";
import { expect, test } from "vitest";
import { attachResponseArrived, beginAttach, newFollower } from "../src/follower.ts";

// After a recovery, a follower outside the ISR has deleted offsets 0 to 5, and still has 6 and 7.
test.each([
  ["keeps its log start if the leader has its last deleted record", [5, 6], { to: 6 }],
  ["starts again if the leader lacks its last deleted record", [5, 5], { at: 0 }],
  ["starts again if it never had the record before its log start", [6, 6], { at: 0 }],
] as const)("a follower %s (I15, I27)", (_, [historyStart, leaderEnd], action) => {
  const epochs = new EpochHistory([{ epoch: 0, start: historyStart }]);
  const log = { logStart: 6, logEnd: 8, durableEnd: 8, epochs };
  const losses = { recoveryEpoch: 1, salvageEpoch: 0 };
  const replicas = { leader: 1, replicas: [1, 2], isr: [1] };
  const assignment = { ...replicas, leaderEpoch: 1, partitionEpoch: 1, losses };
  const follower = newFollower(assignment, { nodeId: 2, log, highWatermark: 6 });
  const position = beginAttach(follower, { log, brokerEpoch: 1 });
  const result = { kind: "diverging", epoch: 0, end: leaderEnd } as const;
  const response = { ...position, result };
  expect(attachResponseArrived(follower, { response, log })).toMatchObject(action);
});
