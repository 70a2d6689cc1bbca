// Node's own cache of bytecode. In the bundle `release/src/code-cache.ts` takes this file's place.
export { flushCompileCache as keepLoaded, flushCompileCache as keepUsed } from "node:module";
