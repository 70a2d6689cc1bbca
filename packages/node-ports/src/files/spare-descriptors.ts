import fs from "node:fs";
import { devNull } from "node:os";

/** The number of descriptors that are held in reserve for the logs. */
const sparesMax = 12;
/** When no spare is left, an open is retried for about ten seconds in total. */
const attemptWaitMs = 100;
const attemptsMax = 100;
const refillMs = 1000;

/**
 * Opens files for the logs. If the process or the system is out of descriptors, it closes a spare
 * one and retries. If no spare is left, it waits between retries. A failed open has no side
 * effects, so retrying it is safe, unlike retrying a failed fsync.
 */
class SpareDescriptors {
  readonly #spares: number[] = [];
  #isRefilling = false;

  /** Opens as many spare descriptors as possible, up to the maximum. */
  fill(): void {
    try {
      while (this.#spares.length < sparesMax) this.#spares.push(fs.openSync(devNull, "r"));
    } catch {
      // A partial reserve is still useful.
    }
  }

  /** Calls `openSync`, and retries it while the process is out of descriptors. */
  async use<T>(openSync: () => T): Promise<T> {
    try {
      return openSync();
    } catch (error) {
      if (!isOutOfDescriptors(error)) throw error;
      return this.#retry(openSync);
    }
  }

  /** Like `use`, but retries only once and never waits. */
  useSync<T>(openSync: () => T): T {
    try {
      return openSync();
    } catch (error) {
      if (!isOutOfDescriptors(error) || !this.#releaseSpare()) throw error;
      return openSync();
    }
  }

  async #retry<T>(openSync: () => T): Promise<T> {
    for (let attempt = 0; ; attempt++) {
      try {
        const hasSpare = this.#releaseSpare();
        if (!hasSpare) await new Promise((resolve) => setTimeout(resolve, attemptWaitMs));
        return openSync();
      } catch (error) {
        if (!isOutOfDescriptors(error) || attempt >= attemptsMax) throw error;
      }
    }
  }

  #releaseSpare(): boolean {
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

/** The process shares one reserve because the descriptor limit applies to the whole process. */
export const spareDescriptors = new SpareDescriptors();

export function isOutOfDescriptors(error: unknown): boolean {
  return error instanceof Error && "code" in error && /^E[MN]FILE$/.test(String(error.code));
}
