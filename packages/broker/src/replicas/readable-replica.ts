import type { Epoch, EpochEnd, Failure, Offset } from "@sordini/base";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import type { PartitionFailure } from "../api.ts";

/**
 * A replica that consumers can read from: the leader, or a follower that serves consumers in its
 * own rack (KIP-392).
 */
export interface ReadableReplica {
  readonly name: string;
  readonly logStart: Offset;
  readonly logEnd: Offset;
  /** Records below this offset are committed and may be read. */
  readonly highWatermark: Offset;
  readonly lastStable: Offset;
  /**
   * Returns false if the replica cannot tell yet what is committed at this offset. An empty
   * response or OFFSET_OUT_OF_RANGE could then be wrong, so the fetch has to wait.
   */
  knowsOffset(offset: Offset): boolean;
  /** See `PartitionLog.read`. */
  read(request: ReadRequest): ReadResult | Promise<ReadResult>;
  /** Returns the log's largest epoch that does not exceed `epoch`, with its end offset. */
  endOf(epoch: Epoch): EpochEnd;
  /** Converts a failed read into the client's error. Rethrows anything but a storage error. */
  toReadError(error: unknown): Failure;
  observe(observer: ReplicaObserver): void;
  unobserve(observer: ReplicaObserver): void;
}

/** Receives the events of a leader or follower role. Fetch cursors and coordinators use it. */
export interface ReplicaObserver {
  /** The role continues in a new leader epoch, or a follower attaches again after a truncation. */
  onEpochStarted(): void;
  /** The high watermark may have advanced. */
  onCommitted(): void;
  /** Records were deleted from the start of the log. */
  onLogStartRaised?(): void;
  /**
   * The leader's log accepts no more appends, so uncommitted records may never be committed.
   * Committed records can be read until the role ends.
   */
  onAppendsStopped?(): void;
  /** The role has ended. This is the last event. */
  onEnded(error: PartitionFailure): void;
}
