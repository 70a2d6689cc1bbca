import type {
  Incompatibility,
  ParsedSchema,
  ParseOptions,
  ResolvedSchema,
  SchemaPair,
} from "@sordini/model/schemas";
import type { FieldType, TypedCodec } from "./typed.ts";

/**
 * What Sordini can do with one type of schema. The methods are synchronous and throw SchemaError.
 * A hostile schema can make them slow, so a broker calls them only in a BoundedWorker.
 */
export interface SchemaFormat {
  /** Checks that a schema is valid, and returns the texts by which the registry identifies it. */
  parse(schema: ResolvedSchema, options?: ParseOptions): ParsedSchema;
  /** Lists the reasons why `reader` cannot read all data of `writer`. Empty means compatible. */
  compare(pair: SchemaPair): Incompatibility[];
  codec(schema: ResolvedSchema): SchemaCodec;
}

/**
 * Converts between payloads and JSON text. A payload is what follows the schema id in a key or
 * value, so it includes Protobuf's index path.
 */
export interface SchemaCodec {
  /** Returns JSON text in which 64-bit numbers are exact. */
  toJson(payload: Uint8Array): string;
  /** `messageName` selects one of the messages in a Protobuf schema. */
  fromJson(text: string, options?: { readonly messageName?: string | undefined }): Uint8Array;
  /**
   * Like `fromJson`, for text that a user has derived from the `original` payload. It keeps the
   * message type, and what JSON does not show, such as unknown fields. `isExact` is false if
   * bytes that the user has not edited may have changed nevertheless.
   */
  edit(original: Uint8Array, text: string): { payload: Uint8Array; isExact: boolean };
  /** The message types of a Protobuf schema, by their full names. The first is the default. */
  readonly messageTypes?: { names(): string[]; nameOf(payload: Uint8Array): string };
  /**
   * Returns indented JSON text for a user to edit, with `nowMs` in its dates and times. `fromJson`
   * accepts it, unless a JSON Schema has conditions that depend on each other, such as `not`.
   */
  sample(options: { readonly nowMs: number; readonly messageName?: string | undefined }): string;
  /** Builds a reader of typed values, for the columns of a table. */
  typed(): TypedCodec;
  /** Returns what `fromJson` expects, so that untyped text, such as CSV, can be converted. */
  fieldType(options?: { readonly messageName?: string | undefined }): FieldType;
}

/** A schema is invalid, or data does not match its schema. The message is meant for users. */
export class SchemaError extends Error {
  override readonly name = "SchemaError";
}

/** How deeply a schema or a value may be nested. It keeps recursion far from the stack's limit. */
export const nestingDepthMax = 200;

/** A comparison reports at most this many incompatibilities. */
export const incompatibilitiesMax = 20;

/** After this many values, a sample gets only the parts that its schema requires. */
export const sampleValuesMax = 500;
