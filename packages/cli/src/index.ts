export { type Context, processContext } from "./context.ts";
export { createProgram } from "./program.ts";
export { run } from "./run.ts";
