import { type Failure, isFailure } from "@sordini/base";
import {
  type RecordsQueryResult,
  type OpaqueBatch,
  inspectRecords,
  requiresCompression,
  type RecordsQuery,
  decompressedBytesMax,
} from "@sordini/records";
import { inlinePackingBytesMax, inlineUnpackedBytesMax, quickUnpackedBytesMax } from "./limits.ts";
import { nodeCompression } from "./node-compression.ts";
import { ThreadQueue } from "./thread-queue.ts";
import { TurnWork } from "./turn-work.ts";

/**
 * Looks into small batches at once and into the others on a thread. How much one unpacks to is only
 * known by unpacking it: so each is tried with a small bound first, and what turns out to hold more
 * goes to a second thread. Two kilobytes may hold 64 MiB, and usual batches never wait for those.
 */
export class ThreadedInspector {
  readonly #turn = new TurnWork();
  readonly #quick = new ThreadQueue(quickUnpackedBytesMax);
  readonly #slow = new ThreadQueue(decompressedBytesMax);

  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    question: Q,
    caller: string,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const atOnce = this.#inspectSmall(batch, question);
    if (atOnce !== null) return atOnce;
    const asked = this.#quick.ask(batch, question, caller);
    if (!(asked instanceof Promise)) return asked;
    return asked.then((answer) =>
      isTooLarge(answer) ? this.#slow.ask(batch, question, caller) : answer,
    );
  }

  /** For tests and for the end of a process. */
  async close(): Promise<void> {
    await Promise.all([this.#quick.close(), this.#slow.close()]);
  }

  /**
   * Null for a batch that would hold up the event loop, alone or with those before it. To pack one
   * costs several times of what unpacking does.
   */
  #inspectSmall<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    question: Q,
  ): RecordsQueryResult<Q> | null {
    const isPacking = requiresCompression(batch, question);
    if (isPacking && !this.#turn.takePacking(batch)) return null;
    if (!this.#turn.take(batch)) return null;
    const bytesMax = isPacking ? inlinePackingBytesMax : inlineUnpackedBytesMax;
    const unpack = { compression: nodeCompression, bytesMax, headers: this.#turn.headers };
    const answer = inspectRecords(batch, question, unpack);
    return isTooLarge(answer) ? null : answer;
  }
}

function isTooLarge(answer: RecordsQueryResult<RecordsQuery>): answer is Failure {
  return isFailure(answer) && answer.error === "MESSAGE_TOO_LARGE";
}
