import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { beforeAll, expect, test } from "vitest";
import { errorsIn, GuardedCluster } from "./guarded-cluster.ts";

// These tests send Kafka's reassignment requests while a move is running. Broker 3 is stopped, so a
// move to it cannot complete.

const name = "moving";

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start({ shape: { brokers: 3 } });
  const assignments = [0, 1].map((partitionIndex) => ({ partitionIndex, brokerIds: [1] }));
  const topic = { name, numPartitions: -1, replicationFactor: -1, assignments };
  await cluster.kafka(apis.createTopics, 7, { topics: [topic], timeoutMs: 5_000 });
  cluster.killNode(3);
});

async function reassign(partitionIndex: number, replicas: readonly number[] | null) {
  const topics = [{ name, partitions: [{ partitionIndex, replicas }] }];
  const request = { topics, timeoutMs: 5_000, allowReplicationFactorChange: true };
  const response = await cluster.kafka(apis.alterPartitionReassignments, 1, request);
  return response?.responses[0]?.partitions[0]?.errorCode;
}

async function list(topics: readonly object[] | null = null) {
  return (await cluster.kafka(apis.listPartitionReassignments, 0, { topics }))?.topics;
}

test("a move is listed for callers who may describe its topic, and can be cancelled", async () => {
  expect(await reassign(0, [3])).toBe(0);
  const move = { partitionIndex: 0, replicas: [3, 1], addingReplicas: [3], removingReplicas: [1] };
  expect(await list()).toEqual([{ name, partitions: [move] }]);
  expect(await list([{ name, partitionIndexes: [0, 9] }])).toEqual([{ name, partitions: [move] }]);
  expect(await list([{ name, partitionIndexes: [1] }])).toEqual([]);
  cluster.allows = ({ resource }) => resource.type === "cluster";
  expect(await list()).toEqual([]);
  cluster.allows = () => true;
  expect(await reassign(0, null)).toBe(0);
  expect(await list()).toEqual([]);
  expect(await reassign(0, null)).toBe(errorCode("NO_REASSIGNMENT_IN_PROGRESS"));
});

test("many partitions of a huge topic name do not stall a listing", async () => {
  const partitionIndexes = Array.from({ length: 10_000 }, (_, index) => index);
  expect(await list([{ name: "x".repeat(32_000), partitionIndexes }])).toEqual([]);
});

test("the progress of a move is described only to callers who may describe its topic", async () => {
  const describeMoves = () => cluster.call("describeMoves");
  expect(await reassign(0, [3])).toBe(0);
  await cluster.pass(500);
  expect(await describeMoves()).toMatchObject({ moves: [{ topic: name, partition: 0 }] });
  cluster.allows = ({ resource }) => resource.type === "cluster";
  expect(await describeMoves()).toMatchObject({ moves: [] });
  cluster.allows = ({ resource }) => resource.type === "topic";
  expect(errorsIn(await describeMoves())).toEqual(["CLUSTER_AUTHORIZATION_FAILED"]);
  cluster.allows = () => true;
  expect(await reassign(0, null)).toBe(0);
});

test("a partition that has moved away has no replica in the broker's log directory", async () => {
  expect(await reassign(1, [2])).toBe(0);
  await cluster.pass(5_000);
  expect(await list()).toEqual([]);
  const described = await cluster.kafka(apis.describeLogDirs, 4, { topics: [] });
  const dirs = [{ path: described?.results[0]?.logDir, topics: [{ name, partitions: [0, 1] }] }];
  const response = await cluster.kafka(apis.alterReplicaLogDirs, 2, { dirs });
  expect(response?.results[0]?.partitions).toEqual([
    { partitionIndex: 0, errorCode: 0 },
    { partitionIndex: 1, errorCode: errorCode("REPLICA_NOT_AVAILABLE") },
  ]);
});
