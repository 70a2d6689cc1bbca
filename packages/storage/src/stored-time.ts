import type { Millis } from "@sordini/base";

/** The cluster's time as a log directory has recorded it (docs/design/compaction.md#clocks). */
export interface StoredTime {
  /** A Unix time, or 0 if none was recorded. */
  readonly wallMs: Millis;
  /** True if it comes from a majority of the clocks, so that it has certainly been reached. */
  readonly isConfirmed: boolean;
}
