import type { LogSink, Timers } from "@sordini/base";
import { type Follower, type FollowerAction, truncated } from "@sordini/replication";
import type { LogSnapshot, PartitionLog } from "@sordini/storage";
import type { Partition } from "./partition.ts";
import type { ProducerStateManager } from "./producer-state-manager.ts";
import { prepareDiscard } from "./quarantine.ts";

/** An action that removes the end of a follower's log, or all of it. */
export type Truncation = Extract<FollowerAction, { readonly kind: "truncate" | "restart" }>;

export interface TruncationOptions {
  /** The leader's producer state at the offset where the log starts again. */
  readonly producers?: LogSnapshot | null;
  /** Appends batches right after the truncation. */
  readonly fill?: () => void;
  /** True if the log matches the leader's, and is emptied only to be copied again. */
  readonly isOutdated?: boolean;
}

/** The parts of a follower replica that a truncation uses. */
export interface TruncatedReplica {
  readonly partition: Partition;
  readonly log: PartitionLog;
  readonly producers: ProducerStateManager;
  /** The state in which the truncation was decided. */
  readonly follower: Follower;
  readonly host: { readonly log: LogSink; readonly timers: Timers };
  /** Resolves to true if the leader has verified its log (I78), or to false after a backoff. */
  verifyLeader(): Promise<boolean>;
}

/**
 * Quarantines the records at risk, and then truncates the log. The log stays as it is if they
 * cannot be quarantined, or if an outdated log has no verified leader. Either way the follower may
 * attach again. The caller must have exclusive use of the partition.
 */
export async function truncateFollower(
  replica: TruncatedReplica,
  action: Truncation,
  { producers, fill, isOutdated = false }: TruncationOptions,
): Promise<void> {
  const { partition, log, follower, host } = replica;
  const at = action.kind === "truncate" ? action.to : action.at;
  const fields = { partition: partition.name, leader: follower.leader, at, logEnd: log.logEnd };
  const { losses } = follower;
  const evidence = { at: isOutdated ? log.logEnd : at, provenEnd: at };
  const span = action.kind === "restart" ? partition.cold.span : null;
  const planned = { ...fields, ...evidence, log, losses, span };
  let isPrepared = false;
  // This also cancels a pending deletion, which must not remove what is being quarantined.
  await replica.producers.whileTruncating(async () => {
    if (isOutdated && !(await replica.verifyLeader())) return;
    isPrepared = await prepareDiscard(planned, host);
    if (!isPrepared) return;
    host.log.info("Truncating the log to match the leader", fields);
    if (action.kind === "restart") return log.truncateFullyAndStartAt(at, producers);
    await replica.producers
      .truncateLogTo(at)
      .catch((error: unknown) => partition.awaitRepair(error));
  });
  if (!isPrepared) return truncated(follower, log);
  if (action.kind === "restart") partition.onLogRestarted();
  partition.retainCleanedByAll();
  if (log.online) fill?.(); // A truncation also completes on a log that is being closed.
  truncated(follower, log);
}
