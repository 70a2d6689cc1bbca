import { eachInParallel, Fifo } from "@sordini/base";

/** Runs a task once its weight fits beside those of the running tasks. Tasks start in order. */
export type Limiter = <T>(weight: number, task: () => Promise<T>) => Promise<T>;

/** Returns a limiter. A task that is heavier than `capacity` runs alone. */
export function limiterOf(capacity: number): Limiter {
  const waiting = new Fifo<{ readonly weight: number; readonly start: () => void }>();
  let used = 0;
  const startWaiting = (): void => {
    for (let next = waiting.first; next !== undefined; next = waiting.first) {
      if (used > 0 && used + next.weight > capacity) return;
      waiting.shift();
      used += next.weight;
      next.start();
    }
  };
  return async (weight, task) => {
    await new Promise<void>((start) => {
      waiting.push({ weight, start });
      startWaiting();
    });
    try {
      return await task();
    } finally {
      used -= weight;
      startWaiting();
    }
  };
}

/** Like `eachInParallel`, but runs up to 64 items at a time if they have few bytes. */
export function eachBySize<T>(
  items: readonly T[],
  run: (item: T, isStopped: () => boolean) => Promise<unknown>,
  sizeOf: (item: T) => number,
): Promise<void> {
  const limit = limiterOf(64);
  const runOnceItFits = (item: T, isStopped: () => boolean) =>
    limit(Math.min(8, weightOf(sizeOf(item))), async () => isStopped() || run(item, isStopped));
  return eachInParallel(items, runOnceItFits, 64);
}

/** Returns 1 for each 128 KiB or part of it. Below that size, latency dominates a request. */
export function weightOf(sizeBytes: number): number {
  return Math.max(1, Math.ceil(sizeBytes / (128 * 1024)));
}

/** Yields the loaded items in order, and meanwhile loads up to 32 further items or 4 MiB. */
export async function* readAhead<T, R>(
  items: AsyncIterable<T> | Iterable<T>,
  load: (item: T) => Promise<R>,
  sizeOf: (item: T) => number,
): AsyncGenerator<R> {
  const loading = new Fifo<{ readonly weight: number; readonly result: Promise<R> }>();
  let total = 0;
  for await (const item of items) {
    const [weight, result] = [weightOf(sizeOf(item)), load(item)];
    // The caller gets an error in its order, unless it stops reading first.
    result.catch(() => undefined);
    loading.push({ weight, result });
    total += weight;
    while (total > 32) {
      const first = loading.at(0);
      loading.shift();
      total -= first.weight;
      yield await first.result;
    }
  }
  for (const { result } of loading.drain()) yield await result;
}
