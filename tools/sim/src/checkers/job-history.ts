import type { Millis } from "@sordini/base";
import { InvariantViolation } from "./cluster-view.ts";

/** A job as an operator has listed it. Its value identifies it across its ids. */
export interface SeenJob {
  readonly id: string;
  readonly value: string;
}

/** Checks I130 and I131 against what one operator and the workers of a queue have seen. */
export class JobHistory {
  /** The jobs that were added, have not succeeded, and that no request may have removed. */
  readonly #open = new Set<string>();
  readonly #ended = new Set<string>();
  readonly #removedAtMs = new Map<string, Millis>();
  /** The ids of the dead letters whose retry or removal has been confirmed. */
  readonly #handledIds = new Set<string>();

  onAdded(value: string): void {
    if (!this.#ended.has(value)) this.#open.add(value);
  }

  /** Called for a success, and before a removal is requested. */
  mayEnd(value: string): void {
    this.#ended.add(value);
    this.#open.delete(value);
  }

  /** A worker that existed before a removal may already have fetched the job and lost its lock. */
  onStarted(value: string, workerStartedAtMs: Millis): void {
    if (workerStartedAtMs <= (this.#removedAtMs.get(value) ?? Infinity)) return;
    throw new InvariantViolation("I131", `${value} has started after its removal`);
  }

  onListed({ id, value }: SeenJob): void {
    if (!this.#handledIds.has(id) && !this.#removedAtMs.has(value)) return;
    throw new InvariantViolation("I131", `${value} is listed as ${id} after its retry or removal`);
  }

  onChanged({ id, value }: SeenJob, action: string, nowMs: Millis): void {
    if (this.#handledIds.has(id)) {
      throw new InvariantViolation("I131", `${value} was retried or removed twice as ${id}`);
    }
    if (id.startsWith("dead:")) this.#handledIds.add(id);
    if (action === "remove") this.#removedAtMs.set(value, nowMs);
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
