import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { Client, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, onTestFinished, test } from "vitest";

const flightsPerRound = 3000;
// If a worker dies together with its coordinator, the next worker waits until the open transaction
// times out, which takes a minute.
const soon = { timeout: 120_000, interval: 20 };

function startExample(bootstrap: string, instance: number) {
  const child = spawn(process.execPath, ["src/main.ts"], {
    cwd: join(import.meta.dirname, "../../../examples/exactly-once"),
    env: { ...process.env, SORDINI_BOOTSTRAP: bootstrap, INSTANCE: String(instance) },
    stdio: ["ignore", "ignore", "inherit"],
  });
  const exited = once(child, "exit");
  onTestFinished(() => void child.kill("SIGKILL"));
  return (signal: NodeJS.Signals) => {
    child.kill(signal);
    return exited;
  };
}

test("each late flight gets one payout although workers and a broker are killed", async () => {
  await using cluster = await startCluster({ brokers: 3 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const names = ["flights", "payouts", "flights-invalid"];
  await client.admin().createTopics(names.map((name) => ({ name, partitions: 3 })));
  const read = async (name: string, isolation: "read_committed" | "read_uncommitted") => {
    await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, isolation });
    const values: string[] = [];
    for await (const { value } of consumer.subscribe({ name, value: string }))
      values.push(value ?? "");
    return values.toSorted();
  };
  const storedPayouts = async () => (await read("payouts", "read_uncommitted")).length;
  const producer = client.producer();
  await producer.sendMany("flights", [{ value: "{" }, { value: '{"origin":"ATL","delay":60}' }]);

  const expected: string[] = [];
  for (const instance of [1, 2, 1]) {
    const before = await storedPayouts();
    const late = Array.from({ length: flightsPerRound }, (_, index) => expected.length + index + 1);
    const values = late.map((minutes) => JSON.stringify({ origin: "SFO", delay: 60 + minutes }));
    expected.push(...late.map((minutes) => JSON.stringify({ origin: "SFO", euros: 5 * minutes })));
    await producer.sendMany(
      "flights",
      values.map((value) => ({ value })),
    );
    const stop = startExample(cluster.bootstrap, instance);
    await expect.poll(storedPayouts, soon).toBeGreaterThan(before);
    await Promise.all([stop("SIGKILL"), instance === 2 ? cluster.node(1).kill() : null]);
  }

  const stop = startExample(cluster.bootstrap, 3);
  const committedPayouts = async () => (await read("payouts", "read_committed")).length;
  await expect.poll(committedPayouts, soon).toBeGreaterThanOrEqual(expected.length);
  await expect.poll(() => read("flights-invalid", "read_committed"), soon).toEqual(["{"]);
  expect(await stop("SIGTERM")).toEqual([0, null]);
  expect(await read("payouts", "read_committed")).toEqual(expected.toSorted());
}, 300_000);
