import { failure } from "@sordini/base";
import { redrive } from "@sordini/client";
import { QueueCalls, WindowJobs } from "@sordini/queues";
import { expect, test, vi } from "vitest";
import { tieredConfigs } from "../../src/cluster/store-shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { threeBrokers, withQueue } from "./job-cluster.ts";

const failed = { topic: "failed", allowedTopics: ["jobs"] };

test("after a purge, a redrive still skips the jobs that were retried or removed", () =>
  withQueue({}, async ({ sdk, admin, queue, add, work }) => {
    await add("bad-fixed", "bad-removed", "bad-again", "bad-kept");
    await work();
    const { jobs } = await queue.list("dead");
    await queue.retry(jobs[0]!);
    await queue.remove(jobs[1]!);
    await work({ isFixed: true });
    await queue.retry(jobs[2]!);
    await work();
    await admin.resetQueue("g", { to: "latest" });
    await redrive(sdk, failed);
    expect(await work({ isFixed: true })).toEqual(["bad-again#1", "bad-kept#1"]);
  }));

test("a retry during a redrive waits for it, so that the job runs once", () =>
  withQueue({}, async ({ sdk, process, queue, add, work }) => {
    await add("bad-1", "bad-2");
    await work();
    const { jobs } = await queue.list("dead");
    let retried: Promise<boolean> | undefined;
    const onRecord = ({ offset }: { offset: number }) =>
      offset === 1 && Promise.race([(retried ??= queue.retry(jobs[1]!)), process.sleep(2_000)]);
    await redrive(sdk, { ...failed, onRecord });
    expect(await retried).toBe(false);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1", "bad-2#1"]);
  }));

type Fixture = Parameters<Parameters<typeof withQueue>[1]>[0];

/** Fails two jobs, and loses the responses to their letters' append until the spy is restored. */
async function openIntent({ sdk, add, until }: Fixture, { isAppended = true } = {}) {
  const original = Reflect.get(QueueCalls.prototype, "appendOnce");
  const append = vi.spyOn(QueueCalls.prototype, "appendOnce");
  append.mockImplementation(async function (this: QueueCalls, ...request) {
    if (isAppended) await original.apply(this, request);
    return failure("REQUEST_TIMED_OUT", "The response was lost");
  });
  await add("bad-1", "bad-2");
  const worker = sdk.queue("jobs", { group: "g" });
  const options = { concurrency: 2, deadLetter: "failed", retry: { attempts: 1 } };
  const working = worker.run(() => Promise.reject(new Error("Invalid")), options);
  await until(() => append.mock.calls.length > 1);
  await Promise.all([worker.close(), working]);
  return append;
}

test.each([
  ["retry", ["bad-1", "bad-2"]],
  ["remove", ["bad-2"]],
] as const)("a redrive waits for unconfirmed letters, and respects a %s", (action, ready) =>
  withQueue({}, async (fixture) => {
    const { sdk, process, queue, values } = fixture;
    using append = await openIntent(fixture);
    const reading = Promise.withResolvers<void>();
    const redriving = redrive(sdk, { ...failed, onRecord: () => reading.resolve() });
    await reading.promise;
    await process.sleep(2_000);
    expect(await queue[action]("0:0")).toBe(true);
    append.mockRestore();
    await redriving;
    expect(await values("ready")).toEqual(ready);
  }),
);

test.each([true, false])("a successor finishes an intent's letters (appended: %s)", (isAppended) =>
  withQueue({ shape: threeBrokers }, async (fixture) => {
    const { sdk, queue, values, leader, work } = fixture;
    using append = await openIntent(fixture, { isAppended });
    await queue.remove("0:0");
    leader().kill();
    append.mockRestore();
    await work();
    expect((await queue.list("dead")).jobs).toMatchObject([
      { id: "0:1", failedAtMs: expect.any(Number) },
    ]);
    await redrive(sdk, failed);
    expect(await values("ready")).toEqual(["bad-2"]);
  }),
);

test.each(["recreated", "changed", "limited"])("an intent ends although its topic is %s", (how) =>
  withQueue({}, async (fixture) => {
    const { sdk, admin, process, values, work } = fixture;
    using append = await openIntent(fixture, { isAppended: false });
    const topic = how === "changed" ? "other" : "failed";
    if (how === "recreated") await admin.deleteTopics([topic]);
    if (how === "limited") {
      const resource = { type: "topic", name: topic } as const;
      await admin.alterConfigs([{ resource, key: "max.message.bytes", value: "100" }]);
    }
    const working = work({}, { deadLetter: topic });
    await process.sleep(10_000);
    append.mockRestore();
    await working;
    await redrive(sdk, { ...failed, topic });
    expect(await values("ready")).toEqual(["bad-1", "bad-2"]);
  }),
);

test("a job stays dead if a redrive passes its letter but has no copy to send", () =>
  withQueue({}, async ({ sdk, admin, queue, add, until }) => {
    let starts = 0;
    const handle = async () => {
      if (++starts > 1) return;
      const key = "errors.deadletterqueue.copy.record.enable";
      await admin.alterConfigs([{ resource: { type: "group", name: "g" }, key, value: "false" }]);
      throw new Error("Once");
    };
    void queue.run(handle, { deadLetter: "failed", retry: { attempts: 1 } });
    await add("a");
    await until(async () => (await queue.list("dead")).jobs[0]?.isOmitted === true);
    expect(await redrive(sdk, failed)).toMatchObject({ destinations: [], skipped: 1 });
    const { jobs } = await queue.list("dead");
    expect(jobs).toHaveLength(1);
    expect(await queue.retry(jobs[0]!)).toBe(true);
    await until(() => starts === 2);
  }));

test.each(["retry", "remove", "redrive"] as const)(
  "a copy whose retry was cut short by a failover is appended once, also after a %s",
  (next) =>
    withQueue({ shape: threeBrokers }, async (fixture) => {
      const { cluster, sdk, admin, queue, add, work, values, leader, until } = fixture;
      await add("bad-1");
      await work();
      const job = (await queue.list("dead")).jobs[0]!;
      await admin.deleteRecords([{ topic: "jobs", partition: 0, beforeOffset: 1 }]);
      const operator = cluster.newClient();
      // The copy has committed when the leader marks the letter as spent.
      using crash = vi.spyOn(WindowJobs.prototype, "spend").mockImplementationOnce(() => {
        leader().kill();
        operator.kill();
      });
      const client = createSdk(cluster, operator, { worksWithKafka: true });
      void client.queue("jobs", { group: "g" }).retry(job);
      await until(() => crash.mock.calls.length > 0);
      if (next === "redrive") await redrive(sdk, failed);
      if (next === "retry") await queue.retry(job);
      expect(await queue.remove(job)).toBe(false);
      expect(await values("dead")).toEqual([]);
      expect(await values("ready")).toEqual(["bad-1"]);
    }),
);

test("a recreated dead-letter topic has only its own jobs, and a redrive sends them", () =>
  withQueue({}, async ({ sdk, admin, queue, add, work, values }) => {
    await add("bad-1", "bad-2");
    await work();
    await queue.remove((await queue.list("dead")).jobs[0]!);
    await redrive(sdk, failed);
    await work();
    await admin.deleteTopics(["failed"]);
    await add("bad-3");
    await work();
    expect(await values("dead")).toEqual(["bad-3"]);
    expect(await queue.counts()).toMatchObject({ dead: 1 });
    await redrive(sdk, failed);
    expect(await values("ready")).toEqual(["bad-3"]);
  }));

test("a redrive sends a deleted topic's job, although a removed job has the same offset", () =>
  withQueue({}, async ({ sdk, admin, queue, add, work, values }) => {
    await add("bad-old");
    await work();
    await admin.deleteTopics(["jobs"]);
    await admin.createTopics([{ name: "jobs", partitions: 1 }]);
    await add("bad-new");
    await work();
    const { jobs } = await queue.list("dead");
    expect(jobs).toMatchObject([{ value: "bad-new", offset: 0 }]);
    await queue.remove(jobs[0]!);
    await redrive(sdk, { ...failed, unmatched: "allGroups" });
    expect(await values("ready")).toEqual(["bad-old"]);
  }));

test("jobs that are only in the object store are listed, removed and retried", () =>
  withQueue(
    { shape: { hasStore: true, storeFaultFraction: 0 }, topic: { config: tieredConfigs } },
    async ({ cluster, process, queue, add, work, values, leader, until }) => {
      const [, removed] = await add("bad-1", "removed", "good");
      await process.sleep(1_000);
      await queue.remove(await queue.add({ value: "rolls the segment" }));
      const replicas = [...(cluster.brokerAt(leader().nodeId)?.replicas ?? [])];
      const log = replicas.find(({ name }) => name === "jobs-0")!.log!;
      await until(() => log.logStart >= 3);
      expect(await queue.remove(removed!)).toBe(true);
      expect(await values("ready", { limit: 1 })).toEqual(["bad-1", "good"]);
      expect(await work()).toEqual(["bad-1#1", "good#1"]);
      await queue.retry((await queue.list("dead")).jobs[0]!);
      expect(await work({ isFixed: true })).toEqual(["bad-1#1"]);
    },
  ));

test("a compacted topic lists the jobs that are left, and retries only those", () => {
  const config = {
    "cleanup.policy": "compact",
    "segment.ms": "200",
    "min.cleanable.dirty.ratio": "0",
  };
  return withQueue({ shape: { cleanerBackoffMs: 300 }, topic: { config } }, async (fixture) => {
    const { process, queue, work, values, until } = fixture;
    const [old] = await queue.addMany(["old", "bad-1"].map((value) => ({ key: "a", value })));
    await process.sleep(1_000);
    await queue.add({ key: "b", value: "good" });
    await until(async () => (await values("ready")).length === 2);
    expect(await queue.remove(old!)).toBe(false);
    expect(await work()).toEqual(["bad-1#1", "good#1"]);
    await queue.retry((await queue.list("dead")).jobs[0]!);
    expect(await work()).toEqual(["bad-1#1"]);
    await queue.add({ key: "a", value: "newer" });
    await process.sleep(1_000);
    await queue.add({ key: "b", value: "last" });
    await process.sleep(2_000);
    const [dead] = (await queue.list("dead")).jobs;
    await expect(queue.retry(dead!)).rejects.toThrow("has left the compacted topic");
    expect(await work({ isFixed: true })).toEqual(["last#1", "newer#1"]);
  });
});

test("another queue passes over the copy of a job that is about to expire", () =>
  withQueue({ topic: { config: { "retention.ms": "60000" } } }, async (fixture) => {
    const { process, sdk, queue, work, until } = fixture;
    await queue.add({ value: "bad-1", timestampMs: Math.floor(process.wallMs()) - 55_000 });
    await work();
    await queue.retry((await queue.list("dead")).jobs[0]!);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1"]);
    await queue.add({ value: "last" });
    const offsets: number[] = [];
    await using other = sdk.queue("jobs", { group: "other" });
    void other.run(({ offset }) => void offsets.push(offset), { concurrency: 1 });
    await until(async () => (await other.counts()).ready === 0 && offsets.length >= 2);
    expect(offsets).toEqual([0, 2]);
  }));

test("a query for the handled jobs of a queue that does not exist is no error", () =>
  withQueue({}, async ({ admin, queue, add, work }) => {
    await add("bad");
    await work();
    const { jobs } = await queue.list("dead");
    const query = { queue: { group: "", topic: "failed" }, handle: jobs[0]!.handle };
    expect(await admin.listHandledJobs(query)).toEqual({ letterOffsets: [] });
  }));

// A starting broker does not know the queue yet. If it told a redrive that no job was handled, a
// retried job would run twice.
test("a broker without current metadata does not claim that no job was handled", () =>
  withQueue({ shape: { combined: false } }, async (fixture) => {
    const { cluster, process, admin, queue, add, work, leader } = fixture;
    await add("bad");
    await work();
    const [job] = (await queue.list("dead")).jobs;
    await queue.remove(job!);
    const broker = leader();
    for (const id of cluster.controllerIds) cluster.network.block(id, broker.nodeId);
    cluster.kill(broker);
    broker.start();
    const query = { queue: { group: "g", topic: "jobs" }, handle: job!.handle };
    const handled = admin.listHandledJobs(query);
    await process.sleep(3_000);
    cluster.network.unblockAll();
    expect(await handled).toEqual({ letterOffsets: [0] });
    const unknown = { ...query, queue: { group: "g", topic: "forged" } };
    expect(await admin.listHandledJobs(unknown)).toEqual({ letterOffsets: [] });
  }));
