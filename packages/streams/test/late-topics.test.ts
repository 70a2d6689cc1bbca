import { json, string } from "@sordini/client";
import { expect, test } from "vitest";
import { hopping, session, type Sources, testDriver, topology, tumbling } from "../src/index.ts";

const sales = { name: "sales", key: string, value: json<{ shop: string }>() } as const;
const late = { ...sales, name: "late" } as const;
const notes = { name: "notes", key: string, value: string } as const;
const sale = (timestampMs: number) => ({ key: "k", value: { shop: "oslo" }, timestampMs });
const tenMs = tumbling({ sizeMs: 10, graceMs: 0 });

test.each([
  tenMs,
  hopping({ sizeMs: 10, advanceMs: 2, graceMs: 0 }),
  session({ gapMs: 10, graceMs: 0 }),
])("a late record goes to its topic once, also after keyBy: %j", async (windows) => {
  const app = topology("app", ({ stream }) => {
    const byShop = stream(sales).keyBy("by-shop", ({ shop }) => shop);
    const windowed = byShop.window(windows as typeof tenMs, { late });
    windowed.count("first");
    windowed.count("second");
  });
  const driver = testDriver(app);
  for (const timeMs of [100, 101, 15, 102]) await driver.send(sales, sale(timeMs));
  await driver.crash();
  expect(driver.read(late)).toMatchObject([{ ...sale(15), key: "oslo" }]);
});

test("each stream of a join has its own topic for late records", async () => {
  const lateNotes = { ...notes, name: "late-notes" } as const;
  const app = topology("app", ({ stream }) => {
    stream(sales).join(stream(notes), (_sale, note) => note, {
      name: "pairs",
      withinMs: 1,
      graceMs: 0,
      late: { left: late, right: lateNotes },
    });
  });
  const driver = testDriver(app);
  for (const timestampMs of [100, 101, 5]) {
    await driver.send(sales, sale(timestampMs));
    await driver.send(notes, { key: "k", value: "note", timestampMs });
  }
  expect(driver.read(late)).toMatchObject([sale(5)]);
  expect(driver.read(lateNotes)).toMatchObject([{ value: "note", timestampMs: 5 }]);
});

test("a topic for late records must fit them, and must not feed the window", () => {
  const build = (define: (sources: Sources) => unknown) => () =>
    topology("app", (sources) => void define(sources));
  // @ts-expect-error The topic's values are strings.
  build(({ stream }) => stream(sales).window(tenMs, { late: notes }));
  // @ts-expect-error The topic is not wrapped in an object of options.
  expect(build(({ stream }) => stream(sales).window(tenMs, late))).toThrow("Valid options: late");
  const loop = build(({ stream }) =>
    stream(sales)
      .keyBy("by-shop", ({ shop }) => shop)
      .window(tenMs, { late: sales })
      .count("n"),
  );
  expect(loop).toThrow("late again forever");
});

test.each([
  { title: "long after its window", partnerMs: 51, timeMs: 50 },
  { title: "after its partner has expired", partnerMs: 72, timeMs: 80 },
  { title: "although a partner is still buffered", partnerMs: 80, timeMs: 75 },
])("a left join gives no result for a record that arrives $title", async (each) => {
  const out = { ...notes, name: "out" } as const;
  const app = topology("app", ({ stream }) => {
    const options = { name: "pairs", withinMs: 10, graceMs: 2, late: { left: late } };
    stream(sales)
      .leftJoin(stream(notes), (_sale, note) => note ?? "unmatched", options)
      .to(out);
  });
  const driver = testDriver(app);
  await driver.send(notes, { key: "k", value: "note", timestampMs: each.partnerMs });
  await driver.send(notes, { key: "other", value: "note", timestampMs: 100 });
  await driver.send(sales, sale(each.timeMs));
  await driver.advanceTime(1_000);
  expect(driver.read(out)).toEqual([]);
  expect(driver.read(late)).toMatchObject([sale(each.timeMs)]);
  expect(driver.counts).toMatchObject({ late: 1, unmatched: 0 });
});
