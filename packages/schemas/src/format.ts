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

/** How deeply an Avro or Protobuf value may be nested in the SDK, whose recursion is leaner. */
export const valueDepthMax = 1_000;

/** How deeply a JSON value may be nested in the SDK and in a filter. */
export const jsonDepthMax = 2_000;

/** Returns the error for a value that has more than `valueDepthMax` levels. */
export function tooDeepError(): SchemaError {
  return new SchemaError(`The value is circular, or nested more than ${valueDepthMax} levels deep`);
}

/** Returns whether a value has more levels of objects and arrays, as a circular one does. */
export function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (levels <= 0) return true;
  if (Array.isArray(value)) return value.some((item) => isDeeperThan(item, levels - 1));
  for (const key in value) {
    if (isDeeperThan((value as Record<string, unknown>)[key], levels - 1)) return true;
  }
  return false;
}

export function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && error.message.includes("call stack");
}

/**
 * Makes a function throw SchemaError if it overflows the stack. Libraries recurse from each named
 * type to those that it uses. Large schemas with cycles have long chains of that kind, and no fixed
 * limit would admit all of those that work.
 */
export function explainingOverflow<Parameters extends unknown[], Result>(
  run: (...parameters: Parameters) => Result,
): (...parameters: Parameters) => Result {
  return (...parameters) => {
    try {
      return run(...parameters);
    } catch (cause) {
      if (!isStackOverflow(cause)) throw cause;
      throw new SchemaError(
        "The schema has too long a chain of types, or the value is too deep for this schema",
        { cause },
      );
    }
  };
}

/** A comparison reports at most this many incompatibilities. */
export const incompatibilitiesMax = 20;

/** After this many values, a sample gets only the parts that its schema requires. */
export const sampleValuesMax = 500;
