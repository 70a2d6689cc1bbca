import {
  type Account,
  type BrokerApi,
  ByteLedger,
  type Caller,
  type Holder,
  type PartitionFailure,
  type ProduceSuccess,
} from "@sordini/broker";
import type { clientService, ProduceRequestMessage, ResponseOf, ServerStream } from "@sordini/rpc";
import { CallerAccounts } from "../connections/caller-accounts.ts";
import {
  produceResultBytes,
  produceResultsBytesMax,
  produceResultsPerConnectionBytesMax,
  produceWindowBytesMax,
} from "../limits.ts";
import { refuse } from "../translate/refuse.ts";
import { type FailureFields, success } from "../translate/results.ts";
import type { AnswerTurns } from "./answer-turns.ts";

type ProduceStream = ServerStream<typeof clientService.produce>;
type ProduceResult = NonNullable<ResponseOf<typeof clientService.produce>["results"]>[number];

export interface ProduceContext {
  readonly broker: Pick<BrokerApi, "produce" | "canAccept" | "onceAccepting">;
  readonly turns: AnswerTurns;
  readonly failed: FailureFields;
  readonly owed: OwedAnswers;
}

/** What the producers of a listener are owed: answers that are not known or not sent yet. */
export class OwedAnswers {
  readonly ledger = new ByteLedger(
    {
      connectionBytesMax: produceResultsPerConnectionBytesMax,
      bytesMax: produceResultsBytesMax,
      connectionRoomBytes: produceResultsPerConnectionBytesMax,
      roomBytes: produceResultsBytesMax,
      shareBytes: 0,
      stallMsMax: Number.POSITIVE_INFINITY, // who does not read is seen where the bytes are
      what: "answers are not read, or asked for faster than they can be given",
    },
    () => 0,
  );
  readonly accounts = new CallerAccounts();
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
  readonly #owed: Holder;
  #isWaitingForRoom = false;
  #open = true;

  constructor(context: ProduceContext, stream: ProduceStream, caller: Caller) {
    this.#context = context;
    this.#stream = stream;
    this.#caller = caller;
    const account: Account = context.owed.accounts.enter(caller.address);
    const giveUp = (why: string): void => this.#refuse(why);
    this.#owed = { account, heldBytes: 0, changedMs: 0, giveUp };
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
    this.#context.owed.ledger.hold(this.#owed, partitions.length * produceResultBytes);
    if (!this.#open) return; // that was too much
    let waiting = partitions.length;
    const request = {
      caller: this.#caller,
      acks,
      timeoutMs,
      partitions: partitions.map(({ topicId, partition, leaderEpoch, runs }) => {
        return { topicId, partition, leaderEpoch, batches: runs[0] ?? noBytes };
      }),
    };
    this.#context.broker.produce(request, (index, result) => {
      if (!this.#open) return;
      if (acks !== 0 || "error" in result) {
        const place = request.partitions[index] as Place;
        this.#results.push(this.#toResult(requestId, place, result));
      } else {
        this.#context.owed.ledger.release(this.#owed, produceResultBytes);
      }
      waiting--;
      if (waiting === 0) this.#onAnswered(bytes);
      this.#flushSoon();
    });
  }

  #onAnswered(bytes: number): void {
    this.#answeredBytes += bytes;
    this.#creditBytes += bytes;
  }

  #flushSoon(): void {
    if (!this.#isSending) this.#context.turns.add(this.#flush);
  }

  // While the core is full, results go out but no credit does: producers wait at their end.
  readonly #flush = (resultsMax: number): number => {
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
      this.#context.owed.ledger.release(this.#owed, count * produceResultBytes);
      if (this.#results.length > 0 || this.#creditBytes > 0) this.#flushSoon();
    });
    return count;
  };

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
    this.#context.owed.ledger.release(this.#owed, this.#owed.heldBytes);
    this.#context.owed.accounts.leave(this.#caller.address);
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
