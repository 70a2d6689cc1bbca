import type { Epoch, EpochEnd, Offset } from "@sordini/base";
import type { AttachResult, LogView, Position, PossibleLosses } from "./types.ts";

// The point where a follower's log diverges from the leader's is found by comparing leader epochs.
// The high watermark is never used for this, because truncating to it can lose committed records
// (KIP-101, KIP-279; B26, B27).
//
// Each epoch has one leader, so two logs that both contain an epoch agree up to the smaller of
// their end offsets for it. The leader reports its largest epoch that does not exceed the
// follower's last epoch. The follower truncates accordingly and attaches again. Every round removes
// records, so the process terminates.

/**
 * Runs on the leader. Decides whether the follower's log is a prefix of the leader's ("attached"),
 * must be truncated ("diverging"), or must be discarded entirely ("restart").
 */
export function compareLogs(leaderLog: LogView, follower: Position): AttachResult {
  const { logStart, logEnd } = leaderLog;
  if (follower.logEnd < logStart) return { kind: "restart", at: logStart };
  if (follower.lastEpoch === -1) {
    // This empty log does not know the epochs of its deleted records. They were replaced if this
    // leader lacks their offsets, or has written the last one itself and has not deleted it.
    const last = follower.logEnd - 1;
    const isRewritten = last >= logStart && leaderLog.epochs.epochOf(last) === follower.leaderEpoch;
    return last >= logEnd || isRewritten ? { kind: "restart", at: logStart } : { kind: "attached" };
  }
  const agreed = leaderLog.epochs.endOf({ epoch: follower.lastEpoch, logEnd });
  // Every epoch in the leader's log is newer than the follower's last epoch. The logs may have
  // diverged below the leader's log start, where they can no longer be compared.
  if (agreed.epoch === -1) return { kind: "restart", at: logStart };
  const isSameEpoch = agreed.epoch === follower.lastEpoch;
  if (isSameEpoch && follower.logEnd <= agreed.end) return { kind: "attached" };
  return { kind: "diverging", epoch: agreed.epoch, end: agreed.end };
}

/**
 * Runs on the follower. Returns the offset to truncate to, given the epoch and end offset in the
 * leader's "diverging" response.
 */
export function truncationPoint(followerLog: LogView, leaderEnd: EpochEnd): Offset {
  const { logStart, logEnd } = followerLog;
  const ours = followerLog.epochs.endOf({ epoch: leaderEnd.epoch, logEnd });
  // If the follower lacks that epoch, it truncates to the end of its next lower epoch, which the
  // next attach then compares.
  const end = ours.epoch === leaderEnd.epoch ? Math.min(ours.end, leaderEnd.end) : ours.end;
  // The end is -1 if the follower has no epoch that low. Then the whole log is truncated.
  return Math.max(end, logStart);
}

/**
 * Returns the records that may have been committed and that a truncation or a restart at `at` would
 * remove, or null if there are none (I80). A restart also removes the records below `at`, but the
 * leader has deleted those offsets on purpose.
 *
 * `committedEnd` is only a lower bound, so it cannot prove that a record was not committed. The
 * proof is that the leader lacks it, although every election since the record's epoch has handed
 * over to a process in the ISR, or has chosen a log in which that epoch is intact.
 */
export function recordsAtRisk(
  log: LogView & { readonly committedEnd: Offset; readonly endedEpoch: Epoch },
  at: Offset,
  { recoveryEpoch, intactEpochs: intact }: PossibleLosses,
): { readonly from: Offset; readonly status: "committed" | "unconfirmed" } | null {
  const from = Math.max(at, log.logStart);
  if (from >= log.logEnd) return null;
  if (from < log.committedEnd) return { from, status: "committed" };
  // An offset that compaction has removed may precede the first epoch.
  const epoch = Math.max(log.epochs.epochOf(from), log.epochs.entries[0]?.epoch ?? -1);
  // This replica wrote the records as the leader, and never committed them. No other leader can
  // have done so if only the epoch without a leader, which precedes every recovery, lies between.
  if (epoch === log.endedEpoch && recoveryEpoch === epoch + 2) return null;
  // The last epoch counts even without records, because its leader may have committed older ones.
  if (intact !== undefined && epoch >= intact.from && log.epochs.lastEpoch < intact.to) return null;
  return epoch < recoveryEpoch ? { from, status: "unconfirmed" } : null;
}

/**
 * Tells a consumer where `epoch` ends (KIP-320): the log's largest epoch that does not exceed it,
 * with its end offset. An epoch whose records have all been deleted ends where the log's history
 * begins, as in Kafka.
 *
 * Both fields are -1 only if `epoch` is -1 or above the partition's current `leaderEpoch`, and so
 * cannot belong to this log. Clients react to -1 with `auto.offset.reset`, which can skip records.
 */
export function epochEndForConsumer(
  { epochs, logStart, logEnd }: Pick<LogView, "epochs" | "logStart" | "logEnd">,
  { epoch, leaderEpoch }: { readonly epoch: Epoch; readonly leaderEpoch: Epoch },
): EpochEnd {
  if (epoch === -1 || epoch > leaderEpoch) return { epoch: -1, end: -1 };
  const found = epochs.endOf({ epoch, logEnd });
  if (found.epoch !== -1) return found;
  return { epoch, end: Math.max(logStart, epochs.entries[0]?.start ?? logEnd) };
}
