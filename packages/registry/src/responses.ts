import type { RegisteredSchema, SchemaVersion } from "@sordini/client";

/** Returns a schema in Confluent's form, which omits an empty list of references. */
export function schemaJson(found: RegisteredSchema): object {
  const { id, guid, schemaType, references, metadata, schema } = found;
  return { id, guid, schemaType, ...(references.length > 0 && { references }), metadata, schema };
}

export function versionJson(found: SchemaVersion): object {
  const { subject, version, deleted } = found;
  return { subject, version, ...schemaJson(found), deleted };
}
