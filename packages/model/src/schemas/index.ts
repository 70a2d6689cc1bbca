// The types of the schema registry, which the broker, the formats and the SDK share.

export * from "./config.ts";
export * from "./contexts.ts";
export * from "./errors.ts";
export * from "./format.ts";
export type * from "./operations.ts";
export * from "./registration.ts";
export * from "./schema.ts";
