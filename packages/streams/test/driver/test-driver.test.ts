import { json, partitionOfKey, SerializationError, string } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { describe, expect, expectTypeOf, test } from "vitest";
import {
  RecordFailedError,
  type TestDriverOptions,
  testDriver,
  topology,
  tumbling,
} from "../../src/index.ts";

const orders = { name: "orders", key: string, value: json<{ cents: number }>() } as const;
const totals = { name: "totals", key: string, value: json<number>() } as const;

function positive(cents: number): number {
  if (cents < 0) throw new RangeError("The amount is negative.");
  return cents;
}

const shop = topology("shop", ({ stream }) => {
  const counts = stream(orders).count("counts");
  const revenue = stream(orders)
    .window(tumbling({ sizeMs: 100, graceMs: 0 }))
    .aggregate(
      "revenue",
      () => 0,
      (sum, { cents }) => sum + positive(cents),
    );
  revenue
    .closed()
    .map((cents) => positive(1000 - cents))
    .to(totals);
  return { counts, revenue };
});

const order = (key: string, cents: number, timestampMs?: number) => ({
  key,
  value: { cents },
  timestampMs,
});

describe("processing", () => {
  test("state survives a crash, and read returns each typed record once", async () => {
    const driver = testDriver(shop, { partitions: { orders: 3, totals: 5 } });
    await driver.send(orders, order("ann", 5, 10));
    await driver.crash();
    expect(await driver.tables.counts.get("ann")).toBe(1);
    await driver.sendMany(orders, [order("ann", 7), order("ann", 1, 100), order("ann", 1, 99)]);
    const records = driver.read(totals);
    expectTypeOf(records[0]?.value).toEqualTypeOf<number | null | undefined>();
    const partition = partitionOfKey("ann", 5);
    expect(records).toEqual([{ key: "ann", value: 988, timestampMs: 10, partition }]);
    expect(driver.read(totals)).toEqual([]);
    expect(driver.counts).toMatchObject({ processed: 4, late: 1, deadLettered: 0 });
  });

  test("advanceTime closes windows and moves the default timestamp", async () => {
    const driver = testDriver(shop);
    await driver.send(orders, order("ann", 5, 10));
    await driver.advanceTime(89);
    expect(driver.read(totals)).toEqual([]);
    await driver.advanceTime(1);
    expect(driver.read(totals)).toMatchObject([{ value: 995 }]);
    await driver.send(orders, order("ann", 5));
    expect(driver.read(orders)).toMatchObject([{ timestampMs: 10 }, { timestampMs: 100 }]);
  });

  test("records pass repartitions and cycles in the order of the calls", async () => {
    const countdown = topology("countdown", ({ stream }) => {
      const rekeyed = stream(totals).keyBy("by-value", String);
      rekeyed
        .filter((n) => n % 10 > 0)
        .map((n) => n - 1)
        .to(totals);
    });
    const driver = testDriver(countdown, { partitions: 3 });
    await Promise.all([driver.send(totals, { value: 2 }), driver.send(totals, { value: 11 })]);
    expect(driver.read(totals).map(({ value }) => value)).toEqual([2, 1, 0, 11, 10]);
  });

  test("a time callback can read headers", async () => {
    const stamped = topology("stamped", ({ stream }) => {
      stream("in", { time: (_, { headers }) => Number(headers.get("at")) }).to("out");
    });
    const driver = testDriver(stamped);
    await driver.send("in", { key: "k", value: "v", headers: { at: "42" } });
    expect(driver.read("out")).toMatchObject([{ key: "k", timestampMs: 42 }]);
  });

  test("a serde of the schema registry works without a registry", async () => {
    const fields = [{ name: "id", type: "int" }] as const;
    const value = avro({ type: "record", name: "Item", fields });
    const [input, output] = [
      { name: "in", value },
      { name: "out", value },
    ];
    const next = topology("next", ({ stream }) => {
      stream(input)
        .map(({ id }) => ({ id: id + 1 }))
        .to(output);
    });
    const driver = testDriver(next);
    await driver.send(input, { value: { id: 1 } });
    expect(driver.read(output)).toMatchObject([{ value: { id: 2 } }]);
  });
});

describe("records that fail", () => {
  test("a record stops the topology, is named, and leaves no trace", async () => {
    const driver = testDriver(shop);
    const sent = driver.sendMany(orders, [order("ann", 1), order("ann", -1)]);
    const error: unknown = await sent.catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(RecordFailedError);
    expect(error).toMatchObject({
      code: "RECORD_FAILED",
      topic: "orders",
      partition: 0,
      offset: 1,
    });
    expect(error).toHaveProperty("cause", new RangeError("The amount is negative."));
    expect(String(error)).toContain(
      'offset 1 of orders-0 failed in aggregate "revenue": The amount is negative. Fix',
    );
    expect(await driver.tables.counts.get("ann")).toBe(1);
    await expect(driver.send(orders, order("bob", 1))).rejects.toBe(error);
  });

  test("a dead letter undoes the record's writes, but not the watermark", async () => {
    const driver = testDriver(shop, { deadLetter: "failed" });
    await driver.send(orders, order("ann", -1, 500));
    await driver.send("orders", { key: "ann", value: "{" });
    await driver.send(orders, order("ann", 1, 10));
    expect(await driver.tables.counts.get("ann")).toBe(1);
    expect(driver.counts).toMatchObject({ processed: 3, deadLettered: 2, late: 1 });
    expect(driver.deadLetters).toMatchObject([
      { offset: 0, cause: expect.any(RangeError) },
      { offset: 1, cause: expect.any(SerializationError) },
    ]);
    const letters = driver.read({ name: "failed", value: string });
    expect(letters.map(({ value }) => value)).toEqual(['{"cents":-1}', "{"]);
  });

  test("a window that fails becomes one dead letter, and the other windows close", async () => {
    const driver = testDriver(shop, { deadLetter: "failed" });
    await driver.sendMany(orders, [order("ann", 2000), order("bob", 1)]);
    await driver.advanceTime(100);
    await driver.crash();
    await driver.advanceTime(100);
    expect(driver.read(totals)).toMatchObject([{ key: "bob" }]);
    expect(driver.deadLetters).toMatchObject([{ topic: null, offset: null, partition: 0 }]);
    expect(driver.deadLetters[0]?.message).toContain('of the store "revenue" failed in map');
  });

  test("a processor cannot hide a failure further downstream by catching it", async () => {
    const catching = topology("catching", ({ stream }) => {
      const emitted = stream(totals).process<null, number>("catch", {
        onRecord: (value, context) => expect(() => context.emit(value)).toThrow(RangeError),
      });
      emitted.map(positive).to({ ...totals, name: "out" });
    });
    const sent = testDriver(catching).send(totals, { key: "k", value: -1 });
    await expect(sent).rejects.toThrow("failed in map: The amount is negative");
  });
});

describe("mistakes", () => {
  test.each([
    ["stream", "map"],
    ["stream", "filter"],
    ["table", "filter"],
  ] as const)("an async callback of a %s's %s fails the record", async (source, operator) => {
    const app = topology("async", (sources) => {
      const input = sources[source](totals) as unknown as Record<string, (fn: unknown) => void>;
      input[operator]?.(async () => false);
    });
    await expect(testDriver(app).send(totals, { key: "k", value: 1 })).rejects.toThrow(
      `The ${operator} callback returned a promise`,
    );
  });

  test.each<[object, string]>([
    [{ partitions: 0 }, "partitions must be an integer from 1 to 1000, got 0."],
    [{ partitions: { orders: "2" } }, 'count of "orders" must be an integer from 1 to 1000'],
    [{ partitions: { order: 2 } }, 'names "order", but the topics are "orders", "totals".'],
    [{ partition: 2 }, 'testDriver has no option "partition" (did you mean partitions?)'],
    [{ idleMs: 5 }, "Call advanceTime instead."],
    [{ deadLetter: null }, "deadLetter must be the name or the definition of a topic."],
    [{ deadLetter: orders }, 'The dead-letter topic "orders" is a source of the topology'],
  ])("the options %j are refused", (options, message) => {
    expect(() => testDriver(shop, options as TestDriverOptions)).toThrow(message);
  });

  test.each<[object, string]>([
    [{ key: "k" }, "it must be an object with a value"],
    [{ value: "1", timestamp: 5 }, 'it has the field "timestamp"'],
    [{ value: "1", timestampMs: -1 }, "timestampMs must be a non-negative integer, got -1"],
    [{ value: "1", partition: 1 }, "partition must be from 0 to 0, got 1"],
    [{ value: 1 }, "its value must be a string or bytes"],
  ])("the record %j is refused, and nothing is sent", async (record, message) => {
    const driver = testDriver(shop);
    const records = [{ value: "1" }, record as { value: string }];
    await expect(driver.sendMany("orders", records)).rejects.toThrow(message);
    await driver.send(orders, order("ann", 1));
    expect(driver.counts.processed).toBe(1);
  });

  test("an unknown topic or a bad duration is refused", async () => {
    const driver = testDriver(shop);
    await expect(driver.send(totals, { value: 1 })).rejects.toThrow(
      'The topology does not read "totals". Send to one of "orders".',
    );
    expect(() => driver.read("total")).toThrow('Read one of "orders", "totals",');
    await expect(driver.advanceTime(-1)).rejects.toThrow("non-negative integer");
  });
});
