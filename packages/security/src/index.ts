export type * from "./client-options.ts";
export * from "./connect-error.ts";
export * from "./identity.ts";
export * from "./nodes.ts";
