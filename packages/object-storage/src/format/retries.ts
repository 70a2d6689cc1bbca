import { type AbortSignalLike, backoffMs, sleep, type Timers } from "@sordini/base";
import { ObjectStoreError } from "./object-store.ts";

export interface RetryPorts {
  readonly timers: Pick<Timers, "after">;
  readonly signal?: AbortSignalLike | undefined;
}

/** Repeats a read while the store is unavailable, or may have corrupted an object in transit. */
export async function withRetries<T>(ports: RetryPorts, read: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    ports.signal?.throwIfAborted();
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof ObjectStoreError) || attempt >= attemptsMax[error.kind]) throw error;
    }
    await sleep(ports.timers, backoffMs(attempt, delays), ports.signal);
  }
}

const delays = { firstMs: 50, growth: 2, maxMs: 3_200 };
const attemptsMax = { missing: 1, misconfigured: 1, corrupt: 3, unavailable: 8 };

/**
 * Returns null if an object is missing or corrupt. A download can be corrupted in transit, so the
 * object counts as corrupt only after several. Rejects with any other error.
 */
export async function nullIfLost<T>(read: () => Promise<T>): Promise<T | null> {
  for (let attempt = 0; attempt < corruptReadsMax; attempt++) {
    try {
      return await read();
    } catch (error) {
      const kind = error instanceof ObjectStoreError ? error.kind : null;
      if (kind === "missing") return null;
      if (kind !== "corrupt") throw error;
    }
  }
  return null;
}

const corruptReadsMax = 5;
