import type { CaseNode, Text } from "./cases.ts";

/**
 * Returns the callbacks of a node. `StreamsOracle.java` has the same ones. Their results depend on
 * all of their arguments, so a wrong argument changes the output.
 */
export function callbacksOf(node: CaseNode) {
  const draw = (text: string, bound: number): number => (hash(text) + node.salt) % bound;
  const isDeleting = "aggregator" in node && node.aggregator === "deleting";
  const join = (left: string, right: Text): string => {
    return shorten(right === null ? left + unmatchedSuffix(node) : `${left}&${right}`);
  };
  return {
    map: (value: Text, key: Text): Text => {
      return draw(`${key}${value}`, 8) === 0 ? null : shorten(`${value}.${key}`);
    },
    accepts: (value: Text, key: Text): boolean => draw(`${key}${value}`, 4) !== 0,
    flatMap: (value: Text, key: Text): Text[] => {
      return [value, shorten(`${value}'`), null].slice(0, draw(`${key}${value}`, 4));
    },
    newKey: (value: Text, key: Text): Text => {
      return ["a", "a", "a", "b", "b", "b", "c", null][draw(`${key}${value}`, 8)] ?? null;
    },
    add: (aggregate: string, value: string, key: string): Text => {
      return isDeleting && draw(key + value, 4) === 0 ? null : shorten(aggregate + value);
    },
    merge: (earlier: string, later: string): string => {
      return earlier === "" ? later : shorten(`${earlier}|${later}`);
    },
    join,
    joinOrDelete: (left: string, right: Text): Text => {
      return draw(`${left}${right}`, 8) === 0 ? null : join(left, right);
    },
  };
}

/** The end of each value that a left join emits for a record without a partner. */
export function unmatchedSuffix(node: CaseNode): string {
  return `?${node.id}`;
}

/** Replaces most of a long text by its hash, so that values do not grow with the topology. */
function shorten(text: string): string {
  return text.length <= 10 ? text : `${hash(text).toString(36)}~${text.slice(-4)}`;
}

function hash(text: string): number {
  let result = 0;
  for (let index = 0; index < text.length; index++) {
    result = (result * 131 + text.charCodeAt(index)) % 46_649;
  }
  return result;
}
