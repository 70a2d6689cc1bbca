import type { Millis } from "@sordini/base";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";

/** Those who wait until something is so, each for a while. */
export class Conditions {
  readonly #wheel: DeadlineWheel;
  readonly #waiting = new Set<Waiting>();

  constructor(wheel: DeadlineWheel) {
    this.#wheel = wheel;
  }

  /** Resolves when it is so, or the time is over. */
  until(isSo: () => boolean, timeoutMs: Millis): Promise<void> {
    if (isSo()) return Promise.resolve();
    return new Promise((resolve) => {
      const waiting = new Waiting(isSo, () => {
        this.#waiting.delete(waiting);
        this.#wheel.remove(waiting);
        resolve();
      });
      this.#waiting.add(waiting);
      this.#wheel.add(waiting, timeoutMs);
    });
  }

  /** Something has changed. */
  look(): void {
    if (this.#waiting.size > 0) for (const waiting of [...this.#waiting]) waiting.look();
  }
}

class Waiting extends Deadline {
  readonly #isSo: () => boolean;
  readonly #tell: () => void;

  constructor(isSo: () => boolean, tell: () => void) {
    super();
    this.#isSo = isSo;
    this.#tell = tell;
  }

  look(): void {
    if (this.#isSo()) this.#tell();
  }

  override onDue(): void {
    this.#tell();
  }
}
