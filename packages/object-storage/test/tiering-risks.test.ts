import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { send } from "@sordini/broker/test-idempotent-batches";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { TieredTopic } from "./tiered-topic.ts";
import { recoverQuorum, startUploading } from "./uploading-cluster.ts";
import { remoteOf, withStore } from "./with-store.ts";
import { pointerOf } from "../src/pointers.ts";

const noLeader = { error: "NOT_LEADER_OR_FOLLOWER" };

describe.each([
  ["an older object", 1],
  ["the object with the manifest", 2],
])("after an unclean election and the loss of %s", (_, id) => {
  /** Broker 2 lacks two tiered batches. Each has its own object, and its offset as producer id. */
  async function elect() {
    const topic = await TieredTopic.create([1, 2]);
    const { cluster, ref, store } = topic;
    topic.configure({ "unclean.leader.election.enable": "true", "min.insync.replicas": "1" });
    await topic.fill(1);
    await cluster.time.advance(500);
    cluster.killAndFence(2);
    await cluster.time.advance(500);
    const files: string[] = [];
    for (const offset of [1, 2]) {
      await send(cluster, ref, { id: offset });
      await cluster.time.until(() => pointerOf(topic.leader)?.end === offset + 1);
      files.push(pointerOf(topic.leader)!.manifest);
      await topic.offload();
    }
    cluster.killAndFence(1);
    const [name, object] = [...store.objects].find(([each]) => each.endsWith(files[id - 1]!))!;
    store.objects.delete(name);
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(ref).leader === 2);
    await cluster.time.advance(1000);
    expect(await send(cluster, ref, { id })).toMatchObject(noLeader);
    expect(remoteOf(cluster.broker(2)).status().error).toMatch("remote.log.delete.on.disable");
    return { topic, cluster, ref, putBack: () => store.objects.set(name, object) };
  }

  test("the leader waits for the object, and then recognizes a retry (I27)", async () => {
    const { cluster, ref, putBack } = await elect();
    putBack();
    await cluster.time.advance(1000);
    expect(await send(cluster, ref, { id })).toMatchObject({ baseOffset: id });
  });

  test("an operator can give up the object", async () => {
    const { topic, cluster, ref } = await elect();
    topic.configure({ "remote.log.delete.on.disable": "true" });
    await cluster.time.advance(1000);
    expect(await send(cluster, ref, { id: 3 })).toMatchObject({ baseOffset: 3 });
  });
});

test("a broker without the URL waits although the recovered metadata has no tiering", async () => {
  const { cluster, time, ref, upload } = await startUploading();
  const salvaged = cluster.controller.image;
  await upload("a=1");
  cluster.brokerOptions = withStore(undefined);
  await recoverQuorum(cluster, salvaged);
  await time.advance(1000);
  expect(await send(cluster, ref, { id: 1 })).toMatchObject(noLeader);
  const resource = { type: "topic", name: "a" } as const;
  const changes = [{ resource, key: "remote.log.delete.on.disable", value: "true" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await time.advance(1000);
  expect(await send(cluster, ref, { id: 1 })).toMatchObject({ baseOffset: 1 });
});

test("a store that is added after a quorum recovery stalls no broker without the URL", async () => {
  const cluster = new TestCluster();
  const { time, controller } = cluster;
  cluster.brokerOptions = withStore(undefined);
  await cluster.startBroker(1);
  const ref = await cluster.topic("a");
  await recoverQuorum(cluster, controller.image);
  await cluster.shutdown(1);
  cluster.brokerOptions = withStore(new MemoryObjectStore());
  await cluster.startBroker(2);
  await time.until(() => controller.image.remote.storeId !== null);
  cluster.brokerOptions = withStore(undefined);
  await cluster.startBroker(1);
  await time.advance(1000);
  expect(await send(cluster, ref, { id: 1 })).toMatchObject({ baseOffset: 0 });
});

test("with remote.log.copy.disable, only a backup uploads records", async () => {
  const topic = await TieredTopic.create([1]);
  const { time } = topic.cluster;
  const broker = topic.cluster.broker(1);
  const backUp = () => topic.settled(broker.api.createBackup({}, callFrom("test")));
  await topic.fill(3);
  await topic.offload();
  await backUp();
  expect(topic.configure({ "remote.log.copy.disable": "true" })).toBeNull();
  await time.advance(100);
  await topic.fill(3);
  // A deletion needs a new manifest, which must not bring records with it.
  await topic.deleteBelow(1);
  await time.advance(1000);
  expect(await topic.offsets(-2, -6)).toEqual([1, 3]);
  expect(remoteOf(broker).status()).toMatchObject({ partitionsBehind: 0, error: null });
  expect(await backUp()).toMatchObject({ problems: [] });
  await topic.fill(3);
  await time.advance(1000);
  expect(await topic.offsets(-6)).toEqual([6]);
  topic.configure({ "remote.log.copy.disable": null });
  await time.advance(1000);
  expect(await topic.offsets(-6)).toEqual([9]);
});

test("a timestamp in the future does not keep records on the disk", async () => {
  const topic = await TieredTopic.create([1]);
  const { time } = topic.cluster;
  topic.configure({ "local.retention.ms": "1000", "retention.ms": "1500" });
  await topic.write(null, "k=future", time.wallMs() + 3_000_000);
  await topic.write(null, "k=present", time.wallMs());
  await time.advance(500);
  expect(topic.leader.localStart).toBe(0);
  await time.advance(2000);
  expect(topic.leader.localStart).toBe(2);
  expect(await topic.readAll()).toEqual(["k=future", "k=present"]);
});

// Each upload moves the leader's local start, perhaps before the replica has begun to copy from it.
test("a slow replica catches up although every upload frees local records", async () => {
  const topic = await TieredTopic.create([1, 2]);
  const { cluster, ref } = topic;
  const { time } = cluster;
  topic.configure({ "local.retention.bytes": "0", "min.insync.replicas": "1" });
  cluster.killAndFence(2);
  await time.advance(100);
  await topic.fill(3);
  await time.until(() => topic.leader.localStart === 3);
  await cluster.launch(2);
  // Emptying a log now takes longer than the interval between two uploads.
  const slow = () => new Promise<void>((resolve) => void time.after(500, resolve));
  cluster.disks.get(2)!.onOperation = ({ kind }) => (kind === "remove" ? slow() : undefined);
  for (let step = 0; step < 200 && !cluster.state(ref).isr.includes(2); step++) {
    await topic.fill(1);
    await time.advance(100);
  }
  expect(cluster.state(ref).isr).toContain(2);
});

test("a replica that never catches up does not keep records on the leader's disk", async () => {
  const topic = await TieredTopic.create([1, 2], { catchUpMs: 1000 });
  const { cluster, ref } = topic;
  topic.configure({ "local.retention.bytes": "0", "min.insync.replicas": "1" });
  cluster.disks.get(2)!.onOperation = () => new Promise<void>(() => undefined);
  for (const end of [1, 2, 3]) {
    await topic.fill(1);
    await cluster.time.until(() => topic.leader.localStart === end, 3000);
  }
  expect(cluster.state(ref).isr).toEqual([1]);
  expect(cluster.broker(2).isFenced).toBe(false);
});

test("a tiered topic that a default has made compacted keeps its local records", async () => {
  const topic = await TieredTopic.create([1]);
  await topic.fill(3);
  await topic.offload();
  const resource = { type: "cluster", name: "" } as const;
  const changes = [
    { resource, key: "log.cleanup.policy", value: "compact" },
    { resource, key: "log.local.retention.bytes", value: "0" },
  ];
  topic.cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await topic.cluster.time.advance(200);
  await topic.fill(3);
  await topic.cluster.time.advance(5_000);
  expect(topic.leader.localStart).toBe(3);
});
