import type { Millis } from "@sordini/base";
import { InvariantViolation } from "./cluster-view.ts";

/** A job as an operator has listed it. Its value identifies it across its ids. */
export interface SeenJob {
  readonly id: string;
  readonly value: string;
  /** The partition and offset of its record. A copy has the same value, but another position. */
  readonly position: string;
  /** True if retention will soon delete its record, so that a retry appends a copy. */
  readonly isAged: boolean;
}

/** Checks I89, I130 and I131 against what one operator and the workers of a queue have seen. */
export class JobHistory {
  /** The jobs that were added, have not succeeded, and that no request may have removed. */
  readonly #open = new Set<string>();
  readonly #ended = new Set<string>();
  /** The confirmed removals by position, or by value while a job cannot exist twice. */
  readonly #removedAtMs = new Map<string, Millis>();
  /** The ids of the dead letters whose retry or removal has been confirmed. */
  readonly #handledIds = new Set<string>();
  /** One value for each letter that a removal, or a retry without a copy, has used. */
  readonly #usedLetters: string[] = [];
  /** The value of each id for which a retry was requested. */
  readonly #retried = new Map<string, string>();
  #mayExistTwice = false;

  onRetryStarted({ id, value }: SeenJob): void {
    this.#retried.set(id, value);
  }

  /** Called before a purge, which may end these jobs, and forgets the open intents. */
  onPurgeStarted(values: readonly string[]): void {
    for (const value of values) this.mayEnd(value);
    this.#removedAtMs.clear();
    this.#mayExistTwice = true;
  }

  onAdded(value: string): void {
    if (!this.#ended.has(value)) this.#open.add(value);
  }

  /** Called for a success, and before a removal is requested. */
  mayEnd(value: string): void {
    this.#ended.add(value);
    this.#open.delete(value);
  }

  /** A worker that existed before a removal may already have fetched the job and lost its lock. */
  onStarted({ value, position }: Pick<SeenJob, "value" | "position">, workerStartedAtMs: Millis) {
    const removedAtMs = this.#removedAtMs.get(value) ?? this.#removedAtMs.get(position);
    if (workerStartedAtMs <= (removedAtMs ?? Infinity)) return;
    throw new InvariantViolation("I131", `${value} has started after its removal`);
  }

  onListed({ id, value, position }: SeenJob): void {
    const isRemoved = this.#removedAtMs.has(value) || this.#removedAtMs.has(position);
    if (!this.#handledIds.has(id) && !isRemoved) return;
    throw new InvariantViolation("I131", `${value} is listed as ${id} after its retry or removal`);
  }

  onChanged({ id, value, position, isAged }: SeenJob, action: string, nowMs: Millis): void {
    if (this.#handledIds.has(id)) {
      throw new InvariantViolation("I131", `${value} was retried or removed twice as ${id}`);
    }
    if (id.startsWith("dead:")) {
      this.#handledIds.add(id);
      if (action === "remove" || !isAged) this.#usedLetters.push(value);
    }
    if (action === "remove") this.#removedAtMs.set(this.#mayExistTwice ? position : value, nowMs);
  }

  /** Checks, by the values in both topics, that no letter was written or used twice. */
  checkCopies(records: readonly string[], letters: readonly string[]): void {
    for (const [value, { length }] of Map.groupBy(letters, (each) => each)) {
      const retries = [...this.#retried].filter(([, each]) => each === value);
      // Unlike a letter's id, a record's id can revive its job any number of times.
      if (retries.some(([id]) => !id.startsWith("dead:"))) continue;
      const deathsMax = records.filter((each) => each === value).length + retries.length;
      if (length <= deathsMax) continue;
      throw new InvariantViolation("I89", `${value} has ${length} letters for ${deathsMax} deaths`);
    }
    const uses = Map.groupBy([...records, ...this.#usedLetters], (value) => value);
    for (const [value, { length }] of uses) {
      const count = letters.filter((each) => each === value).length;
      if (length - 1 <= count) continue;
      const text = `was retried, redriven or removed ${length - 1} times, but has ${count} letters`;
      throw new InvariantViolation("I131", `${value} ${text}`);
    }
  }

  /**
   * Checks that another group has got every stored job, and no copy of a job whose original it has
   * got. `kept` is what retention had not deleted by the end of the read.
   */
  checkOtherGroup(read: {
    readonly received: readonly { value: string }[];
    readonly kept: readonly { value: string; isCopy: boolean }[];
    readonly stored: readonly string[];
  }): void {
    const received = new Set(read.received.map(({ value }) => value));
    const missed = read.stored.find((value) => !received.has(value));
    if (missed !== undefined) {
      throw new InvariantViolation("I131", `another group has passed over every copy of ${missed}`);
    }
    for (const [value, records] of Map.groupBy(read.kept, (each) => each.value)) {
      if (records.length === 1 || records.every(({ isCopy }) => isCopy)) continue;
      throw new InvariantViolation("I131", `another group has got ${value} and its copy`);
    }
  }

  /** Called when no job is unfinished, and none is listed as dead. */
  onDrained(left: { readonly deadCount: number; readonly redriveCount: number }): void {
    if (this.#open.size > 0) {
      throw new InvariantViolation("I130", `${[...this.#open].join(", ")} disappeared`);
    }
    if (left.deadCount + left.redriveCount === 0) return;
    throw new InvariantViolation("I131", `no job is listed as dead, but ${JSON.stringify(left)}`);
  }
}
