import { expect, test } from "vitest";
import { deadLetters, optIn, reject, settled, start } from "./queue-member.ts";

/** Rejects a job while its dead-letter topic does not exist. */
async function startBlockedQueue() {
  const { cluster, add, member } = await start(deadLetters);
  await add("poison");
  const worker = member("worker");
  await worker.fetch();
  await worker.acknowledge(0, [reject]);
  const isReported = async () => {
    const findings = await settled(cluster, cluster.broker(2).checkHealth());
    return findings.some(({ code }) => code === "dead-letters-blocked");
  };
  return { cluster, isReported };
}

test("health reports dead letters only if they fail for longer than a failover", async () => {
  const { cluster, isReported } = await startBlockedQueue();
  await cluster.time.advance(2_000);
  expect(await isReported()).toBe(false);
  await cluster.time.advance(4_000);
  expect(await isReported()).toBe(true);
  await cluster.topic("failed", { configs: optIn });
  await cluster.time.advance(15_000);
  expect(await isReported()).toBe(false);
});

test("health reports the dead letters that a new leader has no worker for", async () => {
  const { cluster, isReported } = await startBlockedQueue();
  cluster.killAndFence(1);
  await cluster.time.advance(1_000);
  expect(await isReported()).toBe(true);
});
