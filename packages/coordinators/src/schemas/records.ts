import { unreachable, utf8Decode, utf8Encode } from "@sordini/base";
import {
  type CompatibilityLevel,
  compatibilityLevels,
  type RegistryMode,
  registryModes,
  type Schema,
  type SchemaReference,
  schemaTypes,
  type SubjectOptions,
  type SubjectVersion,
} from "@sordini/model/schemas";
import { asObject, mergeMetadata, readOptions } from "./metadata.ts";
import { isInContext, isPositiveInt32 } from "./validate.ts";

// The records of `_schemas` are JSON, in the format that Confluent's registry and Karapace use.

export type RegistryRecord = Entry & {
  /** True if the record lacks the header with which this registry marks its own records. */
  readonly isForeign?: boolean;
  /**
   * The text of the key, if it is not `keyOf(record)`. Registries order the fields of a key
   * differently, and compaction compares bytes, so each spelling needs its own tombstone.
   */
  readonly spelling?: string;
};

/** A null value is a tombstone. */
export type Entry =
  | ({ readonly kind: "schema"; readonly value: SchemaValue | null } & SubjectVersion)
  /** Soft-deletes the subject's existing versions up to `value`. */
  | { readonly kind: "deleteSubject"; readonly subject: string; readonly value: number | null }
  | Setting<"compatibility", ConfigValue>
  | Setting<"mode", RegistryMode>
  /** The highest id ever used. It outlives the schema that had the id. */
  | { readonly kind: "maxId"; readonly value: number | null }
  /** Anything that does not change the registry's contents, including malformed keys. */
  | { readonly kind: "unknown"; readonly value: null };

interface Setting<Kind, Value> {
  readonly kind: Kind;
  /** Null for the global setting. */
  readonly subject: string | null;
  readonly value: Value | null;
}

/** The value of a CONFIG record. It has at least one field. */
export interface ConfigValue extends SubjectOptions {
  readonly compatibilityLevel?: CompatibilityLevel;
}

export interface SchemaValue extends Schema {
  readonly id: number;
  /** Older registries store no guid. */
  readonly guid: string | undefined;
  readonly deleted: boolean;
}

interface EncodedRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

type Json = Readonly<Record<string, unknown>>;

const ownHeader = { key: "sordini.registry", value: "1" };

/** The highest id is stored under a NOOP key, because other registries ignore those. */
const maxIdSubject = "sordini.max.id";

const unknownEntry: Entry = { kind: "unknown", value: null };

/** Stands for a record without a key, or for a batch that cannot be decompressed. */
export const unreadableRecord: RegistryRecord = { ...unknownEntry, isForeign: true };

/** Returns the key as Confluent's registry spells it. */
export function keyOf(entry: Entry): string {
  const json = (keytype: string, subject: string | null) =>
    JSON.stringify({ keytype, subject, magic: 0 });
  switch (entry.kind) {
    case "schema": {
      const { subject, version } = entry;
      return JSON.stringify({ keytype: "SCHEMA", subject, version, magic: 1 });
    }
    case "deleteSubject":
      return json("DELETE_SUBJECT", entry.subject);
    case "compatibility":
      return json("CONFIG", entry.subject);
    case "mode":
      return json("MODE", entry.subject);
    case "maxId":
      return json("NOOP", maxIdSubject);
    case "unknown":
      return json("NOOP", null);
    default:
      return unreachable(entry);
  }
}

export function encodeRecord(record: RegistryRecord) {
  return {
    key: utf8Encode(record.spelling ?? keyOf(record)),
    value: record.value === null ? null : utf8Encode(JSON.stringify(jsonOf(record))),
    headers: [ownHeader],
  };
}

function jsonOf(entry: Entry): Json {
  switch (entry.kind) {
    case "schema": {
      const { subject, version } = entry;
      const { id, guid, schemaType, references, metadata, schema, deleted } =
        entry.value as SchemaValue;
      return {
        subject,
        version,
        id,
        guid,
        ...(schemaType !== "AVRO" && { schemaType }),
        ...(references.length > 0 && { references }),
        metadata,
        schema,
        deleted,
      };
    }
    case "deleteSubject":
      return { subject: entry.subject, version: entry.value };
    case "compatibility":
      return { ...entry.value };
    case "mode":
      return { mode: entry.value };
    case "maxId":
      return { maxId: entry.value };
    case "unknown":
      return {};
    default:
      return unreachable(entry);
  }
}

/**
 * Decodes any record, because every client that may write to `_schemas` can store one. A malformed
 * value counts as a tombstone, since compaction will remove the earlier values of its key.
 */
export function decodeRecord(
  { key, value }: EncodedRecord,
  source: { readHeaders(): readonly { readonly key: string }[] },
): RegistryRecord {
  const keyText = utf8Decode(key);
  const entry = entryOf(parseObject(keyText), value === null ? {} : parseObject(utf8Decode(value)));
  const isOwn = source.readHeaders().some((header) => header.key === ownHeader.key);
  return {
    ...entry,
    ...(!isOwn && { isForeign: true }),
    ...(entry.kind !== "unknown" && keyText !== keyOf(entry) && { spelling: keyText }),
  };
}

function entryOf({ keytype, subject = null, version }: Json, value: Json): Entry {
  if (subject !== null && (typeof subject !== "string" || isInContext(subject))) {
    return unknownEntry;
  }
  if (keytype === "CONFIG") {
    return { kind: "compatibility", subject, value: configValueOf(value) };
  }
  if (keytype === "MODE") {
    const name = value["mode"] === "READONLY_OVERRIDE" ? "READONLY" : value["mode"];
    return { kind: "mode", subject, value: registryModes.find((each) => each === name) ?? null };
  }
  if (subject === null) return unknownEntry;
  if (keytype === "SCHEMA" && isPositiveInt32(version)) {
    return { kind: "schema", subject, version, value: schemaValueOf(value) };
  }
  if (keytype === "DELETE_SUBJECT") {
    return { kind: "deleteSubject", subject, value: nonNegativeInt32Of(value["version"]) };
  }
  if (keytype === "NOOP" && subject === maxIdSubject) {
    return { kind: "maxId", value: nonNegativeInt32Of(value["maxId"]) };
  }
  return unknownEntry;
}

/** Returns the valid fields of a CONFIG record's value, or null if it has none. */
export function configValueOf(value: Json): ConfigValue | null {
  const level = compatibilityLevels.find((each) => each === value["compatibilityLevel"]);
  const config = { ...readOptions(value), ...(level && { compatibilityLevel: level }) };
  return Object.keys(config).length === 0 ? null : config;
}

function schemaValueOf(value: Json): SchemaValue | null {
  const { id, guid, schema, deleted } = value;
  const schemaType = schemaTypes.find((each) => each === (value["schemaType"] ?? "AVRO"));
  const references = value["references"] ?? [];
  if (!isPositiveInt32(id) || typeof schema !== "string" || schemaType === undefined) return null;
  if (!Array.isArray(references) || !references.every(isReference)) return null;
  const metadata = mergeMetadata(value["metadata"]);
  return {
    id,
    guid: typeof guid === "string" ? guid.toLowerCase() : undefined,
    schemaType,
    schema,
    references: references.map(({ name, subject, version }) => ({ name, subject, version })),
    ...(metadata && { metadata }),
    deleted: deleted === true,
  };
}

function isReference(value: unknown): value is SchemaReference {
  const { name, subject, version } = asObject(value);
  return typeof name === "string" && typeof subject === "string" && Number.isInteger(version);
}

function nonNegativeInt32Of(value: unknown): number | null {
  return value === 0 || isPositiveInt32(value) ? value : null;
}

/** Returns an object without fields for any text that is not a JSON object. */
function parseObject(text: string): Json {
  try {
    return asObject(JSON.parse(text));
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}
