import type { Epoch, EpochEnd, Failure, Offset } from "@sordini/base";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import type { PartitionFailure } from "../api.ts";

/**
 * A replica as its readers see it: the one that leads (led.ts), or one that follows and serves the
 * readers of its rack, as far as it was told what is committed (followed.ts; KIP-392).
 */
export interface ReadableReplica {
  readonly name: string;
  readonly logStart: Offset;
  readonly logEnd: Offset;
  /** What lies below is committed, and may be read. */
  readonly highWatermark: Offset;
  readonly lastStable: Offset;
  /**
   * False: it cannot say yet what stands at the offset, or whether anything does. "There is nothing
   * more" may be a lie then, as may "there never was".
   */
  knowsOffset(offset: Offset): boolean;
  /** As a log's `read`. */
  read(request: ReadRequest): ReadResult | Promise<ReadResult>;
  /** The largest epoch here that is not above `epoch`, and where it ends. */
  endOf(epoch: Epoch): EpochEnd;
  /** What to answer whose read was rejected. Throws what is no error of a disk. */
  toReadError(error: unknown): Failure;
  observe(observer: ReplicaObserver): void;
  unobserve(observer: ReplicaObserver): void;
}

/** Somebody who stands on a replica's role: a reader, or a coordinator of groups. */
export interface ReplicaObserver {
  /** It leads again, or follows again, in another epoch. What it told stays true. */
  onEpochStarted(): void;
  /** The high watermark moved: what lies below it is there for good. */
  onCommitted(): void;
  /** Records were deleted from the start of the log. */
  onLogStartRaised?(): void;
  /**
   * A leader's log takes no more appends, and what is not committed by now may never be. What is
   * committed can be read until the role ends.
   */
  onAppendsStopped?(): void;
  /** It does something else, or nothing. Nothing comes after this. */
  onEnded(why: PartitionFailure): void;
}
