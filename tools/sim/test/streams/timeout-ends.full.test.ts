import { topology } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { orders, withCluster } from "../sdk-groups/fixture.ts";
import { start } from "./instance-fixture.ts";

function waiter(through?: Omit<typeof orders, "name"> & { name: string }) {
  const fired: string[] = [];
  const definition = topology("waiter", ({ stream }) => {
    if (through) stream(orders).to(through);
    stream(through ?? orders).process("waits", {
      onRecord(value, context) {
        if (value === "answer") context.clearTimeout("t");
        else context.setTimeout("t", 2_000);
      },
      onTimeout: (_name, { key }) => void fired.push(key),
    });
  });
  return { fired, definition, plan: planOf(definition) };
}

test.each([
  { held: "an open transaction", isLeaderStale: false },
  { held: "the end that a former leader reports", isLeaderStale: true },
])("I154: a timeout waits for an answer behind $held", ({ isLeaderStale }) =>
  withCluster(1, async (f) => {
    const { fired, plan } = waiter();
    const client = createSdk(f.small.cluster, f.process);
    const admin = client.admin();
    const [list, describe] = [admin.listOffsets.bind(admin), admin.describeTopics.bind(admin)];
    let isStale = false;
    admin.listOffsets = async (...parameters) =>
      (await list(...parameters)).map((end) => (isStale ? { ...end, offset: 2 } : end));
    admin.describeTopics = async (names) =>
      (await describe(names)).map((topic) => ({
        ...topic,
        partitions: topic.partitions.map((each) => (isStale ? { ...each, leaderEpoch: 99 } : each)),
      }));
    client.admin = () => admin;
    await f.send(2, (n) => `k${n}`);
    const { app } = await start(f, "a", { plan, client });
    await f.until(() => app.counts.processed === 2);
    isStale = isLeaderStale;

    await using blocker = f.sdk.producer({ transactionalId: "blocker" });
    await using producer = f.sdk.producer();
    const tx = await blocker.transaction();
    await tx.send(orders, { key: "other", value: "answer" });
    await producer.send(orders, { key: "k0", value: "answer" });
    await f.process.sleep(5_000);
    expect(fired).toEqual([]);
    isStale = false;
    await tx.abort();
    await f.until(() => fired.length > 0);
    await f.process.sleep(1_000);
    expect(fired).toEqual(["k1"]);
  })(),
);

test(
  "a run refuses timeouts",
  withCluster(1, async (f) => {
    const run = waiter().definition.run(f.sdk, { from: 0, until: 1, sinks: {} });
    await expect(run).rejects.toThrow("cannot repeat the timeouts");
  }),
);

test(
  "I154: a timeout waits for an answer that has yet to pass the app's own topic",
  withCluster(1, async (f) => {
    await f.create("middle", 1);
    const { fired, plan } = waiter({ ...orders, name: "middle" });
    await f.send(2, (n) => `k${n}`);
    const { app } = await start(f, "a", { plan });
    await f.until(() => app.counts.processed === 4);
    await f.process.sleep(500);
    await app.close();
    const answers = Array.from({ length: 40 }, (_, n) => ({ key: `k${40 - n}`, value: "answer" }));
    await f.sdk.producer().sendMany(orders, answers);
    expect(fired).toEqual([]);
    await f.process.sleep(3_000);
    await start(f, "b", { plan });
    await f.until(() => fired.length > 0);
    await f.process.sleep(3_000);
    expect(fired).toEqual(["k0"]);
  }),
);
