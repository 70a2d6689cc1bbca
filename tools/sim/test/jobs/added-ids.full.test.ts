import { json, redrive } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { threeBrokers, withQueue } from "./job-cluster.ts";

const name = { group: "g", topic: "jobs" };

test.each([
  ["no options", () => ({})],
  ["a delay", () => ({ delayMs: 1 })],
  ["an id", (id: string) => ({ id })],
])("the result of an add with %s names its job in every state", (_, optionsOf) =>
  withQueue({ topic: { partitions: 2 } }, async ({ admin, queue, work, values, until }) => {
    const add = (value: string) => queue.add({ value }, optionsOf(value));
    await add("bad-0");
    const [ready, later] = [await add("ready"), await add("later")];
    const [retried, removed] = [await add("bad-1"), await add("bad-2")];
    await until(async () => (await values("ready")).length === 5);
    expect([await queue.remove(ready), await queue.remove(ready)]).toEqual([true, false]);
    expect(await work()).not.toContain("ready#1");
    expect((await admin.listJobs(name, { state: "dead", id: retried.id })).jobs).toHaveLength(1);
    expect([await queue.retry(retried), await queue.retry(retried)]).toEqual([true, false]);
    expect([await queue.promote(later), await queue.remove(removed)]).toEqual([true, true]);
    expect(await work({ isFixed: true })).toEqual(["bad-1#1", "later#1"]);
    expect(await values("dead")).toEqual(["bad-0"]);
  }),
);

test("a job is removed while the scheduler appends it behind a backlog", () =>
  withQueue({ shape: threeBrokers }, async ({ queue, process, add }) => {
    for (let ms = 0; ms < 30; ms += 2) {
      if (ms === 28) await add(...Array<string>(1_001).fill("other"));
      const added = await queue.add({ value: "a" }, { id: `a-${ms}` });
      await process.sleep(ms);
      expect(await queue.remove(added)).toBe(true);
    }
  }));

test("a second removal of a repeating job leaves its earlier ticks alone", () =>
  withQueue({}, async ({ queue, values, until }) => {
    await queue.repeat({ value: "tick" }, { id: "r", cron: "* * * * * *" });
    await until(async () => (await values("ready")).length > 0);
    expect([await queue.remove("r"), await queue.remove("r")]).toEqual([true, false]);
  }));

test("an id that would name another job is refused", () =>
  withQueue({}, async ({ queue }) => {
    for (const id of ["0:0", "@0:0", "dead:0:failed:0:0", "scheduled:a"]) {
      await expect(queue.add({ value: "a" }, { id })).rejects.toThrow(`"job-${id}"`);
      await expect(queue.repeat({ value: "a" }, { id, cron: "@daily" })).rejects.toThrow("prefix");
    }
  }));

test("a search continues through a backlog that takes many reads", () =>
  withQueue({}, async ({ sdk, queue }) => {
    const compressed = sdk.queue("jobs", { producer: { compression: "gzip" } });
    for (let i = 0; i < 40; i++) await compressed.add({ value: "x".repeat(500) });
    await sdk
      .producer({ compression: "gzip" })
      .send("jobs", { value: "a", headers: { "sordini.job.id": "a" } });
    expect([await queue.remove("b"), await queue.remove("a")]).toEqual([false, true]);
  }));

test("instances that keep registering a repeating job cost it no tick", () =>
  withQueue(
    { shape: threeBrokers, topic: { partitions: 3 } },
    async ({ cluster, queue, process }) => {
      const options = { id: "r", cron: "* * * * * *" };
      await queue.repeat({ value: "first" }, options);
      const endMs = process.wallMs() + 3_300;
      const instances = ["a", "b", "c", "d"].map(async (value) => {
        const own = createSdk(cluster, cluster.newClient()).queue<string>("jobs");
        while (process.wallMs() < endMs) await own.repeat({ value }, options);
      });
      await Promise.all(instances);
      const { jobs } = await queue.list("ready");
      expect(jobs.length).toBeOneOf([3, 4]);
      for (const { timestampMs } of jobs) expect(timestampMs! % 1_000).toBeLessThan(200);
    },
  ));

test.each([
  ["ready", "jobs"],
  ["dead", "failed"],
] as const)("a listed %s job names no job of a recreated topic", (state, recreated) =>
  withQueue({}, async ({ admin, queue, add, work, values }) => {
    const listed = async (value: string) => {
      await add(value);
      if (state === "dead") await work();
      return (await queue.list(state)).jobs[0]!;
    };
    const old = await listed("bad-old");
    await admin.deleteTopics([recreated]);
    await admin.createTopics([{ name: recreated }]);
    const current = await listed("bad-new");
    await expect(queue.remove(old)).rejects.toThrow("created again");
    expect(await values(state)).toEqual(["bad-new"]);
    expect(await queue.remove(current)).toBe(true);
  }),
);

test("a removal does not report a job as gone while its append is stuck", () =>
  withQueue({ shape: threeBrokers }, async ({ admin, queue, process, leader }) => {
    const resource = { type: "topic", name: "jobs" } as const;
    await admin.alterConfigs([{ resource, key: "min.insync.replicas", value: "3" }]);
    const added = await queue.add({ value: "a" }, { delayMs: 20_000 });
    leader().kill();
    await process.sleep(25_000);
    await expect(queue.remove(added)).rejects.toThrow("still being appended");
  }));

test.each([{}, { id: "mail" }])("a job added with %j keeps its id through copies", (options) =>
  withQueue({}, async ({ sdk, admin, queue, until, values }) => {
    const { id } = await queue.add({ value: "a" }, options);
    const seen: string[] = [];
    const fail = (job: { id: string }) => Promise.reject(new Error(`${seen.push(job.id)}`));
    void queue.run(fail, { deadLetter: "failed", retry: { attempts: 1 } });
    const dies = async (runs: number) => {
      await until(async () => seen.length === runs && (await values("dead")).length === 1);
      expect((await queue.list("dead")).jobs).toMatchObject([{ id, tickMs: null }]);
    };
    await dies(1);
    await queue.retry(id);
    await dies(2);
    await admin.deleteRecords([{ topic: "jobs", partition: 0, beforeOffset: 1 }]);
    await queue.retry(id);
    await dies(3);
    await redrive(sdk, { topic: "failed", allowedTopics: ["jobs"] });
    await dies(4);
    expect(seen).toEqual([id, id, id, id]);
  }),
);

test("a redriven job is found by the id that was its position", () =>
  withQueue({}, async ({ sdk, queue, add, work }) => {
    await add("bad");
    await work();
    await redrive(sdk, { topic: "failed", allowedTopics: ["jobs"] });
    expect((await queue.list("ready")).jobs).toMatchObject([{ id: "0:0", offset: 1 }]);
    expect([await queue.remove("0:1"), await queue.remove("0:0")]).toEqual([false, true]);
  }));

test("an id that several jobs have is refused, with a name for each", () =>
  withQueue({}, async ({ queue, work, values, until }) => {
    const options = { id: "a", deduplicateMs: 0 };
    for (const value of ["bad", "ready"]) {
      await queue.add({ value }, options);
      await until(async () => (await values("scheduled")).length === 0);
      if (value === "bad") await work();
    }
    await queue.add({ value: "later" }, { ...options, delayMs: 3_600_000 });
    const choices = "scheduled:a (scheduled), @0:1 (ready), @0:0 (dead)";
    await expect(queue.remove("a")).rejects.toThrow(choices);
    for (const each of ["scheduled:a", "@0:1", "@0:0"]) {
      expect([await queue.remove(each), await queue.remove(each)]).toEqual([true, false]);
    }
  }));

test("removing a listed job twice leaves an older job with its id alone", () =>
  withQueue({}, async ({ queue, values, until }) => {
    const options = { id: "a", deduplicateMs: 0 };
    await queue.add({ value: "older" }, options);
    await until(async () => (await values("scheduled")).length === 0);
    await queue.add({ value: "later" }, { ...options, delayMs: 3_600_000 });
    const [job = ""] = (await queue.list("scheduled")).jobs;
    expect([await queue.remove(job), await queue.remove(job)]).toEqual([true, false]);
    expect(await values("ready")).toEqual(["older"]);
  }));

test("a tick that only just fits its topic is delivered", () =>
  withQueue(
    { topic: { config: { "max.message.bytes": "134" } } },
    async ({ queue, values, until }) => {
      await queue.repeat({ value: "tick" }, { id: "r", cron: "* * * * * *" });
      await until(async () => (await values("ready")).length > 0);
      expect(await values("ready")).toContain("tick");
    },
  ));

test("a null value is refused or becomes a dead letter, unless the schema allows it", () =>
  withQueue({}, async ({ sdk, until }) => {
    const strict = sdk.queue({ name: "jobs", value: json<number>() });
    // @ts-expect-error The type refuses it too.
    await expect(strict.add({ value: null })).rejects.toThrow("must not be null");
    for (const options of [{}, { delayMs: 1 }]) {
      await expect(strict.addMany([{ value: null as never }], options)).rejects.toThrow("be null");
    }
    const validate = (value: unknown) =>
      value === null ? { value } : { issues: [{ message: "Expected null" }] };
    const value = json({ "~standard": { version: 1, vendor: "test", validate } });
    const lenient = sdk.queue({ name: "jobs", value }, { group: "lenient" });
    await lenient.add({ value: null });
    await sdk.producer().send("jobs", { value: "null" });
    const seen: unknown[] = [];
    void strict.run((job) => void seen.push(job.value satisfies number));
    void lenient.run((job) => void seen.push(job.value));
    await until(async () => seen.length >= 2 && (await strict.counts()).dead === 2);
    expect(seen).toEqual([null, null]);
  }));
