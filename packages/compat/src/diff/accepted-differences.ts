import type { AcceptedDifference } from "./compare.ts";
export const acceptedDifferences: readonly AcceptedDifference[] = [];
