import type { ResolvedSchema, SchemaType } from "@sordini/model/schemas";

/** Builds a schema from a JSON value, and its dependencies from their names and JSON values. */
export function resolved(
  schemaType: SchemaType,
  schema: unknown,
  dependencies: Readonly<Record<string, unknown>> = {},
): ResolvedSchema {
  return {
    schemaType,
    schema: JSON.stringify(schema),
    dependencies: Object.entries(dependencies).map(([name, value]) => ({
      name,
      schema: JSON.stringify(value),
    })),
  };
}

/** Builds an Avro record from the types of its fields. */
export function record(name: string, fields: Readonly<Record<string, unknown>>, rest: object = {}) {
  const list = Object.entries(fields).map(([name, type]) => ({ name, type }));
  return { type: "record", name, fields: list, ...rest };
}
