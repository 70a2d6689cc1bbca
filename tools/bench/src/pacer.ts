import { Worker } from "node:worker_threads";

/** Returns the current time in milliseconds, on the clock that `Pacer` uses. */
export function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/**
 * Calls `onTick` once per period with the time at which the tick was due, and never skips a tick.
 * Measuring latency from the due time avoids coordinated omission.
 */
export class Pacer implements AsyncDisposable {
  readonly #worker: Worker;

  constructor(periodMs: number, onTick: (dueMs: number) => void) {
    this.#worker = new Worker(new URL("./pacer-worker.ts", import.meta.url), {
      workerData: { periodMs },
    });
    this.#worker.on("message", onTick);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#worker.removeAllListeners("message");
    await this.#worker.terminate();
  }
}
