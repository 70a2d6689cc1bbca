import type { Clock, Millis } from "@sordini/base";
import { Notifier } from "../notifier.ts";
import type { Work } from "./ownership.ts";

/** Tracks the records and batches that the application is currently processing. */
export class ActiveWork {
  readonly #clock: Clock;
  /** Start times, oldest first. Infinity marks work that is waiting for the SDK. */
  readonly #since = new Map<Work, Millis>();
  readonly #changes = new Notifier();
  /** When an ownership was last released, or work on a released ownership last ended. */
  lastReleaseMs: Millis;

  constructor(clock: Clock, previous: ActiveWork | null) {
    this.#clock = clock;
    this.lastReleaseMs = previous?.lastReleaseMs ?? Number.NEGATIVE_INFINITY;
  }

  get all(): readonly Work[] {
    return [...this.#since.keys()];
  }

  /** The work that the application has been processing for the longest time. */
  get oldest(): { readonly work: Work; readonly sinceMs: Millis } | null {
    for (const [work, sinceMs] of this.#since) if (sinceMs !== Infinity) return { work, sinceMs };
    return null;
  }

  /** Starts the work's processing timer, or restarts it for a retry. */
  begin(work: Work): void {
    this.#since.delete(work);
    this.#since.set(work, this.#clock.monotonicMs());
  }

  /** Keeps the work active but stops its timer until the next `begin`. */
  stopTimer(work: Work): void {
    this.#since.set(work, Infinity);
  }

  end(work: Work): void {
    this.#since.delete(work);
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
    this.#changes.notify();
  }
}
