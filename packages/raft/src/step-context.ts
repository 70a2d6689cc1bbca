import { assert, type Millis } from "@sordini/base";
import { randomLeadershipId } from "./leadership.ts";
import { currentVoters, type RaftState } from "./state.ts";
import type {
  VoterChangeResult,
  Entry,
  EntryBody,
  HardState,
  Index,
  LogId,
  Outgoing,
  Output,
  Persist,
  ProposalResult,
  RaftEvent,
  ReadIndexResult,
  ReceivedChunk,
  Send,
  Snapshot,
  Voter,
} from "./types.ts";

/** The context of one `step` call: the state, the time, and the output collected so far. */
export class StepContext {
  readonly state: RaftState;
  readonly now: Millis;
  proposed: ProposalResult | null = null;
  changed: VoterChangeResult | null = null;
  received: ReceivedChunk | null = null;
  compactTo: Index | null = null;
  readonly reads: ReadIndexResult[] = [];
  readonly events: RaftEvent[] = [];
  readonly #messages: { readonly to: Voter; readonly message: Outgoing }[] = [];
  readonly #entries: Entry[] = [];
  #hardStateChanged = false;
  #restartAfter: LogId | null = null;
  #truncateFrom: Index | null = null;

  constructor(state: RaftState, now: Millis) {
    this.state = state;
    this.now = now;
  }

  send(to: Voter, message: Outgoing): void {
    this.#messages.push({ to, message });
  }

  setHardState(next: HardState): void {
    this.state.disk.setHardState(next);
    this.#hardStateChanged = true;
  }

  /** Appends entries to the log and to this step's write. */
  append(entries: readonly Entry[]): void {
    this.#changingVoters(() => this.state.log.append(entries));
    // A spread could exceed the engine's limit on the number of arguments.
    for (const entry of entries) this.#entries.push(entry);
  }

  /** Appends new entries of this term. Returns the index of the first. */
  create(bodies: readonly EntryBody[]): Index {
    const from = this.state.log.last.index + 1;
    const { term } = this.state.disk.hardState;
    // The first entry of a term starts the leadership.
    const leadershipId = this.state.log.leadershipOf(term) ?? randomLeadershipId(this.state.random);
    this.append(bodies.map((body, i) => ({ index: from + i, term, leadershipId, body })));
    return from;
  }

  truncateFrom(from: Index): void {
    const { commit, log, disk } = this.state;
    assert(from > commit, `I5: truncation at ${from}, at or below the commit index ${commit}`);
    assert(this.#entries.length === 0, "one step truncates before it appends");
    this.#changingVoters(() => log.truncateFrom(from));
    disk.truncateTo(from - 1);
    this.#truncateFrom = from;
    this.events.push({ kind: "truncated", from, term: disk.hardState.term });
  }

  /** Replaces the log with a loaded snapshot. Only the committed prefix remains valid. */
  restartAfter(snapshot: Snapshot): void {
    const { commit, log, disk } = this.state;
    assert(snapshot.index > commit, `I5: a snapshot at ${snapshot.index} undoes ${commit}`);
    this.#changingVoters(() => log.restartAfter(snapshot, commit));
    disk.truncateTo(commit);
    this.#restartAfter = { index: snapshot.index, term: snapshot.term };
  }

  #changingVoters(change: () => void): void {
    const before = currentVoters(this.state);
    change();
    const entry = this.state.log.voters.entries.at(-1);
    if (entry !== undefined && entry.voters !== before) {
      this.events.push({ kind: "voters", index: entry.index, voters: entry.voters });
    }
  }

  /** Builds the output. The write gets its sequence number first, so messages can wait for it. */
  finish({ wakeAt, committed }: Pick<Output, "wakeAt" | "committed">): Output {
    const persist = this.#persist();
    const after = this.state.disk.hardStateGate;
    return {
      persist,
      sends: this.#messages.map(({ to, message }): Send => ({ to, after, message })),
      committed,
      proposed: this.proposed,
      changed: this.changed,
      reads: this.reads,
      received: this.received,
      compactTo: this.compactTo,
      events: this.events,
      wakeAt,
    };
  }

  #persist(): Persist | null {
    const { disk, log } = this.state;
    const changedLog =
      this.#entries.length > 0 || this.#truncateFrom !== null || this.#restartAfter !== null;
    if (!changedLog && !this.#hardStateChanged) return null;
    const sequence = disk.issueWrite(
      {
        lastIndex: log.last.index,
        hardState: this.#hardStateChanged,
      },
      this.now,
    );
    return {
      sequence,
      hardState: this.#hardStateChanged ? disk.hardState : null,
      restartAfter: this.#restartAfter,
      truncateFrom: this.#truncateFrom,
      entries: this.#entries,
    };
  }
}
