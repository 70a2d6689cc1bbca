import { mkdirSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TopicDescription } from "@sordini/client";
import { expect, test } from "vitest";
import { checkDisk, checkEven, checkNeverOffline, eventsOf } from "../../src/scale/checks.ts";

test("brokers may differ by one replica and one leader, but not by two", () => {
  const first = { nodeId: 1, partitions: 9, leaders: 3 };
  expect(checkEven([first, { nodeId: 2, partitions: 10, leaders: 2 }])).toEqual([]);
  expect(checkEven([first, { nodeId: 2, partitions: 11, leaders: 1 }])).toEqual([
    "the brokers have 9, 11 replicas",
    "the brokers have 3, 1 leaders",
  ]);
});

test("a log that is left over, quarantined or missing is a violation", () => {
  const topicId = "A".repeat(22);
  const partitions = [[1], [2], [2], [1]].map((replicas, partition) => {
    return {
      partition,
      replicas,
      isr: replicas,
      leader: 1,
      leaderEpoch: 0,
      adding: [],
      removing: [],
      elr: [],
      lastKnownElr: [],
    };
  });
  const topics: TopicDescription[] = [{ name: "orders", topicId, partitions }];
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-scale-"));
  for (const name of [`${topicId}-0`, `${topicId}-1`, `${topicId}-2.17-stray`, "metadata"]) {
    mkdirSync(join(directory.path, name));
  }
  expect(checkDisk({ nodeId: 1, dataDirectory: directory.path }, topics).toSorted()).toEqual([
    `broker 1 lacks ${topicId}-3`,
    `broker 1 still has ${topicId}-1`,
    `broker 1 still has ${topicId}-2.17-stray`,
  ]);
});

const moved = '{"event":"move.completed","msg":"Partition a-0 has moved"}';

test.each(["partition.offline", "partition.online", "leader.unclean"])(
  "the event %s is a violation",
  (event) => {
    const log = [moved, JSON.stringify({ event, msg: "An outage" })].join("\n");
    expect(checkNeverOffline(eventsOf(log))).toEqual(["An outage"]);
  },
);

test("other lines are ignored, also one that a kill has truncated", () => {
  const log = ["A warning", '{"msg":"Started"}', moved, '{"event":"isr.shr'].join("\n");
  expect(checkNeverOffline(eventsOf(log))).toEqual([]);
});

test("logs without any move prove nothing", () => {
  expect(checkNeverOffline([])).toEqual([expect.stringContaining("record no move")]);
});
