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

/**
 * Runs `startInParallel` and awaits every call. It then throws the earliest error, if there is one.
 * A long action can use `isStopped` to end early once another one has failed.
 */
export async function eachInParallel<T>(
  items: readonly T[],
  action: (item: T, isStopped: () => boolean) => Promise<unknown>,
  countMax = 8,
): Promise<void> {
  const errors: unknown[] = [];
  const isStopped = (): boolean => errors.length > 0;
  const call = async (item: T): Promise<void> => void (await action(item, isStopped));
  const loops = startInParallel(items.values(), Math.min(countMax, items.length), call);
  await Promise.all(loops.map((loop) => loop.catch((error: unknown) => errors.push(error))));
  if (isStopped()) throw errors[0];
}
