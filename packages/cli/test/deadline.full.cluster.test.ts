import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { runInProcess } from "./support/console.ts";

/** The timeout, the half second that a command may overrun it, and a margin for a busy machine. */
const elapsedMsMax = 3_000 + 500 + 1_000;

test("--timeout holds while the cluster has no quorum", async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const run = async (line: string) => {
    const startMs = performance.now();
    const { bootstrap } = cluster;
    const result = await runInProcess(line.split(" "), { bootstrap, stdin: "" });
    return { ...result, line, isInTime: performance.now() - startMs < elapsedMsMax };
  };
  await run("topic create orders -p 3 -r 3");
  await Promise.all([cluster.node(1).kill(), cluster.node(2).kill()]);

  const failing = ["topic create more", "quorum status", "offsets orders", "group describe g"];
  for (const line of [...failing, "cluster wait"]) {
    expect(await run(`${line} --timeout 3s`)).toMatchObject({ exitCode: 1, isInTime: true });
  }
  expect(await run("topic describe orders --timeout 3s")).toMatchObject({
    exitCode: 0,
    isInTime: true,
    stdout: expect.stringContaining("topic orders, 3 partitions"),
    stderr: expect.stringContaining("The offsets on broker 1 are unknown"),
  });
  await cluster.node(3).kill();
});
