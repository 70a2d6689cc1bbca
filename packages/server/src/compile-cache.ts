// Node's own cache of bytecode. In the bundle `release/src/code-cache.ts` takes this file's place.
import { flushCompileCache } from "node:module";

/** Stores the bytecode of what was loaded. */
export function keepLoaded(): void {
  flushCompileCache();
}

/** The same here: Node's cache knows nothing of what has run since. */
export const keepUsed = keepLoaded;
