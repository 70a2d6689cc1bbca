import type { Millis, NodeId, TopicId } from "@sordini/base";
import type {
  CallPeer,
  ClusterClock,
  Groups,
  PartitionTable,
  TransactionCoordinator,
} from "@sordini/broker/feature";
import type { RemotePointer } from "@sordini/model";
import type { BackupPartition } from "../format/index.ts";
import type { RemoteContext } from "../context.ts";
import type { RemoteStorage } from "../remote-storage.ts";

export interface BackupContext extends RemoteContext {
  readonly nodeId: NodeId;
  readonly clock: ClusterClock;
  readonly remote: RemoteStorage;
  readonly partitions: PartitionTable;
  readonly groups: Pick<Groups, "committedImageOf">;
  readonly transactions: Pick<TransactionCoordinator, "committedImageOf">;
  readonly callPeer: CallPeer;
  /** The topics of a partial backup. It also has their groups and the scheduled jobs. */
  readonly onlyTopics?: ReadonlySet<TopicId> | undefined;
}

/** Ends an attempt to create a backup. */
export class BackupError extends Error {
  override readonly name = "BackupError";
}

/** Returns how long one step of a backup waits for leaders or uploads. */
export function stepLimitMs({ limits }: BackupContext): Millis {
  return Math.min(limits.backupWaitMs, limits.collectGraceMs / 12);
}

/** Returns what a backup stores of a pointer. */
export function copyOf(pointer: RemotePointer | undefined): BackupPartition {
  const { manifest = null, logStart = 0, end = 0, bytes = 0 } = pointer ?? {};
  return { manifest, logStart, end: Math.max(logStart, end), bytes };
}
