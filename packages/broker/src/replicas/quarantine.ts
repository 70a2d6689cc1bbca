import {
  type Epoch,
  type LogSink,
  type NodeId,
  type Offset,
  sleep,
  type Timers,
} from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import { type PossibleLosses, recordsAtRisk } from "@sordini/replication";
import { FileError, type PartitionLog } from "@sordini/storage";
import type { ColdSpan } from "./cold-log.ts";
import { slowRetryMs } from "../limits.ts";

/** What a replica knows about the leader's log when it is about to discard records. */
export interface LeaderEvidence {
  /** The leader lacks the records from this offset on. */
  readonly at: Offset;
  /** Below this offset, the records stay in the log, or the leader has them or has deleted them. */
  readonly provenEnd: Offset;
}

interface PlannedDiscard extends LeaderEvidence {
  /** The partition's name. */
  readonly partition: string;
  readonly log: PartitionLog;
  readonly leader: NodeId;
  readonly losses: PossibleLosses;
  /** It is needed only if the whole log is discarded. */
  readonly span?: ColdSpan | null;
}

/**
 * Combines the facts that a partition has recorded. A quorum recovery may have forgotten any
 * earlier election or salvage, so it counts as both.
 */
export function possibleLossesOf(state: PartitionState): PossibleLosses {
  const { recoveryEpoch = 0, salvageEpoch = 0, quorumRecoveryEpoch = 0, intactEpochs } = state;
  return {
    recoveryEpoch: Math.max(recoveryEpoch, quorumRecoveryEpoch),
    salvageEpoch: Math.max(salvageEpoch, quorumRecoveryEpoch),
    intactEpochs: intactEpochs && {
      from: Math.max(intactEpochs.from, quorumRecoveryEpoch),
      to: intactEpochs.to,
    },
  };
}

/** Returns the leader epoch that outdates all earlier comparisons with the leader's log. */
export function latestLossEpochOf(state: PartitionState): Epoch {
  const { recoveryEpoch, salvageEpoch } = possibleLossesOf(state);
  return Math.max(recoveryEpoch, salvageEpoch);
}

/**
 * Must precede every truncation, restart and removal of a replica's log. It quarantines the records
 * unless they are proven to be on the leader or to be uncommitted (I80).
 *
 * Returns true if the records may be discarded. If the copy does not fit on the disk, it returns
 * false after a backoff. Rejects if the log has gone offline.
 */
export async function prepareDiscard(
  planned: PlannedDiscard,
  host: { readonly log: LogSink; readonly timers: Timers },
): Promise<boolean> {
  const { partition, log, leader } = planned;
  const request = recordsToQuarantine(planned);
  if (request === null) return true;
  const fields = { partition, leader, at: request.from, logEnd: log.logEnd };
  try {
    const path = await log.quarantineRecords(request);
    const details = { ...fields, status: request.status, path };
    host.log.warn("Quarantined records that the leader lacks", details);
    return true;
  } catch (error) {
    if (!(error instanceof FileError) || !log.online) throw error;
    const details = { ...fields, reason: error.message };
    host.log.error("Cannot quarantine records that the leader lacks; retrying", details);
    await sleep(host.timers, slowRetryMs);
    return false;
  }
}

/**
 * Between `provenEnd` and `at`, the leader has the offsets, but a salvage may have dropped their
 * records, or the cold log may have other ones.
 */
function recordsToQuarantine(planned: PlannedDiscard): ReturnType<typeof recordsAtRisk> {
  const { log, at, provenEnd, losses } = planned;
  const missing = recordsAtRisk(log, at, losses);
  const unproven = Math.max(provenEnd, log.logStart);
  const mayBeDropped =
    unproven < log.logEnd && Math.max(log.epochs.epochOf(unproven), 0) < losses.salvageEpoch;
  const coldStart = Math.max(unprovenColdStart(planned), log.logStart);
  const from = Math.min(mayBeDropped ? unproven : Infinity, coldStart);
  if (from >= Math.min(at, log.logEnd)) return missing;
  return { from, status: missing?.status ?? "unconfirmed" };
}

/**
 * Returns the offset from which this log may differ from the cold records, or Infinity if it is
 * known to agree. Offsets below the leader's local start are not deleted, and the cold log may
 * have other records there.
 */
export function unprovenColdStart({
  log,
  span,
  losses,
}: Pick<PlannedDiscard, "log" | "span" | "losses">): Offset {
  if (!span || log.epochs.lastEpoch >= losses.recoveryEpoch) return Infinity;
  const last = Math.min(span.end, log.logEnd) - 1;
  const agrees = last < log.logStart || log.epochs.epochOf(last) === span.lastEpoch;
  return agrees ? Infinity : span.logStart;
}
