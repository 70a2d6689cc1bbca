import type { LagSummary } from "@sordini/client";
import type { Column } from "./table.ts";

export const lagSummaryColumns: readonly Column<LagSummary>[] = [
  { title: "LAG", value: ({ lag }) => lag, align: "right" },
  { title: "TIME-LAG", value: ({ lagMs }) => inWholeSeconds(lagMs), align: "right" },
];

export const commitAgeColumn: Column<{ readonly commitAgeMs: number | null }> = {
  title: "COMMIT-AGE",
  value: ({ commitAgeMs }) => inWholeSeconds(commitAgeMs),
  align: "right",
};

/** Formats a time as `75s`. The unit never changes, so that `sort -n` and awk can compare rows. */
export function inWholeSeconds(ms: number | null): string | null {
  return ms === null ? null : `${Math.floor(ms / 1000)}s`;
}
