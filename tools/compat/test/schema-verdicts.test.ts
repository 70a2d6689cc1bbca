import { expect, test } from "vitest";
import { loadFormat, SchemaError } from "@sordini/schemas";
import { type VerdictRow, verdictRows } from "../src/schemas/verdict-table.ts";

test.each(verdictRows.map((row) => [row.text, row] as const))("%s", async (_, row) => {
  expect(await verdictOn(row)).toBe(row.sordini);
  if (row.sordini === "invalid") return;
  // The text that the registry stores is stable, can be decoded with, and can have a next version.
  const format = await loadFormat(row.schema.schemaType);
  const stored = { ...row.schema, schema: format.parse(row.schema).canonical };
  expect(format.parse(stored, { strictness: "lenient" }).canonical).toBe(stored.schema);
  expect(format.compare({ reader: row.schema, writer: stored })).toEqual([]);
  expect(format.codec(stored)).toBeDefined();
});

async function verdictOn({ schema, previous }: VerdictRow): Promise<string> {
  const format = await loadFormat(schema.schemaType);
  try {
    format.parse(schema);
  } catch (error) {
    if (error instanceof SchemaError) return "invalid";
    throw error;
  }
  if (previous === undefined) return "valid";
  const problems = format.compare({ reader: schema, writer: previous });
  return problems.length === 0 ? "compatible" : "incompatible";
}
