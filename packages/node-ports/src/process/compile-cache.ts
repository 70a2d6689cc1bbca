// This module flushes Node's bytecode cache. The release bundle replaces it with
// `tools/release/src/code-cache.ts`.
import { flushCompileCache } from "node:module";

/** Saves the bytecode of the modules loaded so far. */
export function cacheLoadedCode(): void {
  flushCompileCache();
}

/**
 * Saves the bytecode of the code that has run. It differs from `cacheLoadedCode` only in the
 * release bundle.
 */
export const cacheExecutedCode = cacheLoadedCode;
