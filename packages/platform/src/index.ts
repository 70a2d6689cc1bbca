export * from "./files.ts";
export * from "./processes.ts";
export * from "./procfs.ts";
export { runtimeSupports } from "./runtime.ts";
export { supports } from "./supports.ts";
