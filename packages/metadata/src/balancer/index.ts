export { planBalance } from "./plan-balance.ts";
export type * from "./types.ts";
