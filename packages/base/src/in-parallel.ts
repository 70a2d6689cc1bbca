/**
 * Calls `action` for each item, with at most `countMax` calls in flight, and returns a promise for
 * each of the `countMax` loops that make the calls. It reads the items lazily, and starts no
 * further call after one has failed. Await the result with `Promise.all`, or with
 * `Promise.allSettled` if no call may outlive an error.
 */
export function startInParallel<T>(
  items: MapIterator<T> | ArrayIterator<T>,
  countMax: number,
  action: (item: T) => Promise<void>,
): Promise<void>[] {
  let hasFailed = false;
  return Array.from({ length: countMax }, async () => {
    try {
      for (const item of items) {
        if (hasFailed) return;
        await action(item);
      }
    } catch (error) {
      hasFailed = true;
      throw error;
    }
  });
}
