import { hasToJson, storedFormOf } from "./json-text.ts";

export type Path = readonly (string | number)[];
type Properties = Record<string | number, unknown>;

/** What happens to an object's members: null removes one, and a string replaces it. */
type Edits = Map<string | number, Edits | string | null>;

interface Change {
  readonly paths: readonly Path[];
  /** The new value at each of `paths`, or null to remove those members. */
  readonly by: string | null;
  /** Further members whose parents are copied too. */
  readonly copied?: readonly Path[];
}

/** Copies the objects on the way to each path as JSON sees them, and changes the copies. */
export function copyWith(value: unknown, { paths, by, copied = [] }: Change): unknown {
  const root: Edits = new Map();
  const parentOf = (path: Path): Edits | null => {
    let parent = root;
    for (const step of path.slice(0, -1)) {
      const child = parent.has(step) ? parent.get(step) : new Map();
      if (!(child instanceof Map)) return null;
      parent.set(step, child);
      parent = child;
    }
    return parent;
  };
  for (const path of copied) parentOf(path);
  for (const path of paths) parentOf(path)?.set(path.at(-1) as string | number, by);
  return edited(value, root);
}

function edited(value: unknown, edits: Edits | string | undefined): unknown {
  if (edits === undefined) return value;
  if (typeof edits === "string") return edits;
  const source = hasToJson(value) ? storedFormOf(value) : value;
  if (Array.isArray(source)) {
    // An undeclared item follows the last one of a tuple, so no other item moves.
    return source.flatMap((item, index) => {
      const inner = edits.get(index);
      return inner === null ? [] : [edited(item, inner)];
    });
  }
  const copy: Properties = {};
  for (const name of Object.keys(source as object)) {
    const inner = edits.get(name);
    if (inner === null) continue;
    setOwn(copy, name, edited((source as Properties)[name], inner));
  }
  return copy;
}

/** Adds a property to a new object, even `__proto__`, whose assignment would set the prototype. */
export function setOwn(object: Properties, name: string, value: unknown): void {
  if (name !== "__proto__") {
    object[name] = value;
    return;
  }
  const attributes = { writable: true, enumerable: true, configurable: true };
  Object.defineProperty(object, name, { value, ...attributes });
}
