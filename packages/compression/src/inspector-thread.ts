import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { failure } from "@sordini/base";
import {
  type RecordsQueryResult,
  type OpaqueBatch,
  type RecordsQuery,
  decompressedBytesMax,
} from "@sordini/records";
import type { ThreadOrder } from "./inspector-worker.ts";
import { inspectionMsMax, pieceBytesMax, threadIdleMsMax } from "./limits.ts";

type Answer = RecordsQueryResult<RecordsQuery>;

/**
 * A thread that looks into one batch at a time. Begins with the first question; ends when nothing
 * was asked for a while, and when an answer takes too long: a thread is the one thing that can be
 * stopped in the middle of a decompression.
 */
export class InspectorThread {
  readonly #bytesMax: number;
  #worker: Worker | null = null;
  #idle: NodeJS.Timeout | undefined;

  /** Answers MESSAGE_TOO_LARGE for a batch that unpacks to more. */
  constructor({ bytesMax = decompressedBytesMax }: { readonly bytesMax?: number } = {}) {
    this.#bytesMax = bytesMax;
  }

  /** Never rejects. To be asked again only after the answer. */
  async ask(batch: OpaqueBatch, question: RecordsQuery): Promise<Answer> {
    clearTimeout(this.#idle);
    try {
      const worker = (this.#worker ??= this.#start());
      const [answer] = await Promise.all([answerOf(worker), this.#post(worker, batch, question)]);
      this.#idle = setTimeout(() => void this.close(), threadIdleMsMax);
      this.#idle.unref();
      return answer;
    } catch (error) {
      await this.close();
      if (error instanceof LateError) return failure("REQUEST_TIMED_OUT", error.message);
      return failure(
        "INVALID_RECORD",
        `the batch cannot be looked into: ${(error as Error).message}`,
      );
    }
  }

  #start(): Worker {
    const worker = start();
    // It may fail and end while nobody asks: then the next question is for another one.
    worker.on("error", () => undefined);
    worker.once("exit", () => {
      if (this.#worker === worker) this.#worker = null;
    });
    return worker;
  }

  /** In pieces, since a copy of the largest block in one go would be felt by everybody else. */
  async #post(worker: Worker, { header, block }: OpaqueBatch, question: RecordsQuery) {
    const send = (order: ThreadOrder) => worker.postMessage(order, []);
    for (let start = 0; start < block.length; start += pieceBytesMax) {
      if (start > 0) await setImmediate();
      send({ kind: "piece", bytes: block.slice(start, start + pieceBytesMax) });
    }
    send({ kind: "question", header, question, bytesMax: this.#bytesMax });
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

/** The machine may be too busy to start a thread in time: that says nothing of the batch. */
class LateError extends Error {}

function answerOf(worker: Worker): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const alarm = setTimeout(() => {
      settle();
      const what = `to look into the batch takes longer than ${inspectionMsMax} ms`;
      reject(new LateError(`${what}: given up, try again`));
    }, inspectionMsMax);
    const onMessage = (answer: Answer) => {
      settle();
      resolve(answer);
    };
    const onError = (error: Error) => {
      settle();
      reject(error);
    };
    const onExit = () => onError(new Error("its thread ended"));
    const settle = () => {
      clearTimeout(alarm);
      worker.off("message", onMessage).off("error", onError).off("exit", onExit);
    };
    worker.on("message", onMessage).on("error", onError).on("exit", onExit);
  });
}
