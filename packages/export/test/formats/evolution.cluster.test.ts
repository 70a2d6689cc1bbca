import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { avro, decimal, type Lake, logical, startLake } from "./lake.ts";

let lake: Lake;

beforeAll(async () => {
  lake = await startLake();
});

afterAll(() => lake?.stop());

const _ = null;
const row = (...fields: object[]) => ({ type: "record", name: "Row", fields });
const stop = (...fields: object[]) => ({ type: "record", name: "Stop", fields });
const list = (items: unknown) => ({ type: "array", items });

const first = row(
  { name: "amount", type: "long" },
  { name: "weight", type: "int" },
  { name: "stops", type: list(stop({ name: "x", type: "int" })) },
);
const second = row(
  { name: "total", type: "long", aliases: ["amount"] },
  { name: "weight", type: "double" },
  { name: "currency", type: "string", default: "EUR" },
  {
    name: "stops",
    type: list(
      stop({ name: "km", type: "double", aliases: ["x"] }, { name: "n", type: "int", default: 4 }),
    ),
  },
);
const old = '{"amount":5,"weight":2,"stops":[{"x":1}]}';
const recent = (weight: number) =>
  `{"total":7,"weight":${weight},"currency":"CHF","stops":[{"km":3,"n":9}]}`;

describe("a changed schema", () => {
  test("gives older rows the values that a consumer of the newest version reads", async () => {
    const one = await lake.register("newest-value", first);
    const two = await lake.register("newest-value", second);
    await lake.exportValues("newest", [one.encode(old), two.encode(recent(2.5))]);
    expect(await lake.columnsOf("newest")).toEqual([
      ...["total BIGINT", "weight DOUBLE", "currency VARCHAR"],
      "stops STRUCT(km DOUBLE, n BIGINT)[]",
    ]);
    expect(await lake.select("newest", "total, weight, currency, stops, _error")).toEqual([
      ["5", 2, "EUR", [{ km: 1, n: "4" }], _],
      ["7", 2.5, "CHF", [{ km: 3, n: "9" }], _],
    ]);
  });

  test("fills the columns of older files too, as far as the values fit", async () => {
    const one = await lake.register("both-value", first);
    await lake.exportValues("both", [one.encode(old)]);
    const two = await lake.register("both-value", second);
    await lake.exportValues("both", [two.encode(recent(2.5)), two.encode(recent(3))]);
    await lake.exportValues("both", [one.encode(old)]);
    const columns = "amount, total, weight, weight__double, currency, stops[1].x, _error";
    expect(await lake.select("both", columns)).toEqual([
      ["5", _, "2", _, _, "1", _],
      ["7", "7", _, 2.5, "CHF", "3", _],
      ["7", "7", "3", 3, "CHF", "3", _],
      ["5", "5", "2", 2, "EUR", "1", _],
    ]);
  });

  test("follows a field through several renames, whose aliases are dropped later", async () => {
    const names = [["a"], ["b", "a"], ["c", "b"], ["c"]];
    const schemas = names.map(([name, ...aliases]) =>
      row(
        { name, type: "int", aliases },
        { name: "s", type: stop({ name, type: "int", aliases }) },
        { name: `n${aliases.length}`, type: ["null", "int"], default: null },
      ),
    );
    const values = { fresh: [] as Uint8Array[], continued: [] as Uint8Array[] };
    for (const [topic, encoded] of Object.entries(values)) {
      for (const [index, schema] of schemas.entries()) {
        const [name] = names[index]!;
        const { encode } = await lake.register(`${topic}-value`, schema);
        encoded.push(encode(JSON.stringify({ [name!]: 1, s: { [name!]: 2 } })));
        if (topic === "continued") await lake.exportValues(topic, encoded.slice(-1));
      }
    }
    await lake.exportValues("fresh", values.fresh);
    expect(await lake.select("fresh", "c, s.c")).toEqual(names.map(() => ["1", "2"]));
    expect(await lake.select("continued", "a, s.a")).toEqual(names.map(() => ["1", "2"]));
  });

  test("applies to older rows as soon as a running exporter meets the new version", async () => {
    const one = await lake.register("running-value", first);
    const format = await lake.formatOf("running");
    await lake.exportValues("running", [one.encode(old)], { fileFormat: format });
    const two = await lake.register("running-value", second);
    const values = [two.encode(recent(1)), one.encode(old)];
    await lake.exportValues("running", values, { fileFormat: format });
    expect((await lake.select("running", "currency")).flat()).toEqual([_, "CHF", "EUR"]);
  });

  test("takes neither names nor defaults from a version that was deleted", async () => {
    const one = await lake.register("undone-value", avro({ n: "long" }));
    const mistake = row({ name: "n", type: "string" }, { name: "x", type: "int", default: 1 });
    await lake.register("undone-value", mistake);
    await lake.client.schemaRegistry().deleteVersion("undone-value", 2);
    await lake.exportValues("undone", [one.encode('{"n":1}')]);
    expect(await lake.select("undone", "n + 1, x")).toEqual([["2", _]]);
  });

  test("keeps the whole value if the newer type rounds it", async () => {
    const one = await lake.register("round-value", avro({ n: "long", d: decimal(9, 1), u: "int" }));
    await lake.register(
      "round-value",
      avro({ n: "double", d: decimal(20, 3), u: ["int", "string"] }),
    );
    const large = '{"n":9007199254740993,"d":-1.5,"u":1}';
    await lake.exportValues("round", [one.encode(large)]);
    expect(await lake.select("round", "n, d, u, _value, _error")).toEqual([
      [2 ** 53, "-1.500", "1", large, expect.stringContaining("newer schema")],
    ]);
  });

  test("follows Protobuf's field numbers within each message", async () => {
    const proto = (paid: string) =>
      `syntax = "proto3"; message Paid { ${paid} } message Left { int64 seat = 1; }`;
    const one = await lake.register("tags-value", proto("int64 amount = 1;"));
    await lake.register("tags-value", proto("int64 total = 1; string note = 2;"));
    await lake.exportValues("tags", [one.encode('{"amount":5}'), one.encode('{"seat":6}', "Left")]);
    expect(await lake.select("tags", "total, note, seat")).toEqual([
      ["5", "", _],
      [_, _, "6"],
    ]);
    const both = await lake.register("swapped-value", proto("int64 a = 1; int64 b = 2;"));
    await lake.register("swapped-value", proto("int64 b = 1;"));
    await lake.exportValues("swapped", [both.encode('{"a":1,"b":2}')]);
    expect(await lake.select("swapped", "a, b")).toEqual([["1", "2"]]);
  });
});

const variableDecimal = avro(
  { scale: "int", value: "bytes" },
  "io.debezium.data.VariableScaleDecimal",
);
const awkward = avro({
  clock: logical("int", "time-millis"),
  at: list(logical("long", "timestamp-nanos")),
  either: ["long", "string"],
  price: variableDecimal,
  Record_Date: "float",
  _file: "int",
  _partition: "int",
});
const awkwardValue = (
  price: string,
) => `{"clock":"08:15:00","at":["1969-12-31T23:59:59.999999999Z"],
  "either":1,"price":${price},"Record_Date":19.99,"_file":1,"_partition":2}`;

describe("names and types", () => {
  test("are those that every engine accepts", async () => {
    const { encode } = await lake.register("portable-value", awkward);
    const prices = ['{"scale":2,"value":"\\u00ff\\u0085"}', '{"scale":-2,"value":"\\u0005"}'];
    await lake.exportValues(
      "portable",
      prices.map((price) => encode(awkwardValue(price))),
    );
    expect(await lake.columnsOf("portable")).toEqual([
      ...["clock VARCHAR", "at TIMESTAMP WITH TIME ZONE[]", "either VARCHAR", "price VARCHAR"],
      ...["field_Record_Date DOUBLE", "field_file BIGINT", "field_partition BIGINT"],
    ]);
    const columns = `_kafka_partition, clock, epoch_us("at"[1]), price, field_Record_Date,
      _value->>'$.at[0]'`;
    const exact = "1969-12-31T23:59:59.999999999Z";
    expect(await lake.select("portable", columns)).toEqual([
      [0, "08:15:00.000000", "-1", "-1.23", 19.99, exact],
      [0, "08:15:00.000000", "-1", "500", 19.99, exact],
    ]);
  });

  test("have only letters, digits and underscores", async () => {
    const text = { type: "string" };
    const inner = { properties: { "a.b": text, record_date: text, _TABLE_x: text } };
    const properties = {
      "Fare ($)": text,
      Größe: text,
      "a b": text,
      a_b: text,
      "2026 Q1": text,
      inner,
    };
    const { frame } = await lake.register("spelled-value", { properties }, "JSON");
    await lake.exportValues("spelled", [frame('{"a b":"1","a_b":"2"}')]);
    expect(await lake.columnsOf("spelled")).toEqual([
      ...["Fare____", "Größe", "a_b", "a_b__string", "field_2026_Q1"].map(
        (name) => `${name} VARCHAR`,
      ),
      "inner STRUCT(a_b VARCHAR, record_date VARCHAR, field_TABLE_x VARCHAR)",
    ]);
  });

  test("stay as they were in a destination of version 1", async () => {
    const { encode } = await lake.register("kept-value", awkward);
    const other = await lake.register("com.example.Refund", avro({ id: "long" }));
    const values = [encode(awkwardValue('{"scale":0,"value":""}')), other.encode('{"id":1}')];
    await lake.exportValues("kept", values, { version: 1 });
    expect(await lake.columnsOf("kept")).toEqual([
      ...["clock TIME", expect.stringMatching(/^at TIMESTAMP.*NS/), "either JSON"],
      'price STRUCT(scale BIGINT, "value" BLOB)',
      ...["Record_Date DOUBLE", "_file BIGINT", "field_partition BIGINT"],
      "_value:com.example.Refund STRUCT(id BIGINT)",
    ]);
    expect((await lake.select("kept", "_partition, typeof(_value)"))[0]).toEqual([0, "JSON"]);

    const one = await lake.register("split-value", first);
    const two = await lake.register("split-value", second);
    await lake.exportValues("split", [one.encode(old), two.encode(recent(3))], { version: 1 });
    expect(await lake.select("split", "amount, total, weight, weight__double, currency")).toEqual([
      ["5", _, "2", _, _],
      [_, "7", _, 3, "CHF"],
    ]);
  });
});

test("an export of plain JSON objects says once how to get typed columns", async () => {
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  await lake.exportValues("untyped", ["text", "1"], { warn });
  expect(warnings).toEqual([]);
  await lake.exportValues("untyped", ['{"fare":1}', '{"fare":2}'], { warn });
  expect(warnings).toEqual([expect.stringContaining("sordini produce --register-schema")]);
});

test("further files ask the registry nothing, even about an id that it lacks", async () => {
  const { encode } = await lake.register("quiet-value", avro({ id: "long" }));
  const values = [encode('{"id":1}'), Uint8Array.of(0, 0x7f, 0, 0, 0, 1)];
  let uses = 0;
  const client = { schemaRegistry: () => (uses++, lake.client.schemaRegistry()) };
  const fileFormat = await lake.formatOf("quiet", { client });
  const records = await lake.store(values.map((value) => ({ value })));
  await lake.write("quiet", records, { fileFormat });
  uses = 0;
  await lake.write("quiet", records, { fileFormat });
  expect(uses).toBe(0);
});
