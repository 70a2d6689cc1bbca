import { once } from "node:events";
import { expect, test } from "vitest";
import { orders, place, scene } from "./fixture.ts";

test(
  "a seek back is committed, though an earlier commit was still waiting",
  scene(1, async (shop) => {
    await shop.send(10);
    const { consumer } = shop.service();
    let hasGoneBack = false;
    for await (const { offset } of consumer.subscribe(orders)) {
      if (hasGoneBack && offset === 2) break;
      if (offset < 7) continue;
      hasGoneBack = true;
      const committed = consumer.commit([{ ...place(0), offset: 8 }]);
      await Promise.all([committed, consumer.seek({ ...place(0), to: 0 })]);
    }
    expect(await shop.committed()).toEqual([2]);
  }),
);

test(
  "a commit of the record that close() took from the loop rejects",
  scene(1, async (shop) => {
    await shop.send(1);
    const { consumer } = shop.service({ autoCommitMs: false });
    let outcome: unknown;
    for await (const _ of consumer.subscribe(orders)) {
      void consumer.close();
      outcome = await consumer.commit().catch((error: unknown) => error);
    }
    expect(outcome).toMatchObject({ code: "CLIENT_CLOSED" });
  }),
);

test(
  "a commit in a handler whose partition is lost rejects",
  scene(1, async (shop) => {
    await shop.send(1);
    const { consumer } = shop.service({ autoCommitMs: false, maxProcessingMs: 1000 });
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
  "an onAssigned that fails, perhaps before its seek, commits nothing",
  scene(1, async (shop) => {
    await shop.send(5);
    const onAssigned = () => Promise.reject(new Error("no database"));
    const { consumer } = shop.service({ from: "latest", onAssigned });
    await expect(consumer.run(orders, () => {})).rejects.toThrow("no database");
    expect(await shop.committed()).toEqual([null]);
  }),
);

test(
  "a seek past a record that fails ends its retries",
  scene(1, async (shop) => {
    await shop.send(4);
    const { consumer } = shop.service({ stopAtEnd: true });
    const handle = ({ offset }: { readonly offset: number }) => {
      shop.seen.push(`${offset}`);
      if (offset === 2) throw new Error("poison");
    };
    await consumer.run(orders, handle, {
      retry: { attempts: 3 },
      onError: (_, { offset }) => consumer.seek({ ...place(0), to: offset + 1 }),
    });
    expect([shop.seen.join(""), await shop.committed()]).toEqual(["0123", [4]]);
  }),
);

test(
  "metadata that was no UTF-8 does not make the log of its coordinator unreadable",
  scene(1, async (shop) => {
    await shop.send(1);
    const { consumer } = shop.service();
    const metadata = Buffer.alloc(4_000, 0xff).toString();
    for await (const _ of consumer.subscribe(orders)) {
      await consumer.commit([{ ...place(0), offset: 1, metadata }]);
      expect(await consumer.committed()).toMatchObject([{ offset: 1, metadata }]);
      break;
    }
  }),
);
