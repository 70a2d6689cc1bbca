import { assert, type Millis } from "@sordini/base";
import type { HardState, Index } from "./types.ts";

interface Pending {
  readonly sequence: number;
  readonly issuedAt: Millis;
  /** The last log index when the write was issued. A later truncation lowers it. */
  lastIndex: Index;
}

/**
 * Tracks the writes that were issued to the disk and those that it has confirmed.
 *
 * A confirmation covers only entries that have not been truncated since (B9). Suppose write 1 with
 * entries 6 to 10 is in flight, the log is truncated from 8, and write 2 carries a new entry 8.
 * When write 1 is confirmed, only entries 6 and 7 count as synced, even though the log has an entry
 * 8 again.
 */
export class Disk {
  #hardState: HardState;
  #pending: Pending[] = [];
  #sequence = 0;
  #confirmed = 0;
  #hardStateSequence = 0;

  constructor(recovered: HardState) {
    this.#hardState = recovered;
  }

  /** The latest hard state, which may not be synced yet. */
  get hardState(): HardState {
    return this.#hardState;
  }

  /** The sequence number of the write with an unsynced hard state, or 0 if there is none. */
  get hardStateGate(): number {
    return this.#hardStateSequence > this.#confirmed ? this.#hardStateSequence : 0;
  }

  /** The oldest write that is not synced yet. */
  get oldestPending(): Readonly<Pending> | undefined {
    return this.#pending[0];
  }

  setHardState(next: HardState): void {
    const { term, vote } = this.#hardState;
    assert(next.term >= term, `I2: the term went back from ${term} to ${next.term}`);
    assert(next.term > term || vote === null, `I1: a second vote in term ${term}`);
    this.#hardState = next;
  }

  /** Registers a write after which the log ends at `lastIndex`. Returns its sequence number. */
  issueWrite(
    { lastIndex, hardState }: { lastIndex: Index; hardState: boolean },
    issuedAt: Millis,
  ): number {
    this.#sequence += 1;
    this.#pending.push({ sequence: this.#sequence, issuedAt, lastIndex });
    if (hardState) this.#hardStateSequence = this.#sequence;
    return this.#sequence;
  }

  /** Records a truncation: writes in flight no longer cover entries after `lastIndex`. */
  truncateTo(lastIndex: Index): void {
    for (const write of this.#pending) write.lastIndex = Math.min(write.lastIndex, lastIndex);
  }

  /** Confirms all writes up to `sequence`. Returns the synced index, or null if nothing is new. */
  confirm(sequence: number): Index | null {
    assert(sequence <= this.#sequence, `write ${sequence} was never issued`);
    if (sequence <= this.#confirmed) return null;
    this.#confirmed = sequence;
    const covered = this.#pending.filter((write) => write.sequence <= sequence);
    this.#pending = this.#pending.filter((write) => write.sequence > sequence);
    return Math.max(...covered.map((write) => write.lastIndex));
  }
}
