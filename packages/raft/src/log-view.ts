import { assert, EpochHistory, type EpochStart } from "@sordini/base";
import { isOtherLeadership, type LeadershipId, type OfLeadership } from "./leadership.ts";
import type { Entry, Index, LogId, Snapshot, Term } from "./types.ts";
import { VoterHistory } from "./voters.ts";

/**
 * The core's view of the log: the term of each index, the synced index and the voter sets, but no
 * payloads. It starts after the latest snapshot. A new node has an empty snapshot at index 0, term
 * 0.
 */
export class LogView {
  #snapshot: Snapshot;
  /**
   * The history starts with the snapshot's own index and term, so that `prev` can refer to them.
   */
  #terms: EpochHistory;
  /** Within one log, all entries of a term come from the same leadership. */
  readonly #leaderships = new Map<Term, LeadershipId>();
  #lastIndex: Index;
  #syncedIndex: Index;
  #voters: VoterHistory;

  /** Creates an empty, fully synced log that starts after `snapshot`. */
  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot;
    this.#terms = new EpochHistory([{ epoch: snapshot.term, start: snapshot.index }]);
    this.#lastIndex = snapshot.index;
    this.#syncedIndex = snapshot.index;
    this.#voters = new VoterHistory([{ index: snapshot.index, voters: snapshot.voters }]);
    this.#noteLeadership(snapshot.term, snapshot.leadershipId);
  }

  get snapshot(): Snapshot {
    return this.#snapshot;
  }

  get last(): LogId {
    return { index: this.#lastIndex, term: this.#terms.lastEpoch };
  }

  /** The highest index that survives a crash. It never exceeds the last index. */
  get syncedIndex(): Index {
    return this.#syncedIndex;
  }

  get voters(): VoterHistory {
    return this.#voters;
  }

  /** Returns the term of the entry at `index`, or null if the index is outside the log. */
  termOf(index: Index): Term | null {
    if (index < this.#snapshot.index || index > this.#lastIndex) return null;
    return this.#terms.epochOf(index);
  }

  /** Returns the leadership that wrote this log's entries of `term`, if it is known. */
  leadershipOf(term: Term): LeadershipId | undefined {
    return this.#leaderships.get(term);
  }

  /** Returns the id of the entry at `index`, which must be in the log or end the snapshot. */
  idAt(index: Index): LogId {
    const term = this.termOf(index);
    assert(term !== null, `index ${index} is not in the log`);
    return { index, term, leadershipId: this.leadershipOf(term) };
  }

  /** Returns true if this log has entries of the same term from another leadership. */
  isTermReused(id: LogId): boolean {
    return isOtherLeadership(id, { leadershipId: this.leadershipOf(id.term) });
  }

  holds(id: LogId): boolean {
    if (this.isTermReused(id)) return false;
    return this.termOf(id.index) === id.term;
  }

  /**
   * Returns the last entry whose index and term are both at most those of `id`, or the snapshot if
   * there is none. After a rejected append, the leader and the follower each apply this to their
   * own log, so every round trip skips a whole diverging term (5.3; the diverging epoch of
   * KIP-595). No entry of a reused term can match, so that term is skipped too.
   */
  lastNotAbove(id: LogId): LogId {
    const term = this.isTermReused(id) ? id.term - 1 : id.term;
    const { epoch, end } = this.#terms.endOf({ epoch: term, logEnd: this.#lastIndex + 1 });
    const index = Math.min(id.index, end - 1);
    if (epoch < 0 || index < this.#snapshot.index) {
      return { index: this.#snapshot.index, term: this.#snapshot.term };
    }
    return { index, term: this.#terms.epochOf(index) };
  }

  /** Returns true if a log that ends in `other` is at least as up-to-date as this one (5.4.1). */
  isUpToDate(other: LogId): boolean {
    const { index, term } = this.last;
    return other.term > term || (other.term === term && other.index >= index);
  }

  append(entries: readonly Entry[]): void {
    for (const { index, term, leadershipId, body } of entries) {
      assert(index === this.#lastIndex + 1, `I3: entry ${index} after ${this.#lastIndex}`);
      assert(term >= this.#terms.lastEpoch, `I3: term ${term} after ${this.#terms.lastEpoch}`);
      this.#terms = this.#terms.assign({ epoch: term, start: index });
      this.#lastIndex = index;
      this.#noteLeadership(term, leadershipId);
      if (body.kind === "voters") {
        this.#voters = this.#voters.append({ index, voters: body.voters });
      }
    }
  }

  /** Drops the entry at `from` and all that follow. */
  truncateFrom(from: Index): void {
    assert(from > this.#snapshot.index, `I9: truncation at ${from} reaches into the snapshot`);
    assert(from <= this.#lastIndex, `truncation at ${from} beyond the end ${this.#lastIndex}`);
    this.#terms = this.#terms.truncateTo(from);
    this.#voters = this.#voters.truncateFrom(from);
    this.#lastIndex = from - 1;
    this.#syncedIndex = Math.min(this.#syncedIndex, from - 1);
    this.#pruneLeaderships();
  }

  /** Drops the entries up to `index`, which a snapshot now covers. */
  compactTo(index: Index): void {
    const term = this.termOf(index);
    assert(term !== null, `I9: a snapshot at ${index}, outside the log`);
    assert(index >= this.#snapshot.index, `I9: the log start went back to ${index}`);
    this.#voters = this.#voters.compactTo(index);
    this.#terms = this.#terms.startFrom(index);
    this.#snapshot = { ...this.idAt(index), voters: this.#voters.at(index) };
    this.#pruneLeaderships();
  }

  /** Replaces the whole log with a snapshot. At most the entries up to `synced` remain durable. */
  restartAfter(snapshot: Snapshot, synced: Index): void {
    const fresh = new LogView(snapshot);
    this.#snapshot = snapshot;
    this.#terms = fresh.#terms;
    this.#voters = fresh.#voters;
    this.#leaderships.clear();
    this.#noteLeadership(snapshot.term, snapshot.leadershipId);
    this.#lastIndex = snapshot.index;
    this.#syncedIndex = Math.min(this.#syncedIndex, synced);
  }

  /** Records that all entries up to `index` are durable. */
  syncTo(index: Index): void {
    assert(index <= this.#lastIndex, `I8: synced ${index} beyond the end ${this.#lastIndex}`);
    this.#syncedIndex = Math.max(this.#syncedIndex, index);
  }

  #noteLeadership(term: Term, leadershipId: LeadershipId | undefined): void {
    if (leadershipId !== undefined) this.#leaderships.set(term, leadershipId);
  }

  #pruneLeaderships(): void {
    for (const term of this.#leaderships.keys()) {
      if (term < this.#snapshot.term || term > this.last.term) this.#leaderships.delete(term);
    }
  }

  /** Creates the view of a log that was read from disk at startup and is therefore synced. */
  static recover(options: {
    readonly snapshot: Snapshot;
    readonly terms: EpochHistory;
    readonly leaderships: readonly (EpochStart & OfLeadership)[];
    readonly voters: VoterHistory;
    readonly lastIndex: Index;
  }): LogView {
    const log = new LogView(options.snapshot);
    log.#terms = options.terms;
    for (const { epoch, leadershipId } of options.leaderships) {
      log.#noteLeadership(epoch, leadershipId);
    }
    log.#voters = options.voters;
    log.#lastIndex = options.lastIndex;
    log.#syncedIndex = options.lastIndex;
    return log;
  }
}
