import { assert, failure, type NodeId } from "../../src/index.ts";
import type { AppendOutcome, Core, Refused, ReplicatedLog } from "../../src/pipeline/index.ts";

// A minimal state machine that detects a stale plan: each change records the total that it was
// planned on, and replay asserts that total.

export interface Add {
  readonly amount: number;
  /** How many times the plan yields. */
  readonly pauses?: number;
}

interface Change {
  readonly from: number;
  readonly to: number;
}

/** Keeps a total that is never negative. Adding 0 reads the total and changes nothing. */
export const ledger: Core<number, Add, Change, number> = {
  *plan(total, { amount, pauses = 0 }) {
    for (let i = 0; i < pauses; i += 1) yield;
    const to = total + amount;
    if (to < 0) return failure("INVALID_REQUEST", `the total is ${total}`);
    return { changes: amount === 0 ? [] : [{ from: total, to }], reply: to, state: to };
  },
  replay,
  encode: (changes) => new TextEncoder().encode(JSON.stringify(changes)),
};

function replay(total: number, { from, to }: Change): number {
  assert(total === from, `planned on ${from}, but replayed on ${total}`);
  return to;
}

interface Appended {
  readonly changes: readonly Change[];
  readonly done: (end: AppendOutcome) => void;
}

/** A log whose entries commit or fail when the test decides. */
export class ScriptedLog implements ReplicatedLog<number> {
  /** Every committed total, oldest first. */
  readonly totals = [0];
  waiting: Appended[] = [];
  #confirming: ((result: Refused | null) => void)[] = [];

  committed(): number {
    return this.totals.at(-1) as number;
  }

  append(entry: Uint8Array, done: Appended["done"]): void {
    const changes = JSON.parse(new TextDecoder().decode(entry)) as readonly Change[];
    this.waiting.push({ changes, done });
  }

  confirm(): Promise<Refused | null> {
    return new Promise((resolve) => void this.#confirming.push(resolve));
  }

  /** Commits the oldest `count` waiting entries. */
  commit(count = this.waiting.length): void {
    for (const { changes, done } of this.waiting.splice(0, count)) {
      this.totals.push(changes.reduce(replay, this.committed()));
      done({ outcome: "committed" });
    }
  }

  /** Fails all waiting entries except the oldest `kept`. */
  fail(end: Exclude<AppendOutcome, { outcome: "committed" }>, kept = 0): void {
    for (const { done } of this.waiting.splice(kept)) done(end);
  }

  /** Resolves the pending leadership confirmations. */
  confirmAll(refused: Refused | null = null): void {
    for (const resolve of this.#confirming.splice(0)) resolve(refused);
  }
}

export function refused(reason: Refused["reason"], leaderId: NodeId | null = null): Refused {
  return { outcome: "refused", reason, leaderId };
}

/** Resolves after all pending microtasks have run. */
export function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
