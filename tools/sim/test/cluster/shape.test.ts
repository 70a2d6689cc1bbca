import { expect, test } from "vitest";
import { emptyImage, type TopicConfig, topicConfig } from "@sordini/metadata";
import { Chance } from "../../src/chance.ts";
import { drawShape, staticConfigsOf } from "../../src/cluster/shape.ts";

/** Settings of topics that brokers honour and no shape draws, and why that is right. */
const constants: Partial<Record<keyof TopicConfig, string>> = {
  cleanupPolicy: "`KeyedLoad` has a compacted topic; records of the others have no keys",
  dirtyRatioMin: "that of the compacted topic is as low as can be",
  compactionLagMsMin: "the dirtiest log comes first, with or without",
  compactionLagMsMax: "the same",
  deleteRetentionMs: "a replica may be away for longer than any that a run could wait for",
  segmentBytes: "the least is 1 MiB; `Shape.segmentBytes` bounds segments far below it",
  uncleanLeaderElection: "it gives up the promises that every checker holds the cluster to",
};

test("whatever a topic's settings change differs from shape to shape, or has a reason", () => {
  const drawn = Array.from({ length: 100 }, (_, seed) => {
    const staticConfigs = staticConfigsOf(drawShape(new Chance(seed)));
    return topicConfig(emptyImage, "none", { staticConfigs });
  });
  const keys = Object.keys(drawn[0] ?? {}) as (keyof TopicConfig)[];
  const constant = keys.filter((key) => new Set(drawn.map((config) => config[key])).size === 1);
  expect(constant.toSorted()).toEqual(Object.keys(constants).toSorted());
});
