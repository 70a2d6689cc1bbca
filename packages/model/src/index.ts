export * from "./configs.ts";
export * from "./dead-letters.ts";
export * from "./events/index.ts";
export * from "./producers.ts";
export * from "./security.ts";
export * from "./transactions.ts";
