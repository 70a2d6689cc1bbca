import { createRequire } from "node:module";
import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { BrokerOptions } from "@sordini/broker";
import type * as Re2 from "re2js";
import { expandedLengthOf } from "./pattern-length.ts";

/**
 * The maximum length of a pattern with its repetitions expanded (docs/migrate/from-kafka.md). It
 * bounds the time to compile the pattern and to match one name, which are the steps that the broker
 * cannot interrupt.
 */
export const patternLengthMax = 4_000;
/** A compiled pattern can take megabytes, so only a few are cached. */
const compiledPatternsMax = 16;

/**
 * Non-ASCII characters, given literally, by code point or by class. No topic name contains one, and
 * case-folding a thousand bytes of such ranges takes seconds.
 */
const nonAscii = /\P{ASCII}|\\x\{|\\[pP]/u;

const require = createRequire(import.meta.url);
const compiled = new Map<string, Re2.RE2JS>();

/** Returns the names that an RE2 pattern matches as a whole, or INVALID_REGULAR_EXPRESSION. */
export const matchTopics: BrokerOptions["matchTopics"] = (pattern, names) => {
  const regex = compiled.get(pattern) ?? checkPattern(pattern) ?? compile(pattern);
  if (isFailure<Re2.RE2JS>(regex)) return regex;
  // A matcher avoids the library's DFA, whose states take far more time and memory to build.
  return names.filter((name) => regex.matcher(name).matches());
};

function checkPattern(pattern: string): Failure | null {
  const length = pattern.length > patternLengthMax ? pattern.length : expandedLengthOf(pattern);
  if (length > patternLengthMax) {
    const reason = `its length with repetitions is ${length}, and the limit is ${patternLengthMax}`;
    return invalid(pattern, reason);
  }
  if (!nonAscii.test(pattern.replaceAll("\\\\", ""))) return null;
  return invalid(pattern, "topic names are ASCII; use classes such as [a-z] without \\p and \\x{");
}

function compile(pattern: string): Re2.RE2JS | Failure {
  const { RE2JS, RE2JSException } = require("re2js") as typeof Re2; // Most servers never need it.
  try {
    const regex = RE2JS.compile(pattern);
    const [oldest] = compiled.keys();
    if (compiled.size >= compiledPatternsMax && oldest !== undefined) compiled.delete(oldest);
    compiled.set(pattern, regex);
    return regex;
  } catch (error) {
    // Deeply nested groups can exhaust the stack of the recursive compiler.
    if (!(error instanceof RE2JSException || error instanceof RangeError)) throw error;
    return invalid(pattern, error.message.slice(0, 200));
  }
}

function invalid(pattern: string, reason: string): Failure {
  const message = `Subscription pattern ${quoted(pattern)} is invalid: ${reason}`;
  return failure("INVALID_REGULAR_EXPRESSION", message);
}
