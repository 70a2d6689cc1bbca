export { toCsvCell } from "./csv.ts";
export { type Conditions, Matcher } from "./matcher.ts";
