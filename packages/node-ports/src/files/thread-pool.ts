import { Budget } from "@sordini/base";
import { runWithin } from "@sordini/storage";

const poolThreads = Number(process.env["UV_THREADPOOL_SIZE"]) || 4;
/** This bounds the wait of a sync when fast reads are followed by slow ones. */
const callsMax = 16 * poolThreads;

let completedInTick = 0;
const calls = new Budget<null>({
  total: () => Math.min(Math.max(poolThreads - 1, 2 * completedInTick + 1), callsMax),
});

/**
 * Runs a read or a removal, which together may use all but one thread of libuv's pool. The pool has
 * a single queue, so a sync would otherwise wait for every earlier read: half a second, if 25
 * consumers have each started 16 reads of 5 ms.
 *
 * Only the event loop can start the next call, so three at a time would limit a node with ticks of
 * 20 ms to 150 reads a second. The pool therefore also gets what it can complete in two ticks.
 */
export function withBulkThread<T>(call: () => Promise<T>): Promise<T> {
  return runWithin(calls, () => call().finally(countCompletion));
}

function countCompletion(): void {
  if (completedInTick === 0) setImmediate(() => (completedInTick = 0));
  completedInTick += 1;
}
