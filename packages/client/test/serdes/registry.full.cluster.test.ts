import { create, type Message } from "@bufbuild/protobuf";
import { type Timestamp, TimestampSchema } from "@bufbuild/protobuf/wkt";
import { compileProto, selectMessage } from "@sordini/schemas/protobuf";
import { writeFrame } from "@sordini/schemas/wire";
import { startCluster, startRegistry, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, expectTypeOf, test, vi } from "vitest";
import { z } from "zod";
import {
  Client,
  json,
  type ReceivedValue,
  type Serde,
  SordiniError,
  string,
  type Topic,
} from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import { jsonSchema } from "../../src/serdes/json-schema.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";
import { ControlledSerde } from "./support.ts";

let cluster: TestCluster;
let registryServer: Awaited<ReturnType<typeof startRegistry>>;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  registryServer = await startRegistry();
  client = new Client({ bootstrap: cluster.bootstrap, ...registryServer.clientOptions });
  const names = "evolved latest headers json proto imports pairs in out dead".split(" ");
  await client.admin().createTopics(names.map((name) => ({ name, partitions: 1 })));
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await registryServer?.close();
  await cluster?.close();
});

/** Returns each record's value, or the message of its error. */
async function read(topic: Topic): Promise<unknown[]> {
  const values = [];
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const record of consumer.subscribe(topic)) {
    try {
      values.push(record.value);
    } catch (error) {
      values.push((error as Error).message);
    }
  }
  return values;
}

const id = { name: "id", type: "long" } as const;
const V1 = { type: "record", name: "Order", fields: [id] } as const;
const V2 = { ...V1, fields: [{ name: "note", type: "string", default: "none" }, id] } as const;

test("Avro records are converted to the reader's schema, in both directions", async () => {
  const producer = client.producer();
  const [old, current] = [avro(V1), avro(V2)];
  await producer.send({ name: "evolved", value: old }, { value: { id: 2n ** 62n } });
  await producer.send({ name: "evolved", value: current }, { value: { id: 2, note: "gift" } });
  expect(await client.schemaRegistry().listVersions("evolved-value")).toEqual([1, 2]);
  expect(await read({ name: "evolved", value: old })).toEqual([{ id: 2n ** 62n }, { id: 2n }]);
  expect(await read({ name: "evolved", value: current })).toEqual([
    { id: 2n ** 62n, note: "none" },
    { id: 2n, note: "gift" },
  ]);
  const refused = producer.send({ name: "evolved", value: avro("string") }, { value: "x" });
  await expect(refused).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
});

test("a producer works with a read-only subject, and can use its latest version", async () => {
  const registry = client.schemaRegistry();
  const send = (value: Serde<{ id: bigint }, unknown>) =>
    client.producer().send({ name: "latest", value }, { value: { id: 7n } });
  const subject = "shop.Order";
  await expect(send(avro(V2, { subject, autoRegister: false }))).rejects.toThrow(
    'The subject "shop.Order" lacks this schema, and autoRegister is false',
  );
  const latest = await registry.register(subject, { schema: JSON.stringify(V2) });
  await registry.setMode(subject, "READONLY");
  await send(avro(V2, { subject }));
  await send(avro(V1, { subject: () => subject, useLatest: true }));
  const expected = [0, 0, 0, 0, latest.id, 8, ...Buffer.from("none"), 14];
  const stored = (await read("latest")) as Uint8Array[];
  expect(stored.map((bytes) => [...bytes])).toEqual([expected, expected]);
});

test("a guid header is read, and a bad frame or id fails only its own record", async () => {
  const { guid } = await client.schemaRegistry().register("headers-value", { schema: '"string"' });
  const topic = { name: "headers", value: avro("string") };
  const guidHeader = Buffer.from(`01${guid.replaceAll("-", "")}`, "hex");
  const headers = { __value_schema_id: guidHeader };
  await client
    .producer()
    .sendMany("headers", [
      { value: "plain" },
      { value: writeFrame(9999, Uint8Array.of(0)) },
      { value: Uint8Array.of(2, 97), headers },
    ]);
  await client.producer().send(topic, { value: "forwarded", headers });
  expect(await read(topic)).toEqual([
    expect.stringContaining("the value of headers-0 at offset 0: it has no schema id"),
    expect.stringContaining("the value of headers-0 at offset 1: its schema id 9999 cannot"),
    "a",
    "forwarded",
  ]);
});

test("a Standard Schema registers its JSON Schema, which a plain one can read", async () => {
  const payments = { name: "json", value: jsonSchema(z.strictObject({ cents: z.number() })) };
  await client.producer().send(payments, { value: { cents: 995 } });
  const { schema, schemaType } = await client.schemaRegistry().getVersion("json-value");
  expect([schemaType, JSON.parse(schema).required]).toEqual(["JSON", ["cents"]]);
  expect(await read(payments)).toEqual([{ cents: 995 }]);
  expect(await read({ name: "json", value: jsonSchema(schema) })).toEqual([{ cents: 995 }]);
  expect(await read({ name: "json", value: avro("string") })).toEqual([
    expect.stringContaining("The schema's type is JSON, not AVRO"),
  ]);
});

test.each(["object", "strictObject"] as const)("a z.%s gains an optional field", async (name) => {
  const Before = { object: z.object, strictObject: z.strictObject }[name]({ at: z.coerce.date() });
  const before = { name, value: jsonSchema(Before) };
  const after = { name, value: jsonSchema(Before.extend({ note: z.string().optional() })) };
  const at = new Date(5);
  await client.admin().createTopics([{ name, partitions: 1 }], { ifNotExists: true });
  await client.producer().send(before, { value: { at } });
  await client.producer().send(after, { value: { at, note: "new" } });
  expect(await read(before)).toEqual([{ at }, { at }]);
  expect(await read(after)).toEqual([{ at }, { at, note: "new" }]);
});

const money = 'syntax = "proto3"; package shop; message Money { int64 cents = 1; }';
const orders = `syntax = "proto3"; package shop;
  import "money.proto"; import "google/protobuf/timestamp.proto";
  message Refund { google.protobuf.Timestamp at = 1; }
  message Order { Money total = 1; }`;
const references = [{ name: "money.proto", schema: money }];

test("a Protobuf descriptor registers its imports, and its text reads the records", async () => {
  const { file } = compileProto({
    schemaType: "PROTOBUF",
    schema: orders,
    dependencies: references,
  });
  const value = { total: { cents: 2n ** 62n + 1n } };
  const generated = { name: "imports", value: protobuf(selectMessage(file, "Order")) };
  await client.producer().send(generated, { value });
  expect(await client.schemaRegistry().getVersion("imports-value")).toMatchObject({
    references: [{ name: "money.proto", subject: "money.proto", version: 1 }],
  });
  const text = (messageName: string) => protobuf(orders, { messageName, references });
  expect(await read({ name: "imports", value: text("Order") })).toMatchObject([value]);
  expect(await read({ name: "imports", value: text("Refund") })).toEqual([
    expect.stringContaining("Expected a shop.Refund, but the record has a shop.Order"),
  ]);
});

test("two references may be different versions of one subject", async () => {
  const registry = client.schemaRegistry();
  await registry.setCompatibility("shared", "NONE");
  const references = ["A", "B"].map((name) => {
    return { name, subject: "shared", schema: { type: "fixed", name, size: 1 } };
  });
  const value = avro<Uint8Array>(["A", "B"], { references });
  await client.producer().send({ name: "pairs", value }, { value: Uint8Array.of(1) });
  const registered = await registry.getVersion("pairs-value");
  expect(registered.references.map(({ version }) => version)).toEqual([1, 2]);
});

test("generated Protobuf code supplies the types", async () => {
  const topic = { name: "proto", value: protobuf(TimestampSchema) };
  expectTypeOf<ReceivedValue<typeof topic>>().toEqualTypeOf<Timestamp>();
  await client.producer().send(topic, { value: { seconds: 5n } });
  // @ts-expect-error The seconds are a bigint.
  await expect(client.producer().send(topic, { value: { seconds: {} } })).rejects.toThrow(
    "seconds",
  );
  expect(await read(topic)).toEqual<Message[]>([create(TimestampSchema, { seconds: 5n })]);
});

test("an exactly-once run outlasts an outage, and dead-letters only the bad records", async () => {
  const [input, output] = [new ControlledSerde(), new ControlledSerde()];
  const values = ["1:a", "404:b", "1:refused", "2:c"];
  await client.producer().sendMany(
    "in",
    values.map((value) => ({ value })),
  );
  input.failure = output.failure = new SordiniError("NOT_COORDINATOR", "The registry is moving");
  const running = client
    .consumer({ group: "g", from: "earliest", stopAtEnd: true })
    .run(
      { name: "in", value: input.serde },
      ({ value }, { tx }) =>
        tx.send({ name: "out", value: output.serde }, { value: { text: `${value}` } }),
      { transactionalId: "tx", deadLetter: "dead" },
    );
  for (const control of [input, output]) {
    await vi.waitFor(() => expect(control.steps.length).toBeGreaterThan(2), { timeout: 20_000 });
    control.failure = null;
  }
  await running;
  // The markers are written after the commit has been acknowledged.
  await expect.poll(() => read({ name: "out", value: string })).toEqual(["1:a", "1:c"]);
  await expect.poll(() => read({ name: "dead", value: string })).toEqual(["404:b", "1:refused"]);
});

test.each<[string, Serde<{ n: number }, unknown>]>([
  ["avro", avro({ type: "record", name: "R", fields: [{ name: "n", type: "int" }] })],
  ["protobuf", protobuf('syntax = "proto3"; message M { int32 n = 1; }')],
  ["jsonSchema", jsonSchema(z.object({ n: z.number() }))],
  ["json", json()],
])("consumers and decode read what encode returns for %s", async (kind, serde) => {
  const topic = { name: `encoded-${kind}`, key: serde, value: serde };
  await client.admin().createTopics([{ name: topic.name, partitions: 1 }]);
  const record = { key: { n: 1 }, value: { n: 2 }, headers: [["a", "b"]] } as const;
  const encoded = await client.encode(topic, record);
  await client.producer().send(topic.name, encoded);
  expect(await read(topic)).toMatchObject([record.value]);
  expect(await client.decode(topic, encoded)).toMatchObject(record);
  const tombstone = await client.encode(topic, { value: null });
  expect(await client.decode(topic, tombstone)).toEqual({ key: null, value: null, headers: [] });
});

test("json and jsonSchema name each other when they get the other's record", async () => {
  const plain = { name: "alike", value: json(z.number()) };
  const registered = { name: "alike", value: jsonSchema(z.number()) };
  const framed = await client.encode(registered, { value: 1 });
  await expect(client.decode(plain, framed)).rejects.toThrow("Use jsonSchema(schema)");
  await expect(client.decode(registered, { value: "1" })).rejects.toThrow("or json(schema)");
});

test("encode gives up on a registry that it cannot reach", async () => {
  await using offline = new Client({ bootstrap: "127.0.0.1:1", requestTimeoutMs: 50 });
  const encoded = offline.encode({ name: "t", value: avro("int") }, { value: 1 });
  await expect(encoded).rejects.toThrow("The schema registry was not available");
});
