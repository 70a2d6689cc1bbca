import { createRequire } from "node:module";
import { failure, quoted } from "@sordini/base";
import type { BrokerOptions } from "@sordini/broker";
import type * as Re2 from "re2js";

/** Characters of a pattern. */
const patternLengthMax = 1_000;
/** Steps of one when compiled: each character of a name may take them all. */
const patternSizeMax = 250;
/** All counts in braces together: they are written out before the size is known. */
const repeatsMax = 100;
/** Patterns that are kept compiled: each rebalance of their groups matches anew. */
const patternsKeptMax = 1_000;

/**
 * Characters beyond ASCII, as they are, by number or by class. No topic has one in its name, and to
 * compile a thousand bytes of them took seconds.
 */
const beyondAscii = /\P{ASCII}|\\x\{|\\[pP]/u;

const require = createRequire(import.meta.url);
const compiled = new Map<string, Re2.RE2JS>();

/** Topics that fit a pattern of RE2's syntax, in a time that no pattern can make long. */
export const matchTopics: BrokerOptions["matchTopics"] = (pattern, names) => {
  if (pattern.length > patternLengthMax) {
    const message = `a pattern of ${pattern.length} characters: ${patternLengthMax} may be`;
    return failure("INVALID_REGULAR_EXPRESSION", message);
  }
  try {
    const fits = compiled.get(pattern) ?? compile(pattern);
    return names.filter((name) => fits.matches(name));
  } catch (error) {
    const why = (error as Error).message;
    return failure("INVALID_REGULAR_EXPRESSION", `${quoted(pattern)} is no pattern: ${why}`);
  }
};

function compile(pattern: string): Re2.RE2JS {
  const [oldest] = compiled.keys();
  if (compiled.size >= patternsKeptMax && oldest !== undefined) compiled.delete(oldest);
  if (beyondAscii.test(pattern.replaceAll("\\\\", ""))) {
    throw new Error("names of topics are ASCII: give characters as in [a-z], without \\p and \\x{");
  }
  const counts = pattern.matchAll(/\{(?:\d*,)?(\d+)/g);
  const repeats = [...counts].reduce((sum, [, count]) => sum + Number(count), 0);
  if (repeats > repeatsMax) {
    throw new Error(`it repeats ${repeats} times, and ${repeatsMax} may be`);
  }
  const { RE2JS } = require("re2js") as typeof Re2; // on first use: most servers never need it
  const fits = RE2JS.compile(pattern);
  const size = fits.programSize();
  if (size > patternSizeMax) {
    throw new Error(`it takes ${size} steps a character, and ${patternSizeMax} may be`);
  }
  compiled.set(pattern, fits);
  return fits;
}
