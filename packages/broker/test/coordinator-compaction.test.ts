import { isFailure } from "@sordini/base";
import { describeConfigs, topicByName } from "@sordini/metadata";
import { expect, test, vi } from "vitest";
import { TestCluster } from "./cluster.ts";
import { commitOf, GroupClient } from "./group-member.ts";

const offsetsTopic = "__consumer_offsets";
const mebibyte = 2 ** 20;
const cleanerBackoffMs = 15_000;

/** Starts three brokers whose offsets topic has one partition, and otherwise default settings. */
async function start() {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { controller, time } = cluster;
  const configure = (key: string, value: string) => {
    const changes = [{ resource: { type: "cluster", name: "" }, key, value }] as const;
    controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  configure("offsets.topic.num.partitions", "1");
  await cluster.topic("flights", { partitions: 32, replicas: [1] });
  const settled = async <T>(promise: Promise<T>): Promise<T> => {
    let isDone = false;
    void promise.finally(() => (isDone = true));
    await time.until(() => isDone);
    return promise;
  };
  /** Appends a little more than 128 KiB to the coordinator's log. */
  const commit = async (groupId: string, offset: number) => {
    const each = { topic: "flights", offset, leaderEpoch: -1, metadata: "x".repeat(4096) };
    const offsets = Array.from({ length: 32 }, (_, partition) => ({ ...each, partition }));
    const command = { ...commitOf(groupId, { memberId: "", generation: -1 }), offsets };
    const reply = await settled(new GroupClient(cluster, groupId).send(command));
    expect(isFailure(reply) ? reply : reply.offsets[0]?.failure).toBeNull();
  };
  await commit("readers", 0);
  const { topicId } = topicByName(controller.image, offsetsTopic)!;
  const logs = [1, 2, 3].map(
    (id) => [...cluster.broker(id).replicas].find(({ ref }) => ref.topicId === topicId)!.log!,
  );
  return { cluster, time, configure, settled, commit, logs };
}

test("the next coordinator replays the live offsets instead of every commit", async () => {
  const { cluster, time, settled, commit, logs } = await start();
  for (let offset = 1; offset <= 24; offset++) await commit("readers", offset);
  await time.advance(2 * cleanerBackoffMs);
  for (const log of logs) expect(log.sizeBytes).toBeLessThan(mebibyte / 4);

  const client = new GroupClient(cluster, "readers");
  cluster.killAndFence(await settled(client.find()));
  expect(await settled(client.committed("flights"))).toBe(24);
});

test("a log with many live offsets is compacted only when it has doubled", async () => {
  const { time, commit, logs } = await start();
  for (let group = 0; group < 32; group++) await commit(`group-${group}`, 0);
  await time.advance(2 * cleanerBackoffMs);
  const log = logs[0]!;
  const liveBytes = log.sizeBytes;
  const clean = vi.spyOn(log, "clean");
  for (let round = 0; round < 8; round++) {
    for (let offset = 0; offset < 8; offset++) await commit("readers", offset);
    await time.advance(cleanerBackoffMs);
    expect(log.sizeBytes).toBeLessThan(2 * liveBytes + mebibyte);
  }
  expect(clean).toHaveBeenCalledTimes(1);
});

test("a coordinator's markers and tombstones stay for an hour by default", async () => {
  const { cluster, time, configure, logs } = await start();
  const described = (name: string) =>
    describeConfigs(
      cluster.controller.image,
      { type: "topic", name },
      { staticConfigs: new Map() },
    ).find(({ key }) => key === "delete.retention.ms");
  expect(logs[0]?.config.compaction?.deleteRetentionMs).toBe(3_600_000);
  expect(described(offsetsTopic)).toMatchObject({ value: "3600000", source: "default" });
  expect(described("flights")).toMatchObject({ value: "86400000" });

  configure("log.cleaner.delete.retention.ms", "86400000");
  await time.until(() => logs[0]?.config.compaction?.deleteRetentionMs === 86_400_000);
});
