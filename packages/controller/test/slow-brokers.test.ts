import { expect, test } from "vitest";
import { findSlowBrokers } from "../src/sessions/slow-brokers.ts";

/** Compares five brokers. The links among `busy` are slow, and brokers 1 to 3 share a partition. */
function findAmong(busy: readonly number[], ms: number, waitedFor = busy): number[] {
  const all = [1, 2, 3, 4, 5];
  const reportOf = (id: number) => ({
    disk: { sustainedMs: 0, peakMs: 0 },
    sync: { sustainedMs: 0, peakMs: 0 },
    waitedFor,
    stallMs: 0,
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

test.each([
  { ownMs: 4, peerMs: 2, expected: [] },
  { ownMs: 30, peerMs: 0, expected: [] },
  { ownMs: 200, peerMs: 100, expected: [] },
  { ownMs: 100, peerMs: 2, expected: [3] },
  { ownMs: 6_000, peerMs: 100, expected: [3] },
])(
  "a commit of 6 s with syncs of $ownMs ms, beside idle peers with $peerMs ms, degrades $expected",
  ({ ownMs, peerMs, expected }) => {
    const all = [1, 2, 3];
    const steady = (ms: number) => ({ sustainedMs: ms, peakMs: ms });
    const peer = {
      disk: steady(peerMs),
      sync: steady(peerMs),
      waitedFor: [3],
      slowLinks: [],
      stallMs: 0,
    };
    const own = { ...peer, disk: steady(6_000), sync: steady(ownMs) };
    const peersOf = (id: number) => all.filter((other) => other !== id);
    const slow = findSlowBrokers({
      reports: new Map(all.map((id) => [id, id === 3 ? own : peer])),
      isDegraded: () => false,
      peersOf,
      replicaSetsOf: (id) => [peersOf(id)],
    });
    expect([...slow.keys()]).toEqual(expected);
  },
);

test.each([
  { slow: "disk", ms: 900, expected: [] },
  { slow: "link", ms: 2_400, expected: [] },
  { slow: "disk", ms: 4_000, expected: [3] },
  { slow: "link", ms: 4_000, expected: [3] },
])(
  "with ticks of 700 ms, a $slow that takes $ms ms degrades $expected",
  ({ slow, ms, expected }) => {
    const all = [1, 2, 3];
    const [fast, late] = [
      { sustainedMs: 1, peakMs: 1 },
      { sustainedMs: ms, peakMs: ms },
    ];
    const slowLinks = slow === "link" ? [{ brokerId: 3, ...late }] : [];
    const idle = { disk: fast, sync: fast, waitedFor: all, slowLinks, stallMs: 0 };
    const disk = slow === "disk" ? late : fast;
    const busy = { ...idle, disk, sync: disk, slowLinks: [], stallMs: 700 };
    const peersOf = (id: number) => all.filter((other) => other !== id);
    const found = findSlowBrokers({
      reports: new Map(all.map((id) => [id, id === 3 ? busy : idle])),
      isDegraded: () => false,
      peersOf,
      replicaSetsOf: (id) => [peersOf(id)],
    });
    expect([...found.keys()]).toEqual(expected);
  },
);
