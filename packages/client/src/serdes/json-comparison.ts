// Compares a value with its schema's output, or with the value that a reader gets.
import { isDeepStrictEqual } from "node:util";
import { jsonDepthMax } from "@sordini/schemas/format";
import { stringifyWithBigints } from "./json-bigints.ts";
import { type Change, checkDepth, hasToJson, inside, isRecord } from "./json-text.ts";

type Members = Readonly<Record<string | number, unknown>>;

/** The objects that two values have at one path. */
export interface Pair {
  readonly path: Change["path"];
  readonly object: Members;
  readonly counterpart: Members;
}

/** Some fields of one object in a value. */
export interface Fields {
  readonly path: Change["path"];
  readonly object: object;
  readonly names: readonly string[];
}

/**
 * Returns whether two values have the same content. It is faster than `findDifference`, and returns
 * false for distinct objects other than plain ones and arrays.
 */
export function hasSameContent(value: unknown, other: unknown, depth = 0): boolean {
  if (value === other) return true;
  if (typeof value !== "object" || typeof other !== "object") return false;
  if (value === null || other === null || depth > jsonDepthMax) return false;
  if (Array.isArray(value)) {
    if (!Array.isArray(other) || value.length !== other.length) return false;
    for (let index = 0; index < value.length; index++) {
      if (!hasSameContent(value[index], other[index], depth + 1)) return false;
    }
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  if (Object.getPrototypeOf(other) !== Object.prototype) return false;
  let surplus = 0;
  for (const key in value) {
    const part = (other as Members)[key];
    if (part === undefined && !(key in other)) return false;
    const own = (value as Members)[key];
    if (own !== part && !hasSameContent(own, part, depth + 1)) return false;
    surplus--;
  }
  for (const _ in other) surplus++;
  return surplus === 0;
}

/**
 * Returns the first part of `sent` that `received` has with other data, or null. An undefined field
 * equals a missing one, two functions are equal, and a class instance is compared by its fields.
 */
export function findDifference(sent: unknown, received: unknown): Change | null {
  if (hasSameContent(sent, received)) return null;
  if (typeof sent === "function" && typeof received === "function") return null;
  const steps = stepsInto(sent, received);
  if (steps === null) return isSameLeaf(sent, received) ? null : { path: [], value: sent };
  for (const step of steps) {
    const change = findDifference((sent as Members)[step], (received as Members)[step]);
    if (change !== null) return inside(step, change);
  }
  return null;
}

/** Returns the indexes or names by which two values are compared, or null if they have none. */
function stepsInto(sent: unknown, received: unknown): Iterable<string | number> | null {
  if (Array.isArray(sent) && Array.isArray(received)) {
    return sent.length === received.length ? sent.keys() : null;
  }
  if (!isRecord(sent) || !isRecord(received) || hasToJson(sent)) return null;
  const names = Object.keys({ ...sent, ...received });
  return names.length === 0 ? null : names;
}

function isSameLeaf(sent: unknown, received: unknown): boolean {
  if (sent instanceof Date) return received instanceof Date && +sent === +received;
  if (hasToJson(sent)) {
    return hasToJson(received) && stringifyWithBigints(sent) === stringifyWithBigints(received);
  }
  // An instance that a transform returns may have private fields, which JSON has not stored.
  if (isRecord(sent)) return isRecord(received) && !isInstance(received);
  return isDeepStrictEqual(sent, received);
}

function isInstance(object: object): boolean {
  return ![Object.prototype, null].includes(Object.getPrototypeOf(object));
}

/** What a value has in the objects for which another value has an object at the same path. */
export interface Survey {
  /** The objects that have a `toJSON`. */
  readonly models: Pair[];
  /** The defined fields that pass a test. By default, those are the ones that were left out. */
  readonly fields: Fields[];
}

export function survey(value: unknown, other: unknown, test = isLeftOut): Survey {
  const found: Survey = { models: [], fields: [] };
  const path: Pair["path"] = [];
  const visit = (object: unknown, counterpart: unknown): void => {
    checkDepth(path.length);
    if (Array.isArray(object) && Array.isArray(counterpart)) {
      for (let index = 0; index < counterpart.length; index++) {
        if (typeof counterpart[index] !== "object") continue;
        path.push(index);
        visit(object[index], counterpart[index]);
        path.pop();
      }
    } else if (isRecord(object) && isRecord(counterpart)) {
      if (hasToJson(object)) found.models.push({ path: [...path], object, counterpart });
      const names = namesOf(object, counterpart, test);
      if (names !== undefined) found.fields.push({ path: [...path], object, names });
      if (hasToJson(counterpart)) return;
      for (const name in counterpart) {
        if (typeof counterpart[name] !== "object") continue;
        path.push(name);
        visit(object[name], counterpart[name]);
        path.pop();
      }
    }
  };
  visit(value, other);
  return found;
}

function namesOf(object: Members, counterpart: Members, test: typeof isLeftOut) {
  let names: string[] | undefined;
  for (const name in object) {
    if (!test(name, counterpart) || object[name] === undefined) continue;
    if (Object.hasOwn(object, name)) (names ??= []).push(name);
  }
  return names;
}

function isLeftOut(name: string, counterpart: Members): boolean {
  return counterpart[name] === undefined;
}
