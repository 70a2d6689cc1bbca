// Flushes Node's bytecode cache. The bundle replaces this file with `release/src/code-cache.ts`.
import { flushCompileCache } from "node:module";

/** Saves the bytecode of the modules loaded so far. */
export function cacheLoadedCode(): void {
  flushCompileCache();
}

/** Saves the bytecode of the code that has run. Only the bundle's cache can tell the two apart. */
export const cacheExecutedCode = cacheLoadedCode;
