import * as fc from "fast-check";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { avro, decimal, type Lake, startLake } from "./lake.ts";

let lake: Lake;

beforeAll(async () => {
  lake = await startLake();
});

afterAll(() => lake?.stop());

test("Parquet ends a file only for a new column, and keeps other subjects apart", async () => {
  const first = await lake.register("mixed-value", avro({ a: "string" }));
  const second = await lake.register("mixed-value", avro({ a: "string", b: "long" }));
  const other = await lake.register("Other", avro({ a: "double" }));
  const long = first.encode(JSON.stringify({ a: "x".repeat(500_000) }));
  const switches = [second.encode('{"a":"y","b":1}'), first.encode('{"a":"z"}')];
  const foreign = [other.encode('{"a":0.5}'), ...switches];
  const values = [...Array.from({ length: 20 }, () => long), ...switches, ...foreign, ...foreign];
  expect(await lake.exportValues("mixed", values)).toEqual([22, 6]);
  expect(await lake.columnsOf("mixed")).toEqual([
    "a VARCHAR",
    "b BIGINT",
    "_value__Other STRUCT(a DOUBLE)",
  ]);
  const filtered = "select count(*) from '~/mixed/*.parquet' where a between 'x' and 'y'";
  expect(await lake.query(filtered)).toEqual([["23"]]);
  const groups = "select max(row_group_id), max(compression) from parquet_metadata('~/mixed/*')";
  expect(await lake.query(groups)).toEqual([["1", "ZSTD"]]);
  expect(await lake.query("select sum(length(a)) from '~/mixed/*.parquet'")).toEqual([
    ["10000006"],
  ]);
});

test("generated values come back exactly from both formats", async () => {
  const fields = {
    id: "long",
    ratio: "double",
    small: decimal(18, 0),
    large: decimal(38, 0),
    name: ["null", "string"],
    raw: "bytes",
    stops: { type: "array", items: ["null", avro({ ids: { type: "array", items: "long" } }, "S")] },
    flags: { type: "map", values: ["null", "boolean"] },
  };
  const schema = await lake.register("any-value", avro(fields));
  const integers = (max: bigint) => fc.bigInt({ min: -max, max }).map(String);
  const long = integers(2n ** 63n - 1n);
  const text = fc.string({ unit: "binary" });
  const rows = await fc.sample(
    fc.record({
      id: long,
      ratio: fc.oneof(fc.double(), fc.constantFrom(0, -0, NaN, -Infinity)),
      small: integers(10n ** 18n - 1n),
      large: integers(10n ** 38n - 1n),
      name: fc.option(text),
      raw: fc.uint8Array().map((bytes) => Buffer.from(bytes)),
      stops: fc.array(fc.option(fc.record({ ids: fc.array(long) }))),
      flags: fc.uniqueArray(fc.record({ key: text, value: fc.option(fc.boolean()) }), {
        selector: ({ key }) => key,
      }),
    }),
    { numRuns: 200 * inject("runsFactor") },
  );
  const values = rows.map(({ id, ratio, small, large, name, raw, stops, flags }) => {
    const double = Number.isFinite(ratio) ? ratio.toExponential() : `"${ratio}"`;
    const entries = flags.map(({ key, value }) => `${JSON.stringify(key)}:${value}`);
    return schema.encode(`{"id":${id},"ratio":${Object.is(ratio, -0) ? "-0.0" : double},
      "small":${small},"large":${large},"name":${JSON.stringify(name)},"flags":{${entries.join()}},
      "raw":${JSON.stringify(raw.toString("latin1"))},
      "stops":${JSON.stringify(stops).replace(/"(-?\d+)"/g, "$1")}}`);
  });
  const records = await lake.store(values.map((value) => ({ value })));
  await lake.write("any", records);
  const read = await lake.select("any", "id, ratio, small, large, name, base64(raw), stops, flags");
  expect(read.map((row) => row.with(1, Number(row[1])))).toEqual(
    rows.map((row) => Object.values({ ...row, raw: row.raw.toString("base64") })),
  );
  await lake.write("any", records, { format: "jsonl" });
  const lines = `select coalesce(valueBase64, base64(encode(value))), valueDecoded->>'id'
    from read_json('~/any/*.jsonl',
      columns = {value: text, valueBase64: text, valueDecoded: json})`;
  expect(await lake.query(lines)).toEqual(
    rows.map(({ id }, index) => [Buffer.from(values[index] ?? []).toString("base64"), id]),
  );
});

test("nulls do not end a row group, and a file ends before its footer is large", async () => {
  const properties = Object.fromEntries(
    Array.from({ length: 1_990 }, (_, index) => [`f${index}`, { type: "string" }]),
  );
  const { frame } = await lake.register("wide-value", { properties }, "JSON");
  const [sparse, large] = await lake.store(
    ["x", "x".repeat(500_000)].map((text) => ({ value: frame(`{"f7":"${text}"}`) })),
  );
  await lake.write("wide", Array(5_000).fill(sparse));
  const groups = "select num_row_groups from parquet_file_metadata('~/wide/*') order by file_name";
  expect(await lake.query(groups)).toEqual([["1"]]);
  expect(await lake.write("wide", Array(170).fill(large))).toEqual([153, 17]);
  expect((await lake.query(groups)).flat()).toEqual(["1", "9", "1"]);
  expect(await lake.query("select count(f7) from '~/wide/*.parquet'")).toEqual([["5170"]]);
});
