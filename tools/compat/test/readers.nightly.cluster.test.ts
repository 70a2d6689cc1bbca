// Gives one export to four readers, which run the examples of the guide as they are written.
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { codecOf } from "@sordini/schemas/record-codecs";
import { writeFrame } from "@sordini/schemas/wire";
import { startCluster } from "@sordini/testing";
import { MissingRuntimeError, run } from "@sordini/toolkit/install";
import { installPythonPackage } from "@sordini/toolkit/installers";
import { afterAll, beforeAll, expect, test, vi } from "vitest";

const repository = join(import.meta.dirname, "../../..");
const requirements = [
  "duckdb==2.0.1",
  "polars==2.2.0",
  "pyarrow==27.0.0",
  "pyspark==4.3.0",
  "pandas==3.1.2",
];
const directory = mkdtempSync(join(tmpdir(), "sordini-readers-"));

const logical = (type: string, logicalType: string) => ({ type, logicalType });
const decimal = (precision: number) => ({ ...logical("bytes", "decimal"), precision, scale: 2 });
const record = (name: string, fields: Record<string, unknown>, ...more: object[]) => ({
  type: "record",
  name,
  fields: [...Object.entries(fields).map(([field, type]) => ({ name: field, type })), ...more],
});
const numeric = record("io.debezium.data.VariableScaleDecimal", { scale: "int", value: "bytes" });

/** For each field: its Avro type, the JSON that is produced, and what a reader must find. */
const types: Record<string, [unknown, unknown, unknown?]> = {
  paid: ["boolean", true],
  price: ["float", 19.99],
  ratio: ["double", 0.1],
  name: [["null", "string"], "Zürich"],
  absent: [["null", "string"], null],
  nothing: ["null", null],
  status: [{ type: "enum", name: "Status", symbols: ["NEW"] }, "NEW"],
  raw: ["bytes", "\u00ff", "0xff"],
  pair: [{ type: "fixed", name: "Pair", size: 2 }, "ab", "0x6162"],
  id: [logical("string", "uuid"), "123e4567-e89b-12d3-a456-426614174000"],
  fare: [decimal(9), 1.25, "1.25"],
  large: [decimal(38), -1e20, "-100000000000000000000.00"],
  huge: [decimal(50), 2.5, "2.50"],
  numeric: [numeric, { scale: 2, value: "{" }, "1.23"],
  day: [logical("int", "date"), "1500-02-28"],
  clock: [logical("int", "time-millis"), "23:59:59.999", "23:59:59.999000"],
  millis: [
    logical("long", "timestamp-millis"),
    "1969-12-31T23:59:59Z",
    "1969-12-31T23:59:59+00:00",
  ],
  nanos: [
    logical("long", "timestamp-nanos"),
    "2026-01-05T08:15:00.123456Z",
    "2026-01-05T08:15:00.123456+00:00",
  ],
  local: [logical("long", "local-timestamp-micros"), "2026-01-05T08:15:00.123456"],
  local_nanos: [logical("long", "local-timestamp-nanos"), "2026-01-05T08:15:00.123456"],
  either: [["long", "string"], "one", '"one"'],
  tags: [{ type: "array", items: ["null", "string"] }, ["a", null]],
  counts: [{ type: "map", values: "long" }, { a: 1 }, [["a", 1]]],
};
const column = (index: number) =>
  Object.fromEntries(
    Object.entries(types).map(([name, each]) => [name, each[Math.min(index, each.length - 1)]]),
  );

const stops = (fields: Record<string, unknown>) => ({
  type: "array",
  items: record("Stop", fields),
});
const first = record("Ride", {
  ...column(0),
  amount: "long",
  weight: "int",
  record_date: "string",
  stops: stops({ x: "int" }),
  car: record("Car", { seats: "int" }),
});
const second = record(
  "Ride",
  {
    ...column(0),
    weight: "double",
    record_date: "string",
    stops: stops({ x: "int", y: "int" }),
    car: record("Car", { doors: "int", seats: "int" }),
  },
  { name: "total", type: "long", aliases: ["amount"] },
  { name: "tip", type: "long", default: 1 },
);
const common = { ...column(1), record_date: "mine" };
const oldRide = { ...common, amount: 5, weight: 2, stops: [{ x: 1 }], car: { seats: 4 } };
const newRide = {
  ...common,
  total: 7,
  tip: 3,
  weight: 2.5,
  stops: [{ x: 1, y: 2 }],
  car: { doors: 3, seats: 4 },
};

/** Exports twice, with a new schema and a backfill in between. */
async function exportRides(): Promise<void> {
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await using producer = client.producer();
  const registry = client.schemaRegistry();
  const config = { "message.timestamp.after.max.ms": `${Number.MAX_SAFE_INTEGER}` };
  await client.admin().createTopics([{ name: "taxi-rides", partitions: 2, config }]);
  await registry.setCompatibility(null, "NONE");
  const encode = async (subject: string, schema: object, value: object) => {
    const version = await registry.register(subject, { schema: JSON.stringify(schema) });
    const codec = await codecOf(version, registry);
    return writeFrame(version.id, codec.fromJson(JSON.stringify(value)));
  };
  const send = (count: number, day: string | null, fields: object) => {
    // A producer that sends microseconds gives its record a year after 9999.
    const timestampMs = day === null ? 1.7e15 : Date.parse(`${day}T23:59:59.999Z`);
    const ride = (_: unknown, index: number) => ({
      value: null,
      partition: index % 2,
      timestampMs,
      ...fields,
    });
    return producer.sendMany("taxi-rides", Array.from({ length: count }, ride));
  };
  const cli = join(repository, "packages/cli/bin/sordini.js");
  const flags = ["--to", join(directory, "lake"), "--format", "parquet", "--exit-at-end"];
  const exportAll = () =>
    run(process.execPath, [cli, "export", "taxi-rides", ...flags, "-b", cluster.bootstrap]);

  const old = { value: await encode("taxi-rides-value", first, oldRide) };
  await send(100, "2026-01-05", old);
  await send(200, "2026-01-06", old);
  await exportAll();
  const key = await encode("taxi-rides-key", record("Key", { id: "long" }), { id: 17 });
  const recent = {
    key,
    value: await encode("taxi-rides-value", second, newRide),
    headers: { trace: "t" },
  };
  await send(30, "2026-01-07", recent);
  await send(10, "2026-01-05", recent);
  await send(4, "2019-03-01", old);
  await send(1, null, recent);
  await send(1, "2026-01-05", { key: "gone" });
  await send(1, "2026-01-08", { value: '{"plain":true}' });
  await send(1, "2026-01-08", {
    value: await encode("com.example.Refund", record("Refund", { id: "long" }), { id: 9 }),
  });
  await exportAll();
}

beforeAll(exportRides);
afterAll(() => rmSync(directory, { recursive: true }));

function exampleOf(reader: string): string {
  const guide = readFileSync(join(repository, "docs/files/query.md"), "utf8");
  const section = guide.split("\n## ").find((text) => text.startsWith(reader)) ?? "";
  return /```python.*\n([^`]+)```/.exec(section)?.[1] ?? "";
}

async function pythonFor(reader: string): Promise<string | MissingRuntimeError> {
  try {
    if (reader === "Spark") await run("java", ["-version"]);
    const version = requirements.join("-").replaceAll("==", "");
    return await installPythonPackage({ name: "readers", version, requirements });
  } catch (error) {
    if (error instanceof MissingRuntimeError) return error;
    throw error;
  }
}

test.for(["DuckDB", "pyarrow", "Polars", "Spark"])(
  "%s reads an export",
  async (reader, { skip }) => {
    const python = await pythonFor(reader);
    if (typeof python !== "string") return skip(`SKIPPED, because ${python.message}`);
    vi.stubEnv("SPARK_LOCAL_IP", "127.0.0.1");
    vi.stubEnv(
      "PYSPARK_SUBMIT_ARGS",
      "--master local[1] --conf spark.ui.enabled=false pyspark-shell",
    );
    const copy = join(directory, reader);
    cpSync(join(directory, "lake"), join(copy, "lake"), { recursive: true });
    const adapter = join(import.meta.dirname, "../adapters/parquet_readers.py");
    const summed = ["amount", "total", "tip", "weight", "weight__double", "fare"];
    const output = await run(python, [adapter, reader, ...summed], {
      directory: copy,
      input: exampleOf(reader),
    });
    const { totals, oneDay, corruptTotals, rows } = JSON.parse(
      output.trim().split("\n").at(-1) ?? "",
    );

    // The first export has 300 old rides. The second has 41 new, 4 old and 3 other records.
    expect(totals).toEqual([
      348,
      304 * 5 + 41 * 7,
      4 * 5 + 41 * 7,
      4 + 41 * 3,
      304 * 2,
      4 * 2 + 41 * 2.5,
      "431.25",
    ]);
    expect(oneDay).toEqual([111, 100 * 5 + 10 * 7, 10 * 7, 10 * 3, 100 * 2, 10 * 2.5, "137.50"]);
    expect(corruptTotals).toMatch(/^failed/);

    const on = (day: string | null) =>
      rows.filter((row: { record_date: unknown }) => row.record_date === day);
    expect(on(null)).toMatchObject([
      {
        ...column(2),
        field_record_date: "mine",
        stops: [{ x: 1, y: 2 }],
        car: { doors: 3, seats: 4 },
        _kafka_partition: 0,
        _timestamp: null,
        _key_fields: { id: 17 },
        _headers: [{ name: "trace", value: "t" }],
        _error: "timestamp: 1700000000000000 is out of range",
      },
    ]);
    expect(on("2026-01-06")[0]).toMatchObject({
      stops: [{ x: 1, y: null }],
      car: { doors: null, seats: 4 },
    });
    expect(on("2019-03-01")).toMatchObject(
      Array.from({ length: 4 }, () => ({ _timestamp: "2019-03-01T23:59:59.999000+00:00" })),
    );
    expect(on("2026-01-08")).toMatchObject([
      { _value: '{"plain":true}' },
      { _value__com_example_Refund: { id: 9 } },
    ]);
  },
);
