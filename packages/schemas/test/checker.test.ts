import { afterAll, expect, onTestFinished, test } from "vitest";
import { WorkerSchemaChecker } from "../src/index.ts";
import { resolved } from "./schemas.ts";

const checker = new WorkerSchemaChecker({ deadlineMs: 60_000 });
afterAll(() => checker.close());

test("schemas are parsed and compared in the worker", async () => {
  expect(await checker.parse(resolved("AVRO", { type: "int" }))).toEqual({
    canonical: '{"type":"int"}',
    normalized: '"int"',
  });
  const pair = { reader: resolved("JSON", { type: "string" }), writer: resolved("JSON", {}) };
  expect(await checker.compare(pair)).toHaveLength(1);
  expect(await checker.compare({ ...pair, writer: resolved("AVRO", "string") })).toEqual([
    { path: "", message: "The reader is JSON, but the writer is AVRO" },
  ]);
});

test.each(["AVRO", "JSON"] as const)("hostile %s text gets a clear error", async (schemaType) => {
  const parse = (schema: string) => checker.parse({ schemaType, schema, dependencies: [] });
  expect(await parse("{")).toMatchObject({ error: "INVALID_SCHEMA" });
  expect(await parse(" ".repeat(2 << 20))).toMatchObject({ error: "SCHEMA_TOO_LARGE" });
  expect(await parse("[".repeat(500_000))).toEqual({
    error: "INVALID_SCHEMA",
    message: expect.stringContaining("nested more than 200 levels deep"),
  });
});

test("a schema is refused if its canonical text is too long", async () => {
  // Each control character is printed as an escape of four characters.
  const schema = `option java_package = "${"\u0001".repeat(300_000)}";`;
  expect(await checker.parse({ schemaType: "PROTOBUF", schema, dependencies: [] })).toEqual({
    error: "INVALID_SCHEMA",
    message: expect.stringContaining("canonical form"),
  });
});

test("normalizing does not repeat a namespace for each alias", async () => {
  const aliases = Array.from({ length: 2_000 }, () => "int");
  const schema = { type: "fixed", name: "F", namespace: "n".repeat(1_000), size: 1, aliases };
  expect(await checker.parse(resolved("AVRO", schema))).toHaveProperty("normalized");
});

test("a comparison with millions of cases is ended by the deadline", async () => {
  const hasty = new WorkerSchemaChecker({ deadlineMs: 50 });
  onTestFinished(() => hasty.close());
  // Each of the writer's alternatives is compared with each of the reader's.
  const unionOf = (prefix: string) => {
    const alternative = (_: unknown, index: number) => ({
      type: "string",
      pattern: prefix + index,
    });
    return resolved("JSON", { oneOf: Array.from({ length: 1_500 }, alternative) });
  };
  const [writer, reader] = [unionOf("a"), unionOf("b")];
  expect(await hasty.compare({ writer, reader, strictness: "strict" })).toEqual({
    error: "INVALID_SCHEMA",
    message: "The schema is too complex to check. The work took longer than 50 ms",
  });
});
