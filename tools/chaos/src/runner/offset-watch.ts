import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, SordiniError } from "@sordini/client";
import type { HistoryFile } from "../load/history-file.ts";
import type { RunClock } from "../support/run-clock.ts";

const sampleMs = 250;

export interface OffsetWatchOptions {
  readonly admin: Admin;
  readonly topic: string;
  readonly history: HistoryFile;
  readonly clock: RunClock;
}

/**
 * Polls and records the end offsets, so that a checker can verify that they never decrease (I15).
 */
export class OffsetWatch {
  readonly #options: OffsetWatchOptions;
  #isStopped = false;
  #finished: Promise<void> = Promise.resolve();

  constructor(options: OffsetWatchOptions) {
    this.#options = options;
  }

  start(): void {
    this.#finished = this.#watch();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#finished;
  }

  async #watch(): Promise<void> {
    while (!this.#isStopped) {
      try {
        await this.#poll();
      } catch (error) {
        // The cluster may be briefly unavailable.
        if (!(error instanceof SordiniError)) throw error;
      }
      await sleep(sampleMs);
    }
  }

  async #poll(): Promise<void> {
    const { admin, topic, history, clock } = this.#options;
    for (const { partition, offset } of await admin.listOffsets([topic], "latest")) {
      if (offset === null) continue;
      history.write({ kind: "listed", atMs: clock.now(), reader: "watch", partition, offset });
    }
  }
}
