// A record stores a schema's input, and each reader runs the schema again. So the producer must
// store the defaults, or each read of `id: z.string().default(randomUUID)` would give another id.
import { quoted } from "@sordini/base";
import { SerializationError } from "../errors.ts";
import { findDifference, hasToJson, isRecord } from "./json-text.ts";
import type { StandardSchema } from "../types/standard-schema.ts";
import { setOwn } from "./edited-copy.ts";
import {
  type Child,
  type Default,
  isArkType,
  outputFor,
  type Structure,
  structureOf,
} from "./structure.ts";
import type { Validated } from "./undeclared.ts";
import { merged } from "./zod.ts";

type Path = readonly (string | number)[];
type Properties = Readonly<Record<string, unknown>>;

/** The operations of the JSON serde. */
export interface SchemaRunner {
  /** Returns whether `input` can be stored as JSON, and is then read as `output`. */
  isReadAs(schema: StandardSchema, pair: { input: unknown; output: unknown }): boolean;
}

/**
 * Returns a valid input, or a copy of it with the schema's defaults filled in. Throws
 * SerializationError if the schema generates something that cannot be stored.
 */
export function withDefaults(
  schema: StandardSchema,
  sent: Validated,
  runner: SchemaRunner,
): unknown {
  if (findDifference(sent.output, sent.input) === null) return sent.input;
  // ArkType's structure has no defaults, so only `withRequestedProperties` finds them.
  const input = isArkType(schema)
    ? sent.input
    : withDeclaredDefaults(schema, sent.input, { runner, path: [] });
  const run = (each: unknown) => outputFor(schema, each)?.value;
  let { output } = sent;
  if (input !== sent.input) {
    // Usually the defaults are constants, and they are all that the schema has changed.
    if (findDifference(output, input) === null) return input;
    output = run(input);
    if (findDifference(output, input) === null) return input;
  }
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
  /** The path of the current part. It changes during the walk. */
  readonly path: (string | number)[];
}

/** Fills in the defaults where they are declared, so that no later transform can hide them. */
function withDeclaredDefaults(schema: Child, value: unknown, walk: Walk): unknown {
  if (!schema || !mayGainDefault(value)) return value;
  const structure = structureOf(schema);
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
  const inner = structure.inner?.(value);
  if (inner !== undefined && inner.length > 0) {
    return inner.map((each) => withDeclaredDefaults(each, value, walk)).reduce(merged);
  }
  if (Array.isArray(value)) return withFilledItems(structure, value, walk);
  if (!isRecord(value) || hasToJson(value)) return value;
  return withFilledProperties(structure, value, walk);
}

function withFilledItems({ items = [], rest }: Structure, value: unknown[], walk: Walk): unknown[] {
  const all: unknown[] = [];
  for (let at = 0; at < value.length || at < items.length; at++) {
    walk.path.push(at);
    all.push(withDeclaredDefaults(items[at] ?? rest, value[at], walk));
    walk.path.pop();
  }
  while (all.length > value.length && all.at(-1) === undefined) all.pop();
  return all;
}

/** Returns the value itself if it gains no default. */
function withFilledProperties(structure: Structure, value: Properties, walk: Walk): Properties {
  const members = membersOf(structure, value);
  let isChanged = false;
  const parts: unknown[] = [];
  for (const { name, schema } of members) {
    const given = value[name];
    let part = given;
    if (mayGainDefault(given)) {
      walk.path.push(name);
      part = withDeclaredDefaults(schema, given, walk);
      walk.path.pop();
      isChanged ||= findDifference(part, given) !== null;
    }
    parts.push(part);
  }
  if (!isChanged) return value;
  const filled = {};
  for (let at = 0; at < members.length; at++) {
    if (parts[at] !== undefined) setOwn(filled, (members[at] as Member).name, parts[at]);
  }
  return filled;
}

interface Member {
  readonly name: string;
  readonly schema: Child;
}

const declaredMembers = new WeakMap<Structure, readonly Member[]>();

/** Lists the declared properties, then the value's others. The bytes of keys have this order. */
function membersOf(structure: Structure, value: Properties): readonly Member[] {
  let declared = declaredMembers.get(structure);
  if (declared === undefined) {
    declared = listMembers(structure, {});
    declaredMembers.set(structure, declared);
  }
  let at = 0;
  for (const name in value) {
    // Most values have the order of their schema, so the next member usually saves a lookup.
    if (declared[at]?.name === name) at++;
    else if (!Object.hasOwn(structure.properties ?? {}, name)) return listMembers(structure, value);
  }
  return declared;
}

function listMembers({ properties = {}, rest }: Structure, value: Properties): Member[] {
  return Object.keys({ ...properties, ...value }).map((name) => ({
    name,
    schema: Object.hasOwn(properties, name) ? properties[name] : rest,
  }));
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
function withRequestedProperties(pair: Validated, run: (value: unknown) => unknown): unknown {
  const offers: { parent: object; key: string; wasRead: boolean }[] = [];
  const offer = (input: unknown, output: unknown): unknown => {
    if (Array.isArray(input) && Array.isArray(output)) {
      return input.map((item, at) => offer(item, output[at]));
    }
    if (!isRecord(input) || !isRecord(output) || hasToJson(input)) return input;
    const parent = { ...input };
    for (const key in output) {
      if (!Object.prototype.hasOwnProperty.call(output, key)) continue;
      const part = output[key];
      const given = input[key];
      if (given !== undefined && Object.hasOwn(input, key)) {
        parent[key] = offer(given, part);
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
