import { assert } from "./assert.ts";
import type { Epoch, Offset } from "./types.ts";

/** A leader epoch and its first offset. It ends at the next entry's start, or at the log end. */
export interface EpochStart {
  readonly epoch: Epoch;
  readonly start: Offset;
}

/** A leader epoch and its end offset (exclusive), as in an OffsetForLeaderEpoch response. */
export interface EpochEnd {
  readonly epoch: Epoch;
  readonly end: Offset;
}

/**
 * Records which leader epoch wrote which offsets of a log. It serves both as Kafka's leader epoch
 * cache (KIP-101, KIP-279) and as Raft's term index. It is immutable: a change returns a new
 * history.
 *
 * Epochs and start offsets both strictly increase, and no start is beyond the log end (I21). An
 * epoch that wrote nothing is still recorded (B29) until another one starts at the same offset.
 */
export class EpochHistory {
  static readonly empty = new EpochHistory([]);

  readonly entries: readonly EpochStart[];

  constructor(entries: readonly EpochStart[]) {
    for (const [i, entry] of entries.entries()) {
      const before = entries[i - 1];
      if (before === undefined) continue;
      assert(entry.epoch > before.epoch, `epoch ${entry.epoch} after ${before.epoch}`);
      assert(entry.start > before.start, `start ${entry.start} after ${before.start}`);
    }
    this.entries = entries;
  }

  /** The latest epoch, or -1 if the history is empty. */
  get lastEpoch(): Epoch {
    return this.entries.at(-1)?.epoch ?? -1;
  }

  /**
   * Records that `epoch` starts at `start`. Assigning the latest epoch again changes nothing.
   *
   * An entry that already starts at `start` has no records, so it is replaced, even by an older
   * epoch: a follower may fetch records of an older epoch at an offset where its own epoch wrote
   * nothing. This is the only case in which the latest epoch decreases.
   */
  assign({ epoch, start }: EpochStart): EpochHistory {
    const last = this.entries.at(-1);
    if (last === undefined) return new EpochHistory([{ epoch, start }]);
    if (epoch === last.epoch) return this;
    assert(start >= last.start, `epoch ${epoch} starts at ${start}, before ${last.start}`);
    const kept = this.truncateTo(start);
    if (epoch === kept.lastEpoch) return kept;
    assert(epoch > kept.lastEpoch, `epoch went back: ${epoch} after ${kept.lastEpoch}`);
    return new EpochHistory([...kept.entries, { epoch, start }]);
  }

  /** Returns the epoch that wrote `offset`, or -1 if the offset precedes the first entry. */
  epochOf(offset: Offset): Epoch {
    return this.entries.findLast((entry) => entry.start <= offset)?.epoch ?? -1;
  }

  /**
   * Returns the largest known epoch that is at most `epoch`, with its end offset. A follower uses
   * this to find where its log diverges (KIP-279). Both fields are -1 if there is no such epoch.
   */
  endOf({ epoch, logEnd }: { epoch: Epoch; logEnd: Offset }): EpochEnd {
    const index = this.entries.findLastIndex((entry) => entry.epoch <= epoch);
    const found = this.entries[index];
    if (found === undefined) return { epoch: -1, end: -1 };
    return { epoch: found.epoch, end: this.entries[index + 1]?.start ?? logEnd };
  }

  /** Removes the entries that start at or after `end`, after a truncation of the log. */
  truncateTo(end: Offset): EpochHistory {
    if ((this.entries.at(-1)?.start ?? -1) < end) return this;
    return new EpochHistory(this.entries.filter((entry) => entry.start < end));
  }

  /**
   * Returns the history of a log whose records below `logStart` are deleted. It keeps the epoch of
   * the last deleted record, as a Raft snapshot keeps its last term (section 7 of the paper), so
   * that even an emptied log can be compared with another.
   */
  afterDeletionBelow(logStart: Offset): EpochHistory {
    return this.startFrom(logStart - 1);
  }

  /** Removes the history before `start`. */
  startFrom(start: Offset): EpochHistory {
    const first = this.entries.findLastIndex((entry) => entry.start <= start);
    if (first < 0) return this;
    const owner = this.entries[first] as EpochStart;
    if (first === 0 && owner.start === start) return this;
    return new EpochHistory([{ epoch: owner.epoch, start }, ...this.entries.slice(first + 1)]);
  }
}
