import type {
  BrokerEpoch,
  DirectoryId,
  Epoch,
  ErrorName,
  Failure,
  NodeId,
  Offset,
} from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { CleaningProgress, TombstoneBounds } from "@sordini/replication";
import type { LogSnapshot } from "@sordini/storage";
import { pushOverheadBytes } from "./limits.ts";

// A replication stream goes from a leader broker to a follower broker, for all partitions that the
// one leads and the other follows. The leader's end is its sender, the follower's its receiver.
// Down it go pushes: batches, or the answer to an attach. Up it go positions: where to begin, then
// how far the log is durable, and with them credit for so many bytes of pushes more.

/** Who follows, and whom it means to follow: the first that a sender hears. */
export interface ReplicationHello {
  readonly clusterId: string;
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly leaderId: NodeId;
  /** As the follower registered them in that epoch. */
  readonly directoryIds: readonly DirectoryId[];
}

/** One message up. */
export interface ReplicationUpdate {
  readonly positions: readonly ReplicaPosition[];
  readonly detach: readonly PartitionRef[];
  readonly creditBytes: number;
}

export interface ReplicaPosition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  /** > 0: attach anew and push from `logEnd`; 0: an acknowledgement. */
  readonly attachId: number;
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly durableEnd: Offset;
  /** -1: the log is empty. */
  readonly lastEpoch: Epoch;
  /** The latest `probeId` that the follower received in this attach. Absent or 0: none. */
  readonly probeId?: number;
  readonly cleaning: CleaningProgress;
}

/**
 * The response to an attach, record batches, or only new offsets (`runs` is then empty).
 * OFFSET_OUT_OF_RANGE: nothing of the follower's log is of use, start empty at `logStart`; then
 * `producers` says who wrote what the leader's log does not have any more, if anybody did.
 */
export interface ReplicaPush extends PartitionRef {
  readonly leaderEpoch: Epoch;
  readonly attachId: number;
  readonly error: ErrorName;
  readonly highWatermark: Offset;
  readonly logStart: Offset;
  readonly tombstoneBounds: TombstoneBounds;
  readonly diverging: { readonly epoch: Epoch; readonly end: Offset } | null;
  readonly baseOffset: Offset;
  readonly producers: LogSnapshot | null;
  /** The follower echoes a new value at once (replicas/leadership-probes.ts). Absent or 0: none. */
  readonly probeId?: number;
  readonly runs: readonly Uint8Array[];
}

/** What a push takes of the follower's credit: both ends count with this function. */
export function pushSizeBytes(push: ReplicaPush): number {
  let size = pushOverheadBytes + (push.producers?.content.length ?? 0);
  for (const run of push.runs) size += run.length;
  return size;
}

/** What the leader's end has of the transport. */
export interface SenderStream {
  /** False: the transport's buffer is full, hold back until `onDrain`. */
  push(pushes: readonly ReplicaPush[]): boolean;
  close(failure: Failure): void;
}

/** What the transport tells the leader's end. */
export interface SenderEvents {
  onUpdate(update: ReplicationUpdate): void;
  onDrain(): void;
  onClosed(): void;
}

/** What the follower's end has of the transport. */
export interface ReceiverStream {
  send(update: ReplicationUpdate): void;
  close(): void;
}

/** What the transport tells the follower's end. */
export interface ReceiverEvents {
  onPushes(pushes: readonly ReplicaPush[]): void;
  /** The stream is gone, by either side's wish or by a fault; nothing follows. */
  onClosed(reason: string): void;
}
