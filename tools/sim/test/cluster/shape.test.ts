import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { emptyImage, type TopicConfig, topicConfig } from "@sordini/metadata";
import { drawShape } from "../../src/cluster/draw-shape.ts";
import { staticConfigsOf } from "../../src/cluster/static-configs.ts";

/** The topic settings that shapes deliberately do not vary, each with the reason. */
const constants: Partial<Record<keyof TopicConfig, string>> = {
  cleanupPolicy: "`KeyedLoad` has a compacted topic; records of the others have no keys",
  dirtyRatioMin: "the compacted topic uses a minimal value",
  compactionLagMsMin: "the dirtiest log is cleaned first, whatever the value",
  compactionLagMsMax: "the dirtiest log is cleaned first, whatever the value",
  deleteRetentionMs: "`KeyedLoad` sets it for its own topic, from `Shape.tombstoneMs`",
  segmentBytes: "the minimum is 1 MiB, and `Shape.segmentBytes` limits segments far below that",
  surplusMs: "the profile `retention` has its own topics with and without a chosen retention",
  decompressedRecordBytesMax: "it is a stateless check of one batch, with a test of its own",
  isImporting: "the restore of `StoreLoad` sets it for its own topic",
  isMirrored: "it has no default, and only `sordini mirror` sets it",
  uncleanLeaderElection: "it gives up the guarantees that the checkers verify",
};

test("shapes vary every topic setting, apart from the listed exceptions", () => {
  const drawn = Array.from({ length: 100 }, (_, seed) => {
    const staticConfigs = staticConfigsOf(drawShape(new Chance(seed)));
    return topicConfig(emptyImage, "none", { staticConfigs });
  });
  const keys = Object.keys(drawn[0] ?? {}) as (keyof TopicConfig)[];
  const constant = keys.filter((key) => new Set(drawn.map((config) => config[key])).size === 1);
  expect(constant.toSorted()).toEqual(Object.keys(constants).toSorted());
});
