import type { Millis } from "@sordini/base";

/** The options that decide which segments have expired. */
export interface RetentionOptions {
  /** The Unix time that ages are measured at. With -Infinity, only `retention.bytes` applies. */
  readonly nowMs?: Millis;
  /**
   * True if the high watermark cannot advance. A segment that has expired by age then loses its
   * committed records, although it also has uncommitted ones.
   */
  readonly isEndStalled?: boolean;
  /**
   * Makes a segment at least as old as its last append. Otherwise one record that is dated next
   * year retains all later ones too. Use it only for records that remain readable elsewhere.
   */
  readonly ignoresFutureTimestamps?: boolean;
  /** Replaces the limits of the log's configuration. */
  readonly limits?: {
    readonly retentionMs: Millis;
    readonly retentionFromMs?: Millis | undefined;
    readonly retentionBytes: number;
  };
}
