import { apis } from "@sordini/wire";
import { beforeAll, expect, test } from "vitest";
import { plainBatch } from "../../src/authorization/index.ts";
import { errorsIn, GuardedCluster } from "./guarded-cluster.ts";

// Sends the requests that the coordinator of a share group serves.

const name = "jobs";
let cluster: GuardedCluster;

beforeAll(async () => {
  cluster = await GuardedCluster.start();
  await send("createTopics", { topics: [{ name, numPartitions: 2, replicationFactor: 1 }] });
  for (let i = 0; i < 3; i += 1) {
    const topicData = [{ name, partitionData: [{ records: plainBatch(cluster.wallMs) }] }];
    await cluster.kafka(apis.produce, 9, { acks: -1, timeoutMs: 5_000, topicData });
  }
  await cluster.kafka(apis.findCoordinator, 3, { key: "any" });
  await cluster.pass(1_000);
});

function send(api: keyof typeof apis, request: object) {
  return cluster.kafka(apis[api], apis[api].versions[1], request);
}

function join(groupId: string) {
  return send("shareGroupHeartbeat", { groupId, memberId: "a", subscribedTopicNames: [name] });
}

function reset(groupId: string, startOffset: number) {
  const topics = [{ topicName: name, partitions: [{ startOffset }] }];
  return send("alterShareGroupOffsets", { groupId, topics });
}

async function offsetsOf(groupId: string) {
  const groups = [{ groupId, topics: null }];
  const response = await cluster.kafka(apis.describeShareGroupOffsets, 1, { groups });
  return response?.groups[0]?.topics.flatMap(({ partitions }) => partitions);
}

test("a share group is described, and listed by its type and state", async () => {
  const assignment = { topicPartitions: [{ partitions: [0, 1] }] };
  expect(await join("listed")).toMatchObject({ memberId: "a", assignment });
  expect(await send("shareGroupDescribe", { groupIds: ["listed"] })).toMatchObject({
    groups: [{ groupState: "Stable", assignorName: "simple", members: [{ assignment }] }],
  });
  expect(
    await send("listGroups", { typesFilter: ["Share"], statesFilter: ["Stable"] }),
  ).toMatchObject({
    groups: [{ groupId: "listed", groupType: "share", protocolType: "share" }],
  });
});

test("a reset and a deletion are audited, and the lag is never negative", async () => {
  const groupId = "reset";
  await reset(groupId, 1);
  expect(cluster.audited).toMatchObject([{ detail: "topic jobs, partition 0, offset 1" }]);
  expect(await offsetsOf(groupId)).toMatchObject([
    { startOffset: 1, lag: 2 },
    { startOffset: -1, lag: -1 },
  ]);
  await reset(groupId, 99);
  expect(await offsetsOf(groupId)).toMatchObject([{ startOffset: 99, lag: 0 }, {}]);
  await send("deleteShareGroupOffsets", { groupId, topics: [{ topicName: name }] });
  expect(cluster.audited).toMatchObject([{ resource: "group:reset", result: "success" }]);
  expect(await offsetsOf(groupId)).toEqual([]);
});

test("a group id has one type until the group is deleted", async () => {
  const groupId = "typed";
  const commit = () =>
    cluster.kafka(apis.offsetCommit, 9, { groupId, topics: [{ name, partitions: [{}] }] });
  await reset(groupId, 0);
  expect(errorsIn(await commit())).toEqual(["GROUP_ID_NOT_FOUND"]);
  expect(errorsIn(await send("joinGroup", { groupId }))).toEqual(["INCONSISTENT_GROUP_PROTOCOL"]);
  const heartbeat = await send("consumerGroupHeartbeat", { groupId, memberId: "a" });
  expect(errorsIn(heartbeat)).toEqual(["GROUP_ID_NOT_FOUND"]);
  await send("deleteGroups", { groupsNames: [groupId] });
  expect(errorsIn(await commit())).toEqual([]);
  expect(errorsIn(await join(groupId))).toEqual(["GROUP_ID_NOT_FOUND"]);
  expect(errorsIn(await reset(groupId, 0))).toEqual(["GROUP_ID_NOT_FOUND"]);
});
