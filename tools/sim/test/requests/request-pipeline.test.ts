import { errorCode } from "@sordini/base";
import type { Action } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { permanentTopic as name } from "../../src/workload/topics.ts";
import { clientAddress, errorsIn, GuardedCluster, oneBatch } from "./guarded-cluster.ts";

// These tests cover the requests that the pipeline allows in part
// (docs/design/requests.md#pipeline). The matrix in ../authorization covers the refusal of every
// Kafka API and every private request.

const topicDenied = ["TOPIC_AUTHORIZATION_FAILED"];
const groupId = "group";

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start();
});
beforeEach(() => {
  cluster.allows = () => true;
});

/** Allows exactly the actions that are listed as "operation type name". */
function allowOnly(...allowed: readonly string[]): void {
  cluster.allows = ({ operation, resource }: Action) =>
    allowed.includes(`${operation} ${resource.type} ${resource.name}`);
}

const partitions = [{}];
const topics = [{ name, topic: name, partitions }];
const newTopic = (topic: string) => ({ name: topic, numPartitions: 1, replicationFactor: 1 });
const produceTo = (topic: string, timestampMs = 0) => ({
  name: topic,
  partitionData: [{ records: oneBatch(timestampMs) }],
});

describe("a caller with some permissions", () => {
  const denied = errorCode("TOPIC_AUTHORIZATION_FAILED");
  const codesOf = (results: readonly { readonly errorCode: number }[] = []) =>
    results.map((result) => result.errorCode);

  test("creates topics with Create on the topic or on the cluster", async () => {
    const request = { topics: ["a", "b", "c"].map(newTopic) };
    allowOnly("create topic b");
    const some = await cluster.kafka(apis.createTopics, 5, request);
    expect(codesOf(some?.topics)).toEqual([denied, 0, denied]);
    expect(some?.topics[1]).toMatchObject({ topicConfigErrorCode: denied, configs: [] });
    allowOnly("create cluster kafka-cluster");
    const all = await cluster.kafka(apis.createTopics, 5, request);
    expect(codesOf(all?.topics)).toEqual([0, errorCode("TOPIC_ALREADY_EXISTS"), 0]);
  });

  test("writes to and reads from only the allowed topics of a request", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("open")] });
    allowOnly("write topic open", "read topic open");
    const topicData = [produceTo(name), produceTo("open", cluster.wallMs)];
    const request = { acks: -1, timeoutMs: 5_000, topicData };
    const produced = await cluster.kafka(apis.produce, 9, request);
    expect(codesOf(produced?.responses.flatMap((each) => each.partitionResponses))).toEqual([
      denied,
      0,
    ]);
    const both = [name, "open"].map((topic) => ({
      topic,
      partitions: [{ partitionMaxBytes: 999 }],
    }));
    const fetched = await cluster.kafka(apis.fetch, 12, { topics: both });
    const results = fetched?.responses.flatMap((each) => each.partitions);
    // As in Kafka, the denied partitions come last.
    expect(codesOf(results)).toEqual([0, denied]);
    expect(results?.map(({ records }) => records?.length !== 0)).toEqual([true, false]);
  });

  test("cannot read a topic by adding it to a fetch session", async () => {
    const request = { topics: ["idle", "private"].map(newTopic) };
    const created = await cluster.kafka(apis.createTopics, 7, request);
    const [idleId = "", privateId = ""] = created?.topics.map(({ topicId }) => topicId) ?? [];
    const topicData = [produceTo("private", cluster.wallMs)];
    const produced = await cluster.kafka(apis.produce, 9, {
      acks: -1,
      timeoutMs: 5_000,
      topicData,
    });
    expect(errorsIn(produced)).toEqual([]);
    allowOnly("read topic idle");
    const topicsOf = (topicId: string) => [{ topicId, partitions: [{ partitionMaxBytes: 999 }] }];
    const response = await cluster.connect(async (exchange) => {
      const opened = await exchange(apis.fetch, 13, { sessionEpoch: 0, topics: topicsOf(idleId) });
      const session = { sessionId: opened?.sessionId, sessionEpoch: 1 };
      return exchange(apis.fetch, 13, { ...session, topics: topicsOf(privateId) });
    });
    const refused = { errorCode: denied, highWatermark: -1, records: { length: 0 } };
    expect(response?.responses).toMatchObject([{ topicId: privateId, partitions: [refused] }]);
  });

  test("gets no records if it loses Read while its fetch waits", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("revoked")] });
    const topicData = [produceTo("revoked", cluster.wallMs)];
    await cluster.kafka(apis.produce, 9, { acks: -1, timeoutMs: 5_000, topicData });
    const revokedAtMs = cluster.wallMs + 1_000;
    cluster.allows = () => cluster.wallMs < revokedAtMs;
    const response = await cluster.kafka(apis.fetch, 12, {
      maxWaitMs: 2_000,
      minBytes: 999,
      topics: [{ topic: "revoked", partitions: [{ partitionMaxBytes: 999 }] }],
    });
    expect(cluster.wallMs).toBeGreaterThan(revokedAtMs);
    expect(response?.responses[0]?.partitions).toMatchObject([
      { errorCode: denied, highWatermark: -1, records: { length: 0 } },
    ]);
  });

  test("does not gain the permissions of a client whose fetch session it continues", async () => {
    const body = { sessionEpoch: 0, topics };
    const opened = await cluster.kafkaFrom("other:1", { api: apis.fetch, version: 12, body });
    allowOnly();
    const response = await cluster.kafka(apis.fetch, 12, {
      sessionId: opened?.sessionId,
      sessionEpoch: 1,
      topics: [{ topic: "missing", partitions }],
    });
    expect(errorsIn(response)).toEqual(topicDenied);
  });

  test("does not learn a topic's name by committing an offset for its id", async () => {
    await cluster.kafka(apis.findCoordinator, 3, { key: "by-id" });
    allowOnly("read group by-id");
    const request = { groupId: "by-id", topics: [{ topicId: cluster.topicId, partitions }] };
    const commit = () => cluster.asSdk((exchange) => exchange(apis.offsetCommit, 10, request));
    await expect.poll(() => commit().then(errorsIn), { timeout: 10_000 }).toEqual(topicDenied);
    expect(JSON.stringify(await commit())).not.toContain(name);
  });

  test("sees only the topics that it may describe, and its own permissions on them", async () => {
    allowOnly(`describe topic ${name}`, `read topic ${name}`);
    const request = { topics: null, includeTopicAuthorizedOperations: true };
    const { topics: listed } = (await cluster.kafka(apis.metadata, 9, request)) ?? {};
    expect(listed).toMatchObject([{ name, topicAuthorizedOperations: (1 << 3) | (1 << 8) }]);
    const described = await cluster.asSdk((exchange) => exchange(apis.metadata, 12, request));
    expect(described).toMatchObject({ topics: [{ name }] });
  });

  test("commits and reads offsets only for the allowed topics", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("secret")] });
    await cluster.kafka(apis.findCoordinator, 3, { key: groupId });
    const request = {
      groupId,
      topics: [
        { name: "secret", partitions },
        { name, partitions },
      ],
    };
    await cluster.kafka(apis.offsetCommit, 8, request);
    allowOnly(
      "read group group",
      "describe group group",
      `read topic ${name}`,
      `describe topic ${name}`,
    );
    const committed = await cluster.kafka(apis.offsetCommit, 8, request);
    expect(codesOf(committed?.topics.flatMap((each) => each.partitions))).toEqual([denied, 0]);
    const all = await cluster.kafka(apis.offsetFetch, 7, { groupId, topics: null });
    expect(all?.topics).toMatchObject([{ name }]);
    const secret = [{ name: "secret", partitionIndexes: [0] }];
    const named = await cluster.kafka(apis.offsetFetch, 7, { groupId, topics: secret });
    expect(named?.topics[0]?.partitions).toMatchObject([
      { errorCode: denied, committedOffset: -1 },
    ]);
    expect((await cluster.kafka(apis.listGroups, 4, {}))?.groups).toMatchObject([{ groupId }]);
    allowOnly();
    expect((await cluster.kafka(apis.listGroups, 4, {}))?.groups).toEqual([]);
  });

  test("gets UNKNOWN_TOPIC_ID when it reads the offsets of an unknown topic id", async () => {
    allowOnly("describe group group");
    const unknown = [{ topicId: "AAAAAAAAAAAAAAAAAAAAAg", partitionIndexes: [0] }];
    const request = { groups: [{ groupId, memberEpoch: -1, topics: unknown }] };
    const response = await cluster.kafka(apis.offsetFetch, 10, request);
    expect(errorsIn(response)).toEqual(["UNKNOWN_TOPIC_ID"]);
  });

  test("sees only the topics that it may describe when it subscribes by a pattern", async () => {
    await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("hidden")] });
    await cluster.kafka(apis.findCoordinator, 3, { key: "pattern" });
    allowOnly("read group pattern", `describe topic ${name}`);
    const join = {
      groupId: "pattern",
      memberId: "member",
      rebalanceTimeoutMs: 10_000,
      subscribedTopicNames: [],
      subscribedTopicRegex: `${name}|hidden`,
      topicPartitions: [],
    };
    const assignedTopicIds = async () => {
      const response = await cluster.kafka(apis.consumerGroupHeartbeat, 1, join);
      return response?.assignment?.topicPartitions.map(({ topicId }) => topicId) ?? [];
    };
    await expect.poll(assignedTopicIds, { timeout: 10_000 }).not.toEqual([]);
    expect(await assignedTopicIds()).toEqual([cluster.topicId]);

    // The other topic is not assigned at all, so the group does not reveal that it exists.
    allowOnly("read group pattern", "describe group pattern", `describe topic ${name}`);
    const described = await cluster.kafka(apis.consumerGroupDescribe, 0, { groupIds: ["pattern"] });
    expect(errorsIn(described)).toEqual([]);

    allowOnly("read group pattern", `describe topic ${name}`, "describe topic hidden");
    await expect.poll(assignedTopicIds, { timeout: 10_000 }).toHaveLength(2);
  });

  test("gets a producer id with Write on any topic", async () => {
    allowOnly("write topic *");
    const response = await cluster.kafka(apis.initProducerId, 2, { transactionalId: null });
    expect(errorsIn(response)).toEqual([]);
  });
});

test("the observer gets the operation, the caller, the duration and the error", async () => {
  await cluster.kafka(apis.createTopics, 5, { topics: [newTopic("observed")] });
  const caller = { address: clientAddress, clientId: "simulated" };
  expect(cluster.completed).toMatchObject([{ operation: "createTopics", caller, error: null }]);
  expect(cluster.completed[0]?.durationMs).toBeGreaterThan(0);
  allowOnly();
  await cluster.kafka(apis.describeLogDirs, 4, { topics: null });
  const error = "CLUSTER_AUTHORIZATION_FAILED";
  expect(cluster.completed).toMatchObject([{ operation: "describeLogDirs", error }]);
});
