import type { Offset } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import { type HandlerCall, KeyOrder } from "./key-order.ts";

/** The point in a group's history at which a partition was assigned. */
interface GroupEpoch {
  /** How often the group had been deleted before. Its epochs then start again at 1. */
  readonly incarnation: number;
  /** The member epoch. */
  readonly epoch: number;
}

/** The period during which one member owns a partition. */
export interface Tenure extends GroupEpoch {
  readonly name: string;
}

interface Position {
  readonly offset: Offset;
  readonly logStart: Offset;
}

/**
 * Checks the guarantees of the SDK's group consumer for one partition, as applications see them: no
 * record is skipped (NoRecordSkipped), an acknowledged commit is not lost (I41), and a former owner
 * cannot commit (I39). Violations are thrown at the end of a run, when it is known which partitions
 * were lost with a disk.
 */
export class Processing {
  readonly keyOrder: KeyOrder;
  readonly #name: string;
  readonly #finished = new Set<Offset>();
  /** Every record below this offset has been processed or deleted. */
  #processedEnd: Offset = 0;
  readonly #holders = new Map<string, string>();
  #newest: Tenure | null = null;
  #committed = { offset: 0, incarnation: 0, epoch: 0 };
  #violation: InvariantViolation | null = null;

  constructor(name: string) {
    this.#name = name;
    this.keyOrder = new KeyOrder(name);
  }

  /** I151 orders the calls of owners. A member may not know yet that it has been replaced. */
  started(tenure: Tenure, call: HandlerCall): void {
    if (tenure === this.#newest) this.keyOrder.handled(call);
  }

  finished(offset: Offset): void {
    this.#finished.add(offset);
  }

  /** Records that the group would resume at `offset`. Earlier records must be done or deleted. */
  reached({ offset, logStart }: Position): void {
    this.#processedEnd = Math.max(this.#processedEnd, logStart);
    while (this.#finished.delete(this.#processedEnd)) this.#processedEnd += 1;
    if (offset <= this.#processedEnd) return;
    this.#recordViolation(
      "NoRecordSkipped",
      `the group is at ${offset}, but ${this.#processedEnd} is unfinished`,
    );
  }

  assigned(tenure: Tenure, at: Position): void {
    const what = `${tenure.name} begins at ${at.offset} in epoch ${tenure.epoch}`;
    this.reached(at);
    if (compare(tenure, this.#committed) > 0 && at.offset < this.#committed.offset) {
      this.#recordViolation("I41", `${what}, but ${this.#committed.offset} was committed`);
    }
    this.held(tenure);
    if (compare(tenure, this.#newest ?? tenure) >= 0) this.#newest = tenure;
  }

  /** Records that a member has the partition in an epoch, in which no other member may have it. */
  held({ name, incarnation, epoch }: Tenure): void {
    const key = `${incarnation} ${epoch}`;
    const other = this.#holders.get(key) ?? name;
    this.#holders.set(key, name);
    if (other === name) return;
    this.#recordViolation("I39", `${name} has it in epoch ${epoch}, in which ${other} had it`);
  }

  /** Records the start of a commit. Call the returned function when it is acknowledged. */
  committing(tenure: Tenure, offset: Offset): () => void {
    const newest = this.#newest;
    return () => {
      if (tenure !== newest) {
        this.#recordViolation("I39", `${tenure.name} committed after ${newest?.name} took over`);
      }
      if (offset > this.#committed.offset) this.#committed = { ...tenure, offset };
    };
  }

  revokedTooEarly(name: string): void {
    this.#recordViolation("I39", `${name} released the partition while it was processing a record`);
  }

  /** Throws the first violation, if any. */
  check(): void {
    if (this.#violation !== null) throw this.#violation;
  }

  #recordViolation(invariant: string, text: string): void {
    this.#violation ??= new InvariantViolation(invariant, `${this.#name}: ${text}`);
  }
}

function compare(a: GroupEpoch, b: GroupEpoch): number {
  return a.incarnation - b.incarnation || a.epoch - b.epoch;
}
