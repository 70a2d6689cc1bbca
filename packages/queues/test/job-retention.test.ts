import { isFailure, type NodeId } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { limit } from "@sordini/broker/test-disk-limit";
import type { ConfigResource } from "@sordini/metadata";
import { restoreTimeKey } from "@sordini/model";
import { expect, test, vi } from "vitest";
import { accept, groupId, optIn, reject, settled, start, startCluster } from "./queue-member.ts";

const topic = { type: "topic", name: "jobs" } as const;

/** Starts a queue with three new jobs. It keeps finished ones for 1 s, and the others for 31 s. */
async function startQueue(topics = "other,jobs") {
  const cluster = new TestCluster();
  cluster.retentionCheckMs = 500;
  const configure = (resource: ConfigResource, key: string, value: number | string) => {
    const changes = [{ resource, key, value: String(value) }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  await startCluster(cluster);
  const brokers = { type: "cluster", name: "" } as const;
  configure(brokers, "sordini.queue.retention.delay.ms", 30_000);
  const queue = await start({ "sordini.share.queue.topics": topics }, { given: cluster });
  configure(topic, "message.timestamp.type", "LogAppendTime");
  await cluster.time.advance(20);
  await queue.add("a", "b", "c");
  configure(topic, "retention.ms", 1_000);
  const leader = () => cluster.broker(cluster.state(queue.ref).leader);
  const coordinator = await settled(
    cluster,
    leader().groups.coordinatorOf(groupId, callFrom("test")),
  );
  return {
    ...queue,
    configure,
    coordinator: coordinator as NodeId,
    logStartAfter: async (ms: number) => {
      await cluster.time.advance(ms);
      return Math.max(
        ...[...leader().replicas].map(({ ref, log }) =>
          ref.topicId === queue.ref.topicId ? log!.logStart : 0,
        ),
      );
    },
    passAnHour() {
      const wallMs = cluster.time.wallMs.bind(cluster.time);
      cluster.time.wallMs = () => wallMs() + 3_600_000;
    },
    async findings() {
      const findings = await settled(cluster, leader().checkHealth());
      return findings.map(({ code }) => code).filter((code) => code.startsWith("jobs-"));
    },
    async finishFirstJob() {
      const worker = queue.member("worker");
      await worker.fetch({ recordsMax: 1 });
      expect(await worker.acknowledge(0, [accept])).toBe("NONE");
    },
  };
}

test("retention removes only finished jobs, also on a new leader without workers", async () => {
  const queue = await startQueue();
  expect(await queue.logStartAfter(2_000)).toBe(0);
  await queue.finishFirstJob();
  queue.cluster.killAndFence(1);
  expect(await queue.logStartAfter(8_000)).toBe(1);
  expect(await queue.member("next").fetch()).toEqual(["b:1", "c:1"]);
});

test("retention goes by the lower of the last two starts that it has read", async () => {
  const queue = await startQueue();
  await queue.logStartAfter(2_000);
  await queue.finishFirstJob();
  expect(await queue.logStartAfter(490)).toBe(0);
  expect(await queue.logStartAfter(600)).toBe(1);
});

test("a dead job that is retried while the coordinator's response is late stays", async () => {
  const queue = await startQueue();
  const { cluster, configure } = queue;
  configure(topic, "retention.ms", 3_600_000);
  configure({ type: "group", name: groupId }, "errors.deadletterqueue.topic.name", "dlq.jobs");
  await cluster.topic("dlq.jobs", { configs: optIn });
  const worker = queue.member("worker");
  await worker.fetch();
  expect(await worker.acknowledge(0, [reject, accept, accept])).toBe("NONE");
  expect(await queue.logStartAfter(3_000)).toBe(0);

  const { groups } = cluster.broker(queue.coordinator);
  const read = groups.readShareProgress.bind(groups);
  const late = Promise.withResolvers<void>();
  const spy = vi.spyOn(groups, "readShareProgress").mockImplementationOnce(async (...request) => {
    const progress = await read(...request);
    await late.promise;
    return progress;
  });
  await cluster.time.until(() => spy.mock.calls.length > 0);
  await cluster.time.advance(20);
  const retry = { groupId, topic: "jobs", action: "retry", id: "dead:0:dlq.jobs:0:0" } as const;
  const retried = cluster.broker(1).api.changeJob(retry, callFrom("test"));
  expect(await settled(cluster, retried)).toEqual({ isChanged: true });
  configure(topic, "retention.ms", 1_000);
  await cluster.time.advance(20);
  late.resolve();
  expect(await queue.logStartAfter(2_000)).toBe(0);
  expect(await worker.fetch()).toEqual(["a:1"]);
});

test("health warns before the delay ends, and reports the loss on any later leader", async () => {
  const queue = await startQueue();
  expect(await queue.logStartAfter(20_000)).toBe(0);
  expect(await queue.findings()).toEqual([]);
  expect(await queue.logStartAfter(7_000)).toBe(0);
  expect(await queue.findings()).toEqual(["jobs-expiring"]);
  expect(await queue.logStartAfter(6_000)).toBe(3);
  queue.cluster.killAndFence(queue.coordinator);
  await queue.cluster.time.advance(1_000);
  expect(await queue.findings()).toEqual(["jobs-lost", "jobs-expired"]);
  queue.passAnHour();
  await queue.cluster.time.advance(2_000);
  expect(await queue.findings()).toEqual(["jobs-expired"]);
});

test("the age of a restored job counts from the restore", async () => {
  const queue = await startQueue();
  queue.configure(topic, restoreTimeKey, Math.floor(queue.cluster.time.wallMs()) + 20_000);
  expect(await queue.logStartAfter(33_000)).toBe(0);
  expect(await queue.findings()).toEqual([]);
});

test("a share group that does not name the topic delays nothing", async () => {
  const queue = await startQueue("other");
  await queue.finishFirstJob();
  expect(await queue.logStartAfter(2_000)).toBe(3);
  expect(await queue.findings()).toEqual(["jobs-expired"]);
});

test("a mere reader's queue delays nothing, but its lost jobs are reported", async () => {
  const queue = await startQueue("reader:jobs");
  await queue.finishFirstJob();
  expect(await queue.logStartAfter(2_000)).toBe(3);
  expect(await queue.findings()).toEqual(["jobs-lost", "jobs-expired"]);
  queue.passAnHour();
  await queue.cluster.time.advance(2_000);
  expect(await queue.findings()).toEqual(["jobs-expired"]);
});

test("a queue delays nothing once its offsets are deleted", async () => {
  const { cluster, coordinator, logStartAfter } = await startQueue();
  const command = { kind: "deleteShareOffsets", groupId, items: [{ topic: "jobs" }] } as const;
  const { reply } = cluster.broker(coordinator).groups.submit(command, callFrom("test"));
  expect(isFailure(await settled(cluster, reply))).toBe(false);
  expect(await logStartAfter(2_000)).toBe(3);
});

test("retention waits while the progress is unknown, but only within the delay", async () => {
  const queue = await startQueue();
  await queue.finishFirstJob();
  for (const id of [2, 3]) queue.cluster.kill(id);
  expect(await queue.logStartAfter(20_000)).toBe(0);
  expect(await queue.logStartAfter(25_000)).toBe(3);
});

test("retention.bytes is not delayed, and health warns of it", async () => {
  const queue = await startQueue();
  queue.configure(topic, "retention.bytes", 50);
  expect(await queue.logStartAfter(2_000)).toBe(0);
  expect(await queue.findings()).toEqual(["jobs-expiring"]);
  await queue.add("d");
  expect(await queue.logStartAfter(1_000)).toBe(3);
  expect(await queue.findings()).toContain("jobs-lost");
});

test("full disks lose their finished jobs, and keep the others", async () => {
  const queue = await startQueue();
  const { cluster, ref } = queue;
  queue.configure(topic, "retention.ms", 5_000);
  await queue.finishFirstJob();
  await cluster.time.advance(1_000);
  for (const id of [2, 3]) cluster.killAndFence(id);
  await cluster.time.advance(100);
  limit(cluster, 1);
  await cluster.at(1).produce(ref, ["d"], { acks: 1 });
  expect(await queue.logStartAfter(15_000)).toBe(1);
});
