import { json, NonRetriableError } from "@sordini/client";
import { describe, expect, test } from "vitest";
import { type Order, orders, ordersPartition, withCluster } from "./fixture.ts";
import { waitLogger } from "../wait-logger.ts";

const never = new Promise<never>(() => {});

describe("consumer.run", () => {
  test.each([
    { orderBy: "key", most: 4 },
    { orderBy: "partition", most: 2 },
  ] as const)(
    "keeps the order of each $orderBy, with $most handlers at a time",
    ({ orderBy, most }) =>
      withCluster(2, async (fixture) => {
        await fixture.send(200, (n) => `key ${n % 10}`);
        const { consumer, process } = fixture.service({ stopAtEnd: true });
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
        expect(await fixture.committed()).toEqual([100, 100]);
      })(),
  );

  test(
    "does not commit past an unfinished record, and waits for it on close",
    withCluster(1, async (fixture) => {
      await fixture.send(10);
      const { consumer, process } = fixture.service({ autoCommitMs: 10 });
      const handle = ({ offset, value }: Order) =>
        offset === 3 ? process.sleep(2_000) : fixture.seen.push(value);
      const ran = consumer.run(orders, handle, { concurrency: 2, orderBy: "key" });
      await fixture.until(() => fixture.seen.length === 9);
      await consumer.commit();
      expect(await fixture.committed()).toEqual([3]);
      await Promise.all([consumer.close(), ran]);
      expect(await fixture.committed()).toEqual([10]);
    }),
  );

  test(
    "keeps reading other partitions while a stuck one has filled its buffer",
    withCluster(2, async (fixture) => {
      await fixture.send(1_000);
      const { consumer } = fixture.service({ fetchBytes: 2_000, stopAtEnd: true });
      const handle = async ({ partition, value }: Order) => {
        if (partition === 0) await fixture.until(() => fixture.seen.includes("999"));
        fixture.seen.push(value);
      };
      await consumer.run(orders, handle, { concurrency: 2 });
      expect([fixture.seen.length, new Set(fixture.seen).size]).toEqual([1_000, 1_000]);
    }),
  );

  test(
    "applies pause, resume and seek to records that are already buffered",
    withCluster(1, async (fixture) => {
      await fixture.send(6);
      const { consumer } = fixture.service({ stopAtEnd: true });
      const ran = consumer.run(orders, async ({ offset, value }) => {
        fixture.seen.push(value);
        if (offset === 0) consumer.pause([ordersPartition(0)]);
        if (offset === 1) await consumer.seek({ ...ordersPartition(0), to: 4 });
      });
      await fixture.process.sleep(2_000);
      expect(fixture.seen).toEqual(["0"]);
      consumer.resume([ordersPartition(0)]);
      await ran;
      expect(fixture.seen).toEqual(["0", "1", "4", "5"]);
    }),
  );

  test(
    "starts no record after a seek until the partition's running handler has returned",
    withCluster(1, async (fixture) => {
      await fixture.send(6);
      const { consumer, process } = fixture.service({ stopAtEnd: true });
      await consumer.run(
        orders,
        async ({ offset, value }) => {
          if (offset === 1) {
            await consumer.seek({ ...ordersPartition(0), to: 4 });
            await process.sleep(2_000);
          }
          fixture.seen.push(value);
        },
        { concurrency: 4 },
      );
      expect(fixture.seen).toEqual(["0", "1", "4", "5"]);
      expect(await fixture.committed()).toEqual([6]);
    }),
  );

  test(
    "retries with a growing backoff, and then stops at that record",
    withCluster(1, async (fixture) => {
      await fixture.send(3);
      const { consumer, process } = fixture.service();
      const times: number[] = [];
      const handle = ({ offset }: Order) => {
        if (offset === 1) throw new Error(`attempt ${times.push(process.monotonicMs())}`);
      };
      const retry = { attempts: 4, backoffMs: [100, 300] } as const;
      const hookCalls: unknown[] = [];
      const ran = consumer.run(orders, handle, {
        retry,
        onError: (...args) => hookCalls.push(args),
      });
      await expect(ran).rejects.toThrow("attempt 4");
      expect(hookCalls.slice(2)).toMatchObject([
        [{ message: "attempt 3" }, { topic: "orders", offset: 1, attempt: 3, isLast: false }],
        [{ message: "attempt 4" }, { attempt: 4, isLast: true }],
      ]);
      const fractions = [100, 200, 300].map(
        (ms, at) => ((times[at + 1] ?? 0) - (times[at] ?? 0)) / ms,
      );
      expect(Math.min(...fractions)).toBeGreaterThanOrEqual(0.75);
      expect(Math.max(...fractions)).toBeLessThanOrEqual(1.01);
      expect(new Set(fractions.map((fraction) => fraction.toFixed(2))).size).toBeGreaterThan(1);
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "does not retry a NonRetriableError, with or without a dead-letter topic",
    withCluster(1, async (fixture) => {
      await fixture.send(1);
      await fixture.create("dead");
      const { consumer } = fixture.service({ stopAtEnd: true });
      const error = new NonRetriableError("no such customer");
      const attempts: number[] = [];
      const handle = (_: Order, { attempt }: { attempt: number }) => {
        attempts.push(attempt);
        throw error;
      };
      const retry = { attempts: 3, backoffMs: 100 };
      await expect(consumer.run(orders, handle, { retry })).rejects.toBe(error);
      await consumer.run(orders, handle, { retry, deadLetter: "dead" });
      expect(attempts).toEqual([1, 1]);
      expect(await fixture.committed()).toEqual([1]);
      expect(await fixture.sdk.admin().listOffsets(["dead"], "latest")).toMatchObject([
        { offset: 1 },
      ]);
    }),
  );

  test(
    "sends undecodable records to the dead-letter topic, which must exist",
    withCluster(1, async (fixture) => {
      // The record has been dead-lettered before.
      const sent = { trace: "t", "sordini.dead-letter.offset": "7" };
      await fixture.sdk.producer().send(orders, { key: "k", value: "{", headers: sent });
      const { consumer } = fixture.service({ stopAtEnd: true });
      const run = (name: string) =>
        consumer.run({ ...orders, value: json() }, ({ value }) => value, {
          deadLetter: { name },
          retry: { attempts: 3, backoffMs: 100 },
        });
      await expect(run("orders")).rejects.toThrow("that this consumer reads");
      await expect(run("dead")).rejects.toThrow('The dead-letter topic "dead" cannot be used');
      await fixture.create("dead");
      await run("dead");
      const letters = fixture.sdk
        .consumer({ from: "earliest" })
        .subscribe({ ...orders, name: "dead" });
      const { key, value, headers } = (await letters.next()).value as Order;
      const facts = ["topic", "offset", "attempts", "error"].map((fact) =>
        headers.get(`sordini.dead-letter.${fact}`),
      );
      expect([key, value, headers.get("trace")]).toEqual(["k", "{", "t"]);
      expect([...headers]).toHaveLength(10);
      expect(headers.get("sordini.dead-letter.stack")).toContain("Caused by: SyntaxError");
      expect(facts).toEqual(["orders", "0", "1", "SerializationError"]);
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "can dead-letter a record that only fits its topic when compressed",
    withCluster(1, async (fixture) => {
      const config = { "max.message.bytes": "2000" };
      await fixture.sdk.admin().createTopics([{ name: "dead", replicationFactor: 3, config }]);
      await fixture.sdk
        .producer({ compression: "gzip" })
        .send(orders, { value: "x".repeat(10_000) });
      const { consumer } = fixture.service({ stopAtEnd: true });
      await consumer.run(orders, () => Promise.reject(new Error("no")), { deadLetter: "dead" });
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "dead-letters a record even if the error's message is not a string",
    withCluster(1, async (fixture) => {
      await fixture.create("dead");
      await fixture.send(1);
      const error = Object.assign(new Error("no"), { message: { status: 503 } });
      const { consumer } = fixture.service({ stopAtEnd: true });
      await consumer.run(orders, () => Promise.reject(error), { deadLetter: "dead" });
      const letters = fixture.sdk.consumer({ from: "earliest" }).subscribe("dead");
      const { headers } = (await letters.next()).value as Order;
      expect(headers.get("sordini.dead-letter.message")).toBe("{ status: 503 }");
    }),
  );

  test(
    "retries until it succeeds if the attempts are unlimited",
    withCluster(1, async (fixture) => {
      await fixture.send(1);
      const { consumer } = fixture.service({ stopAtEnd: true });
      const retry = { attempts: Number.POSITIVE_INFINITY, backoffMs: 1 };
      const handle = (_: Order, { attempt }: { readonly attempt: number }) => {
        if (attempt < 100) throw new Error("the database is down");
      };
      await consumer.run(orders, handle, { retry });
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "reports a hanging handler, and then leaves its record to another member",
    withCluster(1, async (fixture) => {
      await fixture.send(2);
      const reports: string[] = [];
      const stuck = fixture.service({
        maxProcessingMs: 4_000,
        logger: waitLogger((message) => reports.push(message)),
      });
      const ran = stuck.consumer.run(orders, ({ offset }, { signal }) => {
        if (offset === 0) return null;
        signal.addEventListener("abort", () => reports.push("aborted"));
        return never;
      });
      await expect(ran).rejects.toMatchObject({
        code: "PROCESSING_TIMED_OUT",
        ...ordersPartition(0),
      });
      expect(reports).toEqual([expect.stringContaining("offset 1 of orders-0"), "aborted"]);
      expect(stuck.hookCalls).toEqual(["assigned 1", "lost 1"]);
      await fixture.reader({ stopAtEnd: true }).ended;
      expect(fixture.seen).toEqual(["1"]);
    }),
  );

  test(
    "rejects if a handler outlasts the timeout of close()",
    withCluster(1, async (fixture) => {
      await fixture.send(1);
      const { consumer } = fixture.service();
      const ran = consumer.run(orders, () => consumer.close({ timeoutMs: 500 }).then(() => never));
      await expect(ran).rejects.toThrow("did not finish within 0.5 s");
      expect(await fixture.committed()).toEqual([0]);
    }),
  );
});

test(
  "a lost partition is processed again only after its last handler has returned",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer, process } = fixture.service();
    const handle = async () => {
      fixture.seen.push("begins");
      await process.sleep(5_000);
      fixture.seen.push("ends");
    };
    void consumer.run(orders, handle, { concurrency: 2 });
    await fixture.until(() => fixture.seen.length === 1);
    process.pause();
    await fixture.process.sleep(3_000);
    process.resume();
    await fixture.until(() => fixture.seen.length >= 3);
    expect(fixture.seen).toEqual(["begins", "ends", "begins"]);
  }),
);

test.each(["an abort does not hide an error during the shutdown of a %s", "loop"])(
  "an abort does not hide what fails while a %s ends",
  (how) =>
    withCluster(1, async (fixture) => {
      const stop = new AbortController();
      const { signal } = stop;
      const { consumer } = fixture.service({
        autoCommitMs: 1_000,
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
  "a loop that is aborted before it starts does not block the consumer",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ autoCommitMs: 1_000 });
    const stop = new AbortController();
    const unused = consumer.subscribe(orders, { signal: stop.signal });
    stop.abort(new Error("not needed"));
    const running = consumer.run(orders, ({ value }) => void fixture.seen.push(value));
    await Promise.race([running, fixture.until(() => fixture.seen.length === 1)]);
    await expect(unused.next()).rejects.toThrow("not needed");
    expect(consumer.assignment).toHaveLength(1);
    await consumer.close();
  }),
);
