import { json } from "@sordini/client";
import { describe, expect, test } from "vitest";
import { type Order, orders, place, scene } from "./fixture.ts";

const never = new Promise<never>(() => {});

describe("consumer.run", () => {
  test.each([
    { orderBy: "key", most: 4 },
    { orderBy: "partition", most: 2 },
  ] as const)(
    "keeps the order of each $orderBy, with $most handlers at a time",
    ({ orderBy, most }) =>
      scene(2, async (shop) => {
        await shop.send(200, (n) => `key ${n % 10}`);
        const { consumer, process } = shop.service({ stopAtEnd: true });
        const done: Order[] = [];
        const running = { now: 0, most: 0 };
        const handle = async (order: Order) => {
          running.most = Math.max(running.most, ++running.now);
          await process.sleep((order.offset * 7) % 11);
          running.now -= 1;
          done.push(order);
        };
        await consumer.run(orders, handle, { concurrency: 4, orderBy });
        for (const line of Map.groupBy(done, (order) => order[orderBy]).values()) {
          const offsets = line.map(({ offset }) => offset);
          expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));
        }
        expect([done.length, running.most]).toEqual([200, most]);
        expect(await shop.committed()).toEqual([100, 100]);
      })(),
  );

  test(
    "commits no offset behind an unfinished record, and waits for it when closed",
    scene(1, async (shop) => {
      await shop.send(10);
      const { consumer, process } = shop.service({ autoCommitMs: 10 });
      const handle = ({ offset, value }: Order) =>
        offset === 3 ? process.sleep(2_000) : shop.seen.push(value);
      const ran = consumer.run(orders, handle, { concurrency: 2, orderBy: "key" });
      await shop.until(() => shop.seen.length === 9);
      await consumer.commit();
      expect(await shop.committed()).toEqual([3]);
      await Promise.all([consumer.close(), ran]);
      expect(await shop.committed()).toEqual([10]);
    }),
  );

  test(
    "reads other partitions while one is stuck with more than there is room for",
    scene(2, async (shop) => {
      await shop.send(1_000);
      const { consumer } = shop.service({ fetchBytes: 2_000, stopAtEnd: true });
      const handle = async ({ partition, value }: Order) => {
        if (partition === 0) await shop.until(() => shop.seen.includes("999"));
        shop.seen.push(value);
      };
      await consumer.run(orders, handle, { concurrency: 2 });
      expect([shop.seen.length, new Set(shop.seen).size]).toEqual([1_000, 1_000]);
    }),
  );

  test(
    "follows pause, resume and seek, also with records that have arrived",
    scene(1, async (shop) => {
      await shop.send(6);
      const { consumer } = shop.service({ stopAtEnd: true });
      const ran = consumer.run(orders, async ({ offset, value }) => {
        shop.seen.push(value);
        if (offset === 0) consumer.pause([place(0)]);
        if (offset === 1) await consumer.seek({ ...place(0), to: 4 });
      });
      await shop.process.sleep(2_000);
      expect(shop.seen).toEqual(["0"]);
      consumer.resume([place(0)]);
      await ran;
      expect(shop.seen).toEqual(["0", "1", "4", "5"]);
    }),
  );

  test(
    "tries again after longer and longer pauses, then ends at that record",
    scene(1, async (shop) => {
      await shop.send(3);
      const { consumer, process } = shop.service();
      const times: number[] = [];
      const handle = ({ offset }: Order) => {
        if (offset === 1) throw new Error(`attempt ${times.push(process.monotonicMs())}`);
      };
      const retry = { attempts: 4, backoffMs: [100, 300] } as const;
      const heard: unknown[] = [];
      const ran = consumer.run(orders, handle, { retry, onError: (...told) => heard.push(told) });
      await expect(ran).rejects.toThrow("attempt 4");
      expect(heard.slice(2)).toMatchObject([
        [{ message: "attempt 3" }, { topic: "orders", offset: 1, attempt: 3, isLast: false }],
        [{ message: "attempt 4" }, { attempt: 4, isLast: true }],
      ]);
      expect(times.map((ms) => Math.round(ms - (times[0] ?? 0)))).toEqual([0, 100, 300, 600]);
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "sends what cannot be decoded to the dead-letter topic, which has to be there",
    scene(1, async (shop) => {
      const sent = { trace: "t", "sordini.dead-letter.offset": "7" }; // it has failed before
      await shop.sdk.producer().send(orders, { key: "k", value: "{", headers: sent });
      const { consumer } = shop.service({ stopAtEnd: true });
      const run = (name: string) =>
        consumer.run({ ...orders, value: json() }, ({ value }) => value, {
          deadLetter: { name },
          retry: { attempts: 3 },
        });
      await expect(run("orders")).rejects.toThrow("that this consumer reads");
      await expect(run("dead")).rejects.toThrow('The dead-letter topic "dead" cannot be used');
      await shop.create("dead");
      await run("dead");
      const letters = shop.sdk
        .consumer({ from: "earliest" })
        .subscribe({ ...orders, name: "dead" });
      const { key, value, headers } = (await letters.next()).value as Order;
      const facts = ["topic", "offset", "attempts", "error"].map((fact) =>
        headers.get(`sordini.dead-letter.${fact}`),
      );
      expect([key, value, headers.get("trace")]).toEqual(["k", "{", "t"]);
      expect([...headers]).toHaveLength(9);
      expect(facts).toEqual(["orders", "0", "1", "SerializationError"]);
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "a record that fitted its topic only when compressed fits the dead-letter topic",
    scene(1, async (shop) => {
      const config = { "max.message.bytes": "2000" };
      await shop.sdk.admin().createTopics([{ name: "dead", replicationFactor: 3, config }]);
      await shop.sdk.producer({ compression: "gzip" }).send(orders, { value: "x".repeat(10_000) });
      const { consumer } = shop.service({ stopAtEnd: true });
      await consumer.run(orders, () => Promise.reject(new Error("no")), { deadLetter: "dead" });
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "an error whose message is no string makes a dead letter like any other",
    scene(1, async (shop) => {
      await shop.create("dead");
      await shop.send(1);
      const error = Object.assign(new Error("no"), { message: { status: 503 } });
      const { consumer } = shop.service({ stopAtEnd: true });
      await consumer.run(orders, () => Promise.reject(error), { deadLetter: "dead" });
      const letters = shop.sdk.consumer({ from: "earliest" }).subscribe("dead");
      const { headers } = (await letters.next()).value as Order;
      expect(headers.get("sordini.dead-letter.message")).toBe("{ status: 503 }");
    }),
  );

  test(
    "tries until it succeeds, where attempts have no end",
    scene(1, async (shop) => {
      await shop.send(1);
      const { consumer } = shop.service({ stopAtEnd: true });
      const retry = { attempts: Number.POSITIVE_INFINITY, backoffMs: 1 };
      const handle = (_: Order, { attempt }: { readonly attempt: number }) => {
        if (attempt < 100) throw new Error("the database is down");
      };
      await consumer.run(orders, handle, { retry });
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "tells of a handler that hangs, and then leaves its record to another member",
    scene(1, async (shop) => {
      await shop.send(2);
      const told: string[] = [];
      const stuck = shop.service({
        maxProcessingMs: 4_000,
        onWaiting: ({ message }) => told.push(message),
      });
      const ran = stuck.consumer.run(orders, ({ offset }, { signal }) => {
        if (offset === 0) return null;
        signal.addEventListener("abort", () => told.push("aborted"));
        return never;
      });
      await expect(ran).rejects.toMatchObject({ code: "PROCESSING_TIMED_OUT", ...place(0) });
      expect(told).toEqual([expect.stringContaining("offset 1 of orders-0"), "aborted"]);
      expect(stuck.heard).toEqual(["assigned 1", "lost 1"]);
      await shop.reader({ stopAtEnd: true }).ended;
      expect(shop.seen).toEqual(["1"]);
    }),
  );

  test(
    "says so when a handler outlasts the time of a close",
    scene(1, async (shop) => {
      await shop.send(1);
      const { consumer } = shop.service();
      const ran = consumer.run(orders, () => consumer.close({ timeoutMs: 500 }).then(() => never));
      await expect(ran).rejects.toThrow("did not finish within 0.5 s");
      expect(await shop.committed()).toEqual([0]);
    }),
  );
});

test(
  "a partition that was lost comes back only after its last handler has returned",
  scene(1, async (shop) => {
    await shop.send(1);
    const { consumer, process } = shop.service();
    const handle = async () => {
      shop.seen.push("begins");
      await process.sleep(5_000);
      shop.seen.push("ends");
    };
    void consumer.run(orders, handle, { concurrency: 2 });
    await shop.until(() => shop.seen.length === 1);
    process.pause();
    await shop.process.sleep(3_000);
    process.resume();
    await shop.until(() => shop.seen.length >= 3);
    expect(shop.seen).toEqual(["begins", "ends", "begins"]);
  }),
);

test.each(["run", "loop"])("an abort does not hide what fails while a %s ends", (how) =>
  scene(1, async (shop) => {
    const stop = new AbortController();
    const { signal } = stop;
    const { consumer } = shop.service({
      onAssigned: () => stop.abort(),
      onRevoked: () => Promise.reject(new Error("not saved")),
    });
    const ended =
      how === "run"
        ? consumer.run(orders, () => {}, { signal })
        : consumer.subscribe(orders, { signal }).next();
    await expect(ended).rejects.toThrow("not saved");
  })(),
);

test(
  "a loop that was aborted before it began leaves the consumer free",
  scene(1, async (shop) => {
    await shop.send(1);
    const { consumer } = shop.service();
    const stop = new AbortController();
    const unused = consumer.subscribe(orders, { signal: stop.signal });
    stop.abort(new Error("not needed"));
    const running = consumer.run(orders, ({ value }) => void shop.seen.push(value));
    await Promise.race([running, shop.until(() => shop.seen.length === 1)]);
    await expect(unused.next()).rejects.toThrow("not needed");
    expect(consumer.assignment).toHaveLength(1);
    await consumer.close();
  }),
);
