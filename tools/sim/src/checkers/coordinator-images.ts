import { inspect } from "node:util";
import { InvariantViolation } from "./cluster-view.ts";

/** Checks that the image which a coordinator has planned is what the next one will load. */
export function compareImages(partition: string, planned: unknown, replayed: unknown): void {
  const difference = findDifference(planned, replayed);
  if (difference === null) return;
  throw new InvariantViolation("I153", `In ${partition}, the planned image${difference}`);
}

/** Returns the path to the first difference with both values. Shared parts are not visited. */
function findDifference(planned: unknown, replayed: unknown): string | null {
  if (planned === replayed) return null;
  if (!isObject(planned) || !isObject(replayed)) {
    return ` is ${inspect(planned)}, but a replay gives ${inspect(replayed)}`;
  }
  const [ours, theirs] = [contentOf(planned), contentOf(replayed)];
  for (const key of Object.keys({ ...ours, ...theirs })) {
    const difference = findDifference(ours[key], theirs[key]);
    if (difference !== null) return `.${key}${difference}`;
  }
  return null;
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** A collection is compared by its items, because its fields may be private. */
function contentOf(value: object): Readonly<Record<string, unknown>> {
  const content: object = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : value;
  return content as Record<string, unknown>;
}
