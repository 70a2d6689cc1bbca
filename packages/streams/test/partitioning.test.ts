import { crc32 } from "node:zlib";
import { json, partitionOfKey, string } from "@sordini/client";
import { expect, test } from "vitest";
import type { SourceNode } from "../src/contracts/plan.ts";
import { type SourceOptions, session, testDriver, topology, tumbling } from "../src/index.ts";
import { KeyChecker } from "../src/task/key-checker.ts";
import { planOf } from "../src/topology/plans.ts";
import { collect } from "./runtime/support.ts";

const text = (name: string) => ({ name, key: string, value: string }) as const;
const [clicks, users, output] = [text("clicks"), text("users"), text("out")];
const keys = Array.from({ length: 12 }, (_, index) => `key${index}`);
const byCrc = keys.map((key) => ({ key, value: key, partition: crc32(key) % 3 }));
const misplaced = byCrc.filter(({ key, partition }) => partition !== partitionOfKey(key, 3));

type Options = Pick<SourceOptions<typeof clicks>, "partitioner">;

const counter = (options?: Options) =>
  topology("app", ({ stream, table }) => ({
    latest: table(clicks, options),
    counts: stream(clicks).count("counts"),
    windows: stream(clicks)
      .window(tumbling({ sizeMs: 10, graceMs: 0 }))
      .count("windows"),
    sessions: stream(clicks)
      .window(session({ gapMs: 10, graceMs: 0 }))
      .count("sessions"),
  }));

const joiner = topology("app", ({ stream, table }) => {
  stream(clicks)
    .join(table(users), (_click, user) => user)
    .to(output);
});

const byLastByte: Options = {
  partitioner: ({ key, partitionCount }) => (key.at(-1) as number) % partitionCount,
};
const custom = keys.map((key) => ({ key, value: key, partition: Number(key.at(-1)) % 3 }));

test.each([
  ["CRC-32", byCrc, {}],
  ["a custom partitioner", custom, byLastByte],
  ["an unknown partitioner", custom, {}],
])("a topic that %s has partitioned can be counted and queried", async (_, records, options) => {
  const driver = testDriver(counter(options), { partitions: 3 });
  await driver.sendMany(clicks, [...records, ...records]);
  const { latest, counts, windows, sessions } = driver.tables;
  for (const key of keys) {
    expect([await latest.get(key), await counts.get(key)]).toEqual([key, 2]);
    expect(await collect(windows.windows(key))).toMatchObject([{ value: 2 }]);
    expect(await collect(sessions.windows(key))).toMatchObject([{ value: 2 }]);
  }
});

test.each([0, 1, 2])("a count refuses a key in a second partition (first: %i)", async (first) => {
  const app = topology("app", ({ stream }) => {
    stream(clicks).count("counts").changes().map(String).to(output);
  });
  for (const key of keys) {
    const driver = testDriver(app, { partitions: 3, deadLetter: "failed" });
    for (let index = first; index < first + 3; index++) {
      await driver.send(clicks, { key, value: "", partition: index % 3 });
    }
    expect(driver.read(output)).toHaveLength(1);
    const message = expect.stringMatching(/keyBy.*partitioner option/);
    expect(driver.deadLetters).toMatchObject([{ message }, { message }]);
  }
});

test("a key may move once its state has been deleted", async () => {
  const app = topology("app", ({ table }) => ({ users: table(users) }));
  const driver = testDriver(app, { partitions: 2, deadLetter: "failed" });
  const send = (value: string | null, partition: number) =>
    driver.send(users, { key: "ada", value, partition });
  for (const partition of [0, 1, 0]) {
    await send("kept", partition);
    await send("refused", 1 - partition);
    expect(await driver.tables.users.get("ada")).toBe("kept");
    await send(null, partition);
  }
  expect(driver.deadLetters).toHaveLength(3);
});

test.each([users, clicks])("the advice for a join works if $name is misplaced", async (topic) => {
  const driver = testDriver(joiner, { partitions: 3, deadLetter: "failed" });
  const plain = keys.map((key) => ({ key, value: key }));
  for (const each of [users, clicks]) await driver.sendMany(each, each === topic ? byCrc : plain);
  expect(driver.deadLetters[0]?.message).toContain('table("users", { repartition: true, name })');
  const advised = topology("app", ({ stream, table }) => {
    stream(clicks)
      .keyBy("by-key", (_, key) => key as string)
      .join(table(users, { repartition: true, name: "rows" }), (_click, user) => user)
      .to(output);
  });
  const next = testDriver(advised, { partitions: 3 });
  for (const each of [users, clicks]) await next.sendMany(each, each === topic ? byCrc : plain);
  expect(next.read(output)).toHaveLength(keys.length);
});

test("a join needs the option for a custom partitioner, which is then verified", async () => {
  const version = (options: Options) =>
    topology("app", ({ stream, table }) => {
      stream(clicks).join(table(users, options), String).to(output);
    });
  const sent = testDriver(version({}), { partitions: 3 }).sendMany(users, custom);
  await expect(sent).rejects.toMatchObject({ code: "WRONG_PARTITION" });
  const driver = testDriver(version(byLastByte), { partitions: 3 });
  for (const topic of [users, clicks]) await driver.sendMany(topic, custom);
  expect(driver.read(output)).toHaveLength(keys.length);
  await expect(driver.sendMany(clicks, byCrc)).rejects.toThrow("the partitioner option chooses");
});

test("a join that is added later refuses stored rows with another partitioner", async () => {
  const alone = topology("app", ({ table }) => void table(users));
  const joined = (options: Options & { name?: string }) =>
    topology("app", ({ stream, table }) => {
      stream(clicks).join(table(users, options), String, { version: "latest" }).to(output);
    });
  const start = async () => {
    const driver = testDriver(alone, { partitions: 3 });
    await driver.sendMany(users, custom);
    return driver;
  };
  const refused = await (await start()).deploy(joined({}));
  await expect(refused.send(clicks, { key: "k", value: "" })).rejects.toThrow(
    "another partitioner",
  );
  const advised = await (await start()).deploy(joined({ ...byLastByte, name: "renamed" }));
  await advised.sendMany(clicks, custom);
  expect(advised.read(output)).toHaveLength(keys.length);
});

test.each([
  ["the default partitioner", false],
  ["another partitioner", true],
])("a count refuses a later key that %s has placed first", async (_, isStrayFirst) => {
  const driver = testDriver(counter(), { partitions: 3, deadLetter: "failed" });
  const many = Array.from({ length: 150 }, (_, index) => ({ key: `user${index}`, value: "" }));
  const usual = misplaced.map(({ key, value }) => ({ key, value }));
  const [first, second] = isStrayFirst ? [misplaced, usual] : [usual, misplaced];
  for (const records of [many, first, second, first]) await driver.sendMany(clicks, records);
  expect(driver.deadLetters).toHaveLength(misplaced.length);
  for (const { key } of misplaced) expect(await driver.tables.counts.get(key)).toBe(2);
});

test("the pins of a custom partitioner are bounded, and a warning says when they run out", () => {
  const reported = new Set<string>();
  const checker = new KeyChecker({ onUnchecked: (topic) => reported.add(topic) });
  const source = planOf(counter()).subtopologies[0]?.sources[0] as SourceNode;
  const check = (index: number, partition = index % 3) => {
    const key = `user${index}`;
    const record = { topic: "clicks", rawKey: Buffer.from(key), partition } as never;
    checker.checkPartition(source, { record, keyed: { key, keyBytes: null }, partitionCount: 3 });
    checker.placements.onCommit();
  };
  for (let index = 0; index < 1_000; index++) check(index);
  expect([...reported]).toEqual([]);
  for (let index = 1_000; index < 10_000; index++) check(index);
  expect([...reported]).toEqual(["clicks"]);
  expect(checker.conventions.pending).toHaveLength(4_096);
});

test("a count does not enforce the partitioner of its first keys", async () => {
  const driver = testDriver(counter(), { partitions: 3 });
  const many = Array.from({ length: 150 }, (_, index) => ({ key: `user${index}`, value: "" }));
  await driver.sendMany(clicks, [...many, ...custom]);
  expect(await collect(driver.tables.counts.entries())).toHaveLength(150 + keys.length);
});

test("topics that meet cannot have two partitioners", () => {
  const other = { partitioner: () => 0 };
  expect(() =>
    topology("app", ({ stream, table }) => {
      stream(clicks, other).join(table(users, byLastByte), String);
    }),
  ).toThrow("the same function");
  expect(() =>
    topology("app", ({ stream, table }) => {
      stream(clicks).keyBy("k", String).join(table(users, other), String);
    }),
  ).toThrow("murmur2");
});

test("topics that share only a sink may have different partitioners", async () => {
  const app = topology("app", ({ stream }) => {
    const counted = (topic: typeof clicks) => stream(topic).count(topic.name).changes();
    counted(clicks).merge(counted(users)).map(String).to(output);
  });
  const driver = testDriver(app, { partitions: 3 });
  await driver.sendMany(clicks, byCrc);
  for (const key of keys) await driver.send(users, { key, value: "" });
  expect(driver.read(output)).toHaveLength(2 * keys.length);
});

test("a stray first record affects only its own key", async () => {
  const driver = testDriver(joiner, { partitions: 3, deadLetter: "failed" });
  const [stray] = misplaced as [(typeof byCrc)[0]];
  const many = Array.from({ length: 200 }, (_, index) => `user${index}`);
  const records = many.map((key) => ({ key, value: key, partition: crc32(key) % 3 }));
  await driver.send(users, { key: stray.key, value: "stray" });
  await driver.sendMany(users, records);
  await driver.sendMany(clicks, records);
  expect(driver.deadLetters).toEqual([]);
  expect(driver.read(output)).toHaveLength(many.length);

  // The stray key stays where its state is, and a new key must follow the majority.
  await driver.sendMany(clicks, [stray, { key: stray.key, value: "" }]);
  await driver.send(clicks, { key: misplaced[1]?.key, value: "" });
  expect(driver.read(output).at(-1)?.value).toBe("stray");
  expect(driver.deadLetters).toHaveLength(2);
});

const objects = (name: string) => ({ name, key: json<object>(), value: string }) as const;
const objectJoiner = () =>
  topology("app", ({ stream, table }) => {
    stream(objects("clicks"))
      .join(table(objects("users")), (_click, user) => user)
      .to(objects("out"));
  });

test.each([
  ["nested properties", [{ id: { a: 1, b: 2 } }], { id: { b: 2, a: 1 } }],
  ["properties after a key of another shape", [{ a: 1, b: 2 }, { c: 3 }], { b: 2, a: 1 }],
])("a join refuses a key whose %s are in another order", async (_name, rows, key) => {
  const driver = testDriver(objectJoiner());
  for (const row of rows) await driver.send(objects("users"), { key: row, value: "Ada" });
  await expect(driver.send(objects("clicks"), { key, value: "" })).rejects.toThrow("another order");
});

test("a stray first key does not decide the order of properties", async () => {
  const driver = testDriver(objectJoiner());
  await driver.send(objects("users"), { key: { a: -1, b: 0 }, value: "stray" });
  const records = Array.from({ length: 50 }, (_, a) => ({ key: { b: 0, a }, value: "Ada" }));
  await driver.sendMany(objects("users"), records);
  await driver.sendMany(objects("clicks"), records);
  expect(driver.read("out")).toHaveLength(50);
});

test("a query refuses a key whose state is split", async () => {
  let partition = 0;
  const driver = testDriver(counter({ partitioner: () => partition }), { partitions: 3 });
  for (partition of [0, 2]) await driver.send(clicks, { key: "k", value: "", partition });
  const { counts, windows } = driver.tables;
  const error = { code: "WRONG_PARTITION" };
  await expect(counts.get("k")).rejects.toMatchObject(error);
  await expect(collect(counts.entries())).rejects.toMatchObject(error);
  await expect(collect(windows.windows("k"))).rejects.toMatchObject(error);
});

test("topics with the same partitioner can be joined", async () => {
  const driver = testDriver(joiner, { partitions: 3 });
  await driver.sendMany(users, byCrc);
  await driver.sendMany(clicks, byCrc);
  expect(driver.read(output).map(({ value }) => value)).toEqual(keys);
});

test.each(misplaced)("one key in two partitions is a mismatch: $key", async (record) => {
  const send = async (options: { deadLetter?: string }) => {
    const driver = testDriver(joiner, { partitions: 3, ...options });
    await driver.send(users, record);
    await driver.send(clicks, { key: record.key, value: "" });
    return driver.deadLetters;
  };
  const message = expect.stringMatching(/offset 0 of clicks-\d.*keyBy/);
  await expect(send({})).rejects.toMatchObject({ code: "WRONG_PARTITION", message });
  expect(await send({ deadLetter: "failed" })).toMatchObject([{ message }]);
});

test("a topic that meets a keyBy needs murmur2", async () => {
  const app = topology("app", ({ stream, table }) => {
    stream(clicks)
      .keyBy("by-user", (user) => user)
      .join(table(users), (_click, user) => user);
  });
  const sent = testDriver(app, { partitions: 3 }).sendMany(users, misplaced);
  await expect(sent).rejects.toMatchObject({ code: "WRONG_PARTITION" });
});

test("a record that does not reach the state may be in any partition", async () => {
  const app = topology("app", ({ stream }) => ({
    counts: stream(clicks)
      .filter((value) => value !== "heartbeat")
      .count("counts"),
  }));
  const driver = testDriver(app, { partitions: 3 });
  for (const partition of [0, 1, 2]) {
    await driver.send(clicks, { key: "monitor", value: "heartbeat", partition });
    await driver.send(clicks, { key: "deleted", value: null, partition });
  }
  await driver.sendMany(clicks, byCrc);
  expect(await collect(driver.tables.counts.entries())).toHaveLength(keys.length);
});

test.each([false, true])("a query finds a key in another order (keyBy: %s)", async (hasKeyBy) => {
  const topic = objects("clicks");
  const app = topology("app", ({ stream }) => {
    const source = stream(topic);
    const keyed = hasKeyBy ? source.keyBy("k", (_, key) => key!, { keySerde: topic.key }) : source;
    return {
      counts: keyed.count("counts"),
      windows: keyed.window(tumbling({ sizeMs: 10, graceMs: 0 })).count("windows"),
      sessions: keyed.window(session({ gapMs: 10, graceMs: 0 })).count("sessions"),
    };
  });
  const driver = testDriver(app, { partitions: 3 });
  const { counts, windows, sessions } = driver.tables;
  expect(await counts.get({ a: 1, b: 2 })).toBeUndefined();
  for (const id of keys) {
    await driver.send(topic, { key: { shop: { z: 1, y: 2 }, id }, value: "", timestampMs: 1 });
  }
  for (const id of keys) {
    const key = { id, shop: { y: 2, z: 1 } };
    expect(await counts.get(key)).toBe(1);
    expect(await collect(windows.windows(key))).toMatchObject([{ value: 1 }]);
    expect(await collect(sessions.windows(key))).toMatchObject([{ value: 1 }]);
  }
  expect(await counts.get({ id: "other", shop: { y: 2, z: 1 } })).toBeUndefined();
});
