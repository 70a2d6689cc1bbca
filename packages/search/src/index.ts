export { csvRowOf } from "./csv-row.ts";
export { Filter } from "./filter.ts";
export { keyMatcher } from "./key.ts";
export { type Conditions, Matcher } from "./matcher.ts";
export { guessFormat, type Part, type SearchedRecord, type Side } from "./record.ts";
