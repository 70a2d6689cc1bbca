import { assert } from "@sordini/base";

export interface CallerBudgetOptions {
  /** For all callers together ... */
  readonly totalMax: number;
  /** ... and for each of them, so that one cannot take everything. */
  readonly callerMax: number;
}

/**
 * What may be held at once, bytes or things, by all callers and by each one. Taking never fails:
 * who takes has it in memory already. The bound works one step earlier: while a caller has no room,
 * it is granted no more credit, read nothing more, or refused. A caller that holds nothing always
 * has room, or strangers who never give theirs back could lock it out.
 */
export class CallerBudget {
  readonly #totalMax: number;
  readonly #callerMax: number;
  /** Callers that hold nothing are not in here. */
  readonly #taken = new Map<string, number>();
  readonly #waiting = new Map<string, (() => void)[]>();
  #total = 0;
  /** Somebody waits because of the others. */
  #isCrowded = false;

  constructor({ totalMax, callerMax }: CallerBudgetOptions) {
    assert(totalMax > 0 && callerMax > 0, `a budget of ${totalMax}, of ${callerMax} a caller`);
    this.#totalMax = totalMax;
    this.#callerMax = callerMax;
  }

  get totalMax(): number {
    return this.#totalMax;
  }

  get callerMax(): number {
    return this.#callerMax;
  }

  get taken(): number {
    return this.#total;
  }

  takenBy(caller: string): number {
    return this.#taken.get(caller) ?? 0;
  }

  hasRoom(caller: string): boolean {
    const own = this.takenBy(caller);
    return own === 0 || (own < this.#callerMax && this.#total < this.#totalMax);
  }

  /** Whole numbers only: sums of fractions are not what they are made of. */
  take(caller: string, amount: number): void {
    assert(Number.isSafeInteger(amount) && amount >= 0, `${caller} takes ${amount}`);
    if (amount === 0) return;
    this.#total += amount;
    this.#taken.set(caller, this.takenBy(caller) + amount);
  }

  release(caller: string, amount: number): void {
    if (amount === 0) return;
    const left = this.takenBy(caller) - amount;
    assert(left >= 0, `${caller} released ${amount} more than it had taken`);
    this.#total -= amount;
    if (left === 0) this.#taken.delete(caller);
    else this.#taken.set(caller, left);
    this.#wake(caller);
    if (this.#isCrowded && this.#total < this.#totalMax * wakeAllShare) this.#wakeAll();
  }

  /** Calls back once when the caller has room again; at once when it has. */
  onceRoom(caller: string, callback: () => void): void {
    if (this.hasRoom(caller)) {
      callback();
      return;
    }
    if (this.#total >= this.#totalMax) this.#isCrowded = true;
    const waiting = this.#waiting.get(caller);
    if (waiting === undefined) this.#waiting.set(caller, [callback]);
    else waiting.push(callback);
  }

  #wake(caller: string): void {
    const waiting = this.#waiting.get(caller);
    if (waiting === undefined) return;
    if (!this.hasRoom(caller)) {
      if (this.#total >= this.#totalMax) this.#isCrowded = true;
      return;
    }
    this.#waiting.delete(caller);
    for (const callback of waiting) callback();
  }

  #wakeAll(): void {
    this.#isCrowded = false;
    for (const caller of [...this.#waiting.keys()]) this.#wake(caller);
  }
}

/** All are woken only when this share is left, not at each release around the bound. */
const wakeAllShare = 0.75;
