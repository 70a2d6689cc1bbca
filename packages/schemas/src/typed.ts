// Describes the values of all three formats with the few types that the columns of a table have.

/**
 * The type of a value, which may always be null. A long is a bigint, and so are a decimal, without
 * its point, and a time, in microseconds unless it says otherwise. A date counts days. JSON is
 * text. A map is an array of `{key, value}`, and a record is an array in the order of its fields.
 */
export type Shape =
  | { readonly kind: ScalarKind }
  | { readonly kind: "decimal"; readonly precision: 18 | 38; readonly scale: number }
  | { readonly kind: "list" | "map"; readonly item: Shape }
  | { readonly kind: "record"; readonly fields: readonly (readonly [string, Shape])[] };

export type ScalarKind =
  | "boolean"
  | "int"
  | "long"
  | "double"
  | "string"
  | "bytes"
  | "json"
  | "date"
  | "time"
  | "timestamp"
  | "timestamp_ns"
  | "local_timestamp"
  | "local_timestamp_ns";

/** One type of payload. Only a Protobuf schema has several. */
export interface TypedMessage {
  readonly name: string | null;
  /** It is false for a message that other messages contain, and that is rarely sent alone. */
  readonly isExpected: boolean;
  readonly shape: Shape;
}

/** What a reader has noticed about one payload. */
export interface ReadNotes {
  /** Why the typed value does not hold all of the payload exactly, or null if it does. */
  misfit: string | null;
  /** Roughly the bytes of memory that the value needs beyond its fields and its payload's size. */
  extraBytes: number;
}

export interface TypedCodec {
  readonly messages: readonly TypedMessage[];
  /** Throws if the payload is malformed. */
  read(payload: Uint8Array, notes: ReadNotes): { message: TypedMessage; value: unknown };
}

/** A shape, and the function that converts a format's input to a value of that shape. */
export interface Typed<Input> {
  readonly shape: Shape;
  readonly read: (input: Input, notes: ReadNotes) => unknown;
}

/** What `extraBytes` counts for each item of a list or map. */
export const itemBytes = 64;

const depthMax = 16;
const fieldsMax = 2_000;

/** Decides which records get typed fields. The others are JSON, so that every shape is finite. */
export class ShapeBudget {
  #fieldsLeft = fieldsMax;

  /** Refuses a record that is empty, that contains itself, or that is too deep or too wide. */
  admits(type: unknown, fieldCount: number, parents: readonly unknown[]): boolean {
    if (parents.includes(type) || parents.length >= depthMax) return false;
    if (fieldCount === 0 || fieldCount > this.#fieldsLeft) return false;
    this.#fieldsLeft -= fieldCount;
    return true;
  }
}

/** Notes that a value does not fit its type, and returns the null that takes its place. */
export function misfit(notes: ReadNotes, reason: string): null {
  notes.misfit ??= reason;
  return null;
}

/** Returns the value if it has 64 bits, and otherwise notes a misfit. */
export function fitLong(value: bigint, notes: ReadNotes): bigint | null {
  return BigInt.asIntN(64, value) === value ? value : misfit(notes, "a number is out of range");
}

/**
 * Returns whether JSON text escapes half of a surrogate pair. UTF-8 cannot hold such a string, and
 * DuckDB refuses the JSON.
 */
export function hasLoneSurrogate(json: string): boolean {
  if (!json.includes("\\u")) return false;
  const escapes = /\\(?:ud[89ab]..\\ud[c-f]..|(ud[89a-f])|.)/gi;
  return [...json.matchAll(escapes)].some(([, half]) => half !== undefined);
}
