import {
  Budget,
  createLease,
  type FairScheduler,
  failure,
  type Failure,
  type Lease,
  pendingBytesMax,
} from "@sordini/base";
import {
  type BrokerApi,
  type Caller,
  type PartitionFailure,
  type ProduceDone,
  type ProduceSuccess,
  Throttle,
} from "@sordini/broker";
import type { clientService, ProduceRequestMessage, ResponseOf, ServerStream } from "@sordini/rpc";
import { clientShare, entryOverheadBytes, produceWindowBytesMax } from "../limits.ts";
import { refuseWith } from "../translate/refuse.ts";
import { type FailureFields, success } from "../translate/results.ts";
import { ProduceCredit } from "./produce-credit.ts";

type ProduceStream = ServerStream<typeof clientService.produce>;
type ProduceResult = NonNullable<ResponseOf<typeof clientService.produce>["results"]>[number];

export interface ProduceContext {
  readonly broker: Pick<BrokerApi, "produce" | "canAccept" | "onceAccepting" | "produceAllowance">;
  /** Bounds the results that one event-loop tick encodes, for all streams of the listener. */
  readonly scheduler: FairScheduler;
  readonly failed: FailureFields;
  readonly resultBudget: Budget;
}

/** Returns the budget for a listener's produce results that are pending or not yet sent. */
export function createResultBudget(): Budget {
  const limits = { total: pendingBytesMax, perClient: pendingBytesMax * clientShare };
  return new Budget({ ...limits, eviction: { ...limits, subject: "Unsent produce results" } });
}

type PartitionId = { readonly topicId: string; readonly partition: number };

/**
 * Serves one produce stream. Requests go to the broker in the order of their arrival. Results are
 * sent as they become known, and those of one event-loop tick share a message. The client regains
 * the credit for a request when its last partition has a result. Under a quota it holds no more
 * credit than the quota allows at once, and none while it is throttled.
 *
 * Only one message is in flight at a time, and a request counts as unacknowledged until its results
 * have been sent. A client that sends without reading therefore runs into the limits.
 */
export class ProduceSession {
  readonly #context: ProduceContext;
  readonly #stream: ProduceStream;
  readonly #caller: Caller;
  #results: ProduceResult[] = [];
  readonly #credit = new ProduceCredit();
  readonly #throttle = new Throttle();
  /** Whether the client has been told about the current pause. */
  #isPauseReported = false;
  #unacknowledgedBytes = 0;
  /** The bytes of the completed requests whose results have not been written yet. */
  #completedBytes = 0;
  #isSending = false;
  readonly #lease: Lease<string>;
  /** True if a flush was requested while a message was in flight. */
  #isFlushWanted = false;
  #isFlushQueued = false;
  #isWaitingForCapacity = false;
  #open = true;

  constructor(context: ProduceContext, stream: ProduceStream, caller: Caller) {
    this.#context = context;
    this.#stream = stream;
    this.#caller = caller;
    this.#lease = createLease(caller.address, (reason) => this.#refuse(reason));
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
    const { requestId, acks, timeoutMs, partitions, transactionalId } = message;
    const bytes = partitions.reduce((sum, { recordSets }) => sum + (recordSets[0]?.length ?? 0), 0);
    // A single large batch may exceed the window, so only the earlier requests count.
    if (this.#unacknowledgedBytes >= 2 * produceWindowBytesMax) {
      this.#refuse(`More than ${2 * produceWindowBytesMax} bytes of batches are unacknowledged`);
      return;
    }
    if (!this.#credit.onRequest(bytes) && this.#allowanceBytes() === 0) {
      this.#fail(failure("THROTTLING_QUOTA_EXCEEDED", "A throttled client sent without credit"));
      return;
    }
    this.#unacknowledgedBytes += bytes;
    this.#countResults(partitions.length);
    if (!this.#open) return; // The budget has evicted this stream.
    let remaining = partitions.length;
    const onResult: ProduceDone = (index, result) => {
      if (!this.#open) return;
      if (acks !== 0 || "error" in result) {
        this.#results.push(this.#toResult(requestId, partitions[index] as PartitionId, result));
      } else {
        this.#countResults(-1);
      }
      remaining--;
      if (remaining === 0) this.#onCompleted(bytes);
      this.#flushSoon();
    };
    const appends = partitions.map(({ topicId, partition, leaderEpoch, recordSets }) => {
      return { topicId, partition, leaderEpoch, batches: recordSets[0] ?? noBytes };
    });
    const context = { caller: this.#caller, timeoutMs, throttle: this.#throttle };
    const transaction = transactionalId ? ({ transactionalId, version: 2 } as const) : undefined;
    void this.#context.broker.produce(
      { acks, partitions: appends, transaction, onResult },
      context,
    );
    // A throttled client loses its credit now, instead of when this request's results are sent.
    if (this.#throttle.isActive) this.#flushSoon();
  }

  #onCompleted(bytes: number): void {
    this.#completedBytes += bytes;
    this.#credit.onCompleted(bytes);
  }

  #countResults(change: number): void {
    this.#context.resultBudget.resize(this.#lease, this.#lease.bytes + change * entryOverheadBytes);
  }

  #flushSoon(): void {
    this.#isFlushWanted = this.#isSending;
    if (this.#isSending || this.#isFlushQueued) return;
    this.#isFlushQueued = true;
    const { scheduler } = this.#context;
    scheduler.enqueue(this.#caller.address, () => {
      this.#isFlushQueued = false;
      // The scheduler has already charged 1 for this task, which pays for the first result.
      scheduler.charge(Math.max(0, this.#flush(scheduler.remainingCost + 1) - 1));
    });
  }

  /**
   * Sends up to `resultsMax` results and returns how many. While the broker is full, they are sent
   * without credit, which makes the producer wait.
   */
  #flush(resultsMax: number): number {
    if (!this.#open || this.#isSending) return 0;
    const results = this.#takeResults(resultsMax);
    const count = results.length;
    // Credit is granted only with the message that carries the last pending result.
    const hasMore = this.#results.length > 0;
    const change = hasMore ? 0 : this.#adjustCredit();
    const throttleTimeMs = this.#unreportedPauseMs();
    if (count === 0 && change === 0 && throttleTimeMs === 0) return 0;
    const completedBytes = hasMore ? 0 : this.#completedBytes;
    this.#completedBytes -= completedBytes;
    this.#isSending = true;
    const credit = { creditBytes: Math.max(0, change), revokedBytes: Math.max(0, -change) };
    this.#stream.write({ ...credit, throttleTimeMs, results }, () => {
      this.#isSending = false;
      if (!this.#open) return;
      this.#unacknowledgedBytes -= completedBytes;
      this.#countResults(-count);
      if (this.#isFlushWanted || this.#results.length > 0) this.#flushSoon();
    });
    return count;
  }

  #takeResults(countMax: number): ProduceResult[] {
    if (this.#results.length > countMax) return this.#results.splice(0, countMax);
    const all = this.#results;
    this.#results = [];
    return all;
  }

  /** Returns the credit to grant, or a negative number to revoke credit. */
  #adjustCredit(): number {
    const allowanceBytes = this.#allowanceBytes();
    if (allowanceBytes === 0) return this.#credit.revoke();
    if (this.#context.broker.canAccept(this.#caller)) return this.#credit.adjustTo(allowanceBytes);
    this.#waitForCapacity();
    return 0;
  }

  #allowanceBytes(): number {
    return this.#context.broker.produceAllowance(this.#caller, this.#throttle);
  }

  /** Returns the length of a pause once, and arranges for credit to be granted at its end. */
  #unreportedPauseMs(): number {
    if (!this.#throttle.isActive || this.#isPauseReported) return 0;
    this.#isPauseReported = true;
    this.#throttle.onceOver(() => {
      this.#isPauseReported = false;
      this.#flushSoon();
    });
    return this.#throttle.remainingMs;
  }

  #waitForCapacity(): void {
    if (this.#isWaitingForCapacity) return;
    this.#isWaitingForCapacity = true;
    this.#context.broker.onceAccepting(this.#caller, () => {
      this.#isWaitingForCapacity = false;
      this.#flushSoon();
    });
  }

  #refuse(reason: string): void {
    this.#fail(failure("INVALID_REQUEST", reason));
  }

  #fail(reason: Failure): void {
    this.#close();
    refuseWith(this.#stream, reason);
  }

  #close(): void {
    if (!this.#open) return;
    this.#open = false;
    this.#throttle.close();
    this.#results = [];
    this.#context.resultBudget.resize(this.#lease, 0);
  }

  #toResult(
    requestId: number,
    { topicId, partition }: PartitionId,
    result: ProduceSuccess | PartitionFailure,
  ): ProduceResult {
    const ids = { requestId, topicId, partition };
    if ("error" in result) {
      const recordErrors = [...(result.recordErrors ?? [])];
      return { ...ids, ...this.#context.failed(result), baseOffset: -1, recordErrors };
    }
    const { baseOffset, logStart } = result;
    return { ...ids, ...success, baseOffset, logStartOffset: logStart };
  }
}

const noBytes = new Uint8Array(0);
