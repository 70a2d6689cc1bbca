import { createRequire } from "node:module";
import { describe, expect, test } from "vitest";
import { type Api, apis, zeroUuid } from "../src/index.ts";
import {
  type ClientFormat,
  readRequest,
  requestsOf,
  responseBytes,
  responsesOf,
  translated,
  type Value,
  versionsOf,
} from "./other-clients.ts";

// These tests repeat platformatic.full.test.ts with kafkajs, which covers the older versions.

interface Sample {
  readonly api: Api;
  /** The names that kafkajs uses for our fields, where they differ. */
  readonly names: Readonly<Record<string, string>>;
  /** The fields whose values kafkajs chooses itself. */
  readonly fixed?: Value;
  /** Adapts the arguments where renaming fields is not enough. */
  readonly reshape?: (request: Value) => unknown;
  /** The versions that take these arguments. The default is all versions. */
  readonly versions?: readonly [first: number, last: number];
}

// kafkajs does not distinguish an empty array from null, so some arrays need a fixed entry.

const samples: readonly Sample[] = [
  {
    api: apis.fetch,
    names: {
      maxWaitMs: "maxWaitTime",
      partitionMaxBytes: "maxBytes",
      forgottenTopicsData: "forgottenTopics",
    },
  },
  { api: apis.listOffsets, names: { name: "topic", partitionIndex: "partition" } },
  {
    api: apis.metadata,
    names: {},
    fixed: { topics: [{ topicId: zeroUuid, name: "t" }] },
    reshape: (request) => ({ ...request, topics: ["t"] }),
  },
  {
    api: apis.offsetCommit,
    names: {
      generationIdOrMemberEpoch: "groupGenerationId",
      name: "topic",
      partitionIndex: "partition",
      committedOffset: "offset",
      committedMetadata: "metadata",
      retentionTimeMs: "retentionTime",
    },
  },
  {
    api: apis.offsetFetch,
    names: {},
    fixed: { topics: [{ name: "t", partitionIndexes: [4, 2] }] },
    reshape: ({ groupId }) => ({
      groupId,
      topics: [{ topic: "t", partitions: [{ partition: 4 }, { partition: 2 }] }],
    }),
  },
  { api: apis.findCoordinator, names: { key: "groupId", keyType: "coordinatorType" } },
  {
    api: apis.joinGroup,
    names: {
      sessionTimeoutMs: "sessionTimeout",
      rebalanceTimeoutMs: "rebalanceTimeout",
      protocols: "groupProtocols",
    },
  },
  { api: apis.heartbeat, names: { generationId: "groupGenerationId" } },
  { api: apis.leaveGroup, names: {}, versions: [0, 2] },
  {
    api: apis.syncGroup,
    names: { assignments: "groupAssignment", assignment: "memberAssignment" },
  },
  { api: apis.describeGroups, names: { groups: "groupIds" } },
  { api: apis.listGroups, names: {} },
  { api: apis.apiVersions, names: {} },
  {
    api: apis.createTopics,
    names: {
      name: "topic",
      timeoutMs: "timeout",
      assignments: "replicaAssignment",
      partitionIndex: "partition",
      brokerIds: "replicas",
      configs: "none",
    },
    fixed: { configs: [{ name: "retention.ms", value: "5" }] },
    reshape: ({ topics, ...rest }) => ({
      ...rest,
      topics: (topics as readonly Value[]).map((topic) => ({
        ...topic,
        configEntries: [{ name: "retention.ms", value: "5" }],
      })),
    }),
  },
  { api: apis.deleteTopics, names: { topicNames: "topics", topics: "none", timeoutMs: "timeout" } },
  {
    api: apis.deleteRecords,
    names: { name: "topic", partitionIndex: "partition", timeoutMs: "timeout" },
  },
  { api: apis.initProducerId, names: { transactionTimeoutMs: "transactionTimeout" } },
  {
    api: apis.describeConfigs,
    names: { resourceType: "type", resourceName: "name", configurationKeys: "configNames" },
    fixed: { configurationKeys: ["retention.ms"] },
  },
  {
    api: apis.alterConfigs,
    names: { resourceType: "type", resourceName: "name", configs: "configEntries" },
  },
  {
    api: apis.createPartitions,
    names: { topics: "topicPartitions", name: "topic", timeoutMs: "timeout" },
    fixed: { assignments: [{ brokerIds: [1, 2] }] },
    reshape: ({ topicPartitions, ...rest }) => ({
      ...rest,
      topicPartitions: (topicPartitions as readonly Value[]).map((topic) => ({
        ...topic,
        assignments: [[1, 2]],
      })),
    }),
  },
  { api: apis.deleteGroups, names: {}, reshape: ({ groupsNames }) => groupsNames },
];

// kafkajs has no type declarations for its internals.
interface Exchange {
  readonly request: { readonly encode: () => Promise<{ readonly buffer: Buffer }> };
  readonly response: { readonly decode: (body: Buffer) => Promise<unknown> };
}
interface Definition {
  readonly versions: readonly string[];
  readonly protocol: (of: { version: number }) => (args: unknown) => Exchange;
}

const require = createRequire(import.meta.url);
const { requests } = require("kafkajs/src/protocol/requests/index.js") as {
  readonly requests: Readonly<Record<string, Definition>>;
};

function kafkajsNameOf({ name }: Api): string {
  return name === "FindCoordinator" ? "GroupCoordinator" : name;
}

const clientFormat: ClientFormat = {
  scalar(value, kind) {
    if (kind === "int64") return String(value);
    return kind === "bytes" ? Buffer.from(value as Uint8Array) : value;
  },
};

/** The values of a message without their names. */
function leavesOf(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(leavesOf);
  if (value === null || typeof value !== "object") return [String(value)];
  if (value instanceof Uint8Array) return [Buffer.from(value).toString("hex")];
  return Object.values(value).flatMap(leavesOf);
}

/** The values that kafkajs adds to a response itself, such as the throttle time and `isDefault`. */
const added = ["0", "undefined", "false"];

const cases = samples.flatMap((sample) => {
  const definition = requests[kafkajsNameOf(sample.api)];
  if (definition === undefined) throw new Error(`kafkajs has no ${sample.api.name}`);
  const { versions, protocol } = definition;
  return versionsOf({ versions: sample.versions ?? sample.api.versions })
    .filter((version) => versions.includes(String(version)))
    .map((version) => ({ fixed: {}, ...sample, version, call: protocol({ version }) }));
});

describe("kafkajs", () => {
  test.each(cases)("$api.name v$version: we decode its requests", async (sample) => {
    const { api, version, names, fixed, reshape = (same) => same, call } = sample;
    for (const request of await requestsOf(api, version, fixed)) {
      const args = reshape(translated(request, api.request, { ...clientFormat, names }));
      const { buffer } = await call(args).request.encode();
      expect(readRequest(api, version, buffer)).toEqual(request);
    }
  });

  test.each(cases)("$api.name v$version: it decodes our responses", async (sample) => {
    const { api, version, call } = sample;
    for (const response of await responsesOf(api, version)) {
      const { decode } = call({ topics: [] }).response;
      const theirs = leavesOf(await decode(responseBytes(api, version, response)));
      expect([...leavesOf(response), ...added]).toEqual(expect.arrayContaining([...theirs]));
    }
  });
});
