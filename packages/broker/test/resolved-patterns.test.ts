import { FairScheduler, timeSliceMs } from "@sordini/base";
import { emptyImage, type Image, replay } from "@sordini/metadata";
import { expect, test } from "vitest";
import { ResolvedPatterns } from "../src/groups/resolved-patterns.ts";

function withTopic(image: Image, name: string): Image {
  return replay(image, { kind: "topic", v: 1, topicId: name, name, internal: name[0] === "_" });
}

/** 100 topics and an internal one. The pattern "slow" takes 1 ms for each name, and matches all. */
function newPatterns() {
  const names = [...Array.from({ length: 100 }, (_, i) => `t${i}`), "__consumer_offsets"];
  const view = { image: names.reduce(withTopic, emptyImage) };
  const seen = { nowMs: 0, matches: 0, woken: [] as string[] };
  const ticks: (() => void)[] = [];
  const patterns = new ResolvedPatterns({
    view,
    scheduler: new FairScheduler({
      timeSlice: { clock: { monotonicMs: () => seen.nowMs }, ms: timeSliceMs },
      timers: { soon: (tick) => void ticks.push(tick) },
    }),
    matchTopics: (pattern, candidates) => {
      seen.matches += 1;
      if (pattern === "slow") seen.nowMs += 1;
      return candidates.filter((name) => pattern === "slow" || name.startsWith(pattern));
    },
    onResolved: (groupId) => seen.woken.push(groupId),
  });
  return { patterns, view, seen, tick: () => ticks.shift()?.() };
}

test("a cheap pattern resolves immediately and matches internal topics", () => {
  expect(newPatterns().patterns.topicsOf("g", "__")).toEqual(["__consumer_offsets"]);
});

test("an expensive pattern takes a bounded time per tick and lets others go first", () => {
  const { patterns, seen, tick } = newPatterns();
  expect(patterns.topicsOf("greedy", "slow")).toBeNull();
  expect(patterns.topicsOf("modest", "t99")).toBeNull();
  for (let i = 1; i < 10 + 101 / timeSliceMs; i++) {
    expect(seen.nowMs).toBeLessThanOrEqual(i * timeSliceMs);
    tick();
  }
  expect(seen.woken).toEqual(["modest", "greedy"]);
  expect(patterns.topicsOf("greedy", "slow")).toHaveLength(101);
});

test("only changed topics are matched again", () => {
  const { patterns, view, seen } = newPatterns();
  patterns.topicsOf("g", "t99");
  seen.matches = 0;
  view.image = replay(withTopic(view.image, "t990"), {
    kind: "topicRemoved",
    v: 1,
    topicId: "t99",
  });
  patterns.onTopics(new Set(["t99", "t990"]));
  expect([patterns.topicsOf("g", "t99"), seen.matches]).toEqual([["t990"], 2]);
});

test("a pattern that no member uses any more is not matched further", () => {
  const { patterns, seen, tick } = newPatterns();
  patterns.topicsOf("g", "slow");
  patterns.retain("g", undefined);
  tick();
  expect([seen.matches, seen.woken]).toEqual([timeSliceMs, []]);
});
