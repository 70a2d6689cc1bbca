import { expect, onTestFinished, test } from "vitest";
import { TopicSearch } from "../src/cluster/topic-search.ts";
import { systemRuntime } from "../src/runtime/system-runtime.ts";

test("a blocked event loop does not use up the time for finding a topic", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs };
  const { timers } = systemRuntime({ connectTimeoutMs: 1_000 });
  const search = new TopicSearch({ clock, timers }, { timeoutMs: 30_000, topicTimeoutMs: 2_000 });
  onTestFinished(() => search.end());
  nowMs += 30_000;
  expect(search.failure()).toBeNull();
  expect(search.leftMs).toBe(29_000);
});

test("the creation of a topic gets a timeout of its own, once", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs };
  const { timers } = systemRuntime({ connectTimeoutMs: 1_000 });
  const options = { timeoutMs: 1_000, topicTimeoutMs: 2_000, creationTimeoutMs: 30_000 };
  const search = new TopicSearch({ clock, timers }, options);
  onTestFinished(() => search.end());
  search.onCreating();
  nowMs += 500;
  search.onCreating();
  expect(search.leftMs).toBe(29_500);
});
