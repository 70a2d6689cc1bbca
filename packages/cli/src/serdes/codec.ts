import type { SchemaRegistry } from "@sordini/client";
import type { Schema } from "@sordini/model/schemas";
import type { SchemaCodec } from "@sordini/schemas/format";
import { resolveSchema } from "@sordini/schemas/wire";

/** Fetches the schema's references, and loads the code for its format. */
export async function codecOf(
  schema: Schema,
  registry: SchemaRegistry,
  signal?: AbortSignal,
): Promise<SchemaCodec> {
  const resolved = await resolveSchema(schema, (subject, version) =>
    registry.getVersion(subject, version, { deleted: true, signal }),
  );
  const { loadFormat } = await import("@sordini/schemas/load-format");
  return (await loadFormat(schema.schemaType)).codec(resolved);
}
