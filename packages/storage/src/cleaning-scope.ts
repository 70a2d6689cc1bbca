import type { Offset } from "@sordini/base";

/** The options that decide which range a compaction pass cleans. */
export interface CleaningScope {
  /** If true, the pass runs even if nothing is dirty, to expire tombstones. */
  readonly isForced?: boolean;
  /** If set, the pass ignores `min.compaction.lag.ms` and all records from this offset on. */
  readonly repairEnd?: Offset | undefined;
}
