import { assert } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkOptions, closeTimeoutMs } from "../options/options.ts";
import { Accumulator, type ClusterContext, producerClosed } from "../producer/accumulator.ts";
import { type ProducerContext, RecordProducer } from "../producer/producer.ts";
import type { Pooled, ProducerPool } from "../producer/producer-pool.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { CloseOptions, SendOptions } from "../types/producer.ts";
import type { TransactionalProducer } from "../types/transaction.ts";
import { WaitReporter } from "../retries/wait-reporter.ts";
import { rejected, withinDeadline } from "../retries/waiting.ts";
import { AbortedInput, type LoopInput } from "./aborted-input.ts";
import { invalidState } from "./failures.ts";
import { TransactionManager } from "./manager.ts";
import type { TransactionalSettings } from "./settings.ts";
import { ProducerTransaction } from "./transaction.ts";

export interface TransactionalProducerContext
  extends ClusterContext,
    Omit<ProducerContext, "accumulator"> {
  readonly settings: TransactionalSettings;
  readonly pool: ProducerPool;
  readonly tracesTransactions: boolean;
  /** Returns the inputs of the loops that this producer's transactions may belong to. */
  readonly loopInputs: () => readonly LoopInput[];
}

/**
 * Implements `TransactionalProducer`. An `Accumulator` of its own batches the records, and a
 * `TransactionManager` talks to the coordinator.
 */
export class TransactionalRecordProducer implements TransactionalProducer, Pooled {
  readonly transactionalId: string;
  readonly #context: TransactionalProducerContext;
  readonly #runtime: Runtime;
  readonly #accumulator: Accumulator;
  readonly #records: RecordProducer;
  readonly #manager: TransactionManager;
  readonly #abortedInput: AbortedInput;
  /** The open transaction, or else the most recent one. */
  #latest: ProducerTransaction | null = null;
  #isBeginning = false;
  #isClosed = false;

  constructor(context: TransactionalProducerContext) {
    const { transactionalId, transactionTimeoutMs } = context.settings;
    const guard = new Guard((error) => this.#manager.fail(error));
    const runtime = { ...context.runtime, timers: guard.timers(context.runtime.timers) };
    this.transactionalId = transactionalId;
    this.#context = context;
    this.#runtime = runtime;
    this.#abortedInput = new AbortedInput(context.loopInputs);
    this.#manager = new TransactionManager({
      ...context,
      runtime,
      guard,
      transactionalId,
      transactionTimeoutMs,
      isFencedByGroup: context.settings.isFencedByGroup ?? false,
      topicTimeoutMs: context.settings.topicTimeoutMs,
      onAdded: guard.wrap(() => this.#accumulator.sender.wake()),
      waits: new WaitReporter(runtime),
    });
    this.#accumulator = new Accumulator({
      ...context,
      transactions: {
        transactionalId,
        version: () => this.#manager.version,
        include: (partition) => this.#manager.include(partition),
        producer: () => this.#producer(),
      },
      onEnded: (reason) => this.#manager.fail(reason),
    });
    this.#records = new RecordProducer({ ...context, accumulator: this.#accumulator });
  }

  get isIdle(): boolean {
    return !this.#isBeginning && this.#latest?.isOver !== false && !this.#manager.isNeeded;
  }

  suspend(): void {
    this.#accumulator.suspend();
    this.#manager.suspend();
  }

  get bufferedBytes(): number {
    return this.#records.bufferedBytes;
  }

  async transaction(options: SendOptions = {}): Promise<ProducerTransaction> {
    checkOptions(options, { subject: "a transaction", fields: { signal: is.signal } });
    options.signal?.throwIfAborted();
    this.#throwIfClosed();
    if (this.#isBeginning || this.#latest?.isOver === false) {
      throw invalidState(
        "The producer already has an open transaction. Commit or abort that one first, or use " +
          "another producer with its own transactionalId.",
      );
    }
    const { transactionalId } = this;
    const manager = this.#manager;
    this.#context.pool.use(this);
    this.#isBeginning = true;
    try {
      const producer = await manager.prepare(options.signal);
      this.#throwIfClosed();
      const leaders = { ...this.#context, topicTimeoutMs: this.#context.settings.topicTimeoutMs };
      const records = this.#records;
      this.#latest = new ProducerTransaction({
        transactionalId,
        producer,
        records,
        isTraced: this.#context.tracesTransactions,
        manager,
        leaders,
        inputGuard: this.#abortedInput.begin(),
      });
      return this.#latest;
    } finally {
      this.#isBeginning = false;
    }
  }

  async close(options: CloseOptions = {}): Promise<void> {
    const timeoutMs = closeTimeoutMs(options);
    this.#isClosed = true;
    try {
      if (this.#latest?.isOver === false) {
        await withinDeadline(this.#runtime, this.#latest[Symbol.asyncDispose](), timeoutMs);
      }
    } finally {
      this.#manager.fail(producerClosed());
      await this.#accumulator.close({ timeoutMs: 0 });
      this.#context.pool.delete(this);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  // The public type lacks the next three methods. They give JavaScript callers a helpful error.

  send(): Promise<never> {
    return rejected(outsideTransaction("send"));
  }

  sendMany(): Promise<never> {
    return rejected(outsideTransaction("sendMany"));
  }

  enqueue(): never {
    throw outsideTransaction("enqueue");
  }

  #producer(): ProducerIdentity {
    assert(this.#latest !== null, "Records are buffered only in a transaction");
    return this.#latest.producer;
  }

  #throwIfClosed(): void {
    if (this.#isClosed) throw producerClosed();
  }
}

function outsideTransaction(method: string): SordiniError {
  return invalidState(
    "A producer with a transactionalId sends only inside a transaction: " +
      `await using tx = await producer.transaction(); tx.${method}(...); await tx.commit();`,
  );
}
