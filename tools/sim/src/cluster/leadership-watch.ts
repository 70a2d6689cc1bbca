import type { Index, Term } from "@sordini/raft";
import type { SimNode } from "./sim-node.ts";

/** Called when a new Raft leader is elected, and again when it first commits an entry. */
export type LeadershipListener = (leader: SimNode, event: "elected" | "commits") => void;

/** Notices the election and the first commit of each Raft leader. */
export class LeadershipWatch {
  /** The term of the newest leader. */
  term: Term = 0;
  /** That leader's commit index at its election, or null once it has advanced. */
  #commitAtElection: Index | null = null;
  readonly #listeners: LeadershipListener[] = [];

  listen(listener: LeadershipListener): void {
    this.#listeners.push(listener);
  }

  /** Call this after each event in which the node has run. */
  note(node: SimNode): void {
    const { role, disk, commit } = node.controller?.raft.core ?? {};
    if (role?.kind !== "leader" || disk === undefined || commit === undefined) return;
    const { term } = disk.hardState;
    if (term > this.term) {
      this.term = term;
      this.#commitAtElection = commit;
      for (const listener of this.#listeners) listener(node, "elected");
    } else if (term === this.term && commit > (this.#commitAtElection ?? Infinity)) {
      this.#commitAtElection = null;
      for (const listener of this.#listeners) listener(node, "commits");
    }
  }
}
