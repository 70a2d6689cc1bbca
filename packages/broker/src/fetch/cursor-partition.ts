import type { Offset } from "@sordini/base";
import { addCounts, countsOf } from "@sordini/records";
import type { FetchedPartition, FetchPartition, PartitionFailure } from "../api.ts";
import type { ReadableReplica, ReplicaObserver } from "../replicas/readable-replica.ts";

/** One partition of a fetch cursor, with its position and the result of the current round. */
export class CursorPartition<P extends FetchPartition> implements ReplicaObserver {
  requested: P;
  readonly #onChanged: (partition: CursorPartition<P>) => void;
  /** The replica that reports changes; null before the first read. */
  #replica: ReadableReplica | null = null;
  /** Partitions are read in ascending order of rank. */
  rank: number;
  nextOffset: Offset;
  /** True if the replica may have changed since the cursor last checked it. */
  hasChanged = true;
  hasAwaitedLeader = false;
  /** True if the latest read has to wait for the cold log. */
  isDownloading = false;
  isRemoved = false;
  pendingIndex = -1;
  responseIndex = -1;

  /** This partition's entry in the next response, or null if it has none. */
  result: FetchedPartition | PartitionFailure | null = null;
  /** The offset at which the batches of `result` start. */
  resultStartOffset: Offset = -1;
  /** The partition's portion of the response's size limit, which can exceed `sizeBytes`. */
  chargedBytes = 0;
  /** The bytes that count towards the round's `minBytes`. */
  availableBytes = 0;
  /** True if the current response takes no more batches of this partition. */
  isLimited = false;

  constructor(requested: P, rank: number, onChanged: (partition: CursorPartition<P>) => void) {
    this.requested = requested;
    this.rank = rank;
    this.nextOffset = requested.offset;
    this.#onChanged = onChanged;
  }

  /**
   * Returns whether the next fetch can reuse this entry: not after a new epoch or a leader wait.
   */
  canMoveTo({ leaderEpoch }: P): boolean {
    return leaderEpoch === this.requested.leaderEpoch && !this.hasAwaitedLeader;
  }

  /** Continues at the offset of `requested`, which must name the same partition. */
  moveTo(requested: P, rank: number): void {
    this.requested = requested;
    this.rank = rank;
    this.nextOffset = requested.offset;
    this.isDownloading = false;
  }

  /** The next read. The client's `lastEpoch` is valid only for the offset that it requested. */
  get next(): FetchPartition {
    const { requested, nextOffset } = this;
    if (nextOffset === requested.offset) return requested;
    const { topicId, partition, leaderEpoch, bytesMax } = requested;
    return { topicId, partition, leaderEpoch, offset: nextOffset, lastEpoch: -1, bytesMax };
  }

  get hasFailed(): boolean {
    return this.result !== null && "error" in this.result;
  }

  /** The size of the batches that have been read for the next response. */
  get sizeBytes(): number {
    return this.#fetched?.sizeBytes ?? 0;
  }

  get #fetched(): FetchedPartition | null {
    return this.result === null || "error" in this.result ? null : this.result;
  }

  /** Appends the batches of a read to the result, and adopts the read's offsets. */
  add(read: FetchedPartition): void {
    const before = this.#fetched;
    this.nextOffset = read.nextOffset;
    if (before === null || before.sizeBytes === 0) {
      this.result = read;
      return;
    }
    const recordSets = [...before.recordSets, ...read.recordSets];
    const counts = before.counts && addCounts(before.counts, countsOf(read));
    const merged = { ...read, recordSets, counts, sizeBytes: before.sizeBytes + read.sizeBytes };
    if (before.aborted === undefined) this.result = merged;
    else this.result = { ...merged, aborted: [...before.aborted, ...(read.aborted ?? [])] };
  }

  /** Clears the state of the current round. */
  clear(): void {
    this.result = null;
    this.chargedBytes = 0;
    this.availableBytes = 0;
    this.isLimited = false;
  }

  /** Subscribes to the changes of `replica`, instead of those of the previous one. */
  watch(replica: ReadableReplica): void {
    if (replica === this.#replica) return;
    this.#replica?.unobserve(this);
    this.#replica = replica;
    replica.observe(this);
  }

  /** Marks the partition as no longer assigned, and unsubscribes from its replica. */
  remove(): void {
    this.isRemoved = true;
    this.#replica?.unobserve(this);
  }

  onEpochStarted(): void {
    this.#onChanged(this);
  }

  onCommitted(): void {
    this.#onChanged(this);
  }

  onLogStartRaised(): void {
    this.#onChanged(this);
  }

  onEnded(): void {
    this.#onChanged(this);
  }
}

/** Returns a copy of the partitions in the order in which they are read. */
export function inRankOrder<Ranked extends { readonly rank: number }>(
  partitions: readonly Ranked[],
): Ranked[] {
  return partitions.length < 2 ? partitions.slice() : partitions.toSorted(byRank);
}

function byRank(a: { readonly rank: number }, b: { readonly rank: number }): number {
  return a.rank - b.rank;
}
