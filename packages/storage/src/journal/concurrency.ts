import { startInParallel } from "@sordini/base";
import { FileError, isExhaustion } from "../ports/files.ts";

// Both functions wait for all of their work even if some of it fails, so that no file operation is
// still running when the caller handles the error.

/** Waits for all `promises`. Rejects with the first error, unless a later one is more serious. */
export async function allEndedOrThrow(promises: readonly Promise<void>[]): Promise<void> {
  try {
    await Promise.all(promises);
  } catch (error) {
    const results = await Promise.allSettled(promises);
    if (!(error instanceof FileError && isExhaustion(error))) throw error;
    // A full disk must not hide a failed one, because a broker resumes writing to a full disk.
    for (const result of results) {
      const reason: unknown = result.status === "rejected" ? result.reason : null;
      if (reason instanceof FileError && !isExhaustion(reason)) throw reason;
    }
    throw error;
  }
}

/** Calls `action` for each item, with at most `countMax` calls in flight. It reads items lazily. */
export async function inParallel<T>(
  items: MapIterator<T> | ArrayIterator<T>,
  countMax: number,
  action: (item: T) => Promise<void>,
): Promise<void> {
  await allEndedOrThrow(startInParallel(items, countMax, action));
}
