import { json, string } from "@sordini/client";
import { expect, test } from "vitest";
import { testDriver, topology, tumbling } from "../../src/index.ts";
import { collect } from "../runtime/support.ts";

const orders = { name: "orders", key: string, value: json<number>() } as const;
const order = (value: number) => ({ key: "ann", value });

const first = topology("shop", ({ stream }) => ({ counts: stream(orders).count("counts") }));
const second = topology("shop", ({ stream }) => {
  const all = stream(orders);
  return {
    counts: all.count("counts"),
    sums: all.aggregate(
      "sums",
      () => 0,
      (sum, each) => sum + each,
    ),
  };
});
const windowed = topology("shop", ({ stream }) => ({
  counts: stream(orders)
    .window(tumbling({ sizeMs: 10, graceMs: 0 }))
    .count("counts"),
}));

test("an added store is filled, and catches up after a rollback", async () => {
  const driver = testDriver(first, { partitions: 2 });
  await driver.send(orders, order(1));
  expect(await (await driver.deploy(second)).tables.sums.get("ann")).toBe(1);
  await driver.deploy(first);
  await driver.send(orders, order(10));
  const { tables } = await driver.deploy(second);
  expect([await tables.counts.get("ann"), await tables.sums.get("ann")]).toEqual([2, 11]);
  expect(driver.counts.processed).toBe(2);
});

test('with from: "latest", an added store starts empty', async () => {
  const driver = testDriver(first);
  await driver.send(orders, order(1));
  const { tables } = await driver.deploy(second, { from: "latest" });
  await driver.send(orders, order(10));
  expect(await tables.sums.get("ann")).toBe(10);
});

test("after a refusal the old version continues, and a reset is the way forward", async () => {
  const driver = testDriver(first);
  await driver.send(orders, order(1));
  await expect(driver.deploy(windowed)).rejects.toMatchObject({ code: "TOPOLOGY_CHANGED" });
  await driver.send(orders, order(1));
  expect(await driver.tables.counts.get("ann")).toBe(2);
  const { tables } = await driver.deploy(windowed, { resetStores: ["counts"] });
  expect(await collect(tables.counts.windows("ann"))).toMatchObject([{ value: 2 }]);
});

test("another app and bad options are refused", async () => {
  const driver = testDriver(first);
  const other = topology("other", ({ stream }) => void stream(orders).count("counts"));
  await expect(driver.deploy(other)).rejects.toThrow('a version of the app "shop", got "other"');
  await expect(driver.deploy(second, { stores: [] } as object)).rejects.toThrow(
    'no option "stores"',
  );
  await expect(driver.deploy(second, { resetStores: ["x"] })).rejects.toThrow('"x"');
});

test("a store whose results meet a sorted keyBy is filled only behind a new keyBy", async () => {
  const version = (added: "nothing" | "store" | "keyBy and store") =>
    topology("shop", ({ stream }) => {
      const all = stream(orders).map(String);
      const timed = stream({ ...orders, name: "others" })
        .keyBy("sorted", () => "ann")
        .process<string, string>("timers", { onRecord() {}, onTimer() {} });
      const kept = all.count("kept");
      all.merge(timed).count("both");
      if (added === "nothing") return { counts: kept };
      const counts = (added === "store" ? all : all.keyBy("own", () => "ann")).count("counts");
      counts.changes().map(String).merge(timed).to("out");
      return { counts };
    });
  const driver = testDriver(version("nothing"));
  await driver.send(orders, { ...order(1), timestampMs: 5 });
  const countAfter = async (added: Parameters<typeof version>[0]) =>
    (await driver.deploy(version(added))).tables.counts.get("ann");
  await expect(countAfter("store")).rejects.toThrow("a new keyBy");
  expect(await countAfter("keyBy and store")).toBe(1);
});
