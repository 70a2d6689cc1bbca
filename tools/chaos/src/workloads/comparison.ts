import { isDeepStrictEqual } from "node:util";

/** A result, and the name that identifies it among all results, such as "ATL at 18:00". */
export type Result = readonly [name: string, value: unknown];

/** How many results are wrong in each way. */
export interface Comparison {
  readonly missing: number;
  readonly extra: number;
  readonly repeated: number;
  readonly different: number;
  /** One message for each wrong result. */
  readonly violations: readonly string[];
}

/** Checks that `actual` has each expected result exactly once, in any order, and nothing else. */
export function compare(
  actual: Iterable<Result>,
  expected: ReadonlyMap<string, unknown>,
): Comparison {
  const counts = { missing: 0, extra: 0, repeated: 0, different: 0 };
  const violations: string[] = [];
  const report = (kind: keyof typeof counts, name: string, details: string): void => {
    counts[kind]++;
    violations.push(`${name} is ${kind}: ${details}`);
  };
  const seen = new Set<string>();
  for (const [name, value] of actual) {
    const wanted = expected.get(name);
    if (!expected.has(name)) report("extra", name, JSON.stringify(value));
    else if (seen.has(name)) report("repeated", name, JSON.stringify(value));
    else if (!isDeepStrictEqual(value, wanted)) {
      report("different", name, `${JSON.stringify(value)} instead of ${JSON.stringify(wanted)}`);
    }
    seen.add(name);
  }
  for (const [name, wanted] of expected) {
    if (!seen.has(name)) report("missing", name, JSON.stringify(wanted));
  }
  return { ...counts, violations };
}
