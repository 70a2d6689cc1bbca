import type { LogSink, Offset, Timers } from "@sordini/base";
import { type Follower, recordsAtRisk } from "@sordini/replication";
import { FileError, type PartitionLog } from "@sordini/storage";
import { delay } from "../delay.ts";
import { slowRetryMs } from "../limits.ts";

interface PlannedTruncation {
  /** The partition's name. */
  readonly partition: string;
  readonly log: PartitionLog;
  readonly follower: Follower;
  /** The offset at which the log is truncated or restarted. */
  readonly at: Offset;
}

/**
 * Quarantines the records that a truncation would remove if they may have been committed (I80).
 * Returns true if the truncation may proceed. If the copy does not fit on the disk, it returns
 * false after a backoff. Rejects if the log has gone offline.
 */
export async function prepareTruncation(
  { partition, log, follower, at }: PlannedTruncation,
  host: { readonly log: LogSink; readonly timers: Timers },
): Promise<boolean> {
  const fields = { partition, leader: follower.leader, at, logEnd: log.logEnd };
  const atRisk = recordsAtRisk(log, { at, recoveryEpoch: follower.recoveryEpoch });
  try {
    if (atRisk !== null) {
      const path = await log.quarantineRecords(atRisk);
      const details = { ...fields, status: atRisk.status, path };
      host.log.warn("Quarantined records that the leader lacks", details);
    }
  } catch (error) {
    if (!(error instanceof FileError) || !log.online) throw error;
    const details = { ...fields, reason: error.message };
    host.log.error("Cannot quarantine records that the leader lacks; retrying", details);
    await delay(host.timers, slowRetryMs);
    return false;
  }
  host.log.info("Truncating the log to match the leader", fields);
  return true;
}
