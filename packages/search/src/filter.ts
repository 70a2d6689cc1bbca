import { type ASTNode, Environment } from "@marcbachmann/cel-js";
import { RE2JS } from "re2js";

/** The variables of a filter. A getter is called only if the expression uses its variable. */
export interface FilterVariables {
  readonly key: unknown;
  readonly value: unknown;
  readonly headers: ReadonlyMap<string, string | null>;
  readonly partition: bigint;
  readonly offset: bigint;
  readonly timestampMs: bigint;
}

/** Returns whether a record matches, or else why the expression failed for it. */
export type Filter = (variables: FilterVariables) => boolean | string;

// The library's `matches` uses JavaScript's backtracking engine and cannot be redefined, so each
// call of it is redirected to this function, which takes linear time.
const linearMatches = "matchesRe2";

const environment = new Environment({
  homogeneousAggregateLiterals: false,
  enableOptionalTypes: true,
})
  .registerVariable("key", "dyn")
  .registerVariable("value", "dyn")
  .registerVariable("headers", "map<string, dyn>")
  .registerVariable("partition", "int")
  .registerVariable("offset", "int")
  .registerVariable("timestampMs", "int")
  .registerFunction(`string.${linearMatches}(string): bool`, (text: string, pattern: string) =>
    compilePattern(pattern).matcher(text).find(),
  );

/**
 * Compiles an expression in the Common Expression Language, which is interpreted and can reach
 * nothing but its variables. Throws an error for the user if it is invalid.
 */
export function compileFilter(expression: string): Filter {
  const evaluate = parse(expression);
  return (variables) => {
    try {
      const result: unknown = evaluate(variables);
      return typeof result === "boolean" ? result : "Its result is neither true nor false";
    } catch (error) {
      return summaryOf(error);
    }
  };
}

/** Parses JSON for a filter. Integers become bigints, which are exact and are CEL's `int`. */
export function parseExactly(json: string): unknown {
  return JSON.parse(json, (_key, value: unknown, context?: { readonly source?: string }) => {
    const source = context?.source ?? "";
    if (typeof value === "number" && /^-?\d{1,40}$/.test(source)) return BigInt(source);
    // The library finds an object's type in its `constructor`, which is also a valid JSON key.
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    return isObject ? new Map(Object.entries(value)) : value;
  });
}

function parse(expression: string): ReturnType<Environment["parse"]> {
  try {
    const parsed = environment.parse(expression);
    redirectMatches(parsed.ast);
    const { type, error } = parsed.check();
    if (error !== undefined) throw error;
    if (type === "bool" || type === "dyn") return parsed;
    throw new Error(`Its result must be true or false, but has the type ${type}`);
  } catch (error) {
    const summary = summaryOf(error);
    const advice = summary === "Unexpected character: =" ? " Compare with == or !=." : "";
    throw new Error(`The filter is invalid. ${summary}.${advice}`, { cause: error });
  }
}

function redirectMatches(operand: unknown): void {
  if (Array.isArray(operand)) {
    for (const each of operand) redirectMatches(each);
    return;
  }
  if (typeof operand !== "object" || operand === null || !("op" in operand)) return;
  const node = operand as ASTNode;
  if (node.op === "rcall" && node.args[0] === "matches") node.args[0] = linearMatches;
  redirectMatches(node.args);
}

const patterns = new Map<string, RE2JS>();
const patternsMax = 16;

function compilePattern(pattern: string): RE2JS {
  const known = patterns.get(pattern);
  if (known !== undefined) return known;
  if (patterns.size === patternsMax) patterns.clear();
  const compiled = RE2JS.compile(pattern);
  patterns.set(pattern, compiled);
  return compiled;
}

/** The library's messages span several lines, and may quote any amount of a record. */
function summaryOf(error: unknown): string {
  const { summary, message } = error as Error & { readonly summary?: string };
  return (summary ?? message).replaceAll(linearMatches, "matches").slice(0, 300);
}
