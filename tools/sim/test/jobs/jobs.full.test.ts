import { type ConsumedRecord, planRedrive, redrive } from "@sordini/client";
import { deadJobOf } from "@sordini/client/internal";
import { expect, test } from "vitest";
import { threeBrokers, topic, withQueue } from "./job-cluster.ts";

const failed = { topic: "failed", allowedTopics: ["jobs"] };

test("before any worker, jobs are listed without aborted ones, and no group is created", () =>
  withQueue({ topic: { partitions: 3 } }, async ({ sdk, admin, queue, values, until }) => {
    const producer = sdk.producer({ transactionalId: "tx" });
    const tx = await producer.transaction();
    await tx.send(topic, { value: "aborted", partition: 0 });
    await tx.abort();
    const compressed = sdk.queue(topic, { producer: { compression: "gzip" } });
    await compressed.addMany(["a", "b", "c"].map((value) => ({ value, partition: 0 })));
    await queue.add({ value: "d", partition: 2 });
    await until(async () => (await values("ready")).length > 1);
    expect(await values("ready")).toEqual(["a", "b", "c", "d"]);
    expect(await queue.list("ready", { limit: 4 })).toMatchObject({ cursor: null });
    for (const state of ["active", "retrying", "scheduled", "dead"] as const) {
      expect(await values(state)).toEqual([]);
    }
    for (const id of ["0:0", "0:99", "7:0", "dead:0:failed:0:0", "unknown"]) {
      const results = [await queue.remove(id), await queue.retry(id), await queue.promote(id)];
      expect(results).toEqual([false, false, false]);
    }
    expect(await admin.listGroups()).toEqual([]);
  }));

test("a removed job deep in the backlog never runs, and paging survives a failover", () =>
  withQueue({ shape: threeBrokers }, async ({ queue, add, work, leader, admin }) => {
    const added = await add(...Array.from({ length: 1_100 }, (_, i) => `${i}`));
    for (const i of [0, 3, 4, 1_099]) expect(await queue.remove(added[i]!)).toBe(true);
    expect(await queue.counts()).toMatchObject({ ready: 1_096 });
    const { cursor } = await queue.list("ready", { limit: 1 });
    leader().kill();
    const { jobs } = await queue.list("ready", { limit: 2, cursor });
    expect(jobs).toMatchObject([{ value: "2", id: "0:2", attempts: 0 }, { value: "5" }]);
    expect(await queue.remove(added[3]!)).toBe(false);
    await admin.createTopics([{ name: "failed", replicationFactor: 2 }]);
    const started = await work();
    expect(started).toHaveLength(1_096);
    expect(started.filter((each) => /^(0|3|4|1099)#/.test(each))).toEqual([]);
  }));

test("a removal before the first worker costs no job of another partition", () =>
  withQueue({ topic: { partitions: 2 } }, async ({ admin, process, queue, work }) => {
    await queue.add({ value: "kept", partition: 1 });
    await queue.remove(await queue.add({ value: "removed", partition: 0 }));
    // A worker names the topic first. Retention then runs before it has set the start position.
    const resource = { type: "group", name: "g" } as const;
    await admin.alterConfigs([{ resource, key: "sordini.share.queue.topics", value: "jobs" }]);
    await process.sleep(5_000);
    expect(await work()).toEqual(["kept#1"]);
  }));

test("a retry runs once, with fresh attempts, and only in its own group", () =>
  withQueue({ shape: threeBrokers }, async ({ sdk, queue, add, work, values, leader }) => {
    await queue.add({ key: "k", value: "bad-1", headers: { trace: "7" } });
    await add("good", "bad-2", "bad-3");
    await work({ group: "other" });
    await work();
    const { jobs } = await queue.list("dead");
    const error = { name: "NonRetriableError", message: "Invalid for g" };
    expect(jobs).toMatchObject([{ value: "bad-1", offset: 0, attempts: 1, error }, {}, {}]);
    expect([...jobs[0]!.headers].map(([name]) => name)).toEqual(["trace"]);
    const clicks = await Promise.all([queue.retry(jobs[0]!), queue.retry(jobs[0]!)]);
    expect(clicks.filter(Boolean)).toHaveLength(1);
    expect(await queue.remove(jobs[1]!)).toBe(true);
    expect(await queue.counts()).toMatchObject({ ready: 1, dead: 1 });
    leader().kill();
    expect(await values("dead")).toEqual(["bad-3"]);
    expect(await work()).toEqual(["bad-1#1"]);
    expect(await queue.retry(jobs[0]!)).toBe(false);
    expect(await values("dead")).toEqual(["bad-3", "bad-1"]);
    expect(await work({ group: "other" })).toEqual([]);
    expect(await values("dead", { group: "other" })).toHaveLength(3);
    expect((await planRedrive(sdk, failed)).destinations).toMatchObject([{ count: 5 }]);
  }));

test("a client's copy of a letter is no dead job, and a redrive sends it like any record", () =>
  withQueue({}, async ({ sdk, queue, add, work, values }) => {
    await add("bad-1", "bad-2");
    await work();
    const letters = sdk.consumer({ from: "earliest", stopAtEnd: true }).subscribe("failed");
    const letter = (await letters.next()).value as ConsumedRecord;
    const { offset } = await sdk.producer().send("failed", { ...letter, value: "copy" });
    const { jobs } = await queue.list("dead");
    expect(jobs).toHaveLength(2);
    expect(await queue.retry(deadJobOf({ ...letter, offset })!)).toBe(false);
    expect(await queue.retry(deadJobOf(letter)!)).toBe(true);
    const { destinations } = await redrive(sdk, { ...failed, unmatched: "allGroups" });
    expect(destinations).toEqual([{ topic: "jobs", count: 2 }]);
    expect(await queue.counts()).toMatchObject({ dead: 0 });
    expect(await values("dead")).toEqual([]);
    expect(await queue.retry(jobs[1]!)).toBe(false);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1", "bad-2#1", "copy#1"]);
  }));

test("a job whose record is gone is retried from its letter, until that is gone too", () =>
  withQueue({}, async ({ admin, queue, add, work, values }) => {
    await add("bad-1", "bad-2", "bad-3");
    await work();
    const { jobs } = await queue.list("dead");
    await admin.deleteRecords([{ topic: "jobs", partition: 0, beforeOffset: 3 }]);
    await Promise.all([queue.retry(jobs[0]!), queue.retry(jobs[0]!)]);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1"]);
    await admin.deleteRecords([{ topic: "failed", partition: 0, beforeOffset: 2 }]);
    expect(await queue.retry(jobs[1]!)).toBe(false);
    expect(await values("dead")).toEqual(["bad-3"]);
    await admin.deleteTopics(["failed"]);
    expect(await values("dead")).toEqual([]);
    expect(await queue.counts()).toMatchObject({ dead: 0 });
  }));

test("a job whose letter is refused is listed as dead, and can be retried", () =>
  withQueue({}, async ({ admin, queue, add, until }) => {
    await admin.createTopics([{ name: "failed" }]);
    let starts = 0;
    const handle = async () => {
      if (++starts > 1) return;
      await admin.deleteTopics(["failed"]);
      throw new Error("Once");
    };
    void queue.run(handle, { deadLetter: "failed", retry: { attempts: 1 } });
    await add("a");
    await until(async () => (await queue.counts()).dead === 1);
    const { jobs } = await queue.list("dead");
    expect(jobs).toMatchObject([{ value: "a", error: { message: "Once" } }]);
    expect(await queue.retry(jobs[0]!)).toBe(true);
    await until(() => starts === 2);
    expect(await queue.counts()).toMatchObject({ dead: 0 });
  }));

test("retrying jobs can be promoted and removed, and active ones cannot", () =>
  withQueue({}, async ({ admin, process, queue, add, work, values, until }) => {
    await add("flaky-1", "flaky-2", "later");
    await work({}, { retry: { attempts: 5, backoffMs: [3_600_000, 3_600_000] } });
    const { jobs } = await queue.list("retrying");
    expect(jobs).toMatchObject([
      { attempts: 1, error: { name: "RangeError" } },
      {},
      { value: "later" },
    ]);
    expect(jobs[0]?.dueAtMs).toBeGreaterThan(process.wallMs() + 600_000);
    expect([await queue.promote(jobs[0]!), await queue.remove(jobs[1]!)]).toEqual([true, true]);
    expect(await queue.counts()).toMatchObject({ ready: 1, retrying: 1 });
    void queue.run(() => new Promise(() => {}));
    await until(async () => (await values("active")).length > 0);
    const { workers } = await admin.describeQueue("g");
    const active = { value: "flaky-1", attempts: 2, worker: workers[0]?.memberId };
    expect((await queue.list("active")).jobs).toMatchObject([active]);
    expect([await queue.promote(jobs[0]!), await queue.remove(jobs[0]!)]).toEqual([false, false]);
  }));

test("scheduled jobs are listed by due time", () =>
  withQueue({ shape: threeBrokers }, async ({ admin, queue, values, until }) => {
    for (const [i, id] of ["c", "b", "a"].entries()) {
      await queue.add({ value: id }, { id, delayMs: (9 - i) * 3_600_000 });
    }
    expect(await values("scheduled")).toEqual(["a", "b", "c"]);
    const { jobs } = await queue.list("scheduled");
    expect(await queue.remove(jobs[1]!)).toBe(true);
    expect(await values("scheduled")).toEqual(["a", "c"]);
    expect(await queue.promote("c")).toBe(true);
    await until(async () => (await values("scheduled")).length === 1);
    expect((await queue.list("ready")).jobs).toMatchObject([{ id: "c", offset: 0 }]);
    const yearly = { id: "yearly", cron: "0 7 1 7 *", timeZone: "Europe/Berlin" };
    await queue.repeat({ value: "report" }, yearly);
    const name = { group: "g", topic: "jobs" };
    const found = await admin.listJobs(name, { state: "scheduled", id: "yearly" });
    expect(found.jobs).toMatchObject([yearly]);
  }));

test("bad input is refused with its reason", () =>
  withQueue({}, async ({ sdk, queue }) => {
    await expect(queue.list("failed" as never)).rejects.toThrow("must be one of ready,");
    await expect(queue.list("ready", { limit: 0 })).rejects.toThrow("from 1 to 1000");
    await expect(queue.list("ready", { cursor: "x" })).rejects.toThrow('cursor "x" is invalid');
    await expect(queue.retry(undefined as never)).rejects.toThrow("non-empty string");
    await expect(sdk.queue("missing").list("ready")).rejects.toThrow("missing");
  }));

test("on Apache Kafka, the methods say that they need Sordini", () =>
  withQueue({ shape: { looksLikeKafka3: true } }, async ({ queue }) => {
    await expect(queue.list("ready")).rejects.toThrow("needs a Sordini cluster");
    await expect(queue.remove("0:0")).rejects.toThrow("needs a Sordini cluster");
  }));
