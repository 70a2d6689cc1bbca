import { EpochHistory, type Epoch } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareLogs, epochEndForConsumer, truncationPoint } from "../src/divergence.ts";
import type { LogView, Position } from "../src/index.ts";
import { SimulatedLog } from "./simulated-log.ts";

/** Builds a log from letters: `aaabbc` is three records of epoch 1, two of 2 and one of 3. */
function logOf(text: string, logStart = 0): SimulatedLog {
  const log = new SimulatedLog();
  for (const letter of text) log.append([{ epoch: epochOf(letter), value: log.logEnd }]);
  if (logStart > 0) log.raiseLogStart(logStart);
  return log;
}

function epochOf(letter: string): Epoch {
  return letter.charCodeAt(0) - "a".charCodeAt(0) + 1;
}

function positionOf({ logEnd, epochs }: LogView): Position {
  const ids = { leaderEpoch: 99, brokerEpoch: 1, attachId: 1 };
  return { ...ids, logEnd, durableEnd: logEnd, lastEpoch: epochs.epochOf(logEnd - 1) };
}

/** Attaches and truncates until the leader accepts the follower. Returns the steps taken. */
function reconcile(leader: SimulatedLog, follower: SimulatedLog): string {
  const steps: string[] = [];
  for (let round = 0; round < 20; round++) {
    const result = compareLogs(leader, positionOf(follower));
    if (result.kind === "attached") return [...steps, `attached ${follower.logEnd}`].join(", ");
    if (result.kind === "restart") {
      follower.truncateFullyAndStartAt(result.at);
      steps.push(`restart ${result.at}`);
    } else if (result.kind === "diverging") {
      const to = truncationPoint(follower, result);
      follower.truncateTo(to);
      steps.push(`truncate ${to}`);
    }
  }
  throw new Error("The logs did not converge");
}

function check(leader: SimulatedLog, follower: SimulatedLog, expected: string): void {
  expect(reconcile(leader, follower)).toBe(expected);
}

test("a follower whose log is a prefix attaches at its log end", () => {
  check(logOf("aaabb"), logOf("aaabb"), "attached 5");
  check(logOf("aaabb"), logOf("aaa"), "attached 3");
  check(logOf("aaabb"), logOf(""), "attached 0");
});

test("a follower truncates a common epoch to its end offset on the leader", () => {
  check(logOf("aaab"), logOf("aaaaaa"), "truncate 3, attached 3");
  check(logOf("aaa"), logOf("aaaaaa"), "truncate 3, attached 3");
});

test("a follower truncates all of an epoch that the leader does not have (B27)", () => {
  check(logOf("aaac"), logOf("aaabbb"), "truncate 3, attached 3");
  check(logOf("aaaaac"), logOf("aaabbb"), "truncate 3, attached 3");
});

test("unknown epochs on both sides need one round each", () => {
  check(logOf("aabbdddd"), logOf("aaccceee"), "truncate 5, truncate 2, attached 2");
  check(logOf("abbbddd"), logOf("aacccee"), "truncate 5, truncate 2, truncate 1, attached 1");
});

test("a follower with no common epoch discards its log", () => {
  check(logOf("bbb"), logOf("aa"), "restart 0, attached 0");
});

test("a follower whose log ends before the leader's log start restarts there", () => {
  check(logOf("aaaaaaaa", 5), logOf("aaa"), "restart 5, attached 5");
  check(logOf("aaabbbbb", 5), logOf("aaaaaa"), "restart 5, attached 5");
});

test("an empty log that starts beyond the leader's log end restarts too", () => {
  const follower = new SimulatedLog();
  follower.truncateFullyAndStartAt(9);
  check(logOf("aaa"), follower, "restart 0, attached 0");
});

test("a log that diverged below the leader's log start is discarded entirely", () => {
  check(logOf("aaabbb", 4), logOf("aaaaaa"), "restart 4, attached 4");
});

test("property: the follower keeps exactly the longest common prefix of the two logs", async () => {
  // Each fork appends records of a new epoch to only one of the two logs.
  const fork = fc.record({ keep: fc.nat(12), count: fc.nat(4), side: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(fork, { maxLength: 8 }), (forks) => {
      const logs = [new SimulatedLog(), new SimulatedLog()] as const;
      let value = 0;
      for (const [epoch, { keep, count, side }] of forks.entries()) {
        const [writer, other] = side ? logs : [logs[1], logs[0]];
        // Sometimes the new leader first follows the other log, so that the logs share epochs.
        if (keep % 3 === 0) {
          reconcile(other, writer);
          writer.append(other.slice(writer.logEnd, Math.min(other.logEnd, keep)));
        }
        writer.beginEpoch(epoch + 1);
        for (let i = 0; i < count; i++) writer.append([{ epoch: epoch + 1, value: value++ }]);
      }
      const [leader, follower] = logs;
      leader.beginEpoch(50);
      let common = 0;
      while (common < leader.logEnd && leader.at(common)?.value === follower.at(common)?.value) {
        common++;
      }
      expect(reconcile(leader, follower)).toMatch(new RegExp(`attached ${common}$`));
      expect(new EpochHistory(follower.epochs.entries)).toEqual(follower.epochs);
    }),
    { numRuns: 500 },
  );
});

test("a follower that lacks the leader's epoch keeps its earlier one for the next round", () => {
  expect(truncationPoint(logOf("aaaacc"), { epoch: 2, end: 3 })).toBe(4);
});

test.each([
  { log: "bbd", epoch: 2, expected: { epoch: 2, end: 2 } },
  { log: "bbd", epoch: 3, expected: { epoch: 2, end: 2 } },
  { log: "bbd", epoch: 4, expected: { epoch: 4, end: 3 } },
  { log: "bbd", epoch: 5, expected: { epoch: -1, end: -1 } },
  { log: "bbd", epoch: -1, expected: { epoch: -1, end: -1 } },
  { log: "aabbd", logStart: 3, epoch: 1, expected: { epoch: 1, end: 3 } },
  { log: "", epoch: 1, expected: { epoch: 1, end: 0 } },
])("a consumer learns where epoch $epoch ends in $log", ({ log, logStart, epoch, expected }) => {
  expect(epochEndForConsumer(logOf(log, logStart), { epoch, leaderEpoch: 4 })).toEqual(expected);
});

test.each([
  { logEnd: 2, logStart: 0, kind: "attached" },
  { logEnd: 3, logStart: 0, kind: "restart" },
  { logEnd: 4, logStart: 3, kind: "restart" },
  { logEnd: 3, logStart: 3, kind: "attached" },
  { logEnd: 5, logStart: 0, kind: "restart" },
])("an empty log restarts if the leader has replaced or lacks its last offset: %j", (row) => {
  const { logEnd, logStart, kind } = row;
  const follower = { ...positionOf(logOf("")), logEnd, leaderEpoch: epochOf("b") };
  expect(compareLogs(logOf("aabb", logStart), follower).kind).toBe(kind);
});
