import { Budget, createLease, type FairScheduler, type Lease } from "@sordini/base";
import type {
  BrokerApi,
  Caller,
  PartitionFailure,
  ProduceDone,
  ProduceSuccess,
} from "@sordini/broker";
import type { clientService, ProduceRequestMessage, ResponseOf, ServerStream } from "@sordini/rpc";
import {
  clientShare,
  entryOverheadBytes,
  produceResultsBytesMax,
  produceWindowBytesMax,
} from "../limits.ts";
import { refuse } from "../translate/refuse.ts";
import { type FailureFields, success } from "../translate/results.ts";

type ProduceStream = ServerStream<typeof clientService.produce>;
type ProduceResult = NonNullable<ResponseOf<typeof clientService.produce>["results"]>[number];

export interface ProduceContext {
  readonly broker: Pick<BrokerApi, "produce" | "canAccept" | "onceAccepting">;
  /** Bounds the results that one event-loop tick encodes, for all streams of the listener. */
  readonly scheduler: FairScheduler;
  readonly failed: FailureFields;
  readonly owed: Budget;
}

/** Returns the budget for a listener's produce results that are pending or not yet sent. */
export function createResultBudget(): Budget {
  const limits = { total: produceResultsBytesMax, perClient: produceResultsBytesMax * clientShare };
  return new Budget({ ...limits, eviction: { ...limits, subject: "Unsent produce results" } });
}

type Place = { readonly topicId: string; readonly partition: number };

/**
 * One produce stream. Requests go to the core in the order in which they arrive; results leave as
 * they are known, gathered once an event-loop turn so that a burst of answers is one message.
 * Credit for a request's bytes is granted anew when its last partition is answered. A request is
 * answered when its answer has left: one message is under way at a time, and a client that sends
 * without reading runs into the bounds of what it may be owed.
 */
export class ProduceSession {
  readonly #context: ProduceContext;
  readonly #stream: ProduceStream;
  readonly #caller: Caller;
  #results: ProduceResult[] = [];
  #creditBytes = produceWindowBytesMax;
  #unansweredBytes = 0;
  /** Of the results that wait for the next message, and of the one that is under way. */
  #answeredBytes = 0;
  #isSending = false;
  readonly #owed: Lease<string>;
  #isFlushQueued = false;
  #isWaitingForRoom = false;
  #open = true;

  constructor(context: ProduceContext, stream: ProduceStream, caller: Caller) {
    this.#context = context;
    this.#stream = stream;
    this.#caller = caller;
    this.#owed = createLease(caller.address, (reason) => this.#refuse(reason));
    stream.on("data", (message) => this.#onRequest(message));
    stream.on("end", () => {
      this.#close();
      stream.end();
    });
    stream.on("error", () => this.#close());
    stream.on("cancelled", () => this.#close());
    this.#flushSoon();
  }

  #onRequest(message: ProduceRequestMessage): void {
    if (!this.#open) return;
    const { requestId, acks, timeoutMs, partitions } = message;
    const bytes = partitions.reduce((sum, { runs }) => sum + (runs[0]?.length ?? 0), 0);
    // A single large batch may exceed the window, so only the earlier requests count.
    if (this.#unansweredBytes >= 2 * produceWindowBytesMax) {
      this.#refuse(`more than ${2 * produceWindowBytesMax} bytes of batches without an answer`);
      return;
    }
    this.#unansweredBytes += bytes;
    this.#countResults(partitions.length);
    if (!this.#open) return; // that was too much
    let waiting = partitions.length;
    const onResult: ProduceDone = (index, result) => {
      if (!this.#open) return;
      if (acks !== 0 || "error" in result) {
        const place = partitions[index] as Place;
        this.#results.push(this.#toResult(requestId, place, result));
      } else {
        this.#countResults(-1);
      }
      waiting--;
      if (waiting === 0) this.#onAnswered(bytes);
      this.#flushSoon();
    };
    const appends = partitions.map(({ topicId, partition, leaderEpoch, runs }) => {
      return { topicId, partition, leaderEpoch, batches: runs[0] ?? noBytes };
    });
    const context = { caller: this.#caller, timeoutMs };
    void this.#context.broker.produce({ acks, partitions: appends, onResult }, context);
  }

  #onAnswered(bytes: number): void {
    this.#answeredBytes += bytes;
    this.#creditBytes += bytes;
  }

  #countResults(change: number): void {
    this.#context.owed.resize(this.#owed, this.#owed.bytes + change * entryOverheadBytes);
  }

  #flushSoon(): void {
    if (this.#isSending || this.#isFlushQueued) return;
    this.#isFlushQueued = true;
    const { scheduler } = this.#context;
    scheduler.enqueue(this.#caller.address, () => {
      this.#isFlushQueued = false;
      // The scheduler has already charged 1 for this task, which pays for the first result.
      scheduler.charge(Math.max(0, this.#flush(scheduler.remainingCost + 1) - 1));
    });
  }

  // While the core is full, results go out but no credit does: producers wait at their end.
  #flush(resultsMax: number): number {
    if (!this.#open || this.#isSending) return 0;
    const results = this.#takeResults(resultsMax);
    const count = results.length;
    // What was produced counts as answered with the last of its results.
    const hasMore = this.#results.length > 0;
    const granted = hasMore ? 0 : this.#grantedCredit();
    if (count === 0 && granted === 0) return 0;
    const answeredBytes = hasMore ? 0 : this.#answeredBytes;
    this.#answeredBytes -= answeredBytes;
    this.#creditBytes -= granted;
    this.#isSending = true;
    this.#stream.write({ creditBytes: granted, results }, () => {
      this.#isSending = false;
      if (!this.#open) return;
      this.#unansweredBytes -= answeredBytes;
      this.#countResults(-count);
      if (this.#results.length > 0 || this.#creditBytes > 0) this.#flushSoon();
    });
    return count;
  }

  #takeResults(countMax: number): ProduceResult[] {
    if (this.#results.length > countMax) return this.#results.splice(0, countMax);
    const all = this.#results;
    this.#results = [];
    return all;
  }

  #grantedCredit(): number {
    const granted = this.#context.broker.canAccept(this.#caller) ? this.#creditBytes : 0;
    if (this.#creditBytes > granted) this.#waitForRoom();
    return granted;
  }

  #waitForRoom(): void {
    if (this.#isWaitingForRoom) return;
    this.#isWaitingForRoom = true;
    this.#context.broker.onceAccepting(this.#caller, () => {
      this.#isWaitingForRoom = false;
      this.#flushSoon();
    });
  }

  #refuse(why: string): void {
    this.#close();
    refuse(this.#stream, why);
  }

  #close(): void {
    if (!this.#open) return;
    this.#open = false;
    this.#results = [];
    this.#context.owed.resize(this.#owed, 0);
  }

  #toResult(
    requestId: number,
    { topicId, partition }: Place,
    result: ProduceSuccess | PartitionFailure,
  ): ProduceResult {
    const place = { requestId, topicId, partition };
    if ("error" in result) {
      const recordErrors = [...(result.recordErrors ?? [])];
      return { ...place, ...this.#context.failed(result), baseOffset: -1, recordErrors };
    }
    const { baseOffset, logStart } = result;
    return { ...place, ...success, baseOffset, logStartOffset: logStart };
  }
}

const noBytes = new Uint8Array(0);
