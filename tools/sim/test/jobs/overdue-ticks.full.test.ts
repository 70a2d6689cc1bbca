import { type Job, NonRetriableError, RetryAfter } from "@sordini/client";
import { expect, test, vi } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { threeBrokers, topic, withQueue } from "./job-cluster.ts";

type Fixture = Parameters<Parameters<typeof withQueue>[1]>[0];

const everySecond = { id: "digest", cron: "* * * * * *" };

/** Lets ticks pile up, and returns all ready jobs. */
async function missTicks({ queue, process, until, values }: Fixture, value = "tick") {
  await queue.repeat({ value }, everySecond);
  await process.sleep(8_000);
  await queue.cancel("digest");
  await until(async () => (await values("scheduled")).length === 0);
  return (await queue.list("ready")).jobs;
}

test.each([
  { concurrency: 1, partitions: 1, workers: 1, skewMs: -86_400_000 },
  { concurrency: 10, partitions: 3, workers: 1, skewMs: 86_400_000 },
  { concurrency: 1, partitions: 3, workers: 2, skewMs: 0 },
])("a worker runs one overdue tick, and every later one: %j", (each) =>
  withQueue({ shape: threeBrokers, topic: { partitions: each.partitions } }, async (fixture) => {
    const { cluster, queue, until } = fixture;
    const missed = await missTicks(fixture);
    expect(new Set(missed.map(({ id }) => id)).size).toBe(missed.length);
    const runs: Job<typeof topic>[] = [];
    const workers = Array.from({ length: each.workers }, () => {
      const process = cluster.newClient();
      vi.spyOn(process, "wallMs").mockImplementation(() => fixture.process.wallMs() + each.skewMs);
      const worker = createSdk(cluster, process).queue(topic, { group: "g" });
      const handle = (job: Job<typeof topic>) => {
        runs.push(job);
        return process.sleep(300);
      };
      void worker.run(handle, { concurrency: each.concurrency });
      return worker;
    });
    const skipped = () => workers.reduce((sum, worker) => sum + worker.skippedTicks, 0);
    await until(() => runs.length + skipped() === missed.length);
    expect(runs.length).toBeOneOf([1, each.workers]);
    expect(missed).toContainEqual(
      expect.objectContaining({ id: runs[0]!.id, tickMs: runs[0]!.tickMs }),
    );
    const before = skipped();
    await queue.repeat({ value: "tick" }, everySecond);
    await until(() => runs.length >= 6);
    expect(skipped()).toBe(before);
  }),
);

test("copies of a tick, and ticks with new content, are not skipped", () =>
  withQueue({}, async (fixture) => {
    const { sdk, queue, work } = fixture;
    const { headers } = (await missTicks(fixture))[2]!;
    await sdk.producer().send(topic, { value: "tick", headers });
    const { id } = await queue.add({ value: "tick", headers });
    expect((await queue.list("ready")).jobs.at(-1)).toMatchObject({ id, tickMs: null });
    await missTicks(fixture, "new");
    expect(await work()).toEqual(["new#1", "tick#1", "tick#1", "tick#1"]);
  }));

test("a handler that adds its own tick again creates an ordinary job", () =>
  withQueue({}, async (fixture) => {
    const { queue, until } = fixture;
    await missTicks(fixture);
    const ids: string[] = [];
    void queue.run(async (job) => {
      ids.push(job.tickMs === null ? job.id : (await queue.add(job)).id);
    });
    await until(() => ids.length === 2);
    expect(ids[0]).toBe(ids[1]);
  }));

test.each([
  ["dead", "retry", new NonRetriableError("Invalid")],
  ["retrying", "promote", new RetryAfter(3_600_000)],
] as const)(
  "%s ticks all run after a %s, although it is their first attempt",
  (state, action, error) =>
    withQueue({}, async (fixture) => {
      const { sdk, queue, until, values, work } = fixture;
      const worker = sdk.queue(topic, { group: "g" });
      void worker.run(() => Promise.reject(error), { deadLetter: "failed" });
      await queue.repeat({ value: "tick" }, everySecond);
      await until(async () => (await values(state)).length >= 3);
      await worker.close();
      await missTicks(fixture);
      const { jobs } = await queue.list(state);
      for (const { id } of jobs) expect(await queue[action](id)).toBe(true);
      expect(await work()).toHaveLength(jobs.length + 1);
    }),
);

test("a queue that is always behind keeps running its repeating job", () =>
  withQueue({}, async ({ queue, process, add, until }) => {
    await queue.repeat({ value: "tick" }, everySecond);
    for (let i = 0; i < 12; i++) await Promise.all([add("slow"), process.sleep(1_000)]);
    const runs = { slow: 0, ticks: 0 };
    void queue.run(async ({ tickMs }) => {
      runs[tickMs === null ? "slow" : "ticks"]++;
      if (tickMs === null) await process.sleep(1_000);
    });
    await until(() => runs.slow === 12);
    expect(runs.ticks).toBeGreaterThanOrEqual(4);
  }));
