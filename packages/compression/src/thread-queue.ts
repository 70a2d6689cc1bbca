import { Budget, type Failure, failure, pendingBytesMax, withoutPort } from "@sordini/base";
import type { OpaqueBatch, RecordsQuery, RecordsQueryResult } from "@sordini/records";
import { InspectorThread } from "./inspector-thread.ts";
import { queuedBatchesMax, queuedBatchesPerCallerMax } from "./limits.ts";
import { addJob, createTimePortion, takeJob } from "./time-portions.ts";

/**
 * A worker thread and its queue. The thread handles one batch at a time, which bounds the memory
 * for decompressed records. Its time is shared between kinds of work, then between hosts, then
 * between connections, so neither slow batches nor many connections can starve other clients.
 */
export class ThreadQueue {
  readonly #thread: InspectorThread;
  readonly #jobs = createTimePortion<() => Promise<void>>();
  readonly #batches = new Budget({ total: queuedBatchesMax, perClient: queuedBatchesPerCallerMax });
  readonly #bytes = new Budget({ total: pendingBytesMax });
  #isBusy = false;

  /** Batches that decompress to more than `bytesMax` fail with MESSAGE_TOO_LARGE. */
  constructor(bytesMax: number) {
    this.#thread = new InspectorThread({ bytesMax });
  }

  /**
   * Queues a query. `caller` is the connection's `host:port`. Returns THROTTLING_QUOTA_EXCEEDED
   * synchronously if too much is queued.
   */
  submit<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    query: Q,
    caller: string,
  ): Failure | Promise<RecordsQueryResult<Q>> {
    const kind = workKindOf(query);
    const client = `${kind} ${caller}`;
    if (!this.#batches.hasCapacity(client) || !this.#bytes.hasCapacity(client)) {
      const message = "Too many large batches are waiting to be inspected. Send fewer at a time.";
      return failure("THROTTLING_QUOTA_EXCEEDED", message);
    }
    this.#batches.acquire(client, 1);
    this.#bytes.acquire(client, batch.block.length);
    return new Promise((resolve) => {
      addJob(this.#jobs, [kind, withoutPort(caller), caller], async () => {
        this.#batches.release(client, 1);
        this.#bytes.release(client, batch.block.length);
        resolve((await this.#thread.inspect(batch, query)) as RecordsQueryResult<Q>);
      });
      if (!this.#isBusy) void this.#runJobs();
    });
  }

  /** Stops the thread. A later query starts a new one. */
  close(): Promise<void> {
    return this.#thread.close();
  }

  async #runJobs(): Promise<void> {
    this.#isBusy = true;
    for (let next = takeJob(this.#jobs); next !== null; next = takeJob(this.#jobs)) {
      const startMs = performance.now();
      await next.job();
      next.charge(performance.now() - startMs);
    }
    this.#isBusy = false;
  }
}

function workKindOf({ kind }: RecordsQuery): "check" | "find" | "extract" | "clean" {
  if (kind === "content") return "check";
  return kind === "keys" || kind === "keep" ? "clean" : kind;
}
