import { describe, expect, test } from "vitest";
import {
  fullestOf,
  holdsUntil,
  type ObservedReader,
  stateOfReader,
  type WaitingFacts,
  waitingHolds,
} from "../src/retention/waiting-rules.ts";
import { heldLogStart, type QueueHold } from "../src/ports/retention-hold.ts";

const dayMs = 86_400_000;
const nowMs = 100 * dayMs;
const billing = { groupId: "billing", offset: 60, holdsUntilMs: nowMs + 30 * dayMs };

test("a group is established after a day, and holds records for 30 days without members", () => {
  expect(holdsUntil(null)).toBeNull();
  expect(holdsUntil({ firstMs: 5, lastMs: 4 + dayMs })).toBeNull();
  expect(holdsUntil({ firstMs: 5, lastMs: 5 + dayMs })).toBe(5 + 31 * dayMs);
});

test("a disk's use leaves out the reserved space, and a full directory counts as full", () => {
  const disk = { path: "/data", state: "online", totalBytes: 250, usableBytes: 75 } as const;
  expect(fullestOf([])).toBe(0);
  expect(fullestOf([disk, { ...disk, usableBytes: 250 }])).toBe(0.7);
  expect(fullestOf([{ ...disk, reservedBytes: 150 }])).toBe(0.25);
  expect(fullestOf([{ ...disk, totalBytes: 0, usableBytes: 0 }])).toBe(0);
  expect(fullestOf([{ ...disk, state: "failed" }])).toBe(0);
  expect(fullestOf([{ ...disk, state: "full" }])).toBe(1);
});

describe("the log start, if 100 records have expired, 50 a week ago and 20 a month ago", () => {
  const overdue = new Map([
    [0, 100],
    [7 * dayMs, 50],
    [30 * dayMs, 20],
  ]);
  const queue = (changes: Partial<QueueHold> = {}): QueueHold[] => {
    const hold = { groupId: "jobs", offset: 30, delayMs: 7 * dayMs, isExtensible: true };
    return [{ ...hold, firstOffset: () => 30, ...changes }];
  };
  test.each<[string, Partial<WaitingFacts>, number]>([
    ["no reader", {}, 100],
    ["a group that has read more", { groups: [{ ...billing, offset: 120 }] }, 100],
    ["the slowest group", { groups: [{ ...billing, offset: 80 }, billing] }, 60],
    ["a group that is over a month behind", { groups: [{ ...billing, offset: 5 }] }, 20],
    ["a group without a commit in this partition", { groups: [{ ...billing, offset: null }] }, 20],
    ["a group whose time is over", { groups: [{ ...billing, holdsUntilMs: nowMs }] }, 100],
    ["a silent coordinator", { groups: [billing], isComplete: false }, 20],
    ["a disk just below the limit", { groups: [billing], diskUsed: 0.699 }, 60],
    ["a disk at the limit", { groups: [billing], isComplete: false, diskUsed: 0.7 }, 100],
    ["a queue and a group", { groups: [billing], queues: queue() }, 30],
    ["a queue on a tight disk", { queues: queue(), diskUsed: 0.7 }, 50],
    ["a reader's queue on a tight disk", { queues: queue({ delayMs: 0 }), diskUsed: 0.7 }, 100],
    ["a queue with a chosen delay", { queues: queue({ isExtensible: false }) }, 50],
  ])("%s", (_, changes, start) => {
    const facts = { groups: [], isComplete: true, queues: [], diskUsed: 0, nowMs, ...changes };
    expect(heldLogStart(waitingHolds(facts), { expired: 100, overdue })).toBe(start);
  });
});

describe("what health says of a reader, if offsets 60 to 99 have expired and remain", () => {
  test.each<[string, Partial<ObservedReader>, string | null]>([
    ["it is a day behind", {}, "waiting"],
    ["it has read the expired records", { offset: 100 }, null],
    ["it has only markers to read", { overdueMs: -7 * dayMs }, null],
    ["its records have six days left", { overdueMs: 24 * dayMs }, "expiring"],
    ["it has had no member for 24 days", { holdsUntilMs: nowMs + 6 * dayMs }, "expiring"],
    ["it holds nothing any more", { holdsUntilMs: nowMs }, null],
    ["its record was seen before the deletion", { offset: 59 }, "deleted"],
    ["it has been passed by far", { offset: 10, overdueMs: null, holdsUntilMs: 0 }, "deleted"],
    ["one unseen offset is gone", { offset: 59, overdueMs: null, holdsUntilMs: 0 }, null],
    ["only markers are gone", { offset: 50, overdueMs: -7 * dayMs }, null],
    ["it is a queue, which counts its own losses", { offset: 10, holdsUntilMs: null }, "waiting"],
  ])("%s", (_, changes, state) => {
    const log = { logStart: 60, expiredEnd: 100, diskUsed: 0, nowMs };
    expect(stateOfReader({ ...billing, overdueMs: dayMs, ...changes }, log)).toBe(state);
  });

  test("a disk is close to the limit", () => {
    const log = { logStart: 60, expiredEnd: 100, diskUsed: 0.6, nowMs };
    expect(stateOfReader({ ...billing, overdueMs: dayMs }, log)).toBe("expiring");
  });
});
