export * from "./choose.ts";
export * from "./plan.ts";
export * from "./ports.ts";
export * from "./run.ts";
export * from "./verify.ts";
