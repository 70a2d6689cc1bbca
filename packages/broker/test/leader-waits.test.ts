import { isFailure, readinessWaitMsMax } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { expect, test } from "vitest";
import { fencingWaitMsMax, metadataCatchUpMsMax } from "../src/limits.ts";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const call = callFrom("test");

function createCommand(name: string, leader = 1) {
  const assignments = [{ partition: 0, replicas: [leader] }];
  const topics = [{ name, partitions: -1, replicationFactor: -1, assignments, configs: [] }];
  return { kind: "createTopics", validateOnly: false, topics } as const;
}

/** Commits a topic without letting any time pass, so that no broker knows it yet. */
function commitTopic(cluster: TestCluster, name: string, leader = 1): PartitionRef {
  const [created] = cluster.controller.run(createCommand(name, leader)).topics;
  if (created === undefined || isFailure(created)) throw new Error(JSON.stringify(created));
  return { topicId: created.topicId as string, partition: 0 };
}

function watch<T>(promise: Promise<T> | null): { value?: T; isSettled: boolean } {
  const state: { value?: T; isSettled: boolean } = { isSettled: promise === null };
  void promise?.then((value) => Object.assign(state, { value, isSettled: true }));
  return state;
}

/** Blocks the creation of logs on a broker until the returned function is called. */
function holdLogCreation(cluster: TestCluster, brokerId: number): () => void {
  const files = cluster.disks.get(brokerId)!;
  const { promise, resolve } = Promise.withResolvers<void>();
  const syncDirectory = files.syncDirectory.bind(files);
  files.syncDirectory = (path) => promise.then(() => syncDirectory(path));
  return resolve;
}

test("requests wait for the log of a new leader, and appends keep their order", async () => {
  const cluster = await TestCluster.start([1]);
  const release = holdLogCreation(cluster, 1);
  const ref = await cluster.topic("t");
  const client = cluster.at(1);
  const sent = [0, 1, -1].map((acks) => client.send(ref, [`acks ${acks}`], { acks }));
  const fetched = client.poll(ref);
  const request = [{ ...ref, leaderEpoch: -1, timestampMs: -2 }];
  const listed = watch(cluster.at(1).listOffsets(request, call));
  await cluster.time.advance(100);
  expect(sent.flatMap(({ responses }) => responses)).toEqual([]);
  expect([fetched.response, listed.isSettled]).toEqual([undefined, false]);

  release();
  await cluster.time.advance(20);
  expect(await client.read(ref)).toEqual(["acks 0", "acks 1", "acks -1"]);
  expect(fetched.response).toMatchObject([{ logStart: 0 }]);
  expect(listed.value).toMatchObject([{ offset: 0 }]);
});

test("the wait for a log is bounded, holds up no other partition, and stores nothing", async () => {
  const cluster = await TestCluster.start([1]);
  const open = await cluster.topic("open");
  const client = cluster.at(1);
  await client.produce(open, ["creates the segment"]);
  const release = holdLogCreation(cluster, 1);
  const opening = await cluster.topic("opening");
  const { responses } = client.send(opening, ["late"], { timeoutMs: 60_000 });
  expect(await client.produce(open, ["x"])).toMatchObject({ baseOffset: 1 });
  expect(responses).toEqual([]);
  await cluster.time.advance(readinessWaitMsMax + 50);
  expect(responses).toMatchObject([{ error: "NOT_LEADER_OR_FOLLOWER" }]);
  release();
  await cluster.time.advance(20);
  expect(await client.read(opening)).toEqual([]);
});

test("a leader that has not replayed a new topic or partition catches up first", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const old = await cluster.topic("old", { replicas: [2] });
  cluster.controller.pauseMetadata(2);
  const created = commitTopic(cluster, "new", 2);
  const topics = [{ name: "old", count: 2, assignments: [{ partition: 1, replicas: [2] }] }];
  cluster.controller.run({ kind: "createPartitions", validateOnly: false, topics });
  const sent = [created, { ...old, partition: 1 }].map((ref) => cluster.at(2).send(ref, ["x"]));
  const byName = watch(
    cluster.broker(2).api.awaitLeaders([{ name: "new", partitions: [0] }], call),
  );
  await cluster.time.advance(100);
  expect([sent.flatMap(({ responses }) => responses), byName.isSettled]).toEqual([[], false]);

  cluster.controller.resumeMetadata();
  await cluster.time.advance(20);
  expect(sent.map(({ responses }) => responses)).toMatchObject([
    [{ baseOffset: 0 }],
    [{ baseOffset: 0 }],
  ]);
  expect(byName.isSettled).toBe(true);
  expect(cluster.broker(2).api.awaitLeaders([{ name: "new", partitions: [0] }], call)).toBeNull();
});

test("a batch does not overtake an earlier waiting batch of the same caller", async () => {
  const cluster = await TestCluster.start([1]);
  const ref = await cluster.topic("t");
  cluster.controller.pauseMetadata(1);
  cluster.controller.fence(1);
  await cluster.time.until(() => cluster.state(ref).leader === 1);
  const client = cluster.at(1);
  client.send(ref, ["first"], { leaderEpoch: cluster.state(ref).leaderEpoch });
  client.send(ref, ["second"]);
  client.send(ref, ["of another caller"], { caller: "other" });
  cluster.controller.resumeMetadata();
  await cluster.time.advance(20);
  expect(await client.read(ref)).toEqual(["of another caller", "first", "second"]);
});

test("a partition that does not exist is refused after one round trip", async () => {
  const cluster = await TestCluster.start([1]);
  const ref = await cluster.topic("t");
  const { responses } = cluster.at(1).send({ ...ref, partition: 7 }, ["x"]);
  await cluster.time.advance(1);
  expect(responses).toMatchObject([{ error: "UNKNOWN_TOPIC_OR_PARTITION" }]);
});

test("a broker that cannot catch up refuses within the bound", async () => {
  const cluster = await TestCluster.start([1]);
  cluster.controller.pauseMetadata(1);
  const { responses } = cluster.at(1).send(commitTopic(cluster, "t"), ["x"]);
  await cluster.time.advance(metadataCatchUpMsMax + 1);
  expect(responses).toMatchObject([{ error: "UNKNOWN_TOPIC_ID" }]);
});

test("a change of topics succeeds only when the forwarding broker has replayed it", async () => {
  const cluster = await TestCluster.start([1]);
  const broker = cluster.broker(1);
  cluster.controller.pauseMetadata(1);
  const impatient = watch(broker.api.createTopics(createCommand("a"), callFrom("test", 50)));
  const patient = watch(broker.api.createTopics(createCommand("b"), call));
  await cluster.time.advance(100);
  expect(impatient.value).toMatchObject({ error: "REQUEST_TIMED_OUT" });
  expect(patient.isSettled).toBe(false);
  cluster.controller.resumeMetadata();
  await cluster.time.until(() => patient.isSettled);
  expect(patient.value).toMatchObject({ topics: [{ name: "b" }] });
  expect(broker.metadata.topicState("b")).toMatchObject({ name: "b" });
});

test("acks=1 on the only replica is acknowledged at the high watermark", async () => {
  const cluster = await TestCluster.start([1]);
  const ref = await cluster.topic("t");
  const broker = cluster.broker(1);
  const highWatermarks: number[] = [];
  const partitions = [{ ...ref, leaderEpoch: -1, batches: batchOf(["x"]) }];
  const onResult = () => {
    for (const { replica } of broker.replicas) highWatermarks.push(replica.highWatermark);
  };
  void broker.api.produce({ acks: 1, partitions, onResult }, call);
  await cluster.time.until(() => highWatermarks.length > 0);
  expect(highWatermarks).toEqual([1]);
});

test("a wait for a failover ends when the broker is fenced, or after a short time", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const waits = [2, 3, 9].map((id) => watch(cluster.broker(1).api.awaitFencing(id)));
  const settled = () => waits.map(({ isSettled }) => isSettled);
  await cluster.time.advance(20);
  expect(settled()).toEqual([false, false, true]);
  cluster.killAndFence(2);
  await cluster.time.advance(20);
  expect(settled()).toEqual([true, false, true]);
  await cluster.time.advance(fencingWaitMsMax);
  expect(settled()).toEqual([true, true, true]);
});
