// Compares a value with the structure of its schema, to find the fields that are not declared.
import { quoted } from "@sordini/base";
import { jsonDepthMax } from "@sordini/schemas/format";
import {
  plainSpelling,
  refusesMisspellings,
  type Spellings,
  spellingsOf,
} from "@sordini/schemas/spelling";
import { SerializationError } from "../errors.ts";
import { hasToJson, isRecord, storedFormOf } from "./json-text.ts";
import { copyWith, type Path } from "./edited-copy.ts";
import type { Child, Structure } from "./structure.ts";
import { unusedFields } from "./unused-fields.ts";

type Properties = Readonly<Record<string | number, unknown>>;

export interface UndeclaredField {
  readonly path: Path;
  /** A missing field whose name differs only in case, `_` or `-`. */
  readonly intended: string | undefined;
}

/** Returns the fields that JSON would store of a value, at any depth, and that are not declared. */
export type UndeclaredFinder = (value: unknown) => UndeclaredField[];

/** A schema whose structure is prepared for the search, because that runs for each record. */
interface Shape {
  /** Returns the shapes that receive a value, if this is a wrapper, a union or an intersection. */
  readonly partsFor: ((value: unknown) => readonly Shape[]) | undefined;
  readonly preprocessed: { readonly by: (value: unknown) => unknown; next: Lazy } | undefined;
  /** False if the schema takes a value as a whole. */
  readonly hasMembers: boolean;
  readonly listed: ReadonlyMap<string | number, Lazy>;
  readonly spellings: Spellings;
  readonly rest: Lazy | undefined;
  readonly restFor: ((name: string) => readonly Shape[]) | undefined;
  readonly isOpen: boolean;
}

/** The shape of a member is prepared on its first use, because a schema may be recursive. */
interface Lazy {
  shape: Shape | undefined;
  readonly prepare: () => Shape;
}

interface Search {
  /** The path of the current part. It changes during the search. */
  readonly path: (string | number)[];
  readonly found: UndeclaredField[];
}

/** Returns the search for one schema. `structureOf` describes it and the schemas inside it. */
export function undeclaredFinder<Node extends object>(
  root: Node,
  structureOf: (schema: Node) => Structure<Node>,
): UndeclaredFinder {
  const shapes = new WeakMap<Node, Shape>();
  const shapeOf = (schema: Node): Shape => {
    const shape = shapes.get(schema) ?? toShape(structureOf(schema), shapeOf);
    shapes.set(schema, shape);
    return shape;
  };
  const lazy = lazyShape(root, shapeOf);
  return (value) => searchIn(resolved(lazy), value);
}

/** Throws SerializationError if one of the fields seems to be a misspelled declared one. */
export function refuseMisspelled(fields: readonly UndeclaredField[]): void {
  if (!refusesMisspellings()) return;
  for (const { path, intended } of fields) {
    if (intended === undefined) continue;
    throw new SerializationError(`the field ${quoted(path.join("."))} must be set as ${intended}`);
  }
}

function lazyShape<Node>(schema: Node, shapeOf: (schema: Node) => Shape): Lazy {
  return { shape: undefined, prepare: () => shapeOf(schema) };
}

function resolved(lazy: Lazy): Shape {
  lazy.shape ??= lazy.prepare();
  return lazy.shape;
}

function toShape<Node>(structure: Structure<Node>, shapeOf: (schema: Node) => Shape): Shape {
  const { preprocessed, properties, items, rest, restFor, isOpen = false } = structure;
  const inner = structure.accepting ?? structure.inner;
  const listed = new Map<string | number, Lazy>();
  for (const [step, schema] of [...Object.entries(properties ?? {}), ...(items ?? []).entries()]) {
    listed.set(step, lazyShape(schema, shapeOf));
  }
  const partsOf = (schemas: readonly Child<Node>[], value: unknown) => {
    const parts: Shape[] = [];
    for (const schema of schemas) if (schema) addParts(shapeOf(schema), value, parts);
    return parts;
  };
  return {
    partsFor: inner && ((value) => partsOf(inner(value), value)),
    preprocessed: preprocessed && {
      by: preprocessed.by,
      next: lazyShape(preprocessed.next, shapeOf),
    },
    hasMembers: Boolean(properties ?? items ?? rest),
    listed,
    spellings: spellingsOf(Object.keys(properties ?? {})),
    rest: rest ? lazyShape(rest, shapeOf) : undefined,
    restFor: restFor && ((name) => restFor(name).map((schema) => shapeOf(schema))),
    isOpen,
  };
}

function addParts(shape: Shape, value: unknown, parts: Shape[]): void {
  if (shape.partsFor === undefined) parts.push(shape);
  else parts.push(...shape.partsFor(value));
}

function searchIn(shape: Shape, value: unknown): UndeclaredField[] {
  const search: Search = { path: [], found: [] };
  visit([shape], value, search);
  return search.found;
}

function visit(shapes: readonly Shape[], given: unknown, search: Search): void {
  // The encoder reports a circular value.
  if (typeof given !== "object" || given === null || search.path.length > jsonDepthMax) return;
  if (given instanceof Date || given instanceof Uint8Array) return;
  const value = hasToJson(given) ? storedFormOf(given) : given;
  if (!Array.isArray(value) && !isRecord(value)) return;
  let parts = shapes;
  if (shapes.some(({ partsFor }) => partsFor !== undefined)) {
    const all: Shape[] = [];
    for (const shape of shapes) addParts(shape, value, all);
    parts = all;
  }
  if (parts.length === 1 && parts[0]?.preprocessed !== undefined) {
    visitPreprocessed(parts[0].preprocessed, value, search);
  } else if (parts.length > 0 && parts.every(({ hasMembers }) => hasMembers)) {
    visitMembers(parts, value as Properties, search);
  } else if (parts.some(({ preprocessed }) => preprocessed !== undefined)) {
    visitSeparately(parts, value, search);
  }
}

/** Each part's function may read other fields, so a field is undeclared only if all parts agree. */
function visitSeparately(parts: readonly Shape[], value: unknown, search: Search): void {
  const results = parts.map((part) => {
    const own: Search = { path: search.path, found: [] };
    visit([part], value, own);
    return new Map(own.found.map((field) => [JSON.stringify(field.path), field]));
  });
  for (const field of new Map(results.flatMap((result) => [...result])).values()) {
    const prefixes = field.path.map((_, index) => JSON.stringify(field.path.slice(0, index + 1)));
    const isUndeclared = results.every((result) => prefixes.some((prefix) => result.has(prefix)));
    if (isUndeclared) search.found.push(field);
  }
}

function visitMembers(parts: readonly Shape[], value: Properties, search: Search): void {
  const visitMember = (step: string | number, member: unknown) => {
    const shapes = shapesOfMember(parts, step);
    if (shapes === null) return;
    search.path.push(step);
    if (shapes.length > 0) visit(shapes, member, search);
    else if (Object.hasOwn(value, step)) {
      search.found.push({ path: [...search.path], intended: intendedName(parts, value, step) });
    }
    search.path.pop();
  };
  const { listed, rest } = parts[0] as Shape;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      if (typeof value[index] === "object" || rest === undefined) visitMember(index, value[index]);
    }
    return;
  }
  for (const name in value) {
    const member = value[name];
    if (typeof member === "object" || (member !== undefined && !listed.has(name))) {
      visitMember(name, member);
    }
  }
}

/** Returns no shapes if the member is undeclared, and null if a part takes it as it is. */
function shapesOfMember(parts: readonly Shape[], step: string | number): readonly Shape[] | null {
  let shapes: readonly Shape[] = [];
  for (const { listed, rest, restFor, isOpen } of parts) {
    const lazy = listed.get(step) ?? rest;
    if (lazy === undefined && isOpen) return null;
    const own = lazy === undefined ? (restFor?.(String(step)) ?? []) : [resolved(lazy)];
    shapes = shapes.length === 0 ? own : [...shapes, ...own];
  }
  return shapes;
}

function intendedName(
  parts: readonly Shape[],
  value: Properties,
  step: string | number,
): string | undefined {
  for (const { spellings } of parts) {
    const similar = spellings.get(plainSpelling(String(step)));
    const name = similar?.find((each) => value[each] === undefined);
    if (name !== undefined) return name;
  }
  return undefined;
}

/**
 * Finds the undeclared fields of a function's result, and then the input's fields of that name.
 * The input's other fields are undeclared if the declared part of the result does not need them.
 */
function visitPreprocessed(
  { by, next }: NonNullable<Shape["preprocessed"]>,
  value: unknown,
  search: Search,
): void {
  let result: unknown;
  try {
    result = by(value);
  } catch {
    // The schema does not accept this form of the value, which its validation reports.
    return;
  }
  for (const { path, intended } of searchIn(resolved(next), result)) {
    const own = pathInInput(value, path);
    if (own !== null) search.found.push({ path: [...search.path, ...own], intended });
  }
  if (result === undefined || result === value) return;
  const declaredPartOf = (input: unknown): unknown => {
    const whole = by(input);
    const paths = searchIn(resolved(next), whole).map(({ path }) => path);
    return paths.length === 0 ? whole : copyWith(whole, { paths, by: null });
  };
  for (const path of unusedFields({ value, result }, declaredPartOf)) {
    search.found.push({ path: [...search.path, ...path], intended: undefined });
  }
}

/** Such a function often converts the names to camel case. */
function pathInInput(given: unknown, [step, ...rest]: Path): Path | null {
  if (step === undefined) return [];
  const value = hasToJson(given) ? storedFormOf(given) : given;
  if (typeof value !== "object" || value === null) return null;
  const isSimilar = (name: string) => plainSpelling(name) === plainSpelling(String(step));
  const own = Object.hasOwn(value, step) ? step : Object.keys(value).find(isSimilar);
  if (own === undefined) return null;
  const inner = pathInInput((value as Properties)[own], rest);
  return inner === null ? null : [own, ...inner];
}
