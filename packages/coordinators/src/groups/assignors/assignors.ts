import type { Assignor } from "./assignor.ts";
import { copartitioned } from "./copartitioned.ts";
import { range } from "./range.ts";
import { uniform } from "./uniform.ts";

/** The server-side assignors, by the names that clients use in `group.remote.assignor`. */
export const assignors: ReadonlyMap<string, Assignor> = new Map([
  ["uniform", uniform],
  ["range", range],
  ["copartitioned", copartitioned],
]);
