import type { Epoch, EpochEnd, Failure, Offset } from "@sordini/base";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import type { PartitionFailure } from "../api.ts";
import type { ColdLog } from "./cold-log.ts";
import type { AbortedBatches } from "./aborted-batches.ts";

/**
 * A replica that consumers can read from: the leader, or a follower that serves consumers in its
 * own rack (KIP-392).
 */
export interface ReadableReplica {
  readonly name: string;
  /** The first offset that clients can read. DeleteRecords and lag also refer to it. */
  readonly logStart: Offset;
  /** The first offset on this broker's disk, below which `read` must not be called. */
  readonly localStart: Offset;
  readonly cold: ColdLog;
  readonly logEnd: Offset;
  /** Records below this offset are committed and may be read. */
  readonly highWatermark: Offset;
  /**
   * Every transaction with a record below this offset has a committed marker (I33). It lies between
   * the log start and the high watermark, and matches a `highWatermark` that is read in the same
   * tick. It is undefined while the producer state is not loaded, as on a follower that has just
   * started or truncated. `onCommitted` is called when it becomes known.
   */
  readonly lastStable: Offset | undefined;
  /**
   * Returns which batches below `lastStable` are aborted (I38), or null if none is. Call it before
   * the read. `lastStable` must be known.
   */
  abortedBatches(): AbortedBatches | null;
  /**
   * Returns false if the replica cannot tell yet what is committed at this offset. An empty
   * response or OFFSET_OUT_OF_RANGE could then be wrong, so the fetch has to wait.
   */
  knowsOffset(offset: Offset): boolean;
  /** See `PartitionLog.read`. */
  read(request: ReadRequest): ReadResult | Promise<ReadResult>;
  /** Tells a consumer where a leader epoch ends. See `epochEndForConsumer`. */
  endOf(epoch: Epoch): EpochEnd;
  /** Converts a failed read into the client's error. Rethrows anything but a storage error. */
  toReadError(error: unknown): Failure;
  observe(observer: ReplicaObserver): void;
  unobserve(observer: ReplicaObserver): void;
}

/** Receives the events of a leader or follower role. Fetch cursors and coordinators use it. */
export interface ReplicaObserver {
  /** True while the observer builds state from the log, and so needs every tombstone and marker. */
  readonly isLoading?: boolean;
  /** The role continues in a new leader epoch, or a follower attaches again after a truncation. */
  onEpochStarted(): void;
  /** The high watermark or the last stable offset may have advanced. */
  onCommitted(): void;
  /** Records were deleted from the start of the log. */
  onLogStartRaised?(): void;
  /**
   * The leader's log accepts no more appends, so uncommitted records may never be committed.
   * Committed records can be read until the role ends.
   */
  onAppendsStopped?(): void;
  /** The leader cannot commit and may have been replaced, but its appends may still commit. */
  onCutOff?(): void;
  /** The role has ended. This is the last event. */
  onEnded(error: PartitionFailure): void;
}
