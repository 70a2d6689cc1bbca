import type {
  BrokerEpoch,
  DirectoryId,
  Epoch,
  ErrorName,
  Failure,
  Millis,
  NodeId,
  Offset,
} from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { CleaningProgress, TombstoneBounds } from "@sordini/replication";
import type { LogSnapshot, Outage } from "@sordini/storage";
import { pushOverheadBytes } from "../limits.ts";

// One replication stream connects a leader broker to a follower broker and carries all partitions
// that the first leads and the second follows. The leader's end is the sender and the follower's
// end is the receiver.
//
// The leader sends pushes, which contain batches or the response to an attach. The follower sends
// positions: first to attach, then to report how far its log is durable. For flow control, the
// follower also grants credit, the number of additional bytes that the leader may push.

/** The first message of a stream. It identifies the follower and the leader that it expects. */
export interface ReplicationHello {
  readonly clusterId: string;
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly leaderId: NodeId;
  /** The log directories that the follower registered with this broker epoch. */
  readonly directoryIds: readonly DirectoryId[];
}

/** A message from the follower to the leader. */
export interface ReplicationUpdate {
  readonly positions: readonly ReplicaPosition[];
  readonly detach: readonly PartitionRef[];
  readonly creditBytes: number;
  /** Set while a log directory of the follower is offline, to explain why a move to it waits. */
  readonly outage?: Outage | undefined;
}

/** The follower's progress in one partition. */
export interface ReplicaPosition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  /** A positive id requests a new attach at `logEnd`. 0 marks an acknowledgement. */
  readonly attachId: number;
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly durableEnd: Offset;
  /** The epoch of the follower's last record, or -1 if its log is empty. */
  readonly lastEpoch: Epoch;
  /** The latest `probeId` that the follower received in this attach. Absent or 0 if none. */
  readonly probeId?: number;
  readonly cleaning: CleaningProgress;
}

/**
 * A message from the leader about one partition: the response to an attach, record batches, or only
 * updated offsets.
 *
 * OFFSET_OUT_OF_RANGE tells the follower to discard its log and start again at `logStart`.
 * `producers` then holds the leader's producer snapshot, if any, which covers the deleted records.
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
  /** The follower echoes a new value immediately (see `LeadershipProbes`). Absent or 0 if none. */
  readonly probeId?: number;
  /** The leader's `PartitionLog.arrivalOf` the batches, if they are committed. */
  readonly arrivalMs?: Millis | undefined;
  readonly recordSets: readonly Uint8Array[];
}

/** Returns the credit that a push consumes, in bytes. Both ends use this function. */
export function pushSizeBytes(push: ReplicaPush): number {
  let size = pushOverheadBytes + (push.producers?.content.length ?? 0);
  for (const recordSet of push.recordSets) size += recordSet.length;
  return size;
}

/** The transport as the leader uses it. */
export interface SenderStream {
  /** Returns false if the transport's buffer is full. The sender must then wait for `onDrain`. */
  push(pushes: readonly ReplicaPush[]): boolean;
  close(failure: Failure): void;
}

/** The events that the transport delivers to the leader. */
export interface SenderEvents {
  onUpdate(update: ReplicationUpdate): void;
  onDrain(): void;
  onClosed(): void;
}

/** The transport as the follower uses it. */
export interface ReceiverStream {
  send(update: ReplicationUpdate): void;
  close(): void;
}

/** The events that the transport delivers to the follower. */
export interface ReceiverEvents {
  onPushes(pushes: readonly ReplicaPush[]): void;
  /** Either side closed the stream, or it failed. This is the last event. */
  onClosed(reason: string): void;
}
