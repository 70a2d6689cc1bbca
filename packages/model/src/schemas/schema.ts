import type { Failure } from "@sordini/base";
import type { SchemaMetadata } from "./config.ts";

export const schemaTypes = ["AVRO", "JSON", "PROTOBUF"] as const;
export type SchemaType = (typeof schemaTypes)[number];

/**
 * The rules for a subject's next version. With BACKWARD, it must be able to read data that was
 * written with the latest version. FORWARD is the reverse, and FULL is both. A transitive level
 * applies the rule to every version instead of only the latest.
 */
export const compatibilityLevels = [
  "NONE",
  "BACKWARD",
  "BACKWARD_TRANSITIVE",
  "FORWARD",
  "FORWARD_TRANSITIVE",
  "FULL",
  "FULL_TRANSITIVE",
] as const;
export type CompatibilityLevel = (typeof compatibilityLevels)[number];

/** In IMPORT mode, a client chooses ids and versions, and compatibility is not checked. */
export const registryModes = ["READWRITE", "READONLY", "IMPORT"] as const;
export type RegistryMode = (typeof registryModes)[number];

/** The topic that stores the registry. Confluent's registry and Karapace use the same name. */
export const schemasTopic = "_schemas";

/** The maximum size of one schema's text, in UTF-8 bytes. */
export const schemaBytesMax = 1024 * 1024;

export interface SubjectVersion {
  readonly subject: string;
  readonly version: number;
}

export interface SchemaReference extends SubjectVersion {
  /** The name that the schema's text uses: an Avro type, a `$ref` or the path of an import. */
  readonly name: string;
}

export interface Schema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly SchemaReference[];
  readonly metadata?: SchemaMetadata | undefined;
}

export interface RegisteredSchema extends Schema {
  /** Identifies the schema in this registry. Equal schemas share an id across subjects. */
  readonly id: number;
  /** A UUID that is derived from the schema's content. It is empty if the registry has none. */
  readonly guid: string;
  /**
   * In another vendor's registry, the context that the id and the references belong to, such as
   * `:.eu:`. It is absent for the default context.
   */
  readonly context?: string;
}

export interface SchemaVersion extends RegisteredSchema, SubjectVersion {
  /** True after a soft deletion. The schema can still be read by its id. */
  readonly deleted: boolean;
}

/** A schema with the texts of everything that it references, directly or indirectly. */
export interface ResolvedSchema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  /** Each dependency comes after its own dependencies. */
  readonly dependencies: readonly { readonly name: string; readonly schema: string }[];
}

/**
 * How much a check demands. "default" gives the verdict of Confluent's registry, and "strict"
 * applies Sordini's own checks. "lenient" parses whatever can be interpreted, as stored schemas
 * need. In a comparison, it is Confluent's LENIENT compatibility policy.
 */
export type Strictness = "lenient" | "default" | "strict";

export interface ParseOptions {
  /** Applies only to the schema itself. Its dependencies are stored, so they are not validated. */
  readonly strictness?: Strictness;
  /** True if the client asked for normalization, which changes its Protobuf message indexes. */
  readonly isNormalizedByClient?: boolean;
}

export interface SchemaPair {
  readonly reader: ResolvedSchema;
  readonly writer: ResolvedSchema;
  /** Selects the rules of the comparison. Both schemas are always parsed leniently. */
  readonly strictness?: Strictness;
}

export interface ParsedSchema {
  /** The text that the registry stores. It has no comments, and is never base64. */
  readonly canonical: string;
  /** The text that the registry stores if the client asks for normalization. */
  readonly normalized: string;
  /** For Avro with references, the normalized text in which the referenced types are inline. */
  readonly inlined?: string;
  /** For Protobuf, the normalized text in which nested messages come before all maps. */
  readonly reordered?: string;
}

/** One reason why a reader's schema cannot read data that was written with a writer's schema. */
export interface Incompatibility {
  /** The path of the field. */
  readonly path: string;
  /** A sentence that names the field and the reason. */
  readonly message: string;
}

/**
 * The port through which a broker parses and compares schemas. Its methods never reject. They
 * resolve to INVALID_SCHEMA if a schema is malformed, too deeply nested or too slow to process.
 */
export interface SchemaChecker {
  parse(schema: ResolvedSchema, options?: ParseOptions): PromiseLike<ParsedSchema | Failure>;
  /** Resolves to an empty list if the reader can read everything that the writer can write. */
  compare(pair: SchemaPair): PromiseLike<readonly Incompatibility[] | Failure>;
}
