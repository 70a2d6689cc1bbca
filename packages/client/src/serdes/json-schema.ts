// The entry "@sordini/client/json-schema".
import { SchemaError } from "@sordini/schemas/format";
import { jsonFormat, jsonValidator } from "@sordini/schemas/json";
import { plainSpelling } from "@sordini/schemas/spelling";
import { invalid } from "../options/options.ts";
import type { ParsedJson, Serde } from "../types/serde.ts";
import type { StandardSchema } from "../types/standard-schema.ts";
import { survey } from "./json-comparison.ts";
import { isRecord, jsonTextOf, parseExactJson } from "./json-text.ts";
import { localSchema, parseLocal } from "./local-schema.ts";
import { refuseMisspelled } from "./misspelled-fields.ts";
import { checkRegistryOptions, type ReferencedSchema, type RegistryOptions } from "./options.ts";
import { type RegisteredFormat, registeredSerde } from "./registered.ts";
import { json, string } from "./serializers.ts";
import { standardJson } from "./standard-json.ts";
import { declaredPart, describeZod, isZod } from "./zod.ts";

export type { ReferencedSchema, RegistryOptions };

/** A Standard Schema that can describe itself as JSON Schema, such as one from Zod 4 or ArkType. */
export type StandardJsonSchema<Input = unknown, Output = Input> = StandardSchema<Input, Output> & {
  readonly "~standard": {
    readonly jsonSchema: {
      readonly input: (options: {
        readonly target: "draft-07";
        readonly libraryOptions?: Record<string, unknown>;
      }) => object;
    };
  };
};

type TypesOf<S extends StandardSchema> = NonNullable<S["~standard"]["types"]>;

/** A JSON Schema in draft 4, 6, 7, 2019-09 or 2020-12, as an object or as text. */
export type JsonSchema = string | object;

/** Options for `jsonSchema` with a plain JSON Schema. */
export interface JsonSchemaOptions extends RegistryOptions {
  /** The schemas that `$ref` refers to. Nothing is ever fetched from a URL. */
  readonly references?: readonly ReferencedSchema<JsonSchema>[] | undefined;
}

/**
 * Returns a serde for JSON in Confluent's wire format. It validates and transforms values like the
 * `json(schema)` of "@sordini/client", and registers the JSON Schema of the schema's input. Throws
 * INVALID_CONFIG if JSON Schema cannot describe that input. A `z.object` is registered as closed,
 * and only its declared properties are written, so that a later version can add optional ones.
 *
 * @example const payments = { name: "payments", value: jsonSchema(Payment) } as const;
 */
export function jsonSchema<S extends StandardJsonSchema>(
  schema: S,
  options?: RegistryOptions,
): Serde<TypesOf<S>["input"], TypesOf<S>["output"]>;
/**
 * Returns a serde for JSON in Confluent's wire format, which validates sent and received values
 * with a JSON Schema. Large integers are bigints, as with `json()`, and are validated as the
 * nearest number. Undeclared properties are stored, but one that differs from a missing property
 * only in case, `_` or `-` is refused. Throws INVALID_CONFIG if the schema is invalid.
 */
export function jsonSchema<Value = unknown>(
  schema: JsonSchema,
  options?: JsonSchemaOptions,
): Serde<Value, ParsedJson<Value>>;
export function jsonSchema(
  schema: StandardJsonSchema | JsonSchema,
  options: JsonSchemaOptions = {},
): Serde<unknown> {
  checkRegistryOptions(options, ["references"]);
  const isStandard = isStandardSchema(schema);
  const described = isStandard ? withoutDefaults(describe(schema)) : schema;
  const local = localSchema("JSON", described, options.references);
  const serde = isStandard
    ? standardPayload(schema)
    : validatedJson(
        parseLocal(local, (own) => jsonValidator(own, "default")),
        local.schema,
      );
  const format: RegisteredFormat<unknown> = {
    compare: (pair) => jsonFormat.compare(pair),
    findReadFailures(pair) {
      const isLenient = isStandard && ignoresUnknownProperties(schema);
      return jsonFormat.compare({ ...pair, strictness: isLenient ? "lenient" : "default" });
    },
    local,
    readerOf(_writer, { isLossless }) {
      return (payload) => (isLossless ? readComplete(serde, payload) : serde.deserialize(payload));
    },
    converterTo(latest) {
      const validate = jsonValidator(latest);
      return (payload) => {
        validate(JSON.parse(string.deserialize(payload)));
        return payload;
      };
    },
  };
  return registeredSerde(serde, format, options);
}

/** Throws if the schema removes or changes a part of the payload. It may add defaults. */
function readComplete(serde: Serde<unknown>, payload: Uint8Array): unknown {
  const value = serde.deserialize(payload);
  const written: unknown = JSON.parse(string.deserialize(payload));
  const text = serde.serializeStored?.(value) ?? serde.serialize(value);
  if (contains(JSON.parse(text as string), written)) return value;
  throw new SchemaError(
    "The JSON schema lacks or changes a property, so different values could become equal. " +
      "Declare every property as it is written.",
  );
}

function contains(whole: unknown, part: unknown): boolean {
  if (typeof part !== "object" || part === null) return whole === part;
  const fields = Object(whole) as Record<string, unknown>;
  return Object.entries(part).every(([name, each]) => contains(fields[name], each));
}

function isStandardSchema(schema: unknown): schema is StandardJsonSchema {
  // ArkType's schemas are functions.
  return "~standard" in Object(schema);
}

/** Zod's own description closes only a `z.strictObject`, unlike the one that is registered. */
function ignoresUnknownProperties(schema: StandardJsonSchema): boolean {
  const options = { target: "draft-07", libraryOptions: { unrepresentable: "any" } } as const;
  const described = isZod(schema)
    ? schema["~standard"].jsonSchema.input(options)
    : describe(schema);
  return !JSON.stringify(described).includes('"additionalProperties":false');
}

function standardPayload(schema: StandardSchema): Serde<unknown> {
  return standardJson(schema, {
    fit: (value) => (isZod(schema) ? declaredPart(schema, value) : value),
    // A key's bytes include its schema id, so the remedy must keep the registered schema.
    keyAdvice: "pass the registered schema's text to jsonSchema, which then changes no key",
  });
}

/** Readers run the schema on the stored JSON, so that JSON matches the schema's input. */
function describe(schema: StandardJsonSchema): object {
  const standard = schema["~standard"];
  if (typeof standard.jsonSchema?.input !== "function") {
    throw invalid(
      `This ${standard.vendor} schema has no ~standard.jsonSchema. Pass a JSON Schema instead.`,
    );
  }
  try {
    const target = "draft-07";
    if (!isZod(schema)) return standard.jsonSchema.input({ target });
    return describeZod((libraryOptions) => standard.jsonSchema.input({ target, libraryOptions }));
  } catch (error) {
    throw invalid(`The schema cannot be converted to JSON Schema: ${(error as Error).message}`);
  }
}

/** The keywords whose values map names to schemas, and those whose values are data. */
const mapKeywords = ["properties", "patternProperties", "dependencies", "definitions", "$defs"];
const dataKeywords = ["const", "enum", "examples"];

/**
 * Removes the `default` keywords. A converter calls a function such as `Date.now` and writes the
 * result like a constant, so each process would register another version.
 */
function withoutDefaults(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(withoutDefaults);
  if (!isRecord(schema)) return schema;
  const { default: _, ...keywords } = schema;
  return mapValues(keywords, (value, keyword) => {
    if (mapKeywords.includes(keyword)) return mapValues(Object(value), withoutDefaults);
    return dataKeywords.includes(keyword) ? value : withoutDefaults(value);
  });
}

function mapValues(object: object, convert: (value: unknown, key: string) => unknown): object {
  return Object.fromEntries(Object.entries(object).map(([key, each]) => [key, convert(each, key)]));
}

/**
 * Validates the JSON that is stored, because it lacks the properties that are `undefined`. Its
 * undeclared properties stay, because JSON Schema allows them and readers get them.
 */
function validatedJson(validate: (value: unknown) => void, schemaText: string): Serde<unknown> {
  const serde = json();
  const declared = closedNamesIn(schemaText);
  const spellings = new Set(declared.values().map(plainSpelling));
  // Validating through proxies is slow, so only a value with a similar name pays for it.
  const isSimilar = (name: string) => !declared.has(name) && spellings.has(plainSpelling(name));
  return {
    serialize(value) {
      const text = serde.serialize(value) as string;
      const stored: unknown = JSON.parse(text);
      validate(stored);
      refuseMisspelled(value, survey(value, stored, isSimilar).fields, validate);
      return text;
    },
    deserialize: (bytes) => parseExactJson(jsonTextOf(bytes), validate),
  };
}

const openingKeywords = ["additionalProperties", "patternProperties", "unevaluatedProperties"];

/** Returns the names of the properties of those objects that do not ask for other properties. */
function closedNamesIn(schemaText: string): Set<string> {
  const names = new Set<string>();
  JSON.parse(schemaText, (_key, node: unknown) => {
    if (!isRecord(node) || openingKeywords.some((keyword) => node[keyword])) return node;
    for (const name of Object.keys(node.properties ?? {})) names.add(name);
    return node;
  });
  return names;
}
