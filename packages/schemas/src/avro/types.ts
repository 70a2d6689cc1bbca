// A parsed Avro schema. References to named types are resolved, so the graph may have cycles.
import type { Json, JsonObject } from "../exact-json.ts";

export const primitiveKinds = [
  "null",
  "boolean",
  "int",
  "long",
  "float",
  "double",
  "bytes",
  "string",
] as const;

export type AvroType = PrimitiveType | ArrayType | MapType | UnionType | NamedType;
export type NamedType = RecordType | EnumType | FixedType;

interface Annotated {
  /** The attributes that have no property here, such as `doc` and `logicalType`. */
  readonly attributes: JsonObject;
}

interface Named extends Annotated {
  /** The full name, which includes the namespace. The aliases of a type are full names too. */
  readonly name: string;
  readonly aliases: readonly string[];
}

export interface PrimitiveType extends Annotated {
  readonly kind: (typeof primitiveKinds)[number];
}

export interface ArrayType extends Annotated {
  readonly kind: "array";
  readonly items: AvroType;
}

export interface MapType extends Annotated {
  readonly kind: "map";
  readonly values: AvroType;
}

export interface UnionType {
  readonly kind: "union";
  readonly branches: readonly AvroType[];
}

export interface RecordType extends Named {
  readonly kind: "record";
  readonly fields: ReadonlyMap<string, Field>;
}

export interface Field extends Annotated {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
  /** The default of a stored schema need not match the type until it is used. */
  readonly default: Json | undefined;
}

export interface EnumType extends Named {
  readonly kind: "enum";
  readonly symbols: readonly string[];
  readonly default: string | undefined;
}

export interface FixedType extends Named {
  readonly kind: "fixed";
  readonly size: number;
}

/**
 * The property of a JavaScript value that holds its record's full name, if a union has several
 * records. No field can have this name.
 */
export const typeNameKey = "$typeName";

export function isNamed(type: AvroType): type is NamedType {
  return "name" in type;
}

/** Returns the name that identifies a type in a union, and in Avro's JSON encoding. */
export function branchName(type: AvroType): string {
  return isNamed(type) ? type.name : type.kind;
}

export function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf(".")));
}

export function simpleNameOf(fullName: string): string {
  return fullName.slice(fullName.lastIndexOf(".") + 1);
}
