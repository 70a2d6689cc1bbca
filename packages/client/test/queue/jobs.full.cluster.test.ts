import { isKafka, startCluster } from "@sordini/compat/test-cluster";
import { expect, onTestFinished, test } from "vitest";
import { Client, json, string } from "../../src/index.ts";

// The tests with failovers run in virtual time, in tools/sim/test/jobs.

test.skipIf(isKafka)("large jobs are listed in bounded pages, and retried whole", async () => {
  const cluster = await startCluster({ brokers: 3 });
  onTestFinished(() => cluster.close());
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const name = "large";
  await client.admin().createTopics([{ name, partitions: 3 }]);
  const producer = { compression: "gzip", batchBytes: 2_000_000 } as const;
  const queue = client.queue({ name, value: string }, { producer });
  for (const [i, size] of [1_100_000, 600_000, 600_000, 1].entries()) {
    await queue.add({ value: "x".repeat(size), partition: Math.min(i, 1) });
  }
  const { jobs, cursor } = await queue.list("ready");
  expect(jobs.map(({ value }) => value?.length)).toEqual([undefined, 600_000, 600_000]);
  expect(jobs[0]).toMatchObject({ isOmitted: true, sizeBytes: 1_100_000 });
  const last = await client.queue({ name, value: json() }).list("ready", { cursor });
  expect(() => last.jobs[0]?.value).toThrow("Cannot deserialize the value of job 1:2");

  const sizes: unknown[] = [];
  const handle = ({ value }: { value: string | null }) => {
    if (sizes.push(value?.length) <= 4) throw new Error("Failed", { cause: new Error("Refused") });
  };
  void queue.run(handle, { retry: { attempts: 1 } });
  await expect.poll(async () => (await client.admin().listQueues()).queues[0]?.dead).toBe(4);
  const [dead] = (await queue.list("dead")).jobs;
  expect(dead?.error?.stack).toContain("Caused by: Error: Refused");
  await client.admin().deleteRecords([{ topic: name, partition: 0, beforeOffset: 1 }]);
  expect(await queue.retry(dead!)).toBe(true);
  await expect.poll(() => sizes[4]).toBe(1_100_000);
});
