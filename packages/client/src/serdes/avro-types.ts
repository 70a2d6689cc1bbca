// Derives TypeScript types from an Avro schema that is written `as const`.

/** The values that can be sent. A long may be a number, and fields with defaults are optional. */
export type AvroInput<Schema, Referenced = never> = ValueOf<
  Schema,
  Definitions<Schema | Referenced>,
  "sent"
>;

/** The values that are received. A long is a bigint, and every field is present. */
export type AvroOutput<Schema, Referenced = never> = ValueOf<
  Schema,
  Definitions<Schema | Referenced>,
  "received"
>;

type Direction = "sent" | "received";

interface Primitives<D extends Direction> {
  null: null;
  boolean: boolean;
  int: number;
  long: D extends "sent" ? bigint | number : bigint;
  float: number;
  double: number;
  string: string;
  bytes: Uint8Array;
}

/** The union of all records, enums and fixed types that a schema defines. */
type Definitions<S> = S extends readonly (infer Branch)[]
  ? Definitions<Branch>
  : S extends { readonly fields: readonly { readonly type: infer FieldType }[] }
    ? S | Definitions<FieldType>
    : S extends { readonly items: infer Inner } | { readonly values: infer Inner }
      ? Definitions<Inner>
      : Extract<S, { readonly name: string }>;

type SimpleName<Name> = Name extends `${string}.${infer Rest}` ? SimpleName<Rest> : Name;

/** Without `as const`, a name has the type `string`, which must not match every definition. */
type Literal<Name> = string extends Name ? never : Name;

/** Namespaces are ignored, so two types with the same simple name yield their union. */
type Named<Name, Defined> = Defined extends { readonly name: infer Own }
  ? SimpleName<Own> extends SimpleName<Name>
    ? Defined
    : never
  : never;

/** In a union of several records, a value says which of them it is. */
type TagOf<Branch, All = Branch> = Branch extends unknown
  ? [All] extends [Branch]
    ? unknown
    : { $typeName?: string }
  : never;

type ValueOf<S, Defined, D extends Direction, Tag = unknown> = S extends keyof Primitives<D>
  ? Primitives<D>[S]
  : S extends string
    ? [Named<Literal<S>, Defined>] extends [never]
      ? unknown
      : ComplexValue<Named<S, Defined>, Defined, D, Tag>
    : S extends readonly (infer Branch)[]
      ? ValueOf<Branch, Defined, D, TagOf<Exclude<Branch, keyof Primitives<D>>>>
      : ComplexValue<S, Defined, D, Tag>;

type ComplexValue<S, Defined, D extends Direction, Tag> = S extends {
  readonly type: "record" | "error";
  readonly fields: readonly (infer Field extends AnyField)[];
}
  ? RecordValue<Field, Defined, D> & Tag
  : S extends { readonly type: "enum"; readonly symbols: readonly (infer Symbol)[] }
    ? Symbol
    : S extends { readonly type: "array"; readonly items: infer Item }
      ? D extends "sent"
        ? readonly ValueOf<Item, Defined, D>[]
        : ValueOf<Item, Defined, D>[]
      : S extends { readonly type: "map"; readonly values: infer Item }
        ? { [key: string]: ValueOf<Item, Defined, D> }
        : S extends DecimalSchema
          ? string | (D extends "sent" ? Uint8Array : never)
          : S extends { readonly type: "fixed" }
            ? Uint8Array
            : S extends DateSchema
              ? Date | (D extends "sent" ? Primitives<D>[S["type"]] : never)
              : S extends { readonly type: infer Name extends string }
                ? ValueOf<Name, Defined, D>
                : unknown;

/** A decimal is an exact string, such as "19.99". Its encoded bytes can also be sent. */
interface DecimalSchema {
  readonly type: "bytes" | "fixed";
  readonly logicalType: "decimal";
  readonly precision: number;
}

/** The logical types that a Date holds exactly. */
type DateSchema =
  | { readonly type: "int"; readonly logicalType: "date" }
  | { readonly type: "long"; readonly logicalType: "timestamp-millis" };

interface AnyField {
  readonly name: string;
  readonly type: unknown;
}

type WithDefault = { readonly default: unknown };

type RecordValue<Field extends AnyField, Defined, D extends Direction> = D extends "received"
  ? { [F in Field as F["name"]]: ValueOf<F["type"], Defined, D> }
  : { [F in Exclude<Field, WithDefault> as F["name"]]: ValueOf<F["type"], Defined, D> } & {
      [F in Extract<Field, WithDefault> as F["name"]]?: ValueOf<F["type"], Defined, D> | undefined;
    };
