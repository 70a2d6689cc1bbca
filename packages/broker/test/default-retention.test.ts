import { crc32c, type NodeId } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { FileError } from "@sordini/storage";
import { expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";
import { GroupMember } from "./group-member.ts";

const dayMs = 86_400_000;
const diskBytes = 20e6;

/** Starts three brokers with the topic "orders", which has five records and no chosen retention. */
async function start() {
  const cluster = new TestCluster();
  cluster.retentionCheckMs = 200;
  const { time } = cluster;
  const wallMs = time.wallMs.bind(time);
  let jumpedMs = 0;
  time.wallMs = () => wallMs() + jumpedMs;
  const settled = async <T>(promise: Promise<T>): Promise<T> => {
    let isDone = false;
    void promise.finally(() => (isDone = true));
    await time.until(() => isDone, 60_000);
    return promise;
  };
  for (const id of [1, 2, 3]) await cluster.startBroker(id);
  const configs = {
    "message.timestamp.type": "LogAppendTime",
    "segment.ms": "100",
    "max.message.bytes": "200000",
  };
  /** Writes one segment for each list of values. */
  const topic = async (name: string, ...segments: string[][]) => {
    const ref = await cluster.topic(name, { replicas: [1, 2, 3], configs });
    for (const values of segments) {
      expect(await cluster.at(1).produce(ref, values)).toHaveProperty("baseOffset");
      // A check dates the arrival of the records, which must happen before the clock jumps.
      await time.advance(500);
    }
    return ref;
  };
  const orders = await topic("orders", ["a", "b", "c", "d", "e"]);
  const logsOn = (id: NodeId) => [...cluster.broker(id).replicas];
  const logStartOf = ({ topicId }: PartitionRef) =>
    logsOn(1).find(({ ref }) => ref.topicId === topicId)?.log?.logStart;
  return {
    cluster,
    topic,
    logStartOf,
    configure(key: string, value: string) {
      const changes = [{ resource: { type: "cluster", name: "" }, key, value }] as const;
      cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    },
    async commit(groupId: string, name: string, offset: number) {
      expect(await settled(new GroupMember(cluster, groupId).commit(name, offset))).toBeNull();
    },
    /** Lets another program fill a broker's disk to `excessBytes` above 70%. */
    fill(id: NodeId, excessBytes: number) {
      const logBytes = () => logsOn(id).reduce((sum, { log }) => sum + (log?.sizeBytes ?? 0), 0);
      const otherBytes = 0.7 * diskBytes + excessBytes - logBytes();
      cluster.disks.get(id)!.size = {
        totalBytes: diskBytes,
        usedBytes: () => otherBytes + logBytes(),
      };
    },
    async logStartAfter(days: number) {
      jumpedMs += days * dayMs;
      await time.advance(3_000);
      return logStartOf(orders);
    },
    async findings() {
      const findings = await settled(cluster.broker(1).checkHealth());
      return findings
        .filter(({ scope }) => scope === "application")
        .map(({ code, examples }) => `${code}: ${examples.join()}`);
    },
  };
}

const segments = (count: number) => Array.from({ length: count }, () => ["x".repeat(100_000)]);

test("records stay for 37 days without any reader", async () => {
  const world = await start();
  expect(await world.logStartAfter(36.9)).toBe(0);
  expect(await world.logStartAfter(0.2)).toBe(5);
  expect(await world.findings()).toEqual([]);
});

test("a cluster's own log.retention.ms is exact, even at the default value", async () => {
  const world = await start();
  await world.commit("billing", "orders", 2);
  world.configure("log.retention.ms", `${7 * dayMs}`);
  expect(await world.logStartAfter(8)).toBe(5);
  expect(await world.findings()).toEqual([]);
});

test("retention.bytes applies to the surplus too", async () => {
  const world = await start();
  expect(await world.logStartAfter(8)).toBe(0);
  world.configure("log.retention.bytes", "0");
  expect(await world.logStartAfter(0)).toBe(5);
});

test("a follower's tight disk costs only enough of the largest surplus", async () => {
  const world = await start();
  const logs = await world.topic("logs", ...segments(6));
  const clicks = await world.topic("clicks", ...segments(2));
  world.fill(3, 250_000);
  expect([await world.logStartAfter(6.9), world.logStartOf(logs)]).toEqual([0, 0]);
  expect(await world.logStartAfter(0.2)).toBe(0);
  expect([logs, clicks].map(world.logStartOf)).toEqual([3, 0]);
  world.fill(3, 5e6);
  expect(await world.logStartAfter(0)).toBe(0);
  expect([logs, clicks].map(world.logStartOf)).toEqual([6, 2]);
});

test("a follower with its own retention still asks for space", async () => {
  const world = await start();
  const logs = await world.topic("logs", ...segments(2));
  const resource = { type: "broker", name: "3" } as const;
  const changes = [{ resource, key: "log.retention.ms", value: "-1" }];
  world.cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  world.fill(3, 5e6);
  await world.logStartAfter(8);
  expect(world.logStartOf(logs)).toBe(2);
});

test("a disk that is slow to show a deletion does not cause more of them", async () => {
  const world = await start();
  const logs = await world.topic("logs", ...segments(6));
  world.cluster.disks.get(3)!.size = { totalBytes: diskBytes, usedBytes: () => 0.71 * diskBytes };
  await world.logStartAfter(8);
  expect(world.logStartOf(logs)).toBe(1);
});

test("a request for space does not cover the records that become surplus later", async () => {
  const world = await start();
  const logs = await world.topic("logs", ...segments(2));
  await world.logStartAfter(8);
  await world.cluster.at(1).produce(logs, ["new"]);
  world.fill(2, 5e6);
  await world.logStartAfter(0);
  world.fill(2, -5e6);
  await world.logStartAfter(8);
  expect(world.logStartOf(logs)).toBe(2);
});

test.each([
  { code: "ENOSPC", logStart: 1 },
  { code: "EMFILE", logStart: 0 },
] as const)("a disk that reports space but fails with $code", async ({ code, logStart }) => {
  const world = await start();
  const logs = await world.topic("logs", ...segments(2));
  await world.logStartAfter(8);
  const disk = world.cluster.disks.get(3)!;
  disk.size = { totalBytes: diskBytes, usedBytes: () => 0 };
  disk.onOperation = ({ kind, path }) => {
    if (kind === "write") throw new FileError(code, path);
  };
  world.cluster.at(1).send(logs, ["more"]);
  await world.logStartAfter(0);
  expect(world.logStartOf(logs)).toBe(logStart);
});

test("health warns a group a week ahead, and reports its loss", async () => {
  const world = await start();
  await world.commit("billing", "orders", 4);
  await world.commit("audit", "orders", 5);
  const name = 'group "billing" in orders-0';
  await world.logStartAfter(29);
  expect(await world.findings()).toEqual([]);
  await world.logStartAfter(2);
  expect(await world.findings()).toEqual([`unread-records-expiring: ${name}`]);
  expect(await world.logStartAfter(7)).toBe(5);
  expect(await world.findings()).toEqual([`unread-records-deleted: ${name}`]);
  await world.commit("billing", "orders", 5);
  expect(await world.findings()).toEqual([]);
});

test("health warns a day before the seventh once a disk is filling with surplus", async () => {
  const world = await start();
  await world.topic("logs", ...segments(2));
  await world.commit("search", "logs", 1);
  await world.logStartAfter(8);
  expect(await world.findings()).toEqual([]);
  world.fill(2, -1e6);
  await world.logStartAfter(0);
  expect(await world.findings()).toEqual(['unread-records-expiring: group "search" in logs-0']);
});

test.each([
  { header: "sordini.dead-letter.topic", codec: "none" },
  { header: "kafka_dlt-original-topic", codec: "gzip" },
] as const)("health names expiring letters with the header $header", async ({ header, codec }) => {
  const world = await start();
  const reverse = (_: unknown, bytes: Uint8Array) =>
    codec === "none" ? bytes : bytes.toReversed();
  const compression = { compress: reverse, decompress: reverse };
  world.cluster.inspector.decompression = { compression, bytesMax: 1 << 20 };
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  builder.append({ value: "12.50", headers: [{ key: header, value: "payments" }] }, 0);
  const batches = builder.build({ crc32c, compressWith: { codec, compression } });
  for (const name of ["failed", "redriven"]) {
    world.cluster.at(1).sendBatches(await world.topic(name), batches);
  }
  await world.commit("redriven.sordini-redrive", "redriven", 1);
  await world.logStartAfter(0);
  await world.logStartAfter(31);
  expect(await world.findings()).toEqual(["unread-records-expiring: dead letters in failed-0"]);
  await world.logStartAfter(7);
  expect(await world.findings()).toEqual(["unread-records-deleted: dead letters in failed-0"]);
  await world.logStartAfter(8);
  expect(await world.findings()).toEqual([]);
});
