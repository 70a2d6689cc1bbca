// Merges partitions in time order, without ever reordering the records of one partition.
//
// Timestamps need not increase within a partition. A record is therefore ordered by its rank: the
// highest timestamp in its partition since the start of the scan. Reading backward, timestamps are
// negated first. Ranks never decrease, so a partition's current rank is a lower bound for all of
// its unread records, and the rows of a page always form one range of offsets in each partition.
import type { Direction } from "./model.ts";

interface Ranked {
  readonly partition: number;
  readonly rank: number;
}

/** A record that meets the scan's conditions. */
export interface Match<R> extends Ranked {
  readonly offset: number;
  /** The memory that the row needs, if that is not negligible. */
  readonly sizeBytes: number;
  readonly row: R;
}

/** The state of a scan in one partition, which is one input of the merge. */
export interface PartitionState<R> extends Ranked {
  /** A forward scan examines this offset next, and a backward scan the offset below it. */
  position: number;
  rank: number;
  /** The examined records that match and have not been delivered, in the order of reading. */
  matches: Match<R>[];
}

/** How many matches a scan may hold in memory. */
export interface Capacity {
  readonly rows: number;
  /** The total size of the rows. The last row may exceed this limit. */
  readonly bytes: number;
}

/** Orders the matches of all partitions for one direction of reading. It holds no other state. */
export class Merge {
  readonly #sign: 1 | -1;

  constructor(direction: Direction) {
    this.#sign = direction === "forward" ? 1 : -1;
  }

  /** Returns a partition's rank after the scan has examined a record with this timestamp. */
  rankAfter({ rank }: Ranked, timestampMs: number): number {
    return Math.max(rank, this.#sign * timestampMs);
  }

  /** Returns the position from which a scan examines `offset` next. */
  positionBefore(offset: number): number {
    return this.#sign > 0 ? offset : offset + 1;
  }

  /** Returns the position of a scan that has just examined `offset`. */
  positionAfter(offset: number): number {
    return this.#sign > 0 ? offset + 1 : offset;
  }

  /** Returns the position from which another scan finds everything that was not delivered. */
  resumePosition({ matches: [first], position }: PartitionState<unknown>): number {
    return first === undefined ? position : this.positionBefore(first.offset);
  }

  /** Orders matches and partitions. A stable sort keeps the order within each partition. */
  readonly compare = (a: Ranked, b: Ranked): number => {
    if (a.rank !== b.rank) return a.rank < b.rank ? -1 : 1;
    return this.#sign * (a.partition - b.partition);
  };

  /** Keeps the first matches that fit, and rewinds each partition to its first dropped match. */
  trim<R>(states: readonly PartitionState<R>[], capacity: Capacity): void {
    const kept = new Set<Match<R>>();
    let sizeBytes = 0;
    for (const match of this.#sorted(states)) {
      if (kept.size === capacity.rows || sizeBytes >= capacity.bytes) break;
      kept.add(match);
      sizeBytes += match.sizeBytes;
    }
    for (const state of states) {
      const lost = state.matches.find((match) => !kept.has(match));
      if (lost === undefined) continue;
      state.matches = state.matches.filter((match) => kept.has(match));
      state.position = this.positionBefore(lost.offset);
      state.rank = lost.rank;
    }
  }

  /**
   * Removes and returns the matches that no unread record can precede. `earliest` is the first of
   * the partitions that have unread records, if there is one.
   */
  takeSettled<R>(states: readonly PartitionState<R>[], earliest: Ranked | undefined): Match<R>[] {
    const isSettled = (match: Match<R>) =>
      earliest === undefined || this.compare(match, earliest) <= 0;
    const settled = this.#sorted(states).filter(isSettled);
    for (const state of states) state.matches = state.matches.filter((match) => !isSettled(match));
    return settled;
  }

  /** Returns the last match if the capacity is used up. Partitions ranked after it can wait. */
  cutoff(states: readonly PartitionState<unknown>[], capacity: Capacity): Ranked | undefined {
    const matches = this.#sorted(states);
    const sizeBytes = matches.reduce((sum, match) => sum + match.sizeBytes, 0);
    const isFull = matches.length >= capacity.rows || sizeBytes >= capacity.bytes;
    return isFull ? matches.at(-1) : undefined;
  }

  #sorted<R>(states: readonly PartitionState<R>[]): Match<R>[] {
    return states.flatMap(({ matches }) => matches).sort(this.compare);
  }
}
