import { assert, type Clock, type Millis, type Timer, type Timers } from "@sordini/base";

/**
 * A timeout in a `DeadlineWheel`. Waiting produce and fetch requests extend this class, and the
 * wheel links them through its fields, so adding a timeout allocates nothing.
 */
export abstract class Deadline {
  /** The due time on the monotonic clock. `DeadlineWheel.add` sets it. */
  dueMs: Millis = 0;
  /** The entry's slot, or -1 if it is not in the wheel. */
  slot = -1;
  previous: Deadline | null = null;
  next: Deadline | null = null;

  /** Called once, never early and at most a few slots late, unless the entry is removed first. */
  abstract onDue(): void;
}

/**
 * A hashed timer wheel (Varghese and Lauck). Adding and removing take constant time, which matters
 * because nearly every request completes long before its deadline. The wheel's single timer is set
 * for the next occupied slot, so an idle broker is not woken.
 */
export class DeadlineWheel {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #slots: (Deadline | null)[] = Array.from({ length: slotCount }, () => null);
  #count = 0;
  /** The latest wheel tick that has been processed. Ticks count from the clock's start. */
  #visited: number;
  #armed: { readonly timer: Timer; readonly tick: number } | undefined;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
    this.#visited = this.#tickNow() - 1;
  }

  get count(): number {
    return this.#count;
  }

  /** Calls the entry's `onDue` after `delayMs`. The entry must not be in the wheel already. */
  add(entry: Deadline, delayMs: Millis): void {
    assert(entry.slot < 0, "The deadline is already in the wheel");
    entry.dueMs = this.#clock.monotonicMs() + delayMs;
    if (this.#count === 0) this.#visited = this.#tickNow() - 1;
    const tick = Math.max(this.#visited + 1, Math.ceil(entry.dueMs / slotMs));
    entry.slot = tick % slotCount;
    entry.next = this.#slots[entry.slot] ?? null;
    entry.previous = null;
    if (entry.next !== null) entry.next.previous = entry;
    this.#slots[entry.slot] = entry;
    this.#count += 1;
    if (this.#armed === undefined || tick < this.#armed.tick) this.#arm(tick);
  }

  /** Removes the entry. Does nothing if it is not in the wheel. */
  remove(entry: Deadline): void {
    if (entry.slot < 0) return;
    if (entry.previous === null) this.#slots[entry.slot] = entry.next;
    else entry.previous.next = entry.next;
    if (entry.next !== null) entry.next.previous = entry.previous;
    entry.slot = -1;
    entry.previous = null;
    entry.next = null;
    this.#count -= 1;
  }

  #tickNow(): number {
    return Math.floor(this.#clock.monotonicMs() / slotMs);
  }

  #arm(tick: number): void {
    this.#armed?.timer.cancel();
    const delayMs = Math.max(0, tick * slotMs - this.#clock.monotonicMs());
    this.#armed = { tick, timer: this.#timers.after(delayMs, () => this.#advance()) };
  }

  #advance(): void {
    this.#armed = undefined;
    const now = this.#clock.monotonicMs();
    const upTo = this.#tickNow();
    const slots = Math.min(slotCount, upTo - this.#visited);
    for (let i = 1; i <= slots; i++) this.#visit((this.#visited + i) % slotCount, now);
    this.#visited = Math.max(this.#visited, upTo);
    if (this.#count > 0) this.#armNext();
  }

  #visit(slot: number, now: Millis): void {
    // The due entries are collected first, because a callback may add to this slot.
    const due: Deadline[] = [];
    for (let entry = this.#slots[slot] ?? null; entry !== null; entry = entry.next) {
      if (entry.dueMs <= now) due.push(entry);
    }
    for (const entry of due) {
      if (entry.slot < 0) continue; // An earlier callback removed it.
      this.remove(entry);
      entry.onDue();
    }
  }

  #armNext(): void {
    for (let i = 1; i <= slotCount; i++) {
      const tick = this.#visited + i;
      if (this.#slots[tick % slotCount] === null) continue;
      if (this.#armed === undefined || tick < this.#armed.tick) this.#arm(tick);
      return;
    }
  }
}

const slotMs = 10;
const slotCount = 512;
