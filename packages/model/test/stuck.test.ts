import { expect, test } from "vitest";
import { findQueueObstacle } from "../src/stuck.ts";

const busy = { workers: 1, unfinished: 5, oldestAgeMs: 60_000, pausedTopics: [] };

test.each([
  [{}, null],
  [{ workers: 0 }, "noWorker"],
  [{ workers: 0, oldestAgeMs: null }, "noWorker"],
  [{ workers: 0, oldestAgeMs: 500 }, null],
  [{ workers: 0, unfinished: 0 }, null],
  [{ pausedTopics: ["mail"] }, "paused"],
  [{ oldestAgeMs: 600_000 }, "oldJob"],
])("a queue with %j has the obstacle %s", (changed, expected) => {
  expect(findQueueObstacle({ ...busy, ...changed })).toBe(expected);
});
