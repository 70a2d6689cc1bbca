import { once } from "node:events";
import { expect, test } from "vitest";
import { orders, ordersPartition, withCluster } from "./fixture.ts";

test(
  "a backward seek is committed even if an earlier commit is still pending",
  withCluster(1, async (fixture) => {
    await fixture.send(10);
    const { consumer } = fixture.service({ autoCommitMs: 1_000 });
    let hasGoneBack = false;
    for await (const { offset } of consumer.subscribe(orders)) {
      if (hasGoneBack && offset === 2) break;
      if (offset < 7) continue;
      hasGoneBack = true;
      const committed = consumer.commit([{ ...ordersPartition(0), offset: 8 }]);
      await Promise.all([committed, consumer.seek({ ...ordersPartition(0), to: 0 })]);
    }
    expect(await fixture.committed()).toEqual([2]);
  }),
);

test(
  "commit() rejects after close() has interrupted the loop",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ autoCommitMs: false });
    let outcome: unknown;
    for await (const _ of consumer.subscribe(orders)) {
      void consumer.close();
      outcome = await consumer.commit().catch((error: unknown) => error);
    }
    expect(outcome).toMatchObject({ code: "CLIENT_CLOSED" });
  }),
);

test(
  "commit() rejects in a handler whose partition was lost",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ autoCommitMs: false, maxProcessingMs: 1000 });
    let outcome: unknown;
    const ran = consumer.run(orders, async (_, { signal }) => {
      await once(signal, "abort");
      outcome = await consumer.commit().catch((error: unknown) => error);
    });
    await expect(ran).rejects.toThrow("maxProcessingMs");
    expect(outcome).toMatchObject({ code: "PROCESSING_TIMED_OUT" });
  }),
);

test(
  "nothing is committed if onAssigned fails, since it may not have reached its seek",
  withCluster(1, async (fixture) => {
    await fixture.send(5);
    const onAssigned = () => Promise.reject(new Error("no database"));
    const { consumer } = fixture.service({ from: "latest", onAssigned });
    await expect(consumer.run(orders, () => {})).rejects.toThrow("no database");
    expect(await fixture.committed()).toEqual([null]);
  }),
);

test(
  "a seek past a record that fails ends its retries",
  withCluster(1, async (fixture) => {
    await fixture.send(4);
    const { consumer } = fixture.service({ stopAtEnd: true });
    const handle = ({ offset }: { readonly offset: number }) => {
      fixture.seen.push(`${offset}`);
      if (offset === 2) throw new Error("poison");
    };
    await consumer.run(orders, handle, {
      retry: { attempts: 3, backoffMs: 100 },
      onError: (_, { offset }) => consumer.seek({ ...ordersPartition(0), to: offset + 1 }),
    });
    expect([fixture.seen.join(""), await fixture.committed()]).toEqual(["0123", [4]]);
  }),
);

test(
  "commit metadata from invalid UTF-8 does not make the coordinator's log unreadable",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ autoCommitMs: 1_000 });
    const metadata = Buffer.alloc(4_000, 0xff).toString();
    for await (const _ of consumer.subscribe(orders)) {
      await consumer.commit([{ ...ordersPartition(0), offset: 1, metadata }]);
      expect(await consumer.committed()).toMatchObject([{ offset: 1, metadata }]);
      break;
    }
  }),
);
