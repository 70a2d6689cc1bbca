import { expect, test } from "vitest";
import { findSlowBrokers } from "../src/sessions/slow-brokers.ts";

/** Compares five brokers. The links among `busy` are slow, and brokers 1 to 3 share a partition. */
function findAmong(busy: readonly number[], ms: number, waitedFor = busy): number[] {
  const all = [1, 2, 3, 4, 5];
  const reportOf = (id: number) => ({
    disk: { sustainedMs: 0, peakMs: 0 },
    waitedFor,
    slowLinks: busy
      .filter((other) => other !== id && busy.includes(id))
      .map((brokerId) => ({ brokerId, sustainedMs: ms, peakMs: ms })),
  });
  const slow = findSlowBrokers({
    reports: new Map(all.map((id) => [id, reportOf(id)])),
    isDegraded: () => false,
    peersOf: (id) => all.filter((other) => other !== id),
    replicaSetsOf: (id) => (id > 3 ? [] : [[1, 2, 3].filter((other) => other !== id)]),
  });
  return [...slow.keys()];
}

test("equally slow links among all replicas of a partition single out no broker", () => {
  expect(findAmong([1, 2, 3], 600)).toEqual([]);
});

test("one slow link is found, and so are several links that do not respond", () => {
  expect(findAmong([1, 3], 600)).toEqual([3]);
  expect(findAmong([1, 2, 3], 6_000)).toEqual([3, 2]);
});

test("a slow link counts only if commits wait for it, and then against the follower", () => {
  expect(findAmong([1, 3], 600, [])).toEqual([]);
  expect(findAmong([1, 3], 600, [2])).toEqual([]);
  expect(findAmong([1, 3], 600, [1])).toEqual([1]);
});
