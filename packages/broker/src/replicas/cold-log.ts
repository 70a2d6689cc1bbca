// This is the only port through which the core reaches records that have left its disks. A feature
// implements it (docs/design/requests.md#features).

import type { Epoch, EpochEnd, Failure, Millis, Offset } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { ReplicaFacts } from "@sordini/replication";
import type { LogSnapshot, ReadRequest, ReadResult, TimedOffset } from "@sordini/storage";
import type { TimeLookupQueue } from "../admission/time-lookup-queue.ts";
import type { LoadedAborts } from "./aborted-batches.ts";
import type { RetentionHolds } from "../ports/retention-hold.ts";

/**
 * The older part of one partition's log. If its span is 0 to 80 and the local log has 60 to 100,
 * clients see 0 to 100, and the leader reads the offsets below 60 through this port.
 */
export interface ColdLog extends ColdReads, ColdDeletions, ColdElections {
  /** Follows the latest metadata. It is null while the local log is the whole log. */
  readonly span: ColdSpan | null;
  /** True if there is no span, but a quorum recovery may have forgotten one. */
  readonly mayHaveLostSpan: boolean;
  /**
   * Returns an offset that is not above the leader's log start. A follower may delete its local
   * records before its metadata has the span.
   */
  lowestLogStart(localStart: Offset): Offset;
}

export interface ColdSpan {
  /** The log start that clients see. A deletion can move it beyond `end`. */
  readonly logStart: Offset;
  readonly end: Offset;
  /** The leader epoch of the record before `end`, or -1. */
  readonly lastEpoch: Epoch;
}

/** All failures of these reads are retriable. The `find` methods search the local log too. */
interface ColdReads {
  /** Slow lookups wait here, so that they do not occupy the queue of the local ones. */
  readonly timeLookups: TimeLookupQueue | undefined;
  /**
   * Returns the block with an offset below the local start, or starts to load it. An offset as the
   * result means that there is no batch from here up to it.
   */
  read(leader: ColdLeader, offset: Offset): ColdBlock | Offset | Failure | typeof downloading;
  /** Resolves once `read` has a block or an error for this offset, or after the timeout. */
  prefetch(leader: ColdLeader, request: { offset: Offset; timeoutMs: Millis }): Promise<void>;
  /** Called after a fetch has read a block up to `nextOffset`. */
  onRead(leader: ColdLeader, block: ColdBlock, nextOffset: Offset): void;
  /** Loads a block that no fetch waits for. Resolves to undefined if that fails or is slow. */
  peek(leader: ColdLeader, offset: Offset): Promise<ColdBlock | undefined>;
  /** Like `findEpochEnd`, for a fetch. A follower gets null if only the leader can tell. */
  endOfFetchedEpoch(
    leader: ColdLeader | null,
    fetched: FetchedEpoch,
  ): EpochEnd | Failure | typeof downloading | null;
  findEpochEnd(leader: ColdLeader, epoch: Epoch): EpochEnd | Failure | Promise<EpochEnd | Failure>;
  /** Resolves to -1, which clients accept, if the epoch cannot be read. */
  findEpochOf(leader: ColdLeader, offset: Offset): Promise<Epoch>;
  /** Like `LeaderReplica.offsetByTime`. Rejects on an error of the local disk. */
  findOffsetByTime(
    leader: ColdLeader,
    timestampMs: Millis | "largest",
    bounds: { readonly end: Offset; readonly timeoutMs: Millis },
  ): Promise<TimedOffset | null | Failure>;
}

interface ColdDeletions {
  /** The leader must keep the tombstones from this offset on, as for one more replica (I96). */
  readonly tombstonesNeededFrom: Offset;
  /** While this is true, the leader deletes records only through the methods below. */
  readonly ownsLogStart: boolean;
  /** Returns an error if this broker cannot raise the log start, otherwise null. */
  checkDeletable(): Failure | null;
  /** Deletes from the local log too. Fails if the leadership ends, and rejects on a disk error. */
  deleteBelow(start: Offset): Promise<Failure | null>;
  /** Applies retention in the background, and notes the outcome in `PausedWork`. */
  scheduleRetention(holds: RetentionHolds): void;
}

interface ColdElections {
  /** Returns how the log of an elected leader relates to this one. It changes nothing. */
  compareLocalLog(): ReplicaFacts["store"];
  /** Loads what the leader needs and calls `Partition.decideAgain`, or logs why it cannot. */
  prepareToLead(): void;
  /** Returns where a diverged local log restarts (I95), and the producer state there (I27). */
  takeRestart(): { readonly at: Offset; readonly snapshot: LogSnapshot | null };
}

/** The batches are being loaded. The replica's observers get `onCommitted` afterwards. */
export const downloading = "downloading";

/** Consecutive batches in memory, which can be read like a short log. */
export interface ColdBlock extends LoadedAborts {
  readonly localStart: Offset;
  readonly logEnd: Offset;
  read(request: ReadRequest): ReadResult;
}

/** The position of a consumer, and what the local log knows about the epoch before it. */
export interface FetchedEpoch {
  readonly offset: Offset;
  readonly epoch: Epoch;
  readonly local: EpochEnd;
  readonly localStart: Offset;
}

/** The part of a `LeaderReplica` that the reads use. */
export interface ColdLeader {
  readonly ref: PartitionRef;
  readonly name: string;
  readonly cold: ColdLog;
  readonly logStart: Offset;
  readonly localStart: Offset;
  endOf(epoch: Epoch): EpochEnd;
  epochOf(offset: Offset): Epoch;
  offsetByTime(
    timestampMs: Millis | "largest",
    bounds: { readonly end: Offset },
  ): Promise<TimedOffset | null | Failure>;
  wakeReaders(): void;
}

/** Every partition has this one if no feature implements the port. */
export const emptyColdLog: ColdLog = {
  span: null,
  mayHaveLostSpan: false,
  lowestLogStart: (localStart) => localStart,
  timeLookups: undefined,
  read: needsSpan,
  prefetch: needsSpan,
  onRead: needsSpan,
  peek: needsSpan,
  endOfFetchedEpoch: (_, { local }) => local,
  findEpochEnd: (leader, epoch) => leader.endOf(epoch),
  findEpochOf: async (leader, offset) => leader.epochOf(offset),
  findOffsetByTime: (leader, timestampMs, { end }) => leader.offsetByTime(timestampMs, { end }),
  tombstonesNeededFrom: Infinity,
  ownsLogStart: false,
  checkDeletable: () => null,
  deleteBelow: needsSpan,
  scheduleRetention: needsSpan,
  compareLocalLog: () => "agrees",
  prepareToLead: needsSpan,
  takeRestart: needsSpan,
};

function needsSpan(): never {
  throw new Error("This partition has no records outside its local log");
}
