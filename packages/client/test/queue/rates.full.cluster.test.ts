import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client, RetryAfter } from "../../src/index.ts";
import { createQueue, lacksQueues, numbered } from "./support.ts";

let cluster: TestCluster;
let client: Client;
const patiently = { timeout: 40_000 };

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await cluster.close();
});

test.skipIf(lacksQueues)("the total rate holds while workers join and leave", async () => {
  const { open } = await createQueue(client);
  await open().addMany(numbered(60));
  const starts: number[] = [];
  const start = () => {
    const worker = { jobs: open(), starts: 0 };
    const totalRateLimit = { max: 10, durationMs: 1_000 };
    const handle = () => void (starts.push(performance.now()), worker.starts++);
    void worker.jobs.run(handle, { totalRateLimit, concurrency: 10 });
    return worker;
  };
  const first = start();
  await expect.poll(() => first.starts, patiently).toBeGreaterThan(0);
  const others = [start(), start()];
  await expect.poll(() => others.every((each) => each.starts > 0), patiently).toBe(true);
  await first.jobs.close();
  await expect.poll(() => starts.length, patiently).toBe(60);
  const spans = starts.slice(10).map((atMs, index) => atMs - (starts[index] as number));
  expect(Math.min(...spans)).toBeGreaterThanOrEqual(1_000);
});

test.skipIf(lacksQueues)("a pause stops the worker, and uses no delivery of any job", async () => {
  await using jobs = (await createQueue(client)).open();
  await jobs.addMany(numbered(5));
  const calls: { value: number; attempt: number; atMs: number }[] = [];
  void jobs.run(({ value }, { attempt }) => {
    calls.push({ value, attempt, atMs: performance.now() });
    if (calls.length <= 6) throw new RetryAfter(300, { pause: true });
  });
  await expect.poll(() => calls.length, patiently).toBe(11);
  const gaps = calls.slice(1, 7).map(({ atMs }, index) => atMs - calls[index]!.atMs);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(300);
  const finished = calls.slice(6).map(({ value, attempt }) => `${value}:${attempt}`);
  expect(finished.sort()).toEqual(["0:1", "1:1", "2:1", "3:1", "4:1"]);
});

test.runIf(isKafka && !lacksQueues)("a close on Kafka releases the job that waits", async () => {
  const { open } = await createQueue(client);
  await using paused = open();
  await paused.add({ value: 1 });
  const called = Promise.withResolvers<void>();
  void paused.run(() => {
    called.resolve();
    throw new RetryAfter(3_600_000, { pause: true });
  });
  await called.promise;
  await paused.close({ timeoutMs: 3_600_000 });
  await using next = open();
  const attempts: number[] = [];
  void next.run((_, { attempt }) => attempts.push(attempt));
  await expect.poll(() => attempts, patiently).toEqual([2]);
});
