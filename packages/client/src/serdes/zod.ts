// The registry lets a schema gain an optional property only if it was closed. So a z.object is
// registered as closed, and only its declared properties are written.
import { isRecord } from "./json-text.ts";
import type { StandardSchema } from "../types/standard-schema.ts";

/** The parts of a Zod 4 schema that are used here. Zod documents `_zod` for library authors. */
export interface ZodSchema extends StandardSchema {
  readonly _zod: {
    readonly def: Definition;
    /** The target of a lazy schema. */
    readonly innerType?: ZodSchema;
    /** The values of an object's literal properties. */
    readonly propValues?: Readonly<Record<string, ReadonlySet<unknown>>>;
  };
}

type Member = "catchall" | "element" | "rest" | "valueType";
type Child = Member | "left" | "right" | "in" | "out" | "innerType";

interface Definition extends Readonly<Partial<Record<Child, ZodSchema | null>>> {
  readonly type: string;
  readonly coerce?: boolean;
  readonly discriminator?: string;
  /** Returns the target of a lazy schema. */
  readonly getter?: () => ZodSchema;
  readonly shape?: Readonly<Record<string, ZodSchema>>;
  readonly items?: readonly ZodSchema[];
  readonly options?: readonly ZodSchema[];
}

type Keywords = Record<string, unknown>;

export function isZod(schema: StandardSchema): schema is ZodSchema {
  return "_zod" in schema;
}

/** A function that returns a new schema for each level describes an endless one. */
const inspectedSchemasMax = 10_000;

/**
 * Returns false only if no part of a schema can be reversed. Such a part is a pipe, which includes
 * a codec, unless one of its sides is a transform.
 */
export function mayHaveCodec(root: ZodSchema): boolean {
  const schemas = new Set([root]);
  for (const schema of schemas) {
    const { def } = schema._zod;
    const isOneWay = [def.in, def.out].some((side) => side?._zod.def.type === "transform");
    if ((def.type === "pipe" && !isOneWay) || schemas.size > inspectedSchemasMax) return true;
    try {
      for (const part of partsOf(def)) if (Object(part)._zod) schemas.add(part as ZodSchema);
    } catch {
      // A lazy part may use a schema that is defined later. Zod reports it if a value needs it.
      return true;
    }
  }
  return false;
}

/** Reads no other getters than those of schemas, because one of them generates a default. */
function partsOf(def: Definition): unknown[] {
  const values = Object.values(Object.getOwnPropertyDescriptors(def)).flatMap(({ value }) => value);
  return [...values, ...Object.values(def.shape ?? {}), def.getter?.()];
}

const coercedTypes = new Map<string, Keywords>([
  ["date", { type: "string", format: "date-time" }],
  ["bigint", { type: "integer" }],
]);

/** Returns the JSON Schema of the stored values. `convert` runs Zod's converter with options. */
export function describeZod(convert: (options: Keywords) => object): object {
  const root = convert({
    unrepresentable({ zodSchema }: { zodSchema: ZodSchema }) {
      const { type, coerce } = zodSchema._zod.def;
      if (!coercedTypes.has(type)) return "throw";
      if (coerce === true) return "any";
      throw new Error(`JSON has no ${type}. Use z.coerce.${type}() instead of z.${type}().`);
    },
    override({ zodSchema, jsonSchema }: { zodSchema: ZodSchema; jsonSchema: Keywords }) {
      const { type } = zodSchema._zod.def;
      Object.assign(jsonSchema, coercedTypes.get(type));
      if (type === "object" && "properties" in jsonSchema)
        jsonSchema.additionalProperties ??= false;
    },
  });
  reopenIntersections(root as Keywords);
  return root;
}

/** Zod merges most intersections. In the others, closed members would refuse each other's keys. */
function reopenIntersections(root: Keywords): void {
  const reachable = (starts: readonly unknown[]): Keywords[] => {
    const nodes = new Set(starts);
    for (const node of nodes) {
      if (typeof node !== "object" || node === null) continue;
      for (const child of Object.values(node)) nodes.add(child);
      const { $ref } = node as Keywords;
      if (typeof $ref !== "string") continue;
      const steps = $ref.split("/").slice(1);
      nodes.add(steps.reduce((parent: unknown, step) => Object(parent)[step], root));
    }
    return [...nodes].filter(isRecord);
  };
  const members = reachable([root]).flatMap(({ allOf }) =>
    Array.isArray(allOf) && allOf.length > 1 ? allOf : [],
  );
  for (const node of reachable(members)) {
    if (node.additionalProperties === false) delete node.additionalProperties;
  }
}

/**
 * Returns a copy of `value` that fits the registered schema: with only the declared properties, in
 * the schema's order, on which the bytes of keys depend. Invalid parts are left unchanged.
 */
export function declaredPart(schema: ZodSchema | null | undefined, value: unknown): unknown {
  // Of the primitive values, only a number can change: into a Date.
  const canChange = typeof value === "object" ? value !== null : typeof value === "number";
  if (!schema || !canChange) return value;
  const { def } = schema._zod;
  switch (def.type) {
    case "date":
      return typeof value === "number" ? new Date(value) : value;
    case "object":
    case "record":
      return isRecord(value) ? declaredProperties(def, value) : value;
    case "array":
    case "tuple":
      if (!Array.isArray(value)) return value;
      return value.map((item, at) =>
        declaredPart(def.element ?? def.items?.[at] ?? def.rest, item),
      );
    case "union":
      return declaredPart(branchOf(def, value), value);
    case "intersection":
      return merged(declaredPart(def.left, value), declaredPart(def.right, value));
    case "lazy":
      return declaredPart(schema._zod.innerType, value);
    default:
      return declaredPart(def.innerType ?? def.in, value);
  }
}

function declaredProperties(def: Definition, value: Keywords): Keywords {
  const { shape = {} } = def;
  // A z.strictObject has a catchall too, so its unknown properties stay and are then refused.
  const others = def.catchall ?? def.valueType;
  const copy: Keywords = others ? { ...value } : {};
  for (const key of Object.keys(others ? value : shape)) {
    const part = value[key];
    if (part === undefined && !(key in value)) continue;
    copy[key] = declaredPart(!others || Object.hasOwn(shape, key) ? shape[key] : others, part);
  }
  return copy;
}

/** Returns the branch that Zod would use. The discriminator only saves time. */
function branchOf({ options = [], discriminator }: Definition, value: unknown) {
  const isNamed = ({ _zod }: ZodSchema) =>
    discriminator !== undefined &&
    _zod.propValues?.[discriminator]?.has(Object(value)[discriminator]) === true;
  const accepts = (option: ZodSchema) => {
    const result = option["~standard"].validate(value);
    // The validation of the whole value reports an asynchronous schema.
    if (result instanceof Promise) result.catch(() => {});
    return "value" in result;
  };
  return options.find(isNamed) ?? options.find(accepts);
}

/** Combines two copies of one value, each of which may lack some properties. */
function merged(left: unknown, right: unknown): unknown {
  if (left === right) return left;
  if (Array.isArray(left) && Array.isArray(right)) {
    return left.map((item, index) => merged(item, right[index]));
  }
  if (!isRecord(left) || !isRecord(right)) return left;
  const both = { ...right, ...left };
  for (const key of Object.keys(left)) both[key] = merged(left[key], right[key]);
  return both;
}
