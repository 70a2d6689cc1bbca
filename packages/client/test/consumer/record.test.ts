import { inspect } from "node:util";
import type { RecordContent } from "@sordini/records";
import { expect, test, vi } from "vitest";
import { Client, json, SerializationError, string, type Topic } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

async function consumed(topic: Topic, content: RecordContent) {
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  cluster.log("t").write([content], 1_000);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  for await (const batch of client.consumer({ from: "earliest" }).batches([topic])) {
    for (const record of batch) return { batch, record };
  }
  throw new Error("no record came");
}

const location = { topic: "t", partition: 0, offset: 0, timestampMs: 1_000 };
const typed = { name: "t", key: string, value: json() };
const logged = (value: unknown): string => inspect(value).replaceAll(/\s+/g, " ");
const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

test("console.log, JSON and spread show a typed record", async () => {
  const headers = [{ key: "trace", value: "1" }];
  const { batch, record } = await consumed(typed, { key: "k", value: '{"a":1}', headers });
  const fields = { ...location, key: "k", value: { a: 1 } };
  const spread = Object.fromEntries(Object.entries({ ...record }));
  expect(spread).toEqual({ ...fields, headers: record.headers });
  expect(viaJson(record)).toEqual({ ...fields, headers: [{ name: "trace", value: "1" }] });
  expect(logged(record)).toBe(
    "{ topic: 't', partition: 0, offset: 0, timestampMs: 1000, key: 'k', value: { a: 1 }, " +
      "headers: [ [ 'trace', <bytes '1'> ] ] }",
  );
  expect(viaJson(batch)).toMatchObject({ nextOffset: 1, records: [fields] });
  expect(logged(batch)).toContain("key: 'k'");
});

test("bytes are text in JSON, a byte order mark included, or base64", async () => {
  const { record } = await consumed("t", { key: "\ufeffü", value: Uint8Array.of(255) });
  expect(viaJson(record)).toEqual({
    ...location,
    key: "\ufeffü",
    valueBase64: "/w==",
    headers: [],
  });
  expect({ ...record }.value).toBe(record.value);
});

test("a value is decoded once, on first access", async () => {
  const deserialize = vi.fn(() => undefined);
  const { record } = await consumed(
    { name: "t", value: { ...string, deserialize } },
    { value: "" },
  );
  expect(deserialize).not.toHaveBeenCalled();
  expect([record.value, record.value]).toEqual([undefined, undefined]);
  expect(deserialize).toHaveBeenCalledOnce();
});

test.each([
  ["", '""', ""],
  ["\ufeffü", '"\ufffd"', "\ufffd"],
  ["\ufffd", "9007199254740993", 9007199254740993n],
  [null, null, null],
])("the plain serdes read the key %j and the value %j exactly", async (key, text, value) => {
  const { record } = await consumed(typed, { key, value: text });
  expect({ ...record }).toMatchObject({ key, value });
});

test.each(["", "{", Uint8Array.of(34, 255, 34)])(
  "the bad value %j fails only when it is read",
  async (value) => {
    const { record } = await consumed(typed, { key: "k", value });
    expect(record.key).toBe("k");
    expect(Object.keys(record)).toEqual([...Object.keys(location), "key", "value", "headers"]);
    expect(() => record.value).toThrow(/^Cannot deserialize the value of t-0 at offset 0/);
  },
);

test("a key that is not UTF-8 fails only when it is read", async () => {
  const { record } = await consumed(typed, { key: Uint8Array.of(255), value: "1" });
  expect(record.value).toBe(1);
  expect(() => record.key).toThrow(/not valid UTF-8/);
});

test("a record that cannot be decoded can be logged", async () => {
  const { record } = await consumed(typed, { value: "{oops" });
  expect(() => record.value).toThrow(SerializationError);
  expect(logged(record)).toContain("value: '{oops', valueError:");
  expect(JSON.stringify(record)).toContain(
    '"value":"{oops","valueError":"Cannot deserialize the value of t-0 at offset 0',
  );
});
