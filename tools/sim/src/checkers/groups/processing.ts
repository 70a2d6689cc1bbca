import type { Offset } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";

/** A member for as long as it has a partition. */
export interface Tenure {
  readonly name: string;
  /** Its member epoch when it got the partition. */
  readonly epoch: number;
}

interface Place {
  readonly offset: Offset;
  readonly logStart: Offset;
}

/**
 * What programs that share one partition by the SDK can see of its promises: a record is skipped by
 * nobody (NoRecordSkipped), an acknowledged commit holds (I41), and whoever has a successor commits
 * no more (I39). Judged at the end, when it is known what may have been lost with a disk.
 */
export class Processing {
  readonly #name: string;
  readonly #finished = new Set<Offset>();
  /** All below it is finished, or was deleted. */
  #through: Offset = 0;
  #newest: Tenure | null = null;
  #committed = { offset: 0, epoch: 0 };
  #violation: InvariantViolation | null = null;

  constructor(name: string) {
    this.#name = name;
  }

  finished(offset: Offset): void {
    this.#finished.add(offset);
  }

  /** The group goes on at `offset`, or would: all before it must be finished, or deleted. */
  reached({ offset, logStart }: Place): void {
    this.#through = Math.max(this.#through, logStart);
    while (this.#finished.delete(this.#through)) this.#through += 1;
    if (offset <= this.#through) return;
    this.#found("NoRecordSkipped", `the group is at ${offset}, and ${this.#through} is unfinished`);
  }

  assigned(tenure: Tenure, at: Place): void {
    const what = `${tenure.name} begins at ${at.offset} in epoch ${tenure.epoch}`;
    this.reached(at);
    if (tenure.epoch > this.#committed.epoch && at.offset < this.#committed.offset) {
      this.#found("I41", `${what}, and ${this.#committed.offset} was committed`);
    }
    if (tenure.epoch === this.#newest?.epoch && tenure.name !== this.#newest.name) {
      this.#found("I39", `${what}, in which ${this.#newest.name} had it`);
    }
    if (tenure.epoch >= (this.#newest?.epoch ?? 0)) this.#newest = tenure;
  }

  /** A commit is asked for. What is returned is to be called when it is acknowledged. */
  committing(tenure: Tenure, offset: Offset): () => void {
    const newest = this.#newest;
    return () => {
      if (tenure !== newest)
        this.#found("I39", `${tenure.name} commits after ${newest?.name} came`);
      if (offset > this.#committed.offset) this.#committed = { offset, epoch: tenure.epoch };
    };
  }

  revokedTooEarly(name: string): void {
    this.#found("I39", `${name} gives it up while it is busy with one of its records`);
  }

  /** Throws the first thing that cannot be. */
  judge(): void {
    if (this.#violation !== null) throw this.#violation;
  }

  #found(invariant: string, text: string): void {
    this.#violation ??= new InvariantViolation(invariant, `${this.#name}: ${text}`);
  }
}
