import type { Clock, Millis } from "@sordini/base";
import { Notifier } from "../retries/notifier.ts";
import type { Activity, Work } from "./ownership.ts";
import type { LateWork } from "./late-work.ts";

/** Tracks the records and batches that the application is currently processing. */
export class ActiveWork {
  readonly #clock: Clock;
  readonly #lateWork: LateWork | undefined;
  /** The list has no order, because its last entry replaces one that ends. */
  readonly #active: Activity[] = [];
  readonly #changes = new Notifier();
  /** When an ownership was last released, or work on a released ownership last ended. */
  lastReleaseMs: Millis;

  constructor(clock: Clock, previous: ActiveWork | null, lateWork?: LateWork) {
    this.#clock = clock;
    this.#lateWork = lateWork;
    this.lastReleaseMs = previous?.lastReleaseMs ?? Number.NEGATIVE_INFINITY;
  }

  get all(): readonly Work[] {
    return this.#active.map(({ work }) => work);
  }

  /** The work that the application has been processing for the longest time. */
  get oldest(): { readonly work: Work; readonly sinceMs: Millis } | null {
    let oldest: Activity | null = null;
    for (const each of this.#active)
      if (each.sinceMs < (oldest?.sinceMs ?? Infinity)) oldest = each;
    return oldest;
  }

  /** Starts the processing timer of work that is not active. */
  begin(work: Work, nowMs = this.#clock.monotonicMs()): void {
    work.active = { work, sinceMs: nowMs, index: this.#active.length };
    this.#active.push(work.active);
  }

  /** Keeps the work active but stops its timer. */
  stopTimer({ active }: Work): void {
    if (active !== null) active.sinceMs = Infinity;
  }

  end(work: Work, nowMs?: Millis): void {
    if (work.active !== null) {
      const last = this.#active.pop() as Activity;
      last.index = work.active.index;
      if (last !== work.active) this.#active[last.index] = last;
      work.active = null;
      this.#lateWork?.onEnded(work, nowMs);
    }
    if (work.ownership.isReleased) this.onReleased();
    this.#changes.notify();
  }

  /** Resolves once no active work satisfies `matters`. Work on lost partitions is ignored. */
  without(matters: (work: Work) => boolean): Promise<void> {
    return this.#changes.until(() =>
      this.all.every((work) => work.ownership.isReleased || !matters(work)),
    );
  }

  /** Resolves when any work ends or partitions are lost. */
  changed(): Promise<void> {
    return this.#changes.next();
  }

  onReleased(): void {
    this.lastReleaseMs = this.#clock.monotonicMs();
  }

  onLost(): void {
    this.#lateWork?.onLost();
    this.#changes.notify();
  }
}
