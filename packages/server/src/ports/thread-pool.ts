import { Budget } from "@sordini/base";
import { runWithin } from "@sordini/storage";

const poolThreads = Number(process.env["UV_THREADPOOL_SIZE"]) || 4;
const bulkThreads = new Budget<null>({ total: Math.max(1, poolThreads - 1) });

/**
 * Runs a read or a removal, which together may use all but one thread of libuv's pool. The pool has
 * a single queue, so a sync would otherwise wait for every earlier read: half a second, if 25
 * consumers have each started 16 reads of 5 ms.
 */
export function withBulkThread<T>(call: () => Promise<T>): Promise<T> {
  return runWithin(bulkThreads, call);
}
