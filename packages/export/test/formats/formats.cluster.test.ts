import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { Client, type ClientApi, SordiniError } from "@sordini/client";
import { loadFormat } from "@sordini/schemas/load-format";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { imitateRegistry, twoContexts } from "@sordini/schemas/test-registries";
import { avro, decimal, type Lake, logical, startLake } from "./lake.ts";

let lake: Lake;

beforeAll(async () => {
  lake = await startLake();
});

afterAll(() => lake?.stop());

describe("Parquet", () => {
  test("reads ids and GUIDs in the registry context of the topic", async () => {
    const { versions, value, guidHeader } = twoContexts;
    const { url } = await imitateRegistry("confluent", versions);
    await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
    const withGuid = { value: value.subarray(5), headers: { __value_schema_id: guidHeader } };
    const records = await lake.store([{ value }, withGuid]);
    for (const record of records) Object.defineProperty(record, "topic", { value: "invoices" });
    await lake.write("invoices", records, { client });
    const row = ["7", "50"];
    expect(await lake.select("invoices", '"sum".tax, "sum".net')).toEqual([row, row]);
  });

  test("keeps keys, headers, times and every kind of value without a schema", async () => {
    const json = '{ "id": 9007199254740993, "fare": 1.10 }';
    const headers = [
      ["trace", "a"],
      ["trace", Uint8Array.of(0xff)],
      ["empty", null],
    ] as const;
    const records = await lake.store([
      { key: "r-1", value: json, headers, timestampMs: 1_700_000_000_123 },
      { key: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 7), value: "Zürich" },
      { value: Uint8Array.of(0x5a, 0xfc) },
      { key: "", value: null },
      { value: "" },
      { value: '"\\ud800"' },
    ]);
    await lake.write("plain", records);
    const values = "_key, hex(_key_bytes), _value, _value_text, hex(_value_bytes), _tombstone";
    expect(await lake.select("plain", values)).toEqual([
      ["r-1", null, json, null, null, false],
      [null, "0000000000000007", null, "Zürich", null, false],
      [null, null, null, null, "5AFC", false],
      ["", null, null, null, null, true],
      [null, null, null, "", null, false],
      [null, null, null, '"\\ud800"', null, false],
    ]);
    const others = "_offset, epoch_ms(_timestamp), typeof(_value), _value->>'id', _headers";
    expect((await lake.select("plain", others))[0]).toEqual([
      `${records[0]?.offset}`,
      "1700000000123",
      "VARCHAR",
      "9007199254740993",
      [
        { name: "trace", value: "a", value_bytes: null },
        { name: "trace", value: null, value_bytes: "\\xFF" },
        { name: "empty", value: null, value_bytes: null },
      ],
    ]);
  });

  test("gives Avro's types their columns, under names that do not collide", async () => {
    const ride = await lake.register(
      "typed-value",
      avro({
        day: logical("int", "date"),
        at: logical("long", "timestamp-millis"),
        local: logical("long", "local-timestamp-nanos"),
        clock: logical("int", "time-millis"),
        status: { type: "enum", name: "Status", symbols: ["NEW", "PAID"] },
        either: ["null", "long", "string"],
        next: ["null", "Row"],
        huge: decimal(50, 1),
        stop: avro({ constructor: ["null", "string"], ["__proto__"]: "int" }, "Stop"),
        fare: "int",
        Fare: "int",
        _offset: "string",
      }),
    );
    const key = await lake.register("typed-key", avro({ id: "long" }));
    const value = ride.encode(`{"day":"2027-01-04","at":"1969-12-31T23:59:59.999Z",
      "local":"2027-01-04T10:00:00.123456","clock":"23:59:59.999","status":"PAID",
      "either":9007199254740993,"next":null,"huge":1e48,"stop":{"constructor":null,"__proto__":3},
      "fare":1,"Fare":2,"_offset":"mine"}`);
    const records = await lake.store([{ key: key.encode('{"id":17}'), value }]);
    const warnings: string[] = [];
    await lake.write("typed", records, { warn: (message) => warnings.push(message) });
    expect(warnings).toEqual([expect.stringContaining('the column "Fare__long"')]);
    const times = 'day, epoch_ms("at"), local, clock';
    expect(await lake.select("typed", times)).toEqual([
      ["2027-01-04", "-1", "2027-01-04 10:00:00.123456", "23:59:59.999000"],
    ]);
    expect(await lake.select("typed", "status, either, next, huge, stop.__proto__")).toEqual([
      ["PAID", "9007199254740993", null, `1${"0".repeat(48)}.0`, "3"],
    ]);
    const names = "fare, Fare__long, field_offset, _key, _key_fields.id, _error, _value_bytes";
    expect(await lake.select("typed", names)).toEqual([
      ["1", "2", "mine", '{"id":17}', "17", null, null],
    ]);
  });

  test("reads Protobuf's messages, also with the id in a header", async () => {
    const events = await lake.register(
      "events-value",
      `syntax = "proto3"; import "google/protobuf/timestamp.proto";
       import "google/protobuf/wrappers.proto";
       message Paid { uint64 ride_id = 1; google.protobuf.Timestamp paid_at = 2; Card card = 3;
         map<int32, string> notes = 4; google.protobuf.Int64Value tip = 5; }
       message Cancelled { uint64 ride_id = 1; optional string reason = 2; }
       message Card { string brand = 1; }`,
    );
    const paid = events.encode(`{"rideId":"18446744073709551615","paidAt":"0001-01-01T00:00:00Z",
      "card":{"brand":"x"},"notes":{"1":"a"},"tip":"-5"}`);
    const cancelled = events.encode('{"rideId":2,"reason":"late"}', "Cancelled");
    const records = await lake.store([
      { value: paid },
      { value: cancelled.subarray(7), headers: [["__value_schema_id", cancelled.subarray(0, 7)]] },
      { value: events.encode('{"brand":"y"}', "Card") },
      { value: Buffer.concat([events.encode('{"rideId":3}'), Uint8Array.of(0x78, 1)]) },
      { value: events.encode('{"paidAt":"1970-01-01T00:00:00.000001999Z"}') },
    ]);
    await lake.write("events", records);
    const columns = `_value_type, ride_id, epoch_us(paid_at), card.brand, notes['1'], tip, reason,
      _value__events_value__Card.brand, _value_bytes is not null, _value->>'paidAt'`;
    const exact = "1970-01-01T00:00:00.000001999Z";
    expect(await lake.select("events", columns)).toEqual([
      [
        "Paid",
        "18446744073709551615",
        "-62135596800000000",
        "x",
        "a",
        "-5",
        null,
        null,
        false,
        null,
      ],
      ["Cancelled", "2", null, null, null, null, "late", null, false, null],
      ["Card", null, null, null, null, null, null, "y", false, null],
      ["Paid", "3", null, null, null, null, null, null, true, null],
      ["Paid", "0", "1", null, null, null, null, null, true, exact],
    ]);
  });

  test("keeps the whole value when a JSON Schema does not describe it", async () => {
    const properties = {
      id: { type: "integer" },
      fare: { oneOf: [{ type: "null" }, { type: "number" }] },
      at: { type: "string", format: "date-time" },
      tags: { type: "array", items: { type: "string" } },
      any: {},
    };
    const loose = await lake.register("loose-value", { type: "object", properties }, "JSON");
    const fits =
      '{"id":9007199254740993,"fare":1.10,"at":"1970-01-01T01:00:01+01:00",' +
      '"tags":["a"],"any":[1.0]}';
    const misfits = [
      '{"id":1,"surprise":true}',
      '{"id":"one"}',
      '{"id":9223372036854775808}',
      '{"fare":0.12345678901234567890}',
      '{"at":"2027-01-04 10:00"}',
      "[1]",
    ];
    await lake.exportValues("loose", [fits, ...misfits].map(loose.frame));
    expect((await lake.select("loose", 'id, fare, epoch_ms("at"), tags, "any"'))[0]).toEqual([
      "9007199254740993",
      1.1,
      "1000",
      ["a"],
      "[1.0]",
    ]);
    expect(await lake.select("loose", "_value, _error is not null")).toEqual([
      [null, false],
      ...misfits.map((text) => [text, true]),
    ]);
    expect((await lake.select("loose", "id")).flat().slice(1, 4)).toEqual(["1", null, null]);
  });

  test("keeps the bytes of what cannot be decoded, and warns once for each id", async () => {
    const schema = avro({ at: logical("long", "timestamp-millis"), name: "string" });
    const row = await lake.register("bad-value", schema);
    const values = [
      Uint8Array.of(0, 0x7f, 0, 0, 0, 1),
      row.frame([2]),
      row.frame([2, 2, 0xff]),
      row.encode('{"at":9223372036854775807,"name":"never"}'),
    ];
    const warnings: string[] = [];
    const records = await lake.store(values.map((value) => ({ value })));
    await lake.write("bad", records, { warn: (message) => warnings.push(message) });
    const hex = values.map((value) => Buffer.from(value).toString("hex"));
    expect(await lake.select("bad", "lower(hex(_value_bytes)), name, _error")).toEqual([
      [hex[0], null, expect.stringMatching(/^value: .*not found/i)],
      [hex[1], null, expect.stringContaining("ends too early")],
      [hex[2], null, expect.stringContaining("not UTF-8")],
      [hex[3], "never", "value: a number is out of range"],
    ]);
    expect(warnings).toHaveLength(2);
  });

  test("never gives one name two types, whichever versions an exporter has seen", async () => {
    await lake.exportValues("rides", ['{"fare":1}']);
    const versions = [
      [
        { n: "int", fare: decimal(9, 2), old: "string", stop: avro({ x: "int" }, "S") },
        '1,"fare":1.25,"old":"a","stop":{"x":1}',
      ],
      [
        { n: "long", fare: decimal(12, 2), stop: avro({ x: "int", y: "int" }, "S") },
        '9007199254740993,"fare":2.5,"stop":{"x":2,"y":3}',
      ],
      [{ n: "double", fare: decimal(12, 4), Old: "string" }, '0.5,"fare":0.0001,"Old":"b"'],
      [{ n: "string", stop: avro({ x: "double" }, "S") }, '"many","stop":{"x":0.5}'],
    ] as const;
    for (const [index, [fields, json]] of versions.entries()) {
      const version = await lake.register("rides-value", avro(fields));
      await lake.exportValues("rides", [version.encode(`{"n":${json}}`)]);
      if (index === 1) await lake.client.schemaRegistry().deleteSubject("rides-value");
    }
    const _ = null;
    const columns = `_value, n, n__double, n__string, fare, fare__decimal_18_4, old, Old__string,
      stop.x, stop.y, stop.x__double`;
    expect(await lake.select("rides", columns)).toEqual([
      ['{"fare":1}', _, _, _, _, _, _, _, _, _, _],
      [_, "1", _, _, "1.25", _, "a", _, "1", _, _],
      [_, "9007199254740993", _, _, "2.50", _, _, _, "2", "3", _],
      [_, _, 0.5, _, _, "0.0001", _, "b", _, _, _],
      [_, _, _, "many", _, _, _, _, _, _, 0.5],
    ]);
    expect(await lake.query("select * from '~/rides/*.parquet'")).toHaveLength(5);
    const typed = "read_parquet(list_sort((getvariable('files')))[2:])";
    await lake.query("set variable files = (select list(file) from glob('~/rides/*'))");
    expect((await lake.query(`select n from ${typed}`)).flat()).toEqual([
      "1",
      "9007199254740993",
      _,
      _,
    ]);
  });
});

test("JSON Lines has the records as consume prints them", async () => {
  const records = await lake.store([
    { key: "r-1", value: '{\n"fare": 1.10}', headers: [["trace", Uint8Array.of(0xff)]] },
    { value: null },
    { value: Uint8Array.of(0, 0x7f, 0, 0, 0, 0xff) },
  ]);
  await lake.write("lines", records, { format: "jsonl" });
  const directory = path.join(lake.directory, "lines");
  const text = readFileSync(path.join(directory, readdirSync(directory).join()), "utf8");
  expect(text).toBe(records.map((record) => `${JSON.stringify(record)}\n`).join(""));
  const fares = await lake.query("select value->>'fare', valueBase64 from '~/lines/*.jsonl'");
  expect(fares).toEqual([
    ["1.1", null],
    [null, null],
    [null, "AH8AAAD/"],
  ]);
});

test("a cluster without a registry exports what looks like a schema id as bytes", async () => {
  const records = await lake.store([{ key: Uint8Array.of(0, 0, 1, 0x8b, 1, 2, 3, 4), value: "a" }]);
  const error = new SordiniError("UNSUPPORTED_VERSION", "It needs a Sordini cluster");
  const registry = { ...lake.client.schemaRegistry(), getSchema: () => Promise.reject(error) };
  await lake.write("kafka", records, { client: { schemaRegistry: () => registry } });
  expect(await lake.select("kafka", "hex(_key_bytes), _value_text")).toEqual([
    ["0000018B01020304", "a"],
  ]);
});

// The last code stands for a registry URL with a wrong path.
test.for([
  "COORDINATOR_NOT_AVAILABLE",
  "TOPIC_AUTHORIZATION_FAILED",
  "UNSUPPORTED_VERSION",
] as const)("a registry that fails with %s is an error, not a bad record", async (code) => {
  const { encode } = await lake.register("down-value", avro({ id: "long" }));
  const records = await lake.store([{ value: encode('{"id":1}') }]);
  const error = new SordiniError(code, "No");
  const failing = (method: string): Pick<ClientApi, "schemaRegistry"> => ({
    schemaRegistry: () => ({
      ...lake.client.schemaRegistry(),
      [method]: () => Promise.reject(error),
    }),
  });
  for (const method of ["getSchema", "listUses", "listVersions", "getVersion"]) {
    await expect(lake.write("down", records, { client: failing(method) })).rejects.toBe(error);
  }
  const options = { client: failing("getSchema"), format: "jsonl" } as const;
  await expect(lake.write("down", records, options)).rejects.toBe(error);
});

test.for([undefined, "jsonl"] as const)("a bug is not a bad record (%s)", async (format) => {
  const { encode } = await lake.register("bug-value", avro({ id: "long" }));
  const records = await lake.store([{ value: encode('{"id":1}') }]);
  const bug = new TypeError("A bug");
  const fail = (): never => {
    throw bug;
  };
  const avroFormat = await loadFormat("AVRO");
  const codec = avroFormat.codec({ schemaType: "AVRO", schema: '"long"', dependencies: [] });
  const typed = () => ({ ...codec.typed(), read: fail });
  const spy = vi.spyOn(avroFormat, "codec").mockReturnValue({ ...codec, toJson: fail, typed });
  onTestFinished(() => spy.mockRestore());
  await expect(lake.write("bug", records, format && { format })).rejects.toBe(bug);
});
