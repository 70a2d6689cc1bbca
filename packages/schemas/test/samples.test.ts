import type { SchemaType } from "@sordini/model/schemas";
import { expect, test } from "vitest";
import { z } from "zod";
import { loadFormat } from "../src/load-format.ts";

/** Returns the sample after it has been encoded and decoded. */
async function sampleOf(schemaType: SchemaType, source: unknown): Promise<unknown> {
  const schema = typeof source === "string" ? source : JSON.stringify(source);
  const codec = (await loadFormat(schemaType)).codec({ schemaType, schema, dependencies: [] });
  return JSON.parse(codec.toJson(codec.fromJson(codec.sample({ nowMs: 86_400_000 }))));
}

test("an Avro sample covers logical and recursive types", async () => {
  const types = {
    at: { type: "long", logicalType: "timestamp-millis" },
    day: { type: "int", logicalType: "date" },
    time: { type: "long", logicalType: "time-micros" },
    price: { type: "bytes", logicalType: "decimal", precision: 2, scale: 2 },
    id: { type: "fixed", name: "Id", size: 16, logicalType: "uuid" },
    state: ["null", { type: "enum", name: "State", symbols: ["NEW"] }],
    next: ["Node", "null"],
    children: { type: "array", items: "Node" },
    byName: { type: "map", values: "Node" },
  };
  const fields = Object.entries(types).map(([name, type]) => ({ name, type }));
  const sample = await sampleOf("AVRO", { type: "record", name: "Node", fields });
  expect(sample).toMatchObject({ day: "1970-01-02", next: null, children: [] });
});

test("a Protobuf sample covers oneofs, maps and well-known types", async () => {
  const imports = ["timestamp", "duration", "struct", "any", "wrappers"].map(
    (name) => `import "google/protobuf/${name}.proto";`,
  );
  const known = ["Timestamp", "Duration", "Value", "Struct", "Any", "Int64Value"].map(
    (name, n) => `google.protobuf.${name} f${n} = ${10 + n};`,
  );
  const schema = `syntax = "proto3"; ${imports.join("")} message Node { ${known.join("")}
    enum State { NEW = 0; } oneof kind { int64 id = 1; string name = 2; }
    map<bool, State> states = 3; repeated Node children = 4; Node next = 5; bytes data = 6; }`;
  expect(await sampleOf("PROTOBUF", schema)).toMatchObject({ id: "1", f0: "1970-01-02T00:00:00Z" });
});

test("a JSON Schema sample passes the Zod schema that it came from", async () => {
  const node = z.object({
    formats: z.tuple([z.uuid(), z.email(), z.url(), z.iso.datetime(), z.iso.date(), z.ulid()]),
    sku: z.string().regex(/^(?:SKU|ID)-[A-Z]{2}\d{3,5}(-x)?$/),
    digits: z.string().regex(/^\d+$/).min(8),
    currency: z.string().length(3),
    numbers: z.tuple([z.int().gt(10).multipleOf(5), z.number().gt(0).lt(1), z.int().negative()]),
    event: z.discriminatedUnion("kind", [
      z.object({ kind: z.literal("a") }),
      z.object({ kind: z.literal("b") }),
    ]),
    tags: z.array(z.enum(["x", "y"]).nullable()).min(2),
    byName: z.record(z.string(), z.number()),
    get children() {
      return z.array(node);
    },
  });
  expect(node.safeParse(await sampleOf("JSON", z.toJSONSchema(node))).error).toBeUndefined();
});
