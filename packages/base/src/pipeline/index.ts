export * from "./command-pipeline.ts";
export type * from "./replicated-log.ts";
