// These tests cover the parts of the broker's core that reach tiered records through `ColdLog`.

import { limit } from "@sordini/broker/test-disk-limit";
import { raiseEpochs, restartWithRaisedEpochs } from "@sordini/broker/test-epoch-jumps";
import { bytesOf, send } from "@sordini/broker/test-idempotent-batches";
import {
  accept,
  deadLetters,
  Member,
  optIn,
  reject,
  release,
  start,
} from "@sordini/queues/test-queue-member";
import { remotePointerOf } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { TieredTopic } from "./tiered-topic.ts";

test("a disk that has filled during an outage of the store is freed when it returns", async () => {
  const topic = await TieredTopic.create([1]);
  const { cluster, ref, store } = topic;
  topic.configure({ "local.retention.ms": "1" });
  store.onCall = () => "unavailable";
  const values = ["a".repeat(30_000)];
  await cluster.at(1).produce(ref, values);
  limit(cluster, 1);
  expect(await cluster.at(1).produce(ref, ["b"])).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.advance(3000);
  expect(cluster.withFreeSpace).toEqual([]);
  store.onCall = null;
  await cluster.time.until(() => cluster.withFreeSpace.length > 0, 20_000);
  expect(await cluster.at(1).read(ref)).toEqual(values);
});

test("tiering frees a full disk, and the records stay readable", async () => {
  const topic = await TieredTopic.create([1]);
  const { cluster, ref } = topic;
  const values = ["a".repeat(30_000)];
  await cluster.at(1).produce(ref, values);
  limit(cluster, 1);
  expect(await cluster.at(1).produce(ref, ["b"])).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  topic.configure({ "local.retention.ms": "1" });
  await cluster.time.until(() => cluster.withFreeSpace.length > 0, 20_000);
  expect(await cluster.at(1).read(ref)).toEqual(values);
});

test("jobs that have left the disk are delivered again, and become dead letters", async () => {
  const topic = await TieredTopic.create([1, 2, 3]);
  const { cluster } = await start(deadLetters, { given: topic.cluster });
  const failed = await cluster.topic("failed", { configs: optIn });
  await cluster.at(1).produce(topic.ref, ["poison", "slow", "new"]);
  const worker = new Member(cluster, topic.ref, "worker");
  expect(await worker.fetch({ recordsMax: 2 })).toEqual(["poison:1", "slow:1"]);
  await topic.offload();
  expect(await worker.acknowledge(0, [reject, release])).toBe("NONE");
  await cluster.time.advance(500);
  expect(await cluster.at(1).read(failed)).toEqual(["poison"]);
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  const next = new Member(cluster, topic.ref, "next");
  expect(await next.fetch({ maxWaitMs: 1_000 })).toEqual(["slow:2", "new:1"]);
});

test.each(["local", "remote"])(
  "jobs delay the retention of %s records for a while",
  async (tier) => {
    const topic = await TieredTopic.create([1, 2, 3]);
    const configs = { "sordini.share.queue.topics": "orders" };
    const { cluster } = await start(configs, { given: topic.cluster });
    const resource = { type: "cluster", name: "" } as const;
    const changes = [{ resource, key: "sordini.queue.retention.delay.ms", value: "5000" }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    for (const job of ["k=a", "k=b", "k=c"]) await topic.write(null, job);
    const worker = new Member(cluster, topic.ref, "worker");
    await worker.fetch({ recordsMax: 1 });
    await worker.acknowledge(0, [accept]);
    if (tier === "remote") await topic.offload();
    topic.configure({ "retention.ms": "1" });
    await cluster.time.advance(1_000);
    expect(await topic.readAll()).toEqual(["k=b", "k=c"]);
    await cluster.time.advance(5_000);
    expect(topic.leader.logStart).toBe(3);
  },
);

describe("a retry with another CRC", () => {
  test("is compared with a copy that only the object store has", async () => {
    const topic = await TieredTopic.create([1]);
    const { cluster, ref, store } = topic;
    const rebuilt = { id: 1, timestamps: [9, 9] };
    await send(cluster, ref, { id: 1, timestamps: [1000, 1005] });
    await topic.offload();
    store.onCall = () => "unavailable";
    expect(await send(cluster, ref, rebuilt)).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    store.onCall = null;
    await cluster.time.advance(1000);
    expect(await send(cluster, ref, rebuilt)).toMatchObject({ baseOffset: 0 });
    expect(await send(cluster, ref, { ...rebuilt, value: "y" })).toMatchObject({
      message: expect.stringContaining("records that differ"),
    });
    expect(await topic.readAll()).toEqual(["k=x", "k=x"]);
  });

  test("that waits for the object store does not delay the retry of a local batch", async () => {
    const topic = await TieredTopic.create([1]);
    const { cluster, ref, store } = topic;
    await send(cluster, ref, { id: 1, timestamps: [1000, 1005] });
    await topic.offload();
    await send(cluster, ref, { id: 2, timestamps: [1000, 1005] });
    store.onCall = () => "hang";
    const { responses } = cluster.at(1).sendBatches(ref, bytesOf({ id: 1, timestamps: [9, 9] }));
    expect(await send(cluster, ref, { id: 2, timestamps: [9, 9] })).toMatchObject({
      baseOffset: 2,
    });
    expect(responses).toEqual([]);
    await cluster.time.until(() => responses.length > 0);
    expect(responses).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
  });
});

// These tests would end differently after a quorum recovery, which also raises the epochs.
describe.each([10, 10_000])("after %i elections and broker registrations", (count) => {
  test("the leader of a tiered partition does not wait for the store", async () => {
    const topic = await TieredTopic.create([1]);
    await topic.fill(3);
    await topic.offload();
    topic.store.onCall = () => "unavailable";
    await restartWithRaisedEpochs(topic.cluster, count);
    expect(await topic.cluster.at(1).produce(topic.ref, ["a"])).not.toHaveProperty("error");
  });

  test("a partition stops being tiered if tiering was disabled while it was offline", async () => {
    const topic = await TieredTopic.create([1]);
    const { cluster, ref } = topic;
    await topic.fill(3);
    await topic.offload();
    await cluster.shutdown(1);
    await cluster.time.advance(10);
    topic.configure({ "remote.storage.enable": "false", "remote.log.delete.on.disable": "true" });
    expect(topic.configure({ "remote.log.delete.on.disable": null })).toBeNull();
    raiseEpochs(cluster, count);
    await cluster.startBroker(1);
    await cluster.time.advance(1_000);
    expect(remotePointerOf(cluster.controller.image, ref)?.isTiered).toBe(false);
  });
});
