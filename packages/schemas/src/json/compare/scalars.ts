import { quoted } from "@sordini/base";
import type { Keywords } from "../keywords.ts";
import { type Problem, problem, type Rule } from "./context.ts";
import type { Writer } from "./writer.ts";

export const compareStrings: Rule = (writer, reader) => {
  const problems = compareCounts(writer, reader, "Length");
  for (const key of ["pattern", "format"] as const) {
    const required = reader[key];
    if (required === undefined || writer.all(key).includes(required)) continue;
    problems.push(
      problem(`the reader has the ${key} ${quoted(required)}, and the writer does not`),
    );
  }
  return problems;
};

export const compareNumbers: Rule = (writer, reader) => {
  const isInteger = !writer.types.includes("fraction");
  const problems = bounds
    .filter((bound) => !isWithinBound(writer, reader, bound))
    .map(({ key }) => stricter(key, reader[key]));
  const { multipleOf } = reader;
  const steps = [...writer.all("multipleOf"), ...(isInteger ? [1] : [])];
  if (multipleOf !== undefined && !steps.some((step) => isWhole(step / multipleOf))) {
    problems.push(stricter("multipleOf", multipleOf));
  }
  return problems;
};

/** Multiplying by `sign` turns an upper bound into a lower bound. */
const bounds = [
  { key: "minimum", sign: 1, isExclusive: false },
  { key: "exclusiveMinimum", sign: 1, isExclusive: true },
  { key: "maximum", sign: -1, isExclusive: false },
  { key: "exclusiveMaximum", sign: -1, isExclusive: true },
] as const;

function isWithinBound(writer: Writer, reader: Keywords, bound: (typeof bounds)[number]): boolean {
  const declared = reader[bound.key];
  if (declared === undefined) return true;
  const limit = bound.sign * declared;
  const isInteger = !writer.types.includes("fraction");
  return bounds.some(({ key, sign, isExclusive }) => {
    if (sign !== bound.sign) return false;
    return writer.all(key).some((value) => {
      const lowest = sign * value;
      if (lowest > limit || (lowest === limit && (isExclusive || !bound.isExclusive))) return true;
      const lowestInteger = isExclusive ? Math.floor(lowest) + 1 : Math.ceil(lowest);
      return isInteger && (bound.isExclusive ? lowestInteger > limit : lowestInteger >= limit);
    });
  });
}

/** Allows for rounding, because 0.3 / 0.1 is 2.9999999999999996. */
export function isWhole(ratio: number): boolean {
  return Math.abs(ratio - Math.round(ratio)) <= ratio * 4 * Number.EPSILON;
}

/** Compares a pair of keywords such as `minItems` and `maxItems`. */
export function compareCounts(
  writer: Writer,
  reader: Keywords,
  what: "Length" | "Items" | "Properties",
): Problem[] {
  const [minKey, maxKey] = [`min${what}`, `max${what}`] as const;
  const [min = 0, max] = [reader[minKey], reader[maxKey]];
  const problems: Problem[] = [];
  if (min > 0 && !writer.all(minKey).some((count) => count >= min)) {
    problems.push(stricter(minKey, min));
  }
  if (max !== undefined && !writer.all(maxKey).some((count) => count <= max)) {
    problems.push(stricter(maxKey, max));
  }
  return problems;
}

export function stricter(key: string, value: number | boolean | undefined): Problem {
  return problem(`the reader has "${key}": ${value}, which the writer does not guarantee`);
}
