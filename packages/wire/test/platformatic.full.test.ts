import * as platformatic from "@platformatic/kafka";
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

// We must decode the requests of @platformatic/kafka, and it must decode our responses, to the
// original values in every version that both support.

interface Sample {
  readonly api: Api;
  /** The versions in which the client uses these arguments and responses. The default is all. */
  readonly versions?: readonly [first: number, last: number];
  /** The arguments of the client's function, in order, by our field names. */
  readonly takes: string;
  /** The fields whose values the client chooses itself. */
  readonly fixed?: Value;
  /** The client's names for our fields, where they differ. */
  readonly names?: Readonly<Record<string, string>>;
}

const fetch = {
  api: apis.fetch,
  takes:
    "maxWaitMs minBytes maxBytes isolationLevel sessionId sessionEpoch topics " +
    "forgottenTopicsData rackId",
  fixed: { clusterId: null, replicaId: -1, replicaEpoch: -1, logStartOffset: -1 },
};

const samples: readonly Sample[] = [
  { ...fetch, versions: [4, 12], names: { topic: "topicId", topicId: "none" } },
  { ...fetch, versions: [13, 17] },
  { api: apis.listOffsets, takes: "replicaId isolationLevel topics", fixed: { timeoutMs: 0 } },
  {
    api: apis.metadata,
    takes:
      "topics allowAutoTopicCreation includeTopicAuthorizedOperations " +
      "includeClusterAuthorizedOperations",
    fixed: { topicId: zeroUuid, name: "by name" },
  },
  {
    api: apis.offsetCommit,
    takes: "groupId generationIdOrMemberEpoch memberId groupInstanceId topics",
    fixed: { retentionTimeMs: -1 },
  },
  { api: apis.offsetFetch, takes: "groups requireStable", versions: [8, 9] },
  { api: apis.findCoordinator, takes: "keyType coordinatorKeys", versions: [4, 6] },
  {
    api: apis.joinGroup,
    takes:
      "groupId sessionTimeoutMs rebalanceTimeoutMs memberId groupInstanceId protocolType " +
      "protocols reason",
  },
  { api: apis.heartbeat, takes: "groupId generationId memberId groupInstanceId" },
  { api: apis.leaveGroup, takes: "groupId members", versions: [3, 5] },
  {
    api: apis.syncGroup,
    takes: "groupId generationId memberId groupInstanceId protocolType protocolName assignments",
  },
  { api: apis.describeGroups, takes: "groups includeAuthorizedOperations" },
  {
    api: apis.listGroups,
    takes: "statesFilter typesFilter",
    fixed: { statesFilter: ["Stable"], typesFilter: ["classic"] },
    versions: [5, 5],
  },
  { api: apis.apiVersions, takes: "clientSoftwareName clientSoftwareVersion" },
  { api: apis.createTopics, takes: "topics timeoutMs validateOnly", versions: [5, 7] },
  { api: apis.deleteTopics, takes: "topics timeoutMs", versions: [6, 6] },
  { api: apis.deleteRecords, takes: "topics timeoutMs" },
  {
    api: apis.initProducerId,
    takes: "transactionalId transactionTimeoutMs producerId producerEpoch",
  },
  {
    api: apis.offsetForLeaderEpoch,
    takes: "replicaId topics",
    names: { topic: "name", partition: "partitionIndex" },
  },
  { api: apis.describeConfigs, takes: "resources includeSynonyms includeDocumentation" },
  { api: apis.alterConfigs, takes: "resources validateOnly" },
  { api: apis.describeLogDirs, takes: "topics", names: { topic: "name" } },
  { api: apis.createPartitions, takes: "topics timeoutMs validateOnly" },
  { api: apis.deleteGroups, takes: "groupsNames" },
  { api: apis.incrementalAlterConfigs, takes: "resources validateOnly" },
  { api: apis.offsetDelete, takes: "groupId topics" },
  { api: apis.describeQuorum, takes: "topics" },
  {
    api: apis.updateFeatures,
    takes: "timeoutMs featureUpdates validateOnly",
    fixed: { allowDowngrade: false },
  },
  {
    api: apis.describeCluster,
    takes: "includeClusterAuthorizedOperations endpointType",
  },
  { api: apis.describeProducers, takes: "topics" },
  { api: apis.unregisterBroker, takes: "brokerId" },
  {
    api: apis.consumerGroupHeartbeat,
    takes:
      "groupId memberId memberEpoch instanceId rackId rebalanceTimeoutMs subscribedTopicNames " +
      "subscribedTopicRegex serverAssignor topicPartitions",
  },
  { api: apis.consumerGroupDescribe, takes: "groupIds includeAuthorizedOperations" },
  { api: apis.describeTopicPartitions, takes: "topics responsePartitionLimit cursor" },
];

/** What one of the client's API functions passes to its connection. */
interface Sent {
  readonly body: () => Uint8Array;
  readonly read: (body: Buffer) => unknown;
}

type Parse = (...args: [...header: readonly number[], reader: unknown]) => unknown;
type Call = (connection: unknown, ...args: readonly unknown[]) => void;

function functionOf(api: Api, version: number): Call | undefined {
  const name = `${api.name.charAt(0).toLowerCase()}${api.name.slice(1)}V${version}`;
  return (platformatic as unknown as Record<string, { readonly api: Call }>)[name]?.api;
}

function sentBy(call: Call, args: readonly unknown[]): Sent {
  let sent: Sent | null = null;
  const send = (...sendArgs: readonly unknown[]): void => {
    const [key, version, write, parse, isRequestTagged, isResponseTagged] = sendArgs as [
      number,
      number,
      () => { readonly buffer: Buffer },
      Parse,
      boolean,
      boolean,
    ];
    sent = {
      body: () => Buffer.concat([Buffer.alloc(isRequestTagged ? 1 : 0), write().buffer]),
      read: (body) => {
        const reader = platformatic.Reader.from(body.subarray(isResponseTagged ? 1 : 0));
        return parse(0, key, version, reader);
      },
    };
  };
  call({ send }, ...args);
  if (sent === null) throw new Error("the client sent no request");
  return sent;
}

const clientFormat: ClientFormat = {
  scalar(value, kind) {
    if (kind === "int64") return BigInt(value as number);
    if (kind === "uuid") return hyphenated(value as string);
    return kind === "bytes" ? Buffer.from(value as Uint8Array) : value;
  },
};

function hyphenated(uuid: string): string {
  const hex = Buffer.from(uuid, "base64url").toString("hex");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Returns `ours` restricted to the fields that the client's result has. */
function restrictedTo(ours: unknown, theirs: unknown): unknown {
  if (Array.isArray(ours) && Array.isArray(theirs)) {
    return ours.map((entry, i) => restrictedTo(entry, theirs[i]));
  }
  if (!isStruct(ours) || !isStruct(theirs)) return ours;
  const entries = Object.entries(theirs).map(([name, value]) => [
    name,
    name in ours ? restrictedTo(ours[name], value) : value,
  ]);
  return Object.fromEntries(entries);
}

function isStruct(value: unknown): value is Value {
  return value !== null && typeof value === "object" && !(value instanceof Uint8Array);
}

const cases = samples.flatMap((sample) =>
  versionsOf({ versions: sample.versions ?? sample.api.versions }).flatMap((version) => {
    const call = functionOf(sample.api, version);
    return call === undefined ? [] : [{ fixed: {}, names: {}, ...sample, version, call }];
  }),
);

describe("@platformatic/kafka", () => {
  test.each(cases)("$api.name v$version: we decode its requests", async (sample) => {
    const { api, version, call, takes, fixed, names } = sample;
    for (const request of await requestsOf(api, version, fixed)) {
      const given = translated(request, api.request, { ...clientFormat, names });
      const args = takes.split(" ").map((name) => given[name]);
      expect(readRequest(api, version, sentBy(call, args).body())).toEqual(request);
    }
  });

  test.each(cases)("$api.name v$version: it decodes our responses", async (sample) => {
    const { api, version, call, names } = sample;
    for (const response of await responsesOf(api, version)) {
      const expected = translated(response, api.response, { ...clientFormat, names });
      const theirs = sentBy(call, []).read(responseBytes(api, version, response));
      expect(theirs).toEqual(restrictedTo(expected, theirs));
    }
  });

  test.each(versionsOf(apis.produce))("Produce v%i: record bytes arrive unchanged", (version) => {
    const call = functionOf(apis.produce, version);
    if (call === undefined) return; // newer than the client
    const message = { topic: "t", partition: 3, timestamp: 1000n, value: Buffer.from("v") };
    const body = sentBy(call, [-1, 500, [message]]).body();
    const records = platformatic.createRecordsBatch([message]).buffer;
    expect(readRequest(apis.produce, version, body)).toEqual({
      transactionalId: null,
      acks: -1,
      timeoutMs: 500,
      topicData: [
        {
          name: "t",
          topicId: zeroUuid,
          partitionData: [{ index: 3, records: new Uint8Array(records) }],
        },
      ],
    });
  });
});
