import { crc32 } from "node:zlib";
import { partitionOfKey, string } from "@sordini/client";
import { expect, test } from "vitest";
import { session, testDriver, topology, tumbling } from "../src/index.ts";
import { collect } from "./runtime/support.ts";

const text = (name: string) => ({ name, key: string, value: string }) as const;
const [clicks, users, output] = [text("clicks"), text("users"), text("out")];
const keys = Array.from({ length: 12 }, (_, index) => `key${index}`);
const byCrc = keys.map((key) => ({ key, value: key, partition: crc32(key) % 3 }));
const misplaced = byCrc.filter(({ key, partition }) => partition !== partitionOfKey(key, 3));

const counter = topology("app", ({ stream, table }) => ({
  latest: table(clicks),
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

test("the state of one topic works with any partitioner, and can be queried", async () => {
  const driver = testDriver(counter, { partitions: 3 });
  const records = keys.map((key, index) => ({ key, value: key, partition: index % 3 }));
  await driver.sendMany(clicks, [...records, ...records]);
  const { latest, counts, windows, sessions } = driver.tables;
  for (const key of keys) {
    expect([await latest.get(key), await counts.get(key)]).toEqual([key, 2]);
    expect(await collect(windows.windows(key))).toMatchObject([{ value: 2 }]);
    expect(await collect(sessions.windows(key))).toMatchObject([{ value: 2 }]);
  }
});

test("a query refuses a key whose state is split", async () => {
  const driver = testDriver(counter, { partitions: 3 });
  for (const partition of [0, 2]) await driver.send(clicks, { key: "k", value: "", partition });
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
  const message = expect.stringMatching(/offset 0 of clicks-\d.*CRC-32.*keyBy/);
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
