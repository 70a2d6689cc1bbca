import type { Transaction } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, type Order, orders, ordersPartition, withCluster } from "./fixture.ts";

function recordingLogger(about: RegExp) {
  const warnings: object[] = [];
  const warn = (fields: object, message: string) => {
    if (about.test(message)) warnings.push(fields);
  };
  return { warnings, logger: { debug() {}, info() {}, warn } };
}

/** A loop with automatic commits over four records, of which it has copied the first. */
async function startLoop(fixture: GroupFixture) {
  await fixture.create("copies");
  await fixture.send(4);
  const { warnings, logger } = recordingLogger(/Automatic commits/);
  const sdk = createSdk(fixture.small.cluster, fixture.small.cluster.newClient(), { logger });
  const consumer = sdk.consumer({ group: "billing" });
  const producer = sdk.producer({ transactionalId: "copier" });
  const records = consumer.subscribe(orders);
  const next = async () => (await records.next()).value as Order;
  const begin = async (): Promise<Transaction> => {
    const tx = await producer.transaction();
    await tx.send("copies", { value: "copy" });
    return tx;
  };
  const commit = async () => (await begin()).commit();
  await next();
  await commit();
  await next();
  /** Copies the next record, receives the last one, and returns the final commit. */
  const finish = async () => {
    await next();
    await commit();
    await next();
    await fixture.process.sleep(3000);
    await records.return?.();
    return fixture.committed();
  };
  return { consumer, warnings, next, begin, commit, finish };
}

type Loop = Awaited<ReturnType<typeof startLoop>>;

test(
  "automatic commits stop before the input of an aborted transaction, with one warning",
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    await (await loop.begin()).abort();
    expect(await loop.finish()).toEqual([1]);
    expect(loop.warnings).toEqual([{ group: "billing", ...ordersPartition(0), offset: 1 }]);
  }),
);

test.for<[string, (loop: Loop) => Promise<void>]>([
  ["a retry", (loop) => loop.commit()],
  ["a seek", ({ consumer }) => consumer.seek({ ...ordersPartition(0), to: 2 })],
  ["a commit", ({ consumer }) => consumer.commit()],
  ["a given offset", ({ consumer }) => consumer.commit([{ ...ordersPartition(0), offset: 2 }])],
])("automatic commits continue after %s", ([, resolve]) =>
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    await (await loop.begin()).abort();
    await (await loop.begin()).abort();
    await resolve(loop);
    expect(await loop.finish()).toEqual([3]);
    expect(loop.warnings).toEqual([]);
  })(),
);

test.for([
  ["is not the loop's", false, 3],
  ["has named the consumer", true, 1],
] as const)("a transaction that spans records and %s", ([, namesConsumer, committed]) =>
  withCluster(1, async (fixture) => {
    const loop = await startLoop(fixture);
    const tx = await loop.begin();
    await loop.next();
    const offsets = [{ ...ordersPartition(0), offset: 3 }];
    if (namesConsumer) await tx.sendOffsets(loop.consumer, offsets).catch(() => {});
    await tx.abort();
    await loop.next();
    await loop.consumer.close();
    expect(await fixture.committed()).toEqual([committed]);
  })(),
);

test.for([
  ["at once", 1],
  ["after the member has noticed the loss", 10_000],
] as const)("a frozen handler that ends %s causes one warning", ([, workMs]) =>
  withCluster(
    1,
    async (fixture) => {
      const { warnings, logger } = recordingLogger(/after its partition was lost/);
      const { process, consumer } = fixture.service({ logger });
      await fixture.send(2, String);
      let started = 0;
      const handle = () => {
        const slept = process.sleep(workMs === 1 ? 100 : 60_000 + workMs);
        started++;
        return slept;
      };
      consumer.run(orders, handle, { concurrency: 2, orderBy: "key" }).catch(() => {});
      await fixture.until(() => started === 2);
      process.pause();
      await fixture.process.sleep(60_000);
      process.resume();
      await fixture.process.sleep(20_000);
      const offset: unknown = expect.toBeOneOf([0, 1]);
      expect(warnings).toEqual([{ group: "billing", ...ordersPartition(0), offset }]);
    },
    200_000,
  )(),
);
