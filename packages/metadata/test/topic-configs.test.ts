import { describe, expect, test } from "vitest";
import {
  type ConfigResource,
  emptyImage,
  replay,
  type TopicConfig,
  topicConfig,
} from "../src/index.ts";

interface Layers {
  readonly topic?: Readonly<Record<string, string>>;
  readonly broker?: Readonly<Record<string, string>>;
  readonly cluster?: Readonly<Record<string, string>>;
  readonly static?: Readonly<Record<string, string>>;
}

/** Checks the effective settings of topic "flights" on broker 0. `expected` lists non-defaults. */
function check(layers: Layers, expected: Partial<TopicConfig>): void {
  const resources: readonly [ConfigResource, Readonly<Record<string, string>> | undefined][] = [
    [{ type: "topic", name: "flights" }, layers.topic],
    [{ type: "broker", name: "0" }, layers.broker],
    [{ type: "cluster", name: "" }, layers.cluster],
  ];
  const image = resources
    .flatMap(([resource, values = {}]) =>
      Object.entries(values).map(([key, value]) => ({ resource, key, value })),
    )
    .reduce((image, set) => replay(image, { kind: "configSet", v: 1, ...set }), emptyImage);
  const staticConfigs = new Map(Object.entries(layers.static ?? {}));
  expect(topicConfig(image, "flights", { brokerId: 0, staticConfigs })).toEqual({
    ...defaults,
    // These tests set `retention.ms` only where they expect a value.
    ...("retentionMs" in expected && { surplusMs: 0 }),
    ...expected,
  });
}

const defaults: TopicConfig = {
  cleanupPolicy: "delete",
  dirtyRatioMin: 0.5,
  compactionLagMsMin: 0,
  compactionLagMsMax: 604_800_000,
  deleteRetentionMs: 86_400_000,
  retentionMs: 604_800_000,
  surplusMs: 30 * 86_400_000,
  retentionBytes: -1,
  segmentBytes: 1_073_741_824,
  segmentMs: 604_800_000,
  isImporting: false,
  isMirrored: false,
  maxMessageBytes: 1_048_588,
  decompressedRecordBytesMax: 2_147_483_639,
  compression: "producer",
  compressionLevel: null,
  timestampType: "CreateTime",
  timestampBeforeMsMax: Number.MAX_SAFE_INTEGER,
  timestampAfterMsMax: 3_600_000,
  minInsyncReplicas: 1,
  indexIntervalBytes: 4096,
  uncleanLeaderElection: false,
  durability: "fsync",
};

describe("the effective settings of a topic", () => {
  test("default to Kafka's values and to fsync durability", () => check({}, {}));

  test("take precedence in the order topic, broker, cluster, server.properties", () => {
    const layers = {
      topic: { "retention.ms": "1" },
      broker: { "log.retention.ms": "2", "log.retention.bytes": "2" },
      cluster: { "log.retention.ms": "3", "log.retention.bytes": "3", "log.roll.ms": "3" },
      static: { "log.retention.ms": "4", "log.roll.ms": "4", "log.index.interval.bytes": "4" },
    };
    check(layers, { retentionMs: 1, retentionBytes: 2, segmentMs: 3, indexIntervalBytes: 4 });
  });

  test.each([
    { min: 30, max: undefined, expected: 37 },
    { min: 1, max: undefined, expected: 8 },
    { min: 30, max: 7, expected: 37 },
    { min: 1, max: 7, expected: 7 },
    { min: 30, max: 31, expected: 31 },
  ])("compact by day $expected with lags of $min and $max days", ({ min, max, expected }) => {
    const dayMs = 86_400_000;
    const topic = {
      "min.compaction.lag.ms": `${min * dayMs}`,
      ...(max !== undefined && { "max.compaction.lag.ms": `${max * dayMs}` }),
    };
    check({ topic }, { compactionLagMsMin: min * dayMs, compactionLagMsMax: expected * dayMs });
  });

  test("are parsed into typed values", () => {
    const topic = {
      "unclean.leader.election.enable": "TRUE",
      "sordini.durability": "page-cache",
      "min.insync.replicas": "2",
      "max.message.bytes": "10",
      "retention.ms": "-1",
    };
    check(
      { topic },
      {
        uncleanLeaderElection: true,
        durability: "page-cache",
        minInsyncReplicas: 2,
        maxMessageBytes: 10,
        retentionMs: -1,
      },
    );
  });

  test("clamp Long.MAX_VALUE to the largest safe integer", () => {
    const topic = { "retention.ms": "9223372036854775807" };
    check({ topic }, { retentionMs: Number.MAX_SAFE_INTEGER });
  });

  test("skip a stored value that is invalid", () => {
    const layers = {
      topic: { "max.message.bytes": "2147483648", "segment.bytes": "1" },
      cluster: { "message.max.bytes": "5000" },
    };
    check(layers, { maxMessageBytes: 5000 });
  });

  test("treat any negative retention as unlimited", () => {
    check({ cluster: { "log.retention.ms": "-5" } }, { retentionMs: -1 });
    check({ topic: { "retention.bytes": "-5" } }, { retentionBytes: -1 });
  });
});
