import type { Index, Term } from "@sordini/raft";

/**
 * The checker's record of every committed entry. Index and term identify an entry (I3), so the
 * content is not kept.
 */
export class CommittedLog {
  readonly #terms: Term[] = [];
  readonly #seenIn: Term[] = [];

  /** The highest committed index. */
  get end(): Index {
    return this.#terms.length;
  }

  /** Returns the term of a committed entry, 0 for index 0, or undefined beyond `end`. */
  termOf(index: Index): Term | undefined {
    return index === 0 ? 0 : this.#terms[index - 1];
  }

  /** Appends an entry. `seenIn` is the term of the node that committed it. */
  add({ term, seenIn }: { readonly term: Term; readonly seenIn: Term }): void {
    this.#terms.push(term);
    this.#seenIn.push(seenIn);
  }

  /** Returns the last index committed before `term`, which the leader of `term` must hold (I4). */
  endBefore(term: Term): Index {
    let index = this.end;
    while (index > 0 && (this.#seenIn[index - 1] as Term) >= term) index--;
    return index;
  }
}
