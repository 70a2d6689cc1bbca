import { Client } from "@sordini/client";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { minuteCount } from "./minute-count.ts";
import { createTopics, read, stateDirectory, until } from "./support.ts";

let cluster: TestCluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  client = new Client({ bootstrap: cluster.bootstrap });
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await cluster?.close();
});

/** Starts an app, and has it write one late record. */
async function start(name: string) {
  const { app, sales, late, saleAt } = minuteCount(name);
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn() };
  await createTopics(client, 1, [sales]);
  const running = await app.start(client, { stateDir: stateDirectory(), logger });
  onTestFinished(() => running.close());
  const sell = async (minute: number, ...values: string[]) => {
    const total = running.counts.processed + values.length;
    await using producer = client.producer();
    await producer.sendMany(
      sales,
      values.map((value) => saleAt(minute, value)),
    );
    await Promise.race([running.stopped, until(() => running.counts.processed === total)]);
  };
  await sell(5, "punctual");
  await sell(1, "first");
  const resource = { type: "topic", name: late.name } as const;
  return {
    late,
    sell,
    configure: (key: string, value: string) =>
      client.admin().alterConfigs([{ resource, key, value }]),
    kept: async () => (await read(client, late)).map(({ value }) => value),
    losses: () =>
      logger.warn.mock.calls.flatMap(([fields, text]) =>
        text === "A streams app cannot keep late records" ? [fields] : [],
      ),
  };
}

test("a late topic that was deleted is created again", async () => {
  const app = await start("deleted");
  await client.admin().deleteTopics([app.late.name]);
  await app.sell(1, "second");
  await until(async () => (await app.kept()).includes("second"));
  expect(app.losses()).toEqual([]);
});

test("a late record that is too large costs no other record", async () => {
  const app = await start("small");
  await app.configure("max.message.bytes", "2000");
  await app.sell(1, "x".repeat(5_000), "second");
  await until(async () => (await app.kept()).length >= 2);
  expect(await app.kept()).toEqual(["first", "second"]);
  expect(app.losses()).toMatchObject([{ count: 1, err: { code: "MESSAGE_TOO_LARGE" } }]);
});
