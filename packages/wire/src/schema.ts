import type { Uuid } from "@sordini/base";

// The language of the schemas in messages/. A schema lists the fields in wire order, each with its
// type and the versions that it applies to. It can be compared line by line with Kafka's public
// message definitions, and the TypeScript types of the messages are inferred from it.

/** The properties of a field other than its type. Version bounds are inclusive. */
export interface FieldOptions<Value> {
  /** The first version that has the field. */
  readonly since?: number;
  /** The last version that has the field. */
  readonly until?: number;
  /** True if the field is always nullable, or the first version in which it is. */
  readonly nullable?: true | number;
  /** The tag of a tagged field. Tagged fields follow the others and are omitted if default. */
  readonly tag?: number;
  /**
   * The value that is decoded in a version without the field, and encoded if the field is omitted.
   * It defaults to null for a nullable field, and otherwise to 0, false, "", `zeroUuid`, an empty
   * array or a struct of defaults.
   */
  readonly default?: Value | null;
}

export type ScalarType =
  | "bool"
  | "int8"
  | "int16"
  | "uint16"
  | "int32"
  | "int64"
  | "float64"
  | "uuid"
  | "string"
  | "bytes";

export type FieldType =
  | { readonly kind: ScalarType }
  | { readonly kind: "struct"; readonly fields: Fields }
  | { readonly kind: "array"; readonly entry: FieldType };

/**
 * A field of a schema. `Read` is its decoded type and `Draft` the type that the encoder accepts.
 */
export interface Field<Read = unknown, Draft = unknown, IsOptional = boolean> {
  readonly type: FieldType;
  readonly options: FieldOptions<unknown>;
  readonly "~types"?: {
    readonly read: Read;
    readonly draft: Draft;
    readonly isOptional: IsOptional;
  };
}

/** The fields of a struct or a whole message, in wire order. */
export type Fields = Readonly<Record<string, Field>>;

type TypesOf<F> =
  F extends Field<infer Read, infer Draft, infer IsOptional>
    ? { read: Read; draft: Draft; isOptional: IsOptional }
    : never;

type OptionalNames<F extends Fields> = {
  [Name in keyof F]: TypesOf<F[Name]>["isOptional"] extends true ? Name : never;
}[keyof F];

/** A decoded message, which has every field regardless of its version. */
export type Message<F extends Fields> = { readonly [Name in keyof F]: TypesOf<F[Name]>["read"] };

/** A message to encode. Fields that have a default, or that some version lacks, may be omitted. */
export type Draft<F extends Fields> = {
  readonly [Name in Exclude<keyof F, OptionalNames<F>>]: TypesOf<F[Name]>["draft"];
} & {
  readonly [Name in OptionalNames<F>]?: TypesOf<F[Name]>["draft"];
};

type OrNull<Value, O> = O extends { readonly nullable: true | number } ? Value | null : Value;

type IsOptional<O> = O extends
  | { readonly since: number }
  | { readonly until: number }
  | { readonly tag: number }
  | { readonly default: unknown }
  ? true
  : false;

type FieldOf<O, Read, Written = Read> = Field<OrNull<Read, O>, OrNull<Written, O>, IsOptional<O>>;

function scalar<Value>(kind: ScalarType) {
  return <const O extends FieldOptions<Value>>(options?: O): FieldOf<O, Value> => ({
    type: { kind },
    options: options ?? {},
  });
}

export const bool = scalar<boolean>("bool");
export const int8 = scalar<number>("int8");
export const int16 = scalar<number>("int16");
export const uint16 = scalar<number>("uint16");
export const int32 = scalar<number>("int32");
/** An int64 as a number. Values beyond ±(2^53 - 1) are clamped when decoded. */
export const int64 = scalar<number>("int64");
export const float64 = scalar<number>("float64");
export const uuid = scalar<Uuid>("uuid");
export const string = scalar<string>("string");
/** Bytes, decoded as a view of the frame. Copy them if they must outlive the request. */
export const bytes = scalar<Uint8Array>("bytes");
export const records = bytes;

/** The UUID that stands for "none". */
export const zeroUuid: Uuid = "AAAAAAAAAAAAAAAAAAAAAA";

/**
 * The first of the tags and API keys that only Sordini uses. Kafka counts from 0, and other vendors
 * from 10,000 and 15,000.
 */
export const firstPrivateNumber = 23_000;

/**
 * Declares a tagged field that only Sordini's brokers and SDK exchange
 * (docs/design/sdk.md#protocol). `index` counts the private fields of one struct from 0. With any
 * other peer, the field is not encoded and is decoded as undefined.
 */
export function privateField<Read, Written>(
  index: number,
  { type, options }: Field<Read, Written>,
): Field<Read | undefined, Written | undefined, true> {
  return { type, options: { ...options, tag: firstPrivateNumber + index } };
}

/** Returns the fields that Kafka itself declares, at every depth. */
export function withoutPrivateFields<F extends Fields>(fields: F): F {
  const entries = Object.entries(fields)
    .filter(([, { options }]) => (options.tag ?? 0) < firstPrivateNumber)
    .map(([name, { type, options }]) => [name, { type: publicTypeOf(type), options }]);
  return Object.fromEntries(entries) as F;
}

function publicTypeOf(type: FieldType): FieldType {
  if (type.kind === "struct") return { ...type, fields: withoutPrivateFields(type.fields) };
  return type.kind === "array" ? { ...type, entry: publicTypeOf(type.entry) } : type;
}

/** Declares a nested struct. */
export function struct<F extends Fields, const O extends FieldOptions<never>>(
  fields: F,
  options?: O,
): FieldOf<O, Message<F>, Draft<F>> {
  return { type: { kind: "struct", fields }, options: options ?? {} };
}

/** Declares an array of scalars, as in `array(int32)`, or of structs, as in `array({ ... })`. */
export function array<Value, const O extends FieldOptions<readonly Value[]>>(
  entry: () => Field<Value>,
  options?: O,
): FieldOf<O, readonly Value[]>;
export function array<F extends Fields, const O extends FieldOptions<readonly []>>(
  entry: F,
  options?: O,
): FieldOf<O, readonly Message<F>[], readonly Draft<F>[]>;
export function array(entry: (() => Field) | Fields, options: FieldOptions<unknown> = {}): Field {
  const type: FieldType =
    typeof entry === "function" ? entry().type : { kind: "struct", fields: entry };
  return { type: { kind: "array", entry: type }, options };
}
