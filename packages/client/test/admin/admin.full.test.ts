import { errorCode, type ErrorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { describe, expect, test, vi } from "vitest";
import { Metadata } from "../../src/cluster/metadata.ts";
import { Client, json, string } from "../../src/index.ts";
import { FakeCluster, fakeTopicId } from "../fake/fake-cluster.ts";

async function setUp(requestTimeoutMs = 1_000) {
  const cluster = await FakeCluster.start(2);
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs });
  return {
    cluster,
    client,
    admin: client.admin(),
    [Symbol.asyncDispose]: async () => {
      await client.close();
      cluster.close();
    },
  };
}

test("the admin is a plain object that can be awaited, destructured and spied on", async () => {
  await using w = await setUp();
  expect(await Promise.resolve(w.admin)).toBe(w.admin);
  expect(Reflect.get(w.admin, "listTopic")).toBeUndefined();
  const spy = vi.spyOn(w.admin, "listTopics");
  const admin: { listTopics: () => Promise<unknown> } = w.admin;
  const { listTopics } = admin;
  expect(await listTopics()).toEqual([]);
  expect(spy).toHaveBeenCalledOnce();
});

test("listConnections refuses a misspelled or mistyped filter instead of ignoring it", async () => {
  await using w = await setUp();
  const list = (filter: object) => w.admin.listConnections(filter);
  await expect(list({ plaintext: true })).rejects.toThrow(/Unknown option.*plaintext/);
  await expect(list({ plaintextOnly: "false" })).rejects.toThrow("plaintextOnly must be");
});

describe("topics", () => {
  test("a typed topic is created from its definition", async () => {
    await using w = await setUp();
    const orders = { name: "orders", key: string, value: json<number>() } as const;
    expect(await w.admin.createTopics([{ ...orders, partitions: 3 }])).toMatchObject([
      { name: "orders", partitions: 3 },
    ]);
  });

  test("create, list, describe, delete", async () => {
    await using w = await setUp();
    const created = await w.admin.createTopics([
      { name: "t", partitions: 3, replicationFactor: 1 },
    ]);
    expect(created).toEqual([
      { name: "t", topicId: fakeTopicId("t"), partitions: 3, replicationFactor: 1 },
    ]);
    expect(await w.admin.listTopics()).toEqual([
      { name: "t", topicId: fakeTopicId("t"), partitions: 3, replicationFactor: 1 },
    ]);
    const [description] = await w.admin.describeTopics(["t"]);
    expect(description?.partitions.map(({ leader }) => leader)).toEqual([0, 1, 0]);
    await w.admin.deleteTopics(["t"]);
    await expect(w.admin.describeTopics(["t"])).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      topic: "t",
    });
  });

  test("ifNotExists skips the topics that exist, and returns the others", async () => {
    await using w = await setUp();
    w.cluster.createTopic("a", 1);
    const topics = [{ name: "a" }, { name: "b", partitions: 1 }];
    expect(await w.admin.createTopics(topics, { ifNotExists: true })).toMatchObject([
      { name: "b" },
    ]);
    expect(await w.admin.createTopics(topics, { ifNotExists: true })).toEqual([]);
  });

  test("the error of a multi-topic call lists each topic's result", async () => {
    await using w = await setUp();
    w.cluster.createTopic("a", 1);
    w.cluster.createTopic("b", 1);
    await expect(
      w.admin.createTopics([{ name: "a" }, { name: "b" }, { name: "c", partitions: 1 }]),
    ).rejects.toMatchObject({
      code: "TOPIC_ALREADY_EXISTS",
      retriable: false,
      topic: "a",
      message: 'topic "a" exists; topic "b" exists (succeeded: c)',
      items: [
        { name: "a", error: { code: "TOPIC_ALREADY_EXISTS", topic: "a" } },
        { name: "b", error: { code: "TOPIC_ALREADY_EXISTS", topic: "b" } },
        { name: "c", error: null, value: { topicId: fakeTopicId("c"), partitions: 1 } },
      ],
    });
  });
});

describe("offsets", () => {
  test("are listed for topics and partitions in request order", async () => {
    await using w = await setUp();
    w.cluster.createTopic("t", 3);
    w.cluster.log("t", 1).write([{ value: "a" }, { value: "b" }], 5_000);
    const latest = await w.admin.listOffsets(["t", { topic: "t", partition: 1 }], "latest");
    expect(latest.map(({ offset }) => offset)).toEqual([0, 2, 0, 2]);
    const topicPartition = { topic: "t", partition: 1 };
    expect(await w.admin.listOffsets([topicPartition], new Date(5_000))).toMatchObject([
      { offset: 0, timestampMs: 5_000 },
    ]);
    expect(await w.admin.listOffsets([topicPartition], { timestampMs: 6_000 })).toMatchObject([
      { offset: null, timestampMs: null },
    ]);
    await expect(w.admin.listOffsets(["t"], 7)).rejects.toThrow("not an offset");
    await expect(w.admin.listOffsets([{ topic: "t", partition: 9 }], "latest")).rejects.toThrow(
      'Partition 9 of topic "t" does not exist',
    );
  });

  test("are fetched from the new leader after a leader change", async () => {
    await using w = await setUp();
    w.cluster.createTopic("t", 1);
    await w.admin.listOffsets(["t"], "latest");
    w.cluster.moveLeader("t", 0, 1);
    expect(await w.admin.listOffsets(["t"], "latest")).toMatchObject([{ offset: 0 }]);
  });
});

describe("deleteRecords", () => {
  test("rejects with a result per partition, and one failure does not affect others", async () => {
    await using w = await setUp();
    w.cluster.createTopic("t", 3);
    for (const partition of [0, 1, 2]) w.cluster.log("t", partition).write([{ value: "a" }]);
    w.cluster.onDeletion = (_, log) =>
      log === w.cluster.log("t", 1) ? "OFFSET_OUT_OF_RANGE" : null;
    const deletion = w.admin.deleteRecords([
      { topic: "t", partition: 0, beforeOffset: "latest" },
      { topic: "t", partition: 1, beforeOffset: 7 },
      { topic: "t", partition: 9, beforeOffset: "latest" },
      { topic: "t", partition: 9, beforeOffset: 1 },
      { topic: "t", partition: 2, beforeOffset: 0 },
    ]);
    const items = [
      { name: "t-0", error: null, value: { topic: "t", partition: 0, lowWatermark: 1 } },
      { name: "t-1", error: { code: "OFFSET_OUT_OF_RANGE" } },
      { name: "t-9", error: { code: "UNKNOWN_TOPIC_OR_PARTITION" } },
      { name: "t-9", error: { code: "UNKNOWN_TOPIC_OR_PARTITION" } },
      { name: "t-2", error: null, value: { lowWatermark: 0 } },
    ];
    await expect(deletion).rejects.toMatchObject({ code: "OFFSET_OUT_OF_RANGE", items });
  });

  test("follows a leader change", async () => {
    await using w = await setUp();
    w.cluster.createTopic("t", 1);
    w.cluster.log("t", 0).write([{ value: "a" }]);
    await w.admin.listOffsets(["t"], "latest");
    w.cluster.moveLeader("t", 0, 1);
    expect(
      await w.admin.deleteRecords([{ topic: "t", partition: 0, beforeOffset: 1 }]),
    ).toMatchObject([{ lowWatermark: 1 }]);
  });

  test("waits for a missing topic once, not once per partition", async () => {
    await using w = await setUp();
    using lookUp = vi.spyOn(Metadata.prototype, "lookUp");
    const requested = [0, 1, 2].map((partition) => ({ topic: "gone", partition, beforeOffset: 1 }));
    const refused = { error: { code: "UNKNOWN_TOPIC_OR_PARTITION" } };
    await expect(w.admin.deleteRecords(requested)).rejects.toMatchObject({
      items: [refused, refused, refused],
    });
    expect(lookUp).toHaveBeenCalledTimes(1);
  });

  test("resolves latest once, so a retry keeps newer records", async () => {
    await using w = await setUp();
    w.cluster.createTopic("t", 1);
    const log = w.cluster.log("t", 0);
    log.write([{ value: "old" }]);
    let attempts = 0;
    w.cluster.onDeletion = () => {
      if (++attempts > 1) return null;
      log.write([{ value: "new" }]);
      return "REQUEST_TIMED_OUT";
    };
    const toEnd = { topic: "t", partition: 0, beforeOffset: "latest" } as const;
    expect(await w.admin.deleteRecords([toEnd])).toMatchObject([{ lowWatermark: 1 }]);
  });

  test.each(["Sordini", "Kafka"])("spares a recreated topic on retry on %s", async (product) => {
    await using w = await setUp();
    for (const { listener } of w.cluster.brokers) listener.isSordini = product === "Sordini";
    w.cluster.createTopic("t", 1);
    w.cluster.onDeletion = () => {
      w.cluster.createTopic("t", 1).partitions[0]?.write([{ value: "new" }]);
      w.cluster.onDeletion = () => null;
      return "REQUEST_TIMED_OUT";
    };
    const deletion = w.admin.deleteRecords([{ topic: "t", partition: 0, beforeOffset: 1 }]);
    await expect(deletion).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID" });
    expect(w.cluster.log("t", 0).logStart).toBe(0);
  });

  test.each([1, "latest"] as const)("deletes before %s only with the right topicId", async (to) => {
    await using w = await setUp();
    const deletion = { topic: "t", partition: 0, beforeOffset: to };
    const { topicId: oldId } = w.cluster.createTopic("t", 1);
    const { topicId, partitions } = w.cluster.createTopic("t", 1);
    partitions[0]?.write([{ value: "new" }]);
    const refused = w.admin.deleteRecords([{ ...deletion, topicId: oldId }]);
    await expect(refused).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID" });
    expect(w.cluster.log("t", 0).logStart).toBe(0);
    expect(await w.admin.deleteRecords([{ ...deletion, topicId }])).toMatchObject([
      { lowWatermark: 1 },
    ]);
  });

  test("rejects an invalid beforeOffset", async () => {
    await using w = await setUp();
    for (const beforeOffset of [-1, 1.5, "earliest" as never]) {
      await expect(
        w.admin.deleteRecords([{ topic: "t", partition: 0, beforeOffset }]),
      ).rejects.toThrow('must be "latest" or an offset');
    }
  });
});

describe("the cluster", () => {
  test("unknown numbers are null", async () => {
    await using w = await setUp();
    serveQuorum(w.cluster);
    const cluster = await w.admin.describeCluster();
    expect(cluster).toMatchObject({ clusterId: "fake", controllerId: null, metadataVersion: 1 });
    expect(cluster.brokers[0]).toMatchObject({ nodeId: 0, rack: null });
    const quorum = await w.admin.describeQuorum();
    expect(quorum).toMatchObject({ leaderId: 1, highWatermark: 42 });
    expect(quorum.voters).toMatchObject([{ nodeId: 1, lastContactMs: null }]);
  });

  test("adds a voter by a prefix of its directory id", async () => {
    await using w = await setUp();
    w.cluster.broker(0).listener.serve(apis.addRaftVoter, ({ voterId, directoryIdPrefix }) => ({
      errorCode: 0,
      voters: [{ nodeId: voterId, directoryId: directoryIdPrefix ?? "" }],
    }));
    const voter = { nodeId: 2, directoryId: "e" };
    expect(await w.admin.addQuorumVoter(voter)).toEqual([voter]);
  });

  test("retries a retriable error on another broker, and throws others immediately", async () => {
    await using w = await setUp();
    w.cluster.broker(0).listener.serve(apis.deleteTopics, ({ topicNames }) => ({
      responses: topicNames.map((name) => ({ name, errorCode: errorCode("NOT_CONTROLLER") })),
    }));
    w.cluster.createTopic("t", 1);
    await w.admin.deleteTopics(["t"]);
    await expect(w.admin.deleteTopics(["t"])).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
    });
  });

  test("sends only the topics again that a mutation quota has refused", async () => {
    await using w = await setUp(30_000);
    const requests: string[] = [];
    for (const { listener } of w.cluster.brokers) {
      listener.serve(apis.deleteTopics, ({ topicNames }) => {
        // The quota allows one topic in every other request.
        const allowed = requests.push(topicNames.join()) % 2;
        const refusal = errorCode("THROTTLING_QUOTA_EXCEEDED");
        return {
          responses: topicNames.map((name, i) => ({ name, errorCode: i < allowed ? 0 : refusal })),
        };
      });
    }
    await w.admin.deleteTopics(["a", "b", "c"]);
    expect(requests).toEqual(["a,b,c", "b,c", "b,c", "c", "c"]);
  });

  test("a change on Kafka resolves when the slowest broker has applied it", async () => {
    await using w = await setUp();
    for (const { listener } of w.cluster.brokers) listener.isSordini = false;
    serveQuorum(w.cluster);
    const offsets = [41, 36];
    const apiKeys = [apis.apiVersions, apis.metadata, apis.deleteTopics, apis.describeQuorum].map(
      ({ key, versions: [minVersion, maxVersion] }) => ({ apiKey: key, minVersion, maxVersion }),
    );
    for (const { listener, nodeId } of w.cluster.brokers) {
      listener.serve(apis.apiVersions, () => {
        const offset = (offsets[nodeId] = Math.min(41, (offsets[nodeId] ?? 0) + 1));
        return { errorCode: 0, apiKeys, finalizedFeaturesEpoch: offset };
      });
    }
    w.cluster.createTopic("t", 1);
    await w.admin.deleteTopics(["t"]);
    expect(offsets).toEqual([41, 41]);
  });

  test("a change of ACLs on Kafka resolves when each broker has a later offset", async () => {
    await using w = await setUp();
    serveQuorum(w.cluster);
    const offsets = [36, 30];
    const apiKeys = [apis.apiVersions, apis.metadata, apis.createAcls, apis.describeQuorum].map(
      ({ key, versions: [minVersion, maxVersion] }) => ({ apiKey: key, minVersion, maxVersion }),
    );
    for (const { listener, nodeId } of w.cluster.brokers) {
      listener.isSordini = false;
      listener.serve(apis.createAcls, () => ({ results: [{ errorCode: 0, errorMessage: null }] }));
      listener.serve(apis.apiVersions, () => {
        const offset = (offsets[nodeId] = (offsets[nodeId] ?? 0) + 1);
        return { errorCode: 0, apiKeys, finalizedFeaturesEpoch: offset };
      });
    }
    await w.admin.createAcls([{ principal: "User:a", operation: "all", resourceType: "cluster" }]);
    expect(offsets).toEqual([42, 42]);
  });
});

describe("a deletion whose retry does not find the group", () => {
  async function deleteAfter(error: ErrorName, groupState = "Empty") {
    await using w = await setUp(30_000);
    const errors = [error];
    const rest = { errorCode: 0, protocolType: "", protocolData: "", members: [] };
    const group = { groupId: "g", groupState, ...rest };
    for (const { listener } of w.cluster.brokers) {
      listener.serve(apis.describeGroups, () => ({ groups: [group] }));
      listener.serve(apis.deleteGroups, () => ({
        results: [{ groupId: "g", errorCode: errorCode(errors.pop() ?? "GROUP_ID_NOT_FOUND") }],
      }));
    }
    return await w.admin.deleteGroups(["g"]);
  }

  test("succeeds if the first coordinator may have deleted it", async () => {
    await expect(deleteAfter("COORDINATOR_NOT_AVAILABLE")).resolves.toBeUndefined();
  });

  test("fails if the group never existed", async () => {
    const deletion = deleteAfter("COORDINATOR_NOT_AVAILABLE", "Dead");
    await expect(deletion).rejects.toMatchObject({ code: "GROUP_ID_NOT_FOUND" });
  });

  test.each(["NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS"] as const)(
    "fails if the first attempt was refused with %s",
    async (error) => {
      await expect(deleteAfter(error)).rejects.toMatchObject({ code: "GROUP_ID_NOT_FOUND" });
    },
  );
});

function serveQuorum({ brokers }: FakeCluster): void {
  const replicas = { currentVoters: [{ replicaId: 1, logEndOffset: 43 }], observers: [] };
  const log = { partitionIndex: 0, errorCode: 0, leaderId: 1, leaderEpoch: 7, highWatermark: 42 };
  const topics = [{ topicName: "__cluster_metadata", partitions: [{ ...log, ...replicas }] }];
  for (const { listener } of brokers)
    listener.serve(apis.describeQuorum, () => ({ errorCode: 0, topics }));
}

test("large requests are split to fit the brokers' limits", async () => {
  await using w = await setUp(60_000);
  const names = Array.from({ length: 4_500 }, (_, i) => `wide-${i}`);
  await w.admin.createTopics(names.map((name) => ({ name, partitions: 2, replicationFactor: 1 })));
  expect((await w.admin.describeTopics(names)).map(({ name }) => name)).toEqual(names);
  const offsets = await w.admin.listOffsets(names, "latest");
  expect(offsets.length).toBe(9_000);
  expect(offsets[8_999]).toMatchObject({ topic: "wide-4499", partition: 1, offset: 0 });
  await w.admin.deleteTopics(names);
  expect(w.cluster.entriesMax).toBeLessThanOrEqual(2_000);
  expect((await w.admin.listTopics()).length).toBe(0);
});
