// Schemas of every draft are translated to this subset of draft 2020-12, which has no annotations
// and no identifiers. Validation and sampling therefore need to know only one draft.

/** `true` accepts every value, and `false` accepts none. */
export type SchemaNode = boolean | Keywords;

export type NodeMap = Readonly<Record<string, SchemaNode>>;

export interface Keywords {
  /** The key of a definition in the SchemaGraph. */
  readonly $ref?: string;
  readonly allOf?: readonly SchemaNode[];
  readonly anyOf?: readonly SchemaNode[];
  readonly oneOf?: readonly SchemaNode[];
  readonly not?: SchemaNode;
  readonly if?: SchemaNode;
  readonly then?: SchemaNode;
  readonly else?: SchemaNode;

  readonly type?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly default?: unknown;

  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: number;
  readonly exclusiveMaximum?: number;
  readonly multipleOf?: number;

  readonly minLength?: number;
  readonly maxLength?: number;
  readonly pattern?: string;
  readonly format?: string;

  readonly prefixItems?: readonly SchemaNode[];
  readonly items?: SchemaNode;
  readonly unevaluatedItems?: SchemaNode;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly uniqueItems?: boolean;
  readonly contains?: SchemaNode;
  readonly minContains?: number;
  readonly maxContains?: number;

  readonly properties?: NodeMap;
  readonly patternProperties?: NodeMap;
  readonly additionalProperties?: SchemaNode;
  readonly unevaluatedProperties?: SchemaNode;
  readonly propertyNames?: SchemaNode;
  readonly required?: readonly string[];
  readonly minProperties?: number;
  readonly maxProperties?: number;
  readonly dependentRequired?: Readonly<Record<string, readonly string[]>>;
  readonly dependentSchemas?: NodeMap;
}

/** The keywords whose value is one schema. */
export const schemaKeywords: readonly string[] = [
  "not",
  "if",
  "then",
  "else",
  "items",
  "unevaluatedItems",
  "contains",
  "additionalProperties",
  "unevaluatedProperties",
  "propertyNames",
];

/** The keywords whose value is an array of schemas. */
export const listKeywords: readonly string[] = ["allOf", "anyOf", "oneOf", "prefixItems"];

/** The keywords whose value is an object of schemas. */
export const mapKeywords: readonly string[] = [
  "properties",
  "patternProperties",
  "dependentSchemas",
];

/** The keywords whose value contains no schema. */
export const valueKeywords: readonly string[] = [
  "type",
  "enum",
  "const",
  "default",
  "minimum",
  "maximum",
  "exclusiveMinimum",
  "exclusiveMaximum",
  "multipleOf",
  "minLength",
  "maxLength",
  "pattern",
  "format",
  "minItems",
  "maxItems",
  "uniqueItems",
  "minContains",
  "maxContains",
  "required",
  "minProperties",
  "maxProperties",
  "dependentRequired",
];

/** Returns the subschemas, apart from `$ref`, that apply to a value itself and not to its parts. */
export function inPlaceSubschemas(node: Keywords): SchemaNode[] {
  const { allOf, anyOf, oneOf, not, dependentSchemas = {} } = node;
  return [allOf, anyOf, oneOf, not, node.if, node.then, node.else, Object.values(dependentSchemas)]
    .flat()
    .filter((child) => child !== undefined);
}

/** Reads an own property. The key comes from a schema, and may be a name like "constructor". */
export function own<T>(
  object: Readonly<Record<string, T>> | undefined,
  key: string,
): T | undefined {
  return object !== undefined && Object.hasOwn(object, key) ? object[key] : undefined;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
