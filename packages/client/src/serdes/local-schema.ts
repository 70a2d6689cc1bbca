import type { ResolvedSchema, SchemaType } from "@sordini/model/schemas";
import {
  explainingOverflow,
  isDeeperThan,
  nestingDepthMax,
  SchemaError,
} from "@sordini/schemas/format";
import { formatValue, invalid } from "../options/options.ts";
import type { ReferencedSchema } from "./options.ts";

/** The application's schema, as text, with the texts of the schemas that it refers to. */
export interface LocalSchema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly ReferencedSchema<string>[];
}

/** Accepts each schema as text, or as an object that is converted to JSON. */
export function localSchema(
  schemaType: SchemaType,
  schema: unknown,
  references: readonly ReferencedSchema<unknown>[] = [],
): LocalSchema {
  return { schemaType, schema: textOf(schema), references: withTexts(references) };
}

function withTexts(
  references: readonly ReferencedSchema<unknown>[],
  depth = 0,
): ReferencedSchema<string>[] {
  if (depth > nestingDepthMax) {
    throw invalid(`references are circular, or nested more than ${nestingDepthMax} levels deep`);
  }
  if (!Array.isArray(references) || references.some((each) => typeof each?.name !== "string")) {
    throw invalid(
      `references must be an array of { name, schema }, got ${formatValue(references)}`,
    );
  }
  return references.map((reference: ReferencedSchema<unknown>) => ({
    ...reference,
    schema: textOf(reference.schema),
    references: withTexts(reference.references ?? [], depth + 1),
  }));
}

function textOf(schema: unknown): string {
  // `readFileSync` keeps the byte order mark that some editors write.
  if (typeof schema === "string") return schema.replace(/^\uFEFF/, "");
  if (typeof schema !== "object" || schema === null) {
    throw invalid(`A schema must be an object or its text, got ${formatValue(schema)}`);
  }
  if (isDeeperThan(schema, nestingDepthMax + 1)) {
    throw invalid(`The schema is circular, or nested more than ${nestingDepthMax} levels deep`);
  }
  return JSON.stringify(schema);
}

/** Calls `parse` with the schema and its dependencies. Throws INVALID_CONFIG for a bad one. */
export function parseLocal<T>(local: LocalSchema, parse: (schema: ResolvedSchema) => T): T {
  const texts = new Map<string, string>();
  const collect = ({ name, schema, references = [] }: ReferencedSchema<string>): void => {
    if (texts.has(name)) return;
    references.forEach(collect);
    texts.set(name, schema);
  };
  local.references.forEach(collect);
  const dependencies = Array.from(texts, ([name, schema]) => ({ name, schema }));
  try {
    const { schemaType, schema } = local;
    return explainingOverflow(parse)({ schemaType, schema, dependencies });
  } catch (error) {
    throw error instanceof SchemaError ? invalid(error.message) : error;
  }
}
