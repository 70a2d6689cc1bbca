import { assert } from "@sordini/base";
import type {
  VoterChangeResult,
  ChangeRefusal,
  Index,
  Peer,
  ProposalResult,
  ReadIndexResult,
  Refusal,
  Term,
} from "@sordini/raft";

export type ProposeResult =
  | { readonly outcome: "committed"; readonly index: Index }
  /** The entry was not appended. */
  | { readonly outcome: "refused"; readonly refusal: Refusal }
  /** Leadership was lost after the append, so the entry may or may not be committed. */
  | { readonly outcome: "unknown"; readonly leader: Peer | null };

/** The result of a voter change, which is committed like any other entry. */
export type ChangeResult =
  | Exclude<ProposeResult, { outcome: "refused" }>
  | { readonly outcome: "refused"; readonly refusal: ChangeRefusal };

export type ChangeDone = (result: ChangeResult) => void;

export interface Proposal {
  readonly payload: Uint8Array;
  readonly done: (result: ProposeResult) => void;
}

export type ReadResult =
  { readonly outcome: "ready" } | Extract<ProposeResult, { outcome: "refused" }>;

type Done = Proposal["done"];
type ReadResolve = (result: ReadResult) => void;

/** Tracks proposals until they are committed, and reads until their index is applied. */
export class PendingRequests {
  readonly #proposals = new Map<Index, { readonly term: Term; readonly done: Done }>();
  readonly #unconfirmedReads = new Map<number, ReadResolve>();
  #applying: { readonly index: Index; readonly resolve: ReadResolve }[] = [];
  #nextReadId = 1;

  /** Handles the core's result for a batch of proposals. */
  onProposed(proposals: readonly Proposal[], result: ProposalResult): void {
    if (!result.accepted) {
      for (const { done } of proposals) done({ outcome: "refused", refusal: result.refusal });
      return;
    }
    for (const [i, { done }] of proposals.entries()) {
      this.#proposals.set(result.range.from + i, { term: result.term, done });
    }
  }

  /** Handles the core's result for a voter change. */
  onChanged(done: ChangeDone, result: VoterChangeResult): void {
    if (result.accepted) this.#proposals.set(result.index, { term: result.term, done });
    else done({ outcome: "refused", refusal: result.refusal });
  }

  addRead(resolve: ReadResolve): number {
    const id = this.#nextReadId;
    this.#nextReadId += 1;
    this.#unconfirmedReads.set(id, resolve);
    return id;
  }

  onReadResult(result: ReadIndexResult, applied: Index): void {
    const resolve = this.#unconfirmedReads.get(result.id);
    assert(resolve !== undefined, `read ${result.id} was completed twice`);
    this.#unconfirmedReads.delete(result.id);
    if (!result.accepted) resolve({ outcome: "refused", refusal: result.refusal });
    else if (result.index <= applied) resolve({ outcome: "ready" });
    else this.#applying.push({ index: result.index, resolve });
  }

  /** Completes the proposal for an entry that has been applied. */
  onApplied({ index, term }: { readonly index: Index; readonly term: Term }): void {
    const pending = this.#proposals.get(index);
    if (pending === undefined) return;
    this.#proposals.delete(index);
    assert(pending.term === term, `a proposal of term ${pending.term} became one of term ${term}`);
    pending.done({ outcome: "committed", index });
  }

  onAppliedUpTo(applied: Index): void {
    const ready = this.#applying.filter(({ index }) => index <= applied);
    this.#applying = this.#applying.filter(({ index }) => index > applied);
    for (const { resolve } of ready) resolve({ outcome: "ready" });
  }

  /** Completes all uncommitted proposals with the outcome "unknown". */
  onLeadershipLost(leader: Peer | null): void {
    const pending = [...this.#proposals.values()];
    this.#proposals.clear();
    for (const { done } of pending) done({ outcome: "unknown", leader });
  }

  /** Fails everything that is pending. The `unsent` proposals never reached the core. */
  onStopped(unsent: readonly Proposal[]): void {
    this.onLeadershipLost(null);
    const refusal: Refusal = { reason: "notLeader", leader: null };
    for (const { done } of unsent) done({ outcome: "refused", refusal });
    const waiting = [
      ...this.#unconfirmedReads.values(),
      ...this.#applying.map(({ resolve }) => resolve),
    ];
    this.#unconfirmedReads.clear();
    this.#applying = [];
    for (const resolve of waiting) resolve({ outcome: "refused", refusal });
  }
}
