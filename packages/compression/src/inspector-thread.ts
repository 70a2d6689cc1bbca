import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import {
  chunkBytesMax,
  failure,
  recordBatchBytesMax,
  requestTimeoutMsDefault,
} from "@sordini/base";
import { type RecordsQueryResult, type OpaqueBatch, type RecordsQuery } from "@sordini/records";
import type { WorkerMessage } from "./inspector-worker.ts";
import { threadIdleMsMax } from "./limits.ts";

type Result = RecordsQueryResult<RecordsQuery>;

/**
 * A worker thread that inspects one batch at a time. It starts on the first query, and is stopped
 * when it is idle or a query takes too long. Only a thread can be stopped during a decompression.
 */
export class InspectorThread {
  readonly #bytesMax: number;
  #worker: Worker | null = null;
  #idle: NodeJS.Timeout | undefined;

  /** Batches that decompress to more than `bytesMax` fail with MESSAGE_TOO_LARGE. */
  constructor({ bytesMax = recordBatchBytesMax }: { readonly bytesMax?: number } = {}) {
    this.#bytesMax = bytesMax;
  }

  /** Runs a query, and never rejects. The caller must wait for the result before the next call. */
  async inspect(batch: OpaqueBatch, query: RecordsQuery): Promise<Result> {
    clearTimeout(this.#idle);
    try {
      const worker = (this.#worker ??= this.#start());
      const [result] = await Promise.all([resultOf(worker), this.#post(worker, batch, query)]);
      this.#idle = setTimeout(() => void this.close(), threadIdleMsMax);
      this.#idle.unref();
      return result;
    } catch (error) {
      await this.close();
      if (error instanceof InspectionTimeoutError)
        return failure("REQUEST_TIMED_OUT", error.message);
      return failure("INVALID_RECORD", `Cannot inspect the batch: ${(error as Error).message}`);
    }
  }

  #start(): Worker {
    const worker = start();
    // If the worker fails while it is idle, the next query starts a new one.
    worker.on("error", () => undefined);
    worker.once("exit", () => {
      if (this.#worker === worker) this.#worker = null;
    });
    return worker;
  }

  /**
   * Sends the records in pieces, because copying a large batch at once would block the event loop.
   */
  async #post(worker: Worker, { header, block }: OpaqueBatch, query: RecordsQuery) {
    const send = (message: WorkerMessage) => worker.postMessage(message, []);
    for (let start = 0; start < block.length; start += chunkBytesMax) {
      if (start > 0) await setImmediate();
      send({ kind: "piece", bytes: block.slice(start, start + chunkBytesMax) });
    }
    send({ kind: "query", header, query, bytesMax: this.#bytesMax });
  }

  async close(): Promise<void> {
    clearTimeout(this.#idle);
    const worker = this.#worker;
    this.#worker = null;
    await worker?.terminate();
  }
}

function start(): Worker {
  const worker = new Worker(new URL("./inspector-worker.ts", import.meta.url), { execArgv: [] });
  worker.unref();
  return worker;
}

/** A timeout does not mean that the batch is invalid: the machine may simply be overloaded. */
class InspectionTimeoutError extends Error {}

function resultOf(worker: Worker): Promise<Result> {
  return new Promise((resolve, reject) => {
    const timeout = setTimeout(() => {
      settle();
      const message = `Inspecting the batch took longer than ${requestTimeoutMsDefault} ms; retry`;
      reject(new InspectionTimeoutError(message));
    }, requestTimeoutMsDefault);
    const onMessage = (result: Result) => {
      settle();
      resolve(result);
    };
    const onError = (error: Error) => {
      settle();
      reject(error);
    };
    const onExit = () => onError(new Error("the worker thread exited"));
    const settle = () => {
      clearTimeout(timeout);
      worker.off("message", onMessage).off("error", onError).off("exit", onExit);
    };
    worker.on("message", onMessage).on("error", onError).on("exit", onExit);
  });
}
