// A record stores a schema's input, and each reader runs the schema again. So the producer must
// store the defaults, or each read of `id: z.string().default(randomUUID)` would give another id.
import { quoted } from "@sordini/base";
import { SerializationError } from "../errors.ts";
import { findDifference, hasToJson, isRecord } from "../json-text.ts";
import type { StandardSchema } from "../types/standard-schema.ts";
import { type Child, type Default, isArkType, outputFor, structureOf } from "./structure.ts";
import { merged } from "./zod.ts";

type Path = readonly (string | number)[];

/** The operations of the JSON serde. */
export interface SchemaRunner {
  /** Returns whether `input` can be stored as JSON, and is then read as `output`. */
  isReadAs(schema: StandardSchema, pair: { input: unknown; output: unknown }): boolean;
}

/**
 * Returns a copy of a valid value with the schema's defaults filled in. Throws SerializationError
 * if the schema generates something that cannot be stored.
 */
export function withDefaults(
  schema: StandardSchema,
  value: unknown,
  runner: SchemaRunner,
): unknown {
  // ArkType's structure has no defaults, so only `withRequestedProperties` finds them.
  const input = isArkType(schema)
    ? value
    : withDeclaredDefaults(schema, value, { runner, path: [] });
  const run = (each: unknown) => outputFor(schema, each)?.value;
  let output = run(input);
  if (findDifference(output, input) === null) return input;
  const completed = withRequestedProperties({ input, output }, run);
  if (completed !== input && runner.isReadAs(schema, { input: completed, output })) {
    return completed;
  }
  // A transform that reads the clock must not fail the one send during which the clock ticks.
  for (let attemptsLeft = 5; ; attemptsLeft--) {
    const next = run(input);
    const difference = findDifference(output, next);
    if (difference === null) return input;
    if (attemptsLeft === 0) throw unstorable(difference.path);
    output = next;
  }
}

function locationOf(path: Path): string {
  return path.length === 0 ? "" : ` at ${quoted(path.join("."))}`;
}

function unstorable(path: Path): SerializationError {
  const where = locationOf(path);
  return new SerializationError(
    `the schema generates a value${where} that cannot be stored, so each read would give ` +
      "another one. Send it yourself, or use a default that the field accepts as JSON, such as " +
      "z.coerce.date().default(...) or .prefault(...) after a transform.",
  );
}

interface Walk {
  readonly runner: SchemaRunner;
  readonly path: Path;
}

/** Fills in the defaults where they are declared, so that no later transform can hide them. */
function withDeclaredDefaults(schema: Child, value: unknown, walk: Walk): unknown {
  if (!schema || !mayGainDefault(value)) return value;
  const structure = structureOf(schema);
  const { properties = {}, items, rest } = structure;
  if (structure.default?.replaces(value)) {
    const stored = storedDefault(schema, structure.default, walk);
    return stored === undefined ? value : stored;
  }
  const branch = structure.branch?.(value);
  if (branch) {
    const filled = withDeclaredDefaults(branch, value, walk);
    if (filled !== value) checkSameBranch({ union: schema, branch }, filled, walk);
    return filled;
  }
  const inner = structure.inner?.(value) ?? [];
  if (inner.length > 0) {
    return inner.map((each) => withDeclaredDefaults(each, value, walk)).reduce(merged);
  }
  const fill = (child: Child, part: unknown, step: string | number) =>
    mayGainDefault(part)
      ? withDeclaredDefaults(child, part, { runner: walk.runner, path: [...walk.path, step] })
      : part;
  if (Array.isArray(value)) {
    const length = Math.max(value.length, items?.length ?? 0);
    const all = Array.from({ length }, (_, at) => fill(items?.[at] ?? rest, value[at], at));
    while (all.length > value.length && all.at(-1) === undefined) all.pop();
    return all;
  }
  if (!isRecord(value) || hasToJson(value)) return value;
  const entries = Object.keys({ ...properties, ...value }).map((key) => {
    const child = Object.hasOwn(properties, key) ? properties[key] : rest;
    return [key, fill(child, value[key], key)] as const;
  });
  if (entries.every(([key, part]) => findDifference(part, value[key]) === null)) return value;
  return Object.fromEntries(entries.filter(([, part]) => part !== undefined));
}

function mayGainDefault(value: unknown): boolean {
  return typeof value === "object" || value === undefined;
}

/**
 * Given `{ id } | { id = "new", name }`, a stored id would make readers drop the name. Leaving it
 * out is not safe either, because a default that reads the clock looks like a constant.
 */
function checkSameBranch(
  { union, branch }: { readonly union: StandardSchema; readonly branch: StandardSchema },
  input: unknown,
  { runner, path }: Walk,
): void {
  if (structureOf(union).branch?.(input) === branch) return;
  const intended = outputFor(branch, input);
  if (intended !== null && runner.isReadAs(union, { input, output: intended.value })) return;
  throw new SerializationError(
    `the defaults of the union${locationOf(path)} cannot be stored, because readers would then ` +
      "choose another option. Put the option with the defaults first, or add a discriminator.",
  );
}

/** The first value of each default that cannot be stored, to notice one that follows the clock. */
const firstDefaults = new WeakMap<StandardSchema, unknown>();

/** Returns undefined for a constant that cannot be stored, as in z.string().min(1).default(""). */
function storedDefault(schema: StandardSchema, { inner, generate, isOutput }: Default, walk: Walk) {
  const { runner, path } = walk;
  const generated = generate();
  const input = isOutput ? generated : withDeclaredDefaults(inner, generated, walk);
  const output = isOutput ? generated : outputFor(inner, input)?.value;
  if (runner.isReadAs(inner, { input, output })) return input;
  if (!firstDefaults.has(schema)) firstDefaults.set(schema, generate());
  const first = firstDefaults.get(schema);
  // Two calls of `new Date()` are usually equal, so a constant Date must be the same object.
  const isConstant = hasToJson(first) ? first === generated : !findDifference(first, generated);
  if (isConstant) return undefined;
  throw unstorable(path);
}

/**
 * Finds the defaults of any schema: they are the properties that only the output has, and that the
 * schema reads when the input offers them. It does not read a `total` that a transform computes.
 * Returns `input` itself if there are none.
 */
function withRequestedProperties(
  pair: { readonly input: unknown; readonly output: unknown },
  run: (value: unknown) => unknown,
): unknown {
  const offers: { parent: object; key: string; wasRead: boolean }[] = [];
  const offer = (input: unknown, output: unknown): unknown => {
    if (Array.isArray(input) && Array.isArray(output)) {
      return input.map((item, at) => offer(item, output[at]));
    }
    if (!isRecord(input) || !isRecord(output) || hasToJson(input)) return input;
    const parent = { ...input };
    for (const [key, part] of Object.entries(output)) {
      if (Object.hasOwn(input, key) && input[key] !== undefined) {
        parent[key] = offer(input[key], part);
      } else if (part !== undefined) {
        const each = { parent, key, wasRead: false };
        offers.push(each);
        const get = () => {
          each.wasRead = true;
          return part;
        };
        Object.defineProperty(parent, key, { get, set() {}, enumerable: true, configurable: true });
      }
    }
    return parent;
  };
  const completed = offer(pair.input, pair.output);
  if (offers.length > 0) run(completed);
  for (const { parent, key, wasRead } of offers) if (!wasRead) Reflect.deleteProperty(parent, key);
  return offers.some(({ wasRead }) => wasRead) ? completed : pair.input;
}
