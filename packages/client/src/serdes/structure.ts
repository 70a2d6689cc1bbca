// Standard Schema does not reveal what a schema declares, so this module reads that from the
// schemas of Zod 3 and 4, Valibot, and ArkType 2 and 3.
import type { StandardSchema } from "../types/standard-schema.ts";
import { branchOf, isZod, type ZodSchema } from "./zod.ts";

export type Child<Node = StandardSchema> = Node | null | undefined;

/** How a schema treats its input. Without any of these, it takes the input as a whole. */
export interface Structure<Node = StandardSchema> {
  /** Returns the schemas that all receive the value. */
  readonly inner?: ((value: unknown) => readonly Child<Node>[]) | undefined;
  /** Returns the option of a union that receives the value. */
  readonly branch?: ((value: unknown) => Child<Node>) | undefined;
  /**
   * Returns all options of a union that accept the value. Each of them declares its fields, so that
   * the order of `{ id } | { id, name }` does not keep the name from being stored.
   */
  readonly accepting?: ((value: unknown) => readonly Child<Node>[]) | undefined;
  /** A schema that receives what a function makes of the value. That function may throw. */
  readonly preprocessed?: { readonly by: (value: unknown) => unknown; readonly next: Node };
  readonly properties?: Readonly<Record<string, Node>> | undefined;
  readonly items?: readonly Node[] | undefined;
  /** The schema of all other properties or items. */
  readonly rest?: Child<Node>;
  /** Like `rest`, where the schemas depend on the property's name. */
  readonly restFor?: ((name: string) => readonly Node[]) | undefined;
  /** Whether the schema asks for the properties or items that it does not list. */
  readonly isOpen?: boolean | undefined;
  readonly default?: Default | undefined;
}

export interface Default {
  readonly inner: StandardSchema;
  readonly replaces: (value: unknown) => boolean;
  readonly generate: () => unknown;
  /** Whether the value bypasses `inner`, as that of Zod 4's `.default()` does. */
  readonly isOutput: boolean;
}

const structures = new WeakMap<StandardSchema, Structure>();

/** Returns a schema's structure, which is empty if its library is unknown. */
export function structureOf(schema: StandardSchema): Structure {
  let structure = structures.get(schema);
  if (structure === undefined) {
    structure = readStructure(schema);
    structures.set(schema, structure);
  }
  return structure;
}

/** Unlike the other libraries, ArkType passes undeclared fields on to its output. */
export function isArkType(schema: StandardSchema): boolean {
  return schema["~standard"].vendor === "arktype";
}

/** Returns the schema's output for a value, or null if the value is invalid. */
export function outputFor(schema: StandardSchema, value: unknown): { value: unknown } | null {
  try {
    const result = schema["~standard"].validate(value);
    if (!(result instanceof Promise)) return result.issues === undefined ? result : null;
    // The validation of the whole value reports an asynchronous schema.
    result.catch(() => {});
    return null;
  } catch {
    // Callers try values that the application never sent, for which a transform may throw.
    return null;
  }
}

function readStructure(schema: StandardSchema): Structure {
  const { vendor } = schema["~standard"];
  if (vendor === "valibot") return valibotStructure(schema);
  if (isArkType(schema)) return arkStructure(schema);
  if (isZod(schema)) return zodStructure(schema);
  return vendor === "zod" && "_def" in schema ? zod3Structure(schema._def as Zod3Definition) : {};
}

const isUndefined = (value: unknown) => value === undefined;

function always(...schemas: Child[]): Structure["inner"] {
  return schemas.some(Boolean) ? () => schemas : undefined;
}

function unionOf(options: readonly StandardSchema[]): Structure {
  return {
    branch: (value) => options.find((option) => outputFor(option, value) !== null),
    accepting: (value) => options.filter((option) => outputFor(option, value) !== null),
  };
}

function preprocessedBy(first: StandardSchema, next: StandardSchema): Structure {
  return { preprocessed: { by: (value) => outputFor(first, value)?.value, next } };
}

function zodStructure({ _zod }: ZodSchema): Structure {
  const { def } = _zod;
  const { innerType } = def;
  if (def.type === "union") {
    const branch = (value: unknown) => branchOf(def, value);
    if (def.discriminator !== undefined) return { branch, accepting: (value) => [branch(value)] };
    return { ...unionOf(def.options ?? []), branch };
  }
  if (def.type === "intersection") return { inner: always(def.left, def.right) };
  if (def.in && def.out && isPreprocessing(def.in, def.out)) return preprocessedBy(def.in, def.out);
  if ("defaultValue" in def && innerType) {
    const generate = () => def.defaultValue;
    const isOutput = def.type === "default";
    return {
      inner: always(innerType),
      default: { inner: innerType, replaces: isUndefined, generate, isOutput },
    };
  }
  const catchall = def.catchall?._zod.def.type === "never" ? undefined : def.catchall;
  return {
    inner: always(innerType ?? def.in ?? _zod.innerType),
    properties: def.shape,
    items: def.items,
    rest: def.element ?? def.rest ?? catchall ?? def.valueType,
  };
}

/** A record or a loose object asks for every field, unless a later stage lists some. */
function isPreprocessing(first: ZodSchema, next: ZodSchema): boolean {
  return takesAnything(first) || (takesAnyField(first) && !takesAnyField(next));
}

function takesAnything({ _zod: { def } }: ZodSchema): boolean {
  if (def.in && def.out) return takesAnything(def.in) && takesAnything(def.out);
  return ["transform", "any", "unknown"].includes(def.type);
}

function takesAnyField({ _zod: { def } }: ZodSchema): boolean {
  if (def.in && def.out) return takesAnyField(def.in) && takesAnyField(def.out);
  if (def.type === "record" && def.valueType) return takesAnyField(def.valueType);
  if (def.catchall) return Object.keys(def.shape ?? {}).length === 0 && takesAnyField(def.catchall);
  return ["transform", "any", "unknown", "custom"].includes(def.type);
}

type Zod3Wrapped = "innerType" | "schema" | "in" | "type";
type Zod3Child = Zod3Wrapped | "out" | "left" | "right" | "rest" | "valueType" | "catchall";

interface Zod3Definition extends Partial<Record<Zod3Child, Child>> {
  readonly typeName: string;
  readonly unknownKeys?: string;
  readonly effect?: { readonly type: string; readonly transform: (value: unknown) => unknown };
  readonly items?: Structure["items"];
  readonly options?: readonly StandardSchema[];
  readonly defaultValue?: () => unknown;
  readonly shape?: () => Structure["properties"];
  readonly getter?: () => StandardSchema;
}

function zod3Structure(def: Zod3Definition): Structure {
  const { typeName, innerType, defaultValue: generate, options, effect } = def;
  const typeNameOf = (child: Child): string => Object(child)._def?.typeName;
  if (generate && innerType) {
    return {
      inner: always(innerType),
      default: { inner: innerType, replaces: isUndefined, generate, isOutput: false },
    };
  }
  if (typeName === "ZodOptional") {
    return { inner: (value) => (value === undefined ? [] : [innerType]) };
  }
  if (effect?.type === "preprocess" && def.schema) {
    return { preprocessed: { by: effect.transform, next: def.schema } };
  }
  if (def.in && def.out && takesAnyFieldInZod3(def.in)) return preprocessedBy(def.in, def.out);
  if (typeName === "ZodArray") return { rest: def.type };
  if (typeName === "ZodIntersection") return { inner: always(def.left, def.right) };
  if (options !== undefined) return unionOf(options);
  const catchall = typeNameOf(def.catchall) === "ZodNever" ? undefined : def.catchall;
  return {
    inner: always(innerType ?? def.schema ?? def.in ?? def.type ?? def.getter?.()),
    properties: def.shape?.(),
    items: def.items,
    rest: def.rest ?? def.valueType ?? catchall,
    isOpen: def.unknownKeys === "passthrough",
  };
}

function takesAnyFieldInZod3(child: Child): boolean {
  const { typeName, schema, valueType }: Zod3Definition = Object(child)._def;
  if (typeName === "ZodEffects") return takesAnyFieldInZod3(schema);
  if (typeName === "ZodRecord") return takesAnyFieldInZod3(valueType);
  return typeName === "ZodAny" || typeName === "ZodUnknown";
}

/** The public properties of Valibot's schemas. A pipe has those of its first schema. */
interface ValibotSchema
  extends StandardSchema,
    Partial<Record<"wrapped" | "item" | "rest" | "value", StandardSchema>> {
  readonly kind?: string;
  readonly type?: string;
  readonly default?: unknown;
  readonly key?: unknown;
  readonly entries?: Structure["properties"];
  readonly items?: Structure["items"];
  readonly options?: readonly StandardSchema[];
  readonly pipe?: readonly ValibotSchema[];
  readonly operation?: (value: unknown) => unknown;
  readonly getter?: (value: unknown) => StandardSchema;
}

function valibotStructure(schema: ValibotSchema): Structure {
  const { type, wrapped, options = [], getter } = schema;
  if (wrapped !== undefined) return valibotWrapper(schema, wrapped);
  if (type === "intersect") return { inner: always(...options) };
  if (type === "union" || type === "variant") return unionOf(options);
  if (takesAnyFieldInValibot(schema)) return valibotPreprocess(schema.pipe ?? []);
  if (getter !== undefined) return { inner: (value) => [getter(value)] };
  return {
    properties: schema.entries,
    items: schema.items,
    rest: schema.item ?? schema.rest ?? schema.value,
    isOpen: type === "loose_object" || type === "loose_tuple",
  };
}

function takesAnyFieldInValibot({ type, key, value }: ValibotSchema): boolean {
  if (type !== "record") return type === "any" || type === "unknown" || type === "custom";
  // A pipe may change the names or the values.
  if (value === undefined || "pipe" in value || "pipe" in Object(key)) return false;
  return takesAnyFieldInValibot(value);
}

function valibotWrapper({ type, default: given }: ValibotSchema, inner: StandardSchema): Structure {
  const takesNull = type === "nullable" || type === "nullish";
  const replaces = (value: unknown) =>
    value === null ? takesNull : value === undefined && type !== "nullable";
  const generate = () => (typeof given === "function" ? given() : given);
  return {
    inner: (value) => (replaces(value) ? [] : [inner]),
    default: given === undefined ? undefined : { inner, replaces, generate, isOutput: false },
  };
}

function valibotPreprocess([, ...steps]: readonly ValibotSchema[]): Structure {
  const next = steps.find(({ kind }) => kind === "schema");
  if (next === undefined) return {};
  const changes = steps
    .slice(0, steps.indexOf(next))
    .filter(({ kind }) => kind === "transformation");
  if (changes.some(({ type }) => type !== "transform")) return {};
  const by = (value: unknown) => changes.reduce((each, step) => step.operation?.(each), value);
  return { preprocessed: { by, next } };
}

/** The nodes of ArkType's type system. Each node that describes a value is also a schema. */
interface ArkNode extends StandardSchema {
  readonly kind?: string;
  readonly resolution?: ArkNode;
  readonly allows?: (value: unknown) => boolean;
  readonly inner?: {
    readonly branches?: readonly ArkNode[];
    /** ArkType 3 has this node as the first of `morphs`. The others are nodes or functions. */
    readonly in?: ArkNode;
    readonly morphs?: readonly ArkNode[];
    readonly structure?: { readonly inner: ArkMembers };
  };
}

interface ArkMembers {
  readonly undeclared?: string;
  readonly required?: readonly { readonly key: string; readonly value: ArkNode }[];
  readonly optional?: ArkMembers["required"];
  readonly index?: readonly { readonly signature: ArkNode; readonly value: ArkNode }[];
  readonly sequence?: Partial<Record<"prefix" | "optionals" | "postfix", readonly ArkNode[]>> & {
    readonly defaultables?: readonly (readonly [ArkNode, unknown])[];
    readonly variadic?: ArkNode;
  };
}

function arkStructure(node: ArkNode): Structure {
  if (node.kind === "alias") return { inner: always(node.resolution) };
  const { branches, morphs, structure } = node.inner ?? {};
  // A union has no order, so every option that accepts the value declares its fields.
  if (branches) return { inner: (value) => branches.filter((branch) => branch.allows?.(value)) };
  if (morphs) {
    // A later stage also receives the fields that the first one does not declare.
    const [first, ...later] = node.inner?.in ? [node.inner.in, ...morphs] : morphs;
    const declaring = later.filter(
      (stage) => stage.kind !== undefined && Object.keys(structureOf(stage)).length > 0,
    );
    if (first?.kind === undefined) return {};
    const [next] = declaring;
    const changes = next === undefined ? [] : later.slice(0, later.indexOf(next));
    if (next && changes.length > 0 && Object.keys(structureOf(first)).length === 0) {
      const steps = changes as unknown as readonly ((value: unknown) => unknown)[];
      const by = (value: unknown) => steps.reduce((each, step) => step(each), value);
      return { preprocessed: { by, next } };
    }
    return { inner: always(first, ...declaring) };
  }
  return structure === undefined ? {} : arkMembers(structure.inner);
}

function arkMembers(members: ArkMembers): Structure {
  const { undeclared, required = [], optional = [], index, sequence } = members;
  if (sequence !== undefined) {
    const { prefix = [], defaultables = [], optionals = [], variadic, postfix = [] } = sequence;
    const rest = variadic === undefined ? [] : [variadic, ...postfix];
    const items = [...prefix, ...defaultables.map(([item]) => item), ...optionals];
    return { items, restFor: () => rest };
  }
  const fields = [...required, ...optional];
  // As in TypeScript, `{}` stands for any object.
  if (fields.length === 0 && index === undefined && undeclared === undefined) return {};
  return {
    properties: Object.fromEntries(fields.map(({ key, value }) => [key, value])),
    restFor:
      index &&
      ((name) =>
        index.filter(({ signature }) => signature.allows?.(name)).map(({ value }) => value)),
    isOpen: undeclared === "ignore",
  };
}
