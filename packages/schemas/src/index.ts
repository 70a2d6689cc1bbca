// This entry loads no library. `loadFormat` imports a format when it is first used.
export * from "./checker.ts";
export { isObject, type Json, parseJson, sortKeys, stringifyJson } from "./exact-json.ts";
export * from "./format.ts";
export * from "./load-format.ts";
export * from "./worker/bounded-worker.ts";
export * from "./worker/serve-calls.ts";
