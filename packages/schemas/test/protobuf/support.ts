import type { ResolvedSchema } from "@sordini/model/schemas";

/** Returns a schema whose references are the entries of `imports`. */
export function schemaOf(schema: string, imports: Record<string, string> = {}): ResolvedSchema {
  const dependencies = Object.entries(imports).map(([name, text]) => ({ name, schema: text }));
  return { schemaType: "PROTOBUF", schema, dependencies };
}

export function proto3(body: string, imports?: Record<string, string>): ResolvedSchema {
  return schemaOf(`syntax = "proto3"; ${body}`, imports);
}
