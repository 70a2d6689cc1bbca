// A Streams app's state must match its committed offsets. A restore therefore cuts the app's
// internal topics: it omits the transactions that the backed-up offsets do not include
// (docs/adr/0111).

import { type Image, topicsOf } from "@sordini/metadata";
import type { BackupPartition } from "../format/index.ts";

/** The leader's state from which `cutStartOf` decides. See `Partition` and `LeaderReplica`. */
export interface LogHistory {
  readonly leaderEpoch: number;
  readonly cleanerReadEnd: number;
  readonly version1CommitEnd: number;
}

/** The copy of a partition, and what its leader has reported. A failed upload has no history. */
export interface Uploaded {
  readonly copy: BackupPartition;
  readonly history?: LogHistory | undefined;
}

/** Whether a topic is named like a changelog or repartition topic of Sordini or Kafka Streams. */
export function isAppTopic(name: string): boolean {
  return /.-.+-(changelog|repartition)$/.test(name);
}

/** Returns the names of the changelogs and repartition topics of all apps. */
export function appTopicsOf(image: Image): string[] {
  return topicsOf(image)
    .map(({ name }) => name)
    .filter(isAppTopic);
}

/**
 * Compares the uploads before and after the capture of the groups. Returns the offset from which a
 * restore may omit transactions, the reason why another capture is needed, or null if none would
 * help. `before` is undefined for a partition that was created in between.
 */
export function cutStartOf(before: Uploaded | undefined, after: Uploaded): number | string | null {
  const start = before?.copy.end ?? 0;
  const leaderEpoch = before === undefined ? 0 : before.history?.leaderEpoch;
  const { copy, history } = after;
  if (history === undefined || leaderEpoch === undefined || copy.end <= start) return null;
  // In transaction version 1, the epoch does not distinguish a producer's transactions.
  if (history.version1CommitEnd > start) return null;
  if (history.leaderEpoch !== leaderEpoch) return "its leader changed";
  // An omitted record may have replaced the value that the restored app needs.
  return history.cleanerReadEnd > start ? "it was compacted" : start;
}
