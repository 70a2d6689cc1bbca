import type { Millis } from "@sordini/base";

/** The options that decide which segments have expired. */
export interface RetentionOptions {
  readonly ignoresAge: boolean;
  /** Replaces the limits of the log's configuration. */
  readonly limits?: { readonly retentionMs: Millis; readonly retentionBytes: number };
}
