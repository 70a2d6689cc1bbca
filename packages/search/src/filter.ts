import { type ASTNode, Environment } from "@marcbachmann/cel-js";
import { RE2JS } from "re2js";
import { comparisons, equals } from "./compare.ts";
import type { SearchedRecord } from "./record.ts";
import { inZone, timeParts, timestamp } from "./times.ts";
import { type ReadOptions, Variables } from "./variables.ts";

// The library's functions cannot be redefined, so calls are redirected to names with this prefix.
// Its `matches` backtracks, and its functions for times depend on the machine's time zone.
const own = "sordini_";
const timestampType = "google.protobuf.Timestamp";

/** The library limits parentheses, but each operator of a chain also adds a level to the tree. */
const depthMax = 1_000;
const tooDeep = `It has more than ${depthMax} levels of operators. Use "in" with a list instead`;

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
  .registerFunction(`${own}timestamp(dyn): ${timestampType}`, timestamp)
  .registerFunction(`string.${own}matches(string): bool`, (text: string, pattern: string) =>
    compilePattern(pattern).matcher(text).find(),
  );
for (const [name, partOf] of Object.entries(timeParts)) {
  const part = (date: Date, zone?: string) => BigInt(partOf(zone ? inZone(date, zone) : date));
  environment.registerFunction(`${timestampType}.${own}${name}(string): int`, part);
  if (name === "getDayOfYear")
    environment.registerFunction(`${timestampType}.${own}${name}(): int`, part);
}

// CEL keeps integers and doubles apart, but JSON does not: a price may be 10 or 10.5.
const arithmetic: Readonly<Record<string, (a: number, b: number) => number>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "%": (a, b) => a % b,
};
for (const [operator, apply] of Object.entries(arithmetic)) {
  const mixed = (a: bigint | number, b: bigint | number): number => apply(Number(a), Number(b));
  environment.registerOperator(`int ${operator} double: double`, mixed);
  environment.registerOperator(`double ${operator} int: double`, mixed);
}
// `dyn<int>` is a whole number from a record. It is neither rounded down nor does it overflow.
environment
  .registerOperator("double % double: double", (a: number, b: number) => a % b)
  .registerOperator("dyn<int> / int: dyn", (a: bigint, b: bigint) =>
    b !== 0n && a % b === 0n ? a / b : Number(a) / Number(b),
  )
  .registerOperator("dyn<int> * int: dyn", (a: bigint, b: bigint) =>
    BigInt.asIntN(64, a * b) === a * b ? a * b : Number(a * b),
  );

/** A variable and the names of the fields below it, such as `["value", "pickup", "city"]`. */
type Path = readonly ["key" | "value" | "headers", ...string[]];

/**
 * An expression in the Common Expression Language, which is interpreted and can reach nothing but
 * its variables. It keeps count of its results.
 */
export class Filter {
  readonly #evaluate: (variables: Variables) => unknown;
  readonly #readOptions: ReadOptions;
  #unseen: readonly Path[];
  testedCount = 0;
  matchedCount = 0;
  failedCount = 0;
  /** Why and where the expression failed first. */
  firstError: string | null = null;

  /**
   * Throws an error for the user if the expression is invalid. With `limitsSize`, it fails for
   * content that is too large to parse in a server, and does not look for `unseenField`.
   */
  constructor(expression: string, { limitsSize }: { readonly limitsSize: boolean }) {
    const parsed = parse(expression);
    this.#evaluate = parsed;
    const nodes = [...nodesOf(parsed.ast)];
    const paths = nodes.map(pathOf).filter((path) => path !== null);
    this.#readOptions = { limitsSize, valueFields: valueFieldsOf(nodes, paths) };
    this.#unseen = limitsSize ? [] : paths;
  }

  /** A field that the expression names and that none of the tested records has had, or null. */
  get unseenField(): string | null {
    return this.testedCount === 0 ? null : (this.#unseen.at(-1)?.join(".") ?? null);
  }

  /** Returns whether a record matches. A record for which the expression fails does not. */
  matches(record: SearchedRecord): boolean {
    const result = this.#resultOf(record);
    this.testedCount++;
    if (result === true) this.matchedCount++;
    if (typeof result === "boolean") return result;
    this.failedCount++;
    const { partition, offset } = record;
    this.firstError ??= `${result}${adviceFor(result)} (partition ${partition}, offset ${offset})`;
    return false;
  }

  /** Returns whether a record matches, or else why the expression failed. */
  #resultOf(record: SearchedRecord): boolean | string {
    const variables = new Variables(record, this.#readOptions);
    // A filter may fail for most records, and their stack traces would take most of its time.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
      if (this.#unseen.length > 0) {
        this.#unseen = this.#unseen.filter((path) => !hasField(variables, path));
      }
      const result = this.#evaluate(variables);
      return typeof result === "boolean" ? result : "Its result is neither true nor false";
    } catch (error) {
      return summaryOf(error);
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  }
}

/** Returns the fields that are selected from `value`, or null if it is also used as a whole. */
function valueFieldsOf(nodes: readonly ASTNode[], paths: readonly Path[]): string[] | null {
  const useCount = nodes.filter(({ op, args }) => op === "id" && args === "value").length;
  const selections = paths.filter((path) => path[0] === "value" && path.length === 2);
  if (selections.length < useCount) return null;
  return [...new Set(selections.map(([, name]) => name as string))];
}

function hasField(variables: Variables, [variable, ...names]: Path): boolean {
  let found: unknown = variables[variable];
  for (const name of names) found = found instanceof Map ? found.get(name) : undefined;
  return found !== undefined;
}

/** Returns the path that a node such as `value.pickup["city"]` selects, and otherwise null. */
function pathOf(node: ASTNode): Path | null {
  if (node.op !== "." && node.op !== ".?" && node.op !== "[]" && node.op !== "[?]") return null;
  const [parent, field] = node.args;
  const name = typeof field === "string" ? field : field.op === "value" && field.args;
  if (typeof name !== "string") return null;
  if (parent.op !== "id") {
    const path = pathOf(parent);
    return path && [...path, name];
  }
  const { args: variable } = parent;
  const hasFields = variable === "key" || variable === "value" || variable === "headers";
  return hasFields ? [variable, name] : null;
}

function parse(expression: string): ReturnType<Environment["parse"]> {
  try {
    const parsed = environment.parse(expression);
    for (const node of nodesOf(parsed.ast)) {
      redirectCall(node);
      replaceComparison(node);
    }
    const { type, error } = parsed.check();
    if (error !== undefined) throw error;
    if (type === "bool" || type === "dyn") return parsed;
    throw new Error(`Its result must be true or false, but has the type ${type}`);
  } catch (error) {
    // The parser does not limit a chain of unary operators, and so overflows the stack.
    const summary = error instanceof RangeError ? tooDeep : summaryOf(error);
    throw new Error(`The filter is invalid. ${summary}${adviceFor(summary)}.`, { cause: error });
  }
}

function redirectCall(node: ASTNode): void {
  if (node.op === "call" && node.args[0] === "timestamp") node.args[0] = `${own}timestamp`;
  if (node.op !== "rcall") return;
  const [name, , parameters] = node.args;
  const isZoned = name === "getDayOfYear" || (name in timeParts && parameters.length > 0);
  if (name === "matches" || isZoned) node.args[0] = own + name;
}

/** What the library's nodes and their visitors have beyond their declared types. */
interface Internals {
  setMeta(
    phase: "check" | "evaluate",
    visit: (visitor: Internals, node: ASTNode, scope: unknown) => unknown,
  ): void;
  check(node: ASTNode, scope: unknown): unknown;
  run(node: ASTNode, scope: unknown): unknown;
  readonly boolType: unknown;
}

/** The library has no public way to replace an operator, so its version must stay pinned. */
function replaceComparison(node: ASTNode): void {
  let compare = comparisons[node.op];
  if (compare === undefined) return;
  const [left, right] = node.args as [ASTNode, ASTNode];
  // The type of a whole key or value is a guess, which differs from record to record.
  const isWhole = [left, right].some(
    ({ op, args }) => op === "id" && (args === "key" || args === "value"),
  );
  if (node.op === "!=" && isWhole) compare = (a, b) => equals(a, b) !== true;
  const internals = node as unknown as Internals;
  internals.setMeta("check", (checker, _node, scope) => {
    checker.check(left, scope);
    checker.check(right, scope);
    return checker.boolType;
  });
  internals.setMeta("evaluate", (evaluator, _node, scope) => {
    const a = evaluator.run(left, scope);
    const b = evaluator.run(right, scope);
    if (isJoined(left, a, b) || isJoined(right, b, a)) {
      throw new Error("+ joins texts. To add them, convert each with int() or double()");
    }
    return compare(a, b);
  });
}

/** Whether a sum that is compared with a number has joined "7" and "8" to "78". */
function isJoined({ op }: ASTNode, value: unknown, other: unknown): boolean {
  const isNumber = typeof other === "bigint" || typeof other === "number";
  return op === "+" && typeof value === "string" && isNumber;
}

/** Returns a sentence to append to the library's message, or empty text. */
function adviceFor(summary: string): string {
  if (summary === "Unexpected character: =") return ". Compare with == or !=";
  if (summary.startsWith("Unknown variable")) {
    return ". Write a field as value.NAME, and text in quotes";
  }
  if (/^no such overload: .*string/.test(summary)) {
    return ". Convert text with int(), double() or timestamp()";
  }
  const field = /^No such key: (\w+_\w+)$/.exec(summary)?.[1];
  const jsonName = field?.replaceAll(/_(.)/g, (_match, letter: string) => letter.toUpperCase());
  return jsonName === undefined ? "" : `. In Protobuf, this field is named ${jsonName}`;
}

function* nodesOf(operand: unknown, depth = 0): Generator<ASTNode> {
  if (Array.isArray(operand)) {
    for (const each of operand) yield* nodesOf(each, depth);
  } else if (typeof operand === "object" && operand !== null && "op" in operand) {
    if (depth > depthMax) throw new Error(tooDeep);
    yield operand as ASTNode;
    yield* nodesOf((operand as ASTNode).args, depth + 1);
  }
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
  return (summary ?? message).replaceAll(own, "").slice(0, 300);
}
