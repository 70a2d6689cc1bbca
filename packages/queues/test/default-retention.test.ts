import { TestCluster } from "@sordini/broker/test-cluster";
import { expect, test } from "vitest";
import { accept, groupId, settled, start, startCluster } from "./queue-member.ts";

const dayMs = 86_400_000;

/** Adds three jobs to the topic "jobs", which has the default retention. */
async function startQueue(configs: Record<string, string> = {}) {
  const cluster = new TestCluster();
  cluster.retentionCheckMs = 200;
  const wallMs = cluster.time.wallMs.bind(cluster.time);
  let jumpedMs = 0;
  cluster.time.wallMs = () => wallMs() + jumpedMs;
  const queue = await start(configs, { given: await startCluster(cluster) });
  const configure = async (type: "topic" | "group" | "cluster", key: string, value: string) => {
    const resource = { type, name: { topic: "jobs", group: groupId, cluster: "" }[type] };
    const changes = [{ resource, key, value }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    await cluster.time.advance(20);
  };
  await configure("topic", "message.timestamp.type", "LogAppendTime");
  await queue.add("a", "b", "c");
  // A check dates the arrival of the records, which must happen before the clock jumps.
  await cluster.time.advance(500);
  const broker = cluster.broker(1);
  return {
    ...queue,
    configure,
    /** Adds a large job, and fills the third broker's disk to 99%. */
    async fillDisk() {
      await queue.add("x".repeat(500_000));
      await cluster.time.advance(500);
      cluster.disks.get(3)!.size = { totalBytes: 1e8, usedBytes: () => 0.99e8 };
    },
    async logStartAfter(days: number) {
      jumpedMs += days * dayMs;
      await cluster.time.advance(2_000);
      return [...broker.replicas].find(({ ref }) => ref.topicId === queue.ref.topicId)?.log
        ?.logStart;
    },
    async findings() {
      const findings = await settled(cluster, broker.checkHealth());
      return findings.map(({ code }) => code).filter((code) => /^(jobs|unread)-/.test(code));
    },
  };
}

const listed = (item: string) => ({ "sordini.share.queue.topics": item });

test("unfinished jobs get seven days beyond the 37, and health warns of their end", async () => {
  const queue = await startQueue(listed("jobs"));
  expect(await queue.logStartAfter(20)).toBe(0);
  expect(await queue.findings()).toEqual([]);
  expect(await queue.logStartAfter(23)).toBe(0);
  expect(await queue.findings()).toEqual(["jobs-expiring", "unread-records-expiring"]);
  expect(await queue.logStartAfter(2)).toBe(3);
  expect(await queue.findings()).toEqual(["jobs-lost", "jobs-expired"]);
});

test("the jobs of a mere reader's queue get 37 days", async () => {
  const queue = await startQueue(listed("reader:jobs"));
  expect(await queue.logStartAfter(36)).toBe(0);
  expect(await queue.findings()).toEqual(["jobs-expiring", "unread-records-expiring"]);
  expect(await queue.logStartAfter(2)).toBe(3);
  expect(await queue.findings()).toEqual(["jobs-lost", "jobs-expired"]);
});

test("unfinished jobs keep their own seven days on a tight disk", async () => {
  const queue = await startQueue(listed("jobs"));
  await queue.fillDisk();
  expect(await queue.logStartAfter(13)).toBe(0);
  expect(await queue.findings()).toEqual(["unread-records-expiring"]);
  expect(await queue.logStartAfter(2)).toBe(4);
});

test("finished jobs are an ordinary surplus", async () => {
  const queue = await startQueue(listed("jobs"));
  await queue.fillDisk();
  const worker = queue.member("worker");
  for (let offset = 0; offset < 4; offset++) {
    await worker.fetch({ recordsMax: 1 });
    expect(await worker.acknowledge(offset, [accept])).toBe("NONE");
  }
  expect(await queue.logStartAfter(6)).toBe(0);
  expect(await queue.logStartAfter(2)).toBe(4);
});

test("a chosen sordini.queue.retention.delay.ms is added to the default retention", async () => {
  const queue = await startQueue(listed("jobs"));
  await queue.configure("cluster", "sordini.queue.retention.delay.ms", `${60 * dayMs}`);
  expect(await queue.logStartAfter(96)).toBe(0);
  expect(await queue.logStartAfter(2)).toBe(3);
});
