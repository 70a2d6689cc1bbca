import fs from "node:fs";

/** Descriptors that are kept for the logs when everything else has taken its share and more. */
const sparesMax = 12;
/** Waits between attempts once no spare is left; together some ten seconds. */
const attemptWaitMs = 100;
const attemptsMax = 100;
const refillMs = 1000;

/**
 * Whoever opens a file for the logs does it here: when the process, or the system, has no
 * descriptor left, one that was kept for this is given up, and later a wait. Nobody has done
 * anything yet when an open is refused, so trying again is safe, which no failed sync is.
 */
class SpareDescriptors {
  readonly #spares: number[] = [];
  #isRefilling = false;

  /** Takes spares as long as there are descriptors. */
  fill(): void {
    try {
      while (this.#spares.length < sparesMax) this.#spares.push(fs.openSync("/dev/null", "r"));
    } catch {
      // Whatever could be had will do.
    }
  }

  /** `openSync` at once, again with a spare, or after a while. */
  async use<T>(openSync: () => T): Promise<T> {
    try {
      return openSync();
    } catch (error) {
      if (!isScarcity(error)) throw error;
      return this.#insist(openSync);
    }
  }

  /** As `use`, for what is done at once or not at all. */
  useSync<T>(openSync: () => T): T {
    try {
      return openSync();
    } catch (error) {
      if (!isScarcity(error) || !this.#give()) throw error;
      return openSync();
    }
  }

  async #insist<T>(openSync: () => T): Promise<T> {
    for (let attempt = 0; ; attempt++) {
      try {
        const hasSpare = this.#give();
        if (!hasSpare) await new Promise((resolve) => setTimeout(resolve, attemptWaitMs));
        return openSync();
      } catch (error) {
        if (!isScarcity(error) || attempt >= attemptsMax) throw error;
      }
    }
  }

  #give(): boolean {
    const spare = this.#spares.pop();
    if (spare !== undefined) fs.closeSync(spare);
    if (!this.#isRefilling) {
      this.#isRefilling = true;
      const refill = setTimeout(() => {
        this.#isRefilling = false;
        this.fill();
      }, refillMs);
      refill.unref();
    }
    return spare !== undefined;
  }
}

/** One for the process, whose descriptors they are. */
export const spareDescriptors = new SpareDescriptors();

function isScarcity(error: unknown): boolean {
  return error instanceof Error && "code" in error && /^E[MN]FILE$/.test(String(error.code));
}
