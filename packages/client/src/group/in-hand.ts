import type { Clock, Millis } from "@sordini/base";
import { Changes } from "../changes.ts";
import type { Work } from "./claim.ts";

/** The work that the program is busy with at the moment. */
export class InHand {
  readonly #clock: Clock;
  /** With when each began, the oldest first; Infinity: it waits for the SDK, not the program. */
  readonly #since = new Map<Work, Millis>();
  readonly #changes = new Changes();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get all(): readonly Work[] {
    return [...this.#since.keys()];
  }

  /** What the program has had for longest. */
  get oldest(): { readonly work: Work; readonly sinceMs: Millis } | null {
    for (const [work, sinceMs] of this.#since) if (sinceMs !== Infinity) return { work, sinceMs };
    return null;
  }

  /** Also of another attempt at the same work, whose time counts anew. */
  begin(work: Work): void {
    this.#since.delete(work);
    this.#since.set(work, this.#clock.monotonicMs());
  }

  /** It stays in hand, but cannot hang until it begins again. */
  rest(work: Work): void {
    this.#since.set(work, Infinity);
  }

  end(work: Work): void {
    this.#since.delete(work);
    this.#changes.tell();
  }

  /** Resolves once no work is in hand that `matters`, but for that of lost partitions. */
  without(matters: (work: Work) => boolean): Promise<void> {
    return this.#changes.until(() =>
      this.all.every((work) => work.claim.isReleased || !matters(work)),
    );
  }

  /** Resolves when some work ends, or is lost. */
  changed(): Promise<void> {
    return this.#changes.next();
  }

  onLost(): void {
    this.#changes.tell();
  }
}
