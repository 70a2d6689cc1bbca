import {
  compatibilityLevels,
  registryModes,
  type Schema,
  schemaBytesMax,
  type SchemaMetadata,
  type SchemaReference,
  schemaTypes,
  type SubjectOptionChanges,
} from "@sordini/model/schemas";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import {
  checkArray,
  checkOptionNames,
  checkOptions,
  checkTypes,
  formatValue,
  invalid,
} from "../options/options.ts";
import type { NewSchema, RegistryCallOptions } from "../types/schema-registry.ts";

// Validates the arguments of calls to the schema registry.

const fieldTypes = {
  guid: is.string,
  prefix: is.string,
  context: is.string,
  normalize: is.boolean,
  deleted: is.boolean,
  permanent: is.boolean,
  latestOnly: is.boolean,
  defaultToGlobal: is.boolean,
  fetchMaxId: is.boolean,
  force: is.boolean,
  id: is.int32,
  offset: is.int32,
  limit: is.int32,
  mode: is.oneOf(registryModes),
} as const;

/** Throws if a field of an operation's request is invalid. */
export function checkRequest(request: object): void {
  checkTypes(request, fieldTypes);
  if ("version" in request) checkVersion(request.version);
  if ("subject" in request && request.subject !== null) requireString(request.subject, "subject");
}

/** Returns the options without `signal`. Throws for an option that is not in `known`. */
export function fieldsOf<Options extends RegistryCallOptions>(
  options: Options,
  known: readonly (keyof Options & string)[] = [],
): Omit<Options, "signal"> {
  checkOptionNames(options, { subject: "this registry call", known: [...known, "signal"] });
  checkTypes(options, { signal: is.signal });
  const { signal: _, ...fields } = options;
  return fields;
}

/** Applies the defaults. Other fields are ignored, so that a `SchemaVersion` is accepted too. */
export function toSchema(given: NewSchema): Schema {
  if (typeof given !== "object" || given === null) {
    const shape = "{ schemaType, schema, references }";
    throw invalid(`Expected an object ${shape} for a schema, got ${formatValue(given)}`);
  }
  const { schemaType = "AVRO", schema, references = [], metadata } = given;
  checkTypes({ schemaType }, { schemaType: is.oneOf(schemaTypes) });
  const bytes = Buffer.byteLength(requireString(schema, "schema"));
  if (bytes > schemaBytesMax) {
    const message = `The schema has ${bytes} bytes, but at most ${schemaBytesMax} are allowed`;
    throw new SordiniError("SCHEMA_TOO_LARGE", message);
  }
  checkArray(references, "references");
  for (const reference of references) checkReference(reference);
  if (metadata === undefined) return { schemaType, schema, references };
  checkMetadata(metadata);
  return { schemaType, schema, references, metadata };
}

const configTypes = {
  level: is.oneOf(compatibilityLevels),
  normalize: is.boolean,
  validateNewSchemas: is.boolean,
  validateFields: is.boolean,
  validateRules: is.boolean,
  compatibilityPolicy: is.oneOf(["STRICT", "LENIENT"]),
  compatibilityGroup: is.string,
} as const;

/** Throws for an unknown option or a value of the wrong type, which the registry would ignore. */
export function checkConfig(changes: SubjectOptionChanges): void {
  const known = [...Object.keys(configTypes), "defaultMetadata", "overrideMetadata"];
  checkOptionNames(changes, { subject: "updateConfig", known });
  const given = Object.entries(changes).filter(([, value]) => value !== null);
  checkTypes(Object.fromEntries(given), configTypes);
  checkMetadata(changes.defaultMetadata ?? {});
  checkMetadata(changes.overrideMetadata ?? {});
}

function checkMetadata(metadata: SchemaMetadata): void {
  checkOptionNames(metadata, { subject: "metadata", known: ["tags", "properties", "sensitive"] });
  const { tags = {}, properties = {}, sensitive = [] } = metadata;
  for (const list of [...Object.values(tags), Object.values(properties), sensitive]) {
    checkArray(list, "A list of names in metadata");
    for (const value of list) requireString(value, "A value in metadata");
  }
}

/** Throws unless each value is absent or at least its minimum. */
export function checkMinimums(values: object, minimums: Readonly<Record<string, number>>): void {
  for (const [name, minimum] of Object.entries(minimums)) {
    const value: unknown = Reflect.get(values, name);
    if (typeof value === "number" && value < minimum) {
      throw invalid(`${name} must be at least ${minimum}, got ${value}`);
    }
  }
}

function checkReference(reference: SchemaReference): void {
  checkOptions(reference, {
    subject: "a reference",
    fields: { name: is.string, subject: is.string, version: is.int32 },
    required: ["name", "subject", "version"],
  });
}

function checkVersion(version: unknown): void {
  if (version === undefined || version === "latest") return;
  if (typeof version === "number" && version === (version | 0) && version > 0) return;
  const message = `version must be a positive integer or "latest", got ${formatValue(version)}`;
  throw new SordiniError("INVALID_SCHEMA_VERSION", message);
}

function requireString(value: unknown, name: string): string {
  checkTypes({ [name]: value ?? null }, { [name]: is.string });
  return value as string;
}
