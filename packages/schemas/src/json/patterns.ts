import { quoted } from "@sordini/base";
import type { Strictness } from "@sordini/model/schemas";
import { RE2JS } from "re2js";
import { SchemaError } from "../format.ts";

/** V8 parses a pattern outside the heap, where no memory limit applies. */
const patternLengthMax = 5_000;

export interface Pattern {
  test(text: string): boolean;
}

/** Throws SchemaError for an invalid pattern. A strict check also needs to be able to match it. */
export function checkPattern(source: string, strictness: Strictness): void {
  if (strictness === "lenient") return;
  if (source.length > patternLengthMax) {
    if (strictness !== "strict") return;
    throw new SchemaError(
      `The pattern ${quoted(source)} is longer than ${patternLengthMax} characters`,
    );
  }
  if (compileNative(source) !== null || compileLinear(source) !== null) return;
  if (strictness !== "strict" && compileNative(withoutJavaSyntax(source)) !== null) return;
  throw new SchemaError(`The pattern ${quoted(source)} is not a valid regular expression`);
}

/**
 * Returns a matcher that takes linear time. If RE2 does not support the pattern, the matcher uses
 * JavaScript's engine. A pattern that neither engine can compile restricts nothing.
 */
export function compilePattern(source: string): Pattern {
  let compiled: Pattern | null = null;
  return {
    test(text) {
      compiled ??= compileLinear(source) ?? compileNative(source) ?? { test: () => true };
      return compiled.test(text);
    },
    // Ajv uses this as the key of its pattern cache.
    toString: () => source,
  } as Pattern;
}

/** Removes quotations, flags, atomic groups and possessive quantifiers, to check the rest. */
function withoutJavaSyntax(source: string): string {
  return source
    .replace(/\\Q.*?(?:\\E|$)|\(\?[a-zU-]+\)/g, "x")
    .replace(/\(\?(?:>|[a-zU-]+:)/g, "(")
    .replace(/([*+?}])\+/g, "$1");
}

function compileLinear(source: string): Pattern | null {
  if (source.length > patternLengthMax) return null;
  return orNull(() => RE2JS.compile(RE2JS.translateRegExp(source)));
}

/** Many schemas have escapes such as `\_`, which are errors with the Unicode flag. */
function compileNative(source: string): Pattern | null {
  if (source.length > patternLengthMax) return null;
  return orNull(() => new RegExp(source, "u")) ?? orNull(() => new RegExp(source));
}

function orNull(compile: () => Pattern): Pattern | null {
  try {
    return compile();
  } catch {
    return null;
  }
}
