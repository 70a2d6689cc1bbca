// Describes the values of all three formats with the few types that the columns of a table have.

/**
 * The type of a value, which may always be null. A long is a bigint, and so are a decimal, without
 * its point, and a time, in microseconds unless it says otherwise. A date counts days. JSON is
 * text. A map is an array of `{key, value}`, and a record is an array in the order of its fields.
 */
export type Shape = Layout & {
  /** Whether `fromJson` accepts null. */
  readonly isNullable?: boolean;
  /** What `fromJson` accepts, if the kind does not imply it. */
  readonly fieldKinds?: readonly FieldKind[];
  /** The earlier names of the field that has this shape, in Avro. */
  readonly aliases?: readonly string[];
  /** The number that identifies the field in Protobuf, whatever its name is. */
  readonly number?: number;
  /** Returns what a consumer gets for the field if the writer's schema lacks it. */
  readonly readDefault?: (notes: ReadNotes) => unknown;
};

export type Fields = readonly (readonly [string, Shape])[];

type Layout =
  | { readonly kind: ScalarKind }
  | { readonly kind: "decimal"; readonly precision: 18 | 38; readonly scale: number }
  | { readonly kind: "list" | "map"; readonly item: Shape }
  | { readonly kind: "record"; readonly fields: Fields; readonly name?: string };

/** A symbol is text that cannot be empty, such as an enum's. "json" is an object or an array. */
export type FieldKind =
  "text" | "symbol" | "number" | "boolean" | "date" | "timestamp" | "local timestamp" | "json";

export interface FieldType {
  /** The kinds that a value may have, apart from null. It is empty if the schema allows any. */
  readonly kinds: readonly FieldKind[];
  readonly isNullable: boolean;
  /** The fields of a record. Only the outermost type has them. */
  readonly fields?: ReadonlyMap<string, FieldType>;
}

/** The kinds without parameters, and what `fromJson` accepts for each. */
const scalarKinds = {
  boolean: "boolean",
  int: "number",
  long: "number",
  double: "number",
  string: "text",
  bytes: "text",
  json: "json",
  date: "date",
  time: "symbol",
  timestamp: "timestamp",
  timestamp_ns: "timestamp",
  local_timestamp: "local timestamp",
  local_timestamp_ns: "local timestamp",
} as const;

export type ScalarKind = keyof typeof scalarKinds;

/** Returns what `fromJson` accepts for a shape, apart from null. */
export function fieldKindsOf(shape: Shape): readonly FieldKind[] {
  if (shape.fieldKinds !== undefined) return shape.fieldKinds;
  if ("item" in shape || shape.kind === "record") return ["json"];
  return [shape.kind === "decimal" ? "number" : scalarKinds[shape.kind]];
}

/** Describes the message with this name. Only those of Protobuf have names. */
export function fieldTypeOf({ messages }: TypedCodec, name: string | null = null): FieldType {
  const { shape } = messages.find((message) => message.name === name) as TypedMessage;
  const flat = (of: Shape) => ({ kinds: fieldKindsOf(of), isNullable: of.isNullable === true });
  if (shape.kind !== "record") return flat(shape);
  return { ...flat(shape), fields: new Map(shape.fields.map(([key, of]) => [key, flat(of)])) };
}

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
  problem: string | null;
  /** Roughly the bytes of memory that the value needs beyond its fields and its payload's size. */
  extraBytes: number;
}

export interface TypedCodec {
  readonly messages: readonly TypedMessage[];
  /** Throws SchemaError if the payload is malformed. */
  read(payload: Uint8Array, notes: ReadNotes): { message: TypedMessage; value: unknown };
}

/** A shape, and the function that converts a format's input to a value of that shape. */
export interface Typed<Input> {
  readonly shape: Shape;
  readonly read: (input: Input, notes: ReadNotes) => unknown;
}

/** What `extraBytes` counts for each item of a list or map. */
export const itemBytes = 64;

export const finerThanMicros = "a timestamp is finer than a microsecond";

const depthMax = 16;
const fieldsMax = 2_000;

/** Decides which records get typed fields. The others are JSON, so that every shape is finite. */
export class ShapeBudget {
  #fieldsLeft: number;

  constructor(fields = fieldsMax) {
    this.#fieldsLeft = fields;
  }

  /** Refuses a record that is empty, that contains itself, or that is too deep or too wide. */
  admits(type: unknown, fieldCount: number, parents: readonly unknown[]): boolean {
    if (parents.includes(type) || parents.length >= depthMax) return false;
    if (fieldCount === 0 || fieldCount > this.#fieldsLeft) return false;
    this.#fieldsLeft -= fieldCount;
    return true;
  }
}

/** Notes that a value does not fit its type, and returns the null that takes its place. */
export function noteProblem(notes: ReadNotes, reason: string): null {
  notes.problem ??= reason;
  return null;
}

/** Returns the value if it has 64 bits, and otherwise notes a problem. */
export function fitLong(value: bigint, notes: ReadNotes): bigint | null {
  return BigInt.asIntN(64, value) === value
    ? value
    : noteProblem(notes, "a number is out of range");
}

/** Cuts nanoseconds to microseconds, and notes it if that loses digits. */
export function cutToMicros(nanos: bigint, notes: ReadNotes): bigint {
  const rest = ((nanos % 1000n) + 1000n) % 1000n;
  if (rest !== 0n) noteProblem(notes, finerThanMicros);
  return (nanos - rest) / 1000n;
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
