import { partitionOfKey } from "@sordini/client";
import { scheduledRecordsTopic } from "@sordini/metadata";
import { expect, test } from "vitest";
import { single, start, tomorrow } from "./scheduler-cluster.ts";

const resource = { type: "topic", name: "jobs" } as const;

test("a record arrives on time in its key's partition, and calls keep their order", async () => {
  const { small, process, queue, run, read, topicOf } = await start(single, { partitions: 5 });
  expect(await run(queue.counts())).toMatchObject({ scheduled: 0 });
  expect(topicOf(scheduledRecordsTopic)).toBeUndefined();
  const at = new Date(process.wallMs() + 2_000);
  const add = (id: string, value: string) =>
    queue.add({ key: "k", value, headers: { trace: "1" } }, { id, at });
  const calls = [add("a", "old"), add("a", "new"), add("b", "b"), queue.cancel("b")];
  expect((await run(Promise.all(calls))).at(-1)).toBe(true);
  expect(await run(queue.counts())).toMatchObject({ scheduled: 1 });
  await small.pass(2_100);
  const records = await read(partitionOfKey("k", 5));
  expect(records).toMatchObject([{ value: "new", headers: ["trace", "sordini.job.id"] }]);
  expect(records[0]?.timestamp).toBeGreaterThanOrEqual(at.getTime());
  expect(records[0]?.timestamp).toBeLessThan(at.getTime() + 100);
  expect(await run(queue.cancel("a"))).toBe(false);
  expect(await run(queue.counts())).toMatchObject({ scheduled: 0 });
});

test("an offline partition delays no other, and its records survive a failover", async () => {
  const assignments = [1, 2, 3].map((id) => ({ partition: id - 1, replicas: [id] }));
  const { small, queue, run, values, coordinator } = await start({}, { assignments });
  await run(queue.cancel("first"));
  const first = coordinator();
  const other = (first.nodeId % 3) + 1;
  const [online, offline] = [first.nodeId - 1, other - 1];
  const names = Array.from({ length: 700 }, (_, i) => `${i}`);
  const stuck = names.map((value) => ({ value, partition: offline }));
  await run(queue.addMany([...stuck, { value: "free", partition: online }], { delayMs: 500 }));
  small.cluster.node(other).kill();
  await small.pass(700);
  expect(await values(online)).toEqual(["free"]);
  await small.pass(1_000);
  first.kill();
  small.cluster.node(other).start();
  await run(queue.add({ value: "last", partition: offline }, { delayMs: 1 }));
  await small.pass(2_000);
  expect(await values(offline)).toEqual([...names, "last"]);
});

test("a topic's rules apply when scheduling, and a later change loses nothing", async () => {
  const config = { "cleanup.policy": "compact" };
  const { small, admin, queue, run, values } = await start(single, { config });
  const limit = (value: string) =>
    run(admin.alterConfigs([{ resource, key: "max.message.bytes", value }]));
  const large = { key: "a", value: "x".repeat(500) };
  await expect(run(queue.add({ value: "v" }, tomorrow))).rejects.toThrow("needs a key");
  await run(queue.addMany([large, { key: "b", value: "small" }], { delayMs: 1_000 }));
  await limit("200");
  await expect(run(queue.add(large, tomorrow))).rejects.toThrow("max.message.bytes");
  await small.pass(1_100);
  expect(await values()).toEqual(["small"]);
  await limit("2000");
  await small.pass(10_000);
  expect(await values()).toEqual(["small", large.value]);
});

test("new ids are refused at the memory limit, and deleting the topic frees it", async () => {
  const { small, sdk, admin, queue, run, coordinator } = await start(single);
  const setting = { key: "sordini.scheduler.max.bytes", value: "1024" };
  await run(admin.alterConfigs([{ resource: { type: "cluster", name: "" }, ...setting }]));
  const add = (id: string) => queue.add({ value: id }, { id, ...tomorrow });
  await expect(run(Promise.all("abcdefghij".split("").map(add)))).rejects.toThrow(setting.key);
  await run(add("a"));
  expect(await run(queue.cancel("b"))).toBe(true);
  const forged = sdk.producer().send(scheduledRecordsTopic, { key: "k", value: "v" });
  await expect(run(forged)).rejects.toMatchObject({ code: "INVALID_TOPIC_EXCEPTION" });
  const budget = coordinator().broker?.statistics.budgets["scheduledBytes"];
  expect(budget?.used).toBeGreaterThan(0);
  await run(admin.deleteTopics(["jobs"]));
  await small.until(() => budget?.used === 0);
});

test.each([5_000, -5_000])(
  "a clock that is %d ms off delivers nothing early",
  async (wallOffsetMs) => {
    const { small, process, queue, run, values, coordinator } = await start({});
    await run(queue.cancel("first"));
    const machine = coordinator().process as typeof process;
    machine.clock = { rate: 1, wallOffsetMs };
    await run(queue.add({ value: "at" }, { at: new Date(process.wallMs() + 1_000) }));
    await run(queue.add({ value: "delay" }, { delayMs: 1_000 }));
    await small.pass(300);
    machine.clock = { rate: 1, wallOffsetMs: 0 };
    await small.pass(300);
    expect(await values()).toEqual([]);
  },
);

test.each([
  ["far ahead", 30 * 86_400_000],
  ["a little behind", -5_000],
])("a delay allows for a late heartbeat if the broker's clock is %s", async (_, wallOffsetMs) => {
  const { small, process, queue, run, values, coordinator } = await start({});
  await run(queue.cancel("first"));
  const machine = coordinator().process as typeof process;
  machine.clock = { rate: 1, wallOffsetMs };
  await run(queue.add({ value: "delay" }, { delayMs: 1_000 }));
  machine.clock = { rate: 1, wallOffsetMs: 0 };
  await small.pass(1_500);
  expect(await values()).toEqual([]);
  await small.pass(1_000);
  expect(await values()).toEqual(["delay"]);
});

test("an id is a duplicate until its time has passed, also after a restart", async () => {
  const { small, queue, run, values, coordinator } = await start(single);
  const add = async (value: string) =>
    (await queue.add({ value }, { id: "event-7", deduplicateMs: 10_000 })).isDuplicate;
  expect(await run(Promise.all([add("a"), add("b")]))).toEqual([false, true]);
  await small.pass(100);
  const node = coordinator();
  node.kill();
  node.start();
  expect(await run(add("c"))).toBe(true);
  await small.pass(10_000);
  expect(await run(add("d"))).toBe(false);
  await small.pass(100);
  expect(await values()).toEqual(["a", "d"]);
});

test("a job repeats once for each tick, once after an outage, and not after cancel", async () => {
  const { small, process, queue, run, values, coordinator } = await start(single);
  const repeat = (value: string) => queue.repeat({ value }, { id: "r", cron: "*/5 * * * * *" });
  await small.pass(5_100 - (process.wallMs() % 5_000));
  await run(Promise.all([repeat("a"), repeat("a")]));
  await small.pass(10_000);
  await run(repeat("b"));
  const node = coordinator();
  node.kill();
  await small.pass(20_000);
  node.start();
  await small.pass(3_000);
  expect(await run(queue.cancel("r"))).toBe(true);
  await small.pass(5_000);
  expect(await values()).toEqual(["a", "a", "b"]);
  await expect(run(queue.repeat({ value: "" }, { id: "r", cron: "x" }))).rejects.toThrow("five");
});

test("on Apache Kafka, a delay fails with a clear error", async () => {
  const { queue, run } = await start({ ...single, looksLikeKafka3: true });
  await expect(run(queue.add({ value: "v" }, tomorrow))).rejects.toMatchObject({
    code: "UNSUPPORTED_VERSION",
    message: expect.stringContaining("needs a Sordini cluster") as string,
  });
});

test("a header name that cannot be encoded fails only its own job", async () => {
  const { queue, run } = await start(single);
  const jobs = [{ value: "a" }, { value: "b", headers: { ["h".repeat(40_000)]: "" } }];
  const results = await run(Promise.allSettled(jobs.map((job) => queue.add(job, tomorrow))));
  expect(results).toMatchObject([{ status: "fulfilled" }, { reason: { name: "RangeError" } }]);
});

test("a record with too many headers to decode cheaply is refused", async () => {
  const { queue, run } = await start(single);
  const headers = Object.fromEntries(Array.from({ length: 10_001 }, (_, i) => [`h${i}`, ""]));
  await expect(run(queue.add({ value: "v", headers }, tomorrow))).rejects.toThrow("10000 headers");
});
