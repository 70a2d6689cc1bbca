import { assert, type Timer, unreachable } from "@sordini/base";
import type { ProducerIdentity, TransactionResult } from "@sordini/model";
import { transactionService } from "@sordini/rpc";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { silentBrokerMs } from "../limits.ts";
import { Notifier } from "../notifier.ts";
import { faultOf } from "../runtime/guard.ts";
import { Wait, type WaitReporter } from "../wait-reporter.ts";
import { abortable, inSeconds, pause, retryDelayMs, within } from "../waiting.ts";
import { type CoordinatorClientOptions, CoordinatorClient } from "./coordinator.ts";
import { fencedError, isRefusal, isStaleEpoch, mayHaveTakenEffect } from "./failures.ts";

export interface TransactionManagerOptions
  extends Omit<CoordinatorClientOptions, "onSessionClosed"> {
  readonly transactionTimeoutMs: number;
  readonly waits: WaitReporter;
}

/** A request to end a transaction. It is retried unchanged until its outcome is settled. */
export interface Ending {
  readonly producer: ProducerIdentity;
  readonly result: TransactionResult;
  /** Whether an attempt without a response may have taken effect. */
  isInDoubt: boolean;
  /** Null until the ending is settled. "unknown" is final. */
  outcome: TransactionResult | "unknown" | null;
  /** The error with which the coordinator refused the request, if it did. */
  refusal: SordiniError | null;
}

type State =
  /** The producer needs an epoch. `known` is its last one, which the coordinator has refused. */
  | { readonly kind: "initializing"; readonly known: ProducerIdentity | null }
  | { readonly kind: "ready"; readonly producer: ProducerIdentity }
  | { readonly kind: "ending"; readonly ending: Ending }
  /** A commit was refused after an attempt that got no response. */
  | { readonly kind: "investigating"; readonly ending: Ending }
  | { readonly kind: "failed"; readonly error: SordiniError };

/**
 * Sends a producer's requests to the transaction coordinator (docs/adr/0041). The state determines
 * the next request, and only one is in flight. An abort or a new epoch can therefore never overtake
 * a commit. Requests are retried while a transaction is open or a caller waits.
 */
export class TransactionManager {
  readonly #options: TransactionManagerOptions;
  readonly #coordinator: CoordinatorClient;
  readonly #changes = new Notifier();
  readonly #closing = new AbortController();
  #state: State = { kind: "initializing", known: null };
  /** Reports to the open transaction that it cannot commit. It is null while none is open. */
  #onLost: ((cause: SordiniError) => void) | null = null;
  readonly #waiting = new Set<Wait>();
  #isRunning = false;
  #watching: Timer | null = null;

  constructor(options: TransactionManagerOptions) {
    this.#options = options;
    const onSessionClosed = (): void => void this.#run();
    this.#coordinator = new CoordinatorClient({ ...options, onSessionClosed });
  }

  /** The error after which no transaction can begin, or null. */
  get failure(): SordiniError | null {
    return this.#state.kind === "failed" ? this.#state.error : null;
  }

  /**
   * Resolves to the identity for the next transaction, once the previous one is settled and the
   * session is open. Rejects with `failure`, or with TimeoutError after requestTimeoutMs.
   */
  async prepare(signal: AbortSignal | undefined): Promise<ProducerIdentity> {
    const timeout = await this.#until(() => this.#isIdle, signal);
    const state = this.#state;
    if (state.kind === "failed") throw state.error;
    if (timeout !== null) throw timeout;
    return state.kind === "ready" ? state.producer : this.prepare(signal);
  }

  /** Keeps the session open until `end` or `release`. */
  begin(onLost: (cause: SordiniError) => void): void {
    this.#onLost = onLost;
    void this.#run();
  }

  /** Ends a transaction that has written nothing. The next one reuses its epoch. */
  release(): void {
    this.#onLost = null;
  }

  /** Starts to end the transaction of `producer`. Pass the result to `settle`. */
  end(producer: ProducerIdentity, result: TransactionResult): Ending {
    const ending: Ending = { producer, result, isInDoubt: false, outcome: null, refusal: null };
    this.release();
    if (this.#state.kind === "ready" && this.#state.producer === producer) {
      this.#enter({ kind: "ending", ending });
    } else {
      ending.outcome = "abort"; // The epoch has ended, and no commit was sent for it.
    }
    return ending;
  }

  /**
   * Waits for the outcome and, after a refusal, until it is known whether the producer is fenced.
   * Returns the error that cut the wait short, or null.
   */
  async settle(ending: Ending): Promise<SordiniError | null> {
    const isSettled = (): boolean => ending.outcome !== null && this.#state.kind !== "initializing";
    return (await this.#until(isSettled, undefined)) ?? this.failure;
  }

  /** Stops permanently, and makes all waiting calls return. */
  fail(error: SordiniError): void {
    if (this.#state.kind === "failed") return;
    this.#enter({ kind: "failed", error });
    this.#closing.abort(error);
    this.#coordinator.close(error);
    this.#watching?.cancel();
    this.#onLost?.(error);
  }

  /** Whether there is no request to send. */
  get #isIdle(): boolean {
    const { kind } = this.#state;
    return kind === "failed" || (kind === "ready" && this.#coordinator.hasSession);
  }

  get #isNeeded(): boolean {
    return this.failure === null && (this.#onLost !== null || this.#waiting.size > 0);
  }

  /** Sends requests until `isDone` holds or the manager fails. Returns an error after a timeout. */
  async #until(isDone: () => boolean, signal?: AbortSignal): Promise<TimeoutError | null> {
    if (isDone()) return null;
    const { runtime, brokers, waits, transactionalId } = this.#options;
    const wait = new Wait(runtime.clock);
    this.#waiting.add(wait);
    void this.#run();
    try {
      const done = this.#changes.until(
        () => isDone() || !this.#waiting.has(wait) || !this.#isNeeded,
      );
      const inTime = within(runtime, abortable(done, signal), brokers.requestTimeoutMs);
      if (await waits.during(wait, inTime)) return null;
    } finally {
      this.#waiting.delete(wait);
      this.#changes.notify();
    }
    const cause = wait.stuck[0]?.error ?? undefined;
    const message =
      `The coordinator of transactional id "${transactionalId}" was not available within ` +
      `${inSeconds(brokers.requestTimeoutMs)}: ${cause?.message ?? "no response"}`;
    return new TimeoutError(message, { cause });
  }

  async #run(): Promise<void> {
    if (this.#isRunning) return;
    const { runtime, transactionalId } = this.#options;
    this.#isRunning = true;
    try {
      this.#watch();
      for (let failures = 0; this.#isNeeded && !this.#isIdle; ) {
        const error = await this.#step().then(() => null, faultOf);
        this.#changes.notify();
        failures = error === null ? 0 : failures + 1;
        if (error === null) continue;
        if (isRefusal(error) || error.code.startsWith("CLIENT_")) throw error;
        for (const wait of this.#waiting) wait.failed(error);
        runtime.log?.debug({ transactionalId, err: error }, "Retrying a transaction request");
        await pause(runtime, retryDelayMs(runtime.rng, failures), this.#closing.signal);
      }
    } catch (error) {
      // A lookup or the session can be refused before the commit is sent, and now it never will be.
      const state = this.#state;
      if (state.kind === "ending" && !state.ending.isInDoubt) state.ending.outcome = "abort";
      this.fail(faultOf(error));
    } finally {
      this.#isRunning = false;
    }
  }

  #step(): Promise<void> {
    const state = this.#state;
    switch (state.kind) {
      case "initializing":
        return this.#initialize(state.known);
      case "ready":
        return this.#openSession(state);
      case "ending":
        return this.#sendEnd(state.ending);
      case "investigating":
        return this.#investigate(state.ending);
      case "failed":
        return Promise.reject(state.error);
      default:
        return unreachable(state);
    }
  }

  /** With `known`, the coordinator grants an epoch only if no newer producer exists (KIP-360). */
  async #initialize(known: ProducerIdentity | null): Promise<void> {
    const { transactionalId, transactionTimeoutMs } = this.#options;
    const broker = await this.#coordinator.locate();
    const request = { transactionalId, transactionTimeoutMs, known };
    const { producer } = await this.#coordinator
      .call(broker, transactionService.initTransactions, request)
      .catch((error: SordiniError) => {
        throw isStaleEpoch(error) ? fencedError(transactionalId, error) : error;
      });
    assert(producer !== null, "A successful InitTransactions response has a producer");
    this.#coordinator.closeSession();
    this.#enter({ kind: "ready", producer });
  }

  async #openSession(state: State & { readonly kind: "ready" }): Promise<void> {
    try {
      await this.#coordinator.openSession(state.producer);
    } catch (caught) {
      const error = faultOf(caught);
      if (!isStaleEpoch(error)) throw error;
      // If the transaction has begun to end in the meantime, that request gets the same error.
      if (this.#state !== state) return;
      this.#enter({ kind: "initializing", known: state.producer });
      this.#onLost?.(error);
    }
  }

  async #sendEnd(ending: Ending): Promise<void> {
    const { transactionalId } = this.#options;
    const broker = await this.#coordinator.locate();
    const request = {
      transactionalId,
      producer: ending.producer,
      commit: ending.result === "commit",
    };
    try {
      const { endTransaction } = transactionService;
      const { producer } = await this.#coordinator.call(broker, endTransaction, request);
      assert(producer !== null, "A successful EndTransaction response has a producer");
      ending.outcome = ending.result;
      this.#enter({ kind: "ready", producer });
    } catch (caught) {
      const error = faultOf(caught);
      if (!isRefusal(error)) {
        ending.isInDoubt ||= mayHaveTakenEffect(error);
        throw error;
      }
      ending.refusal = error;
      if (request.commit && ending.isInDoubt) return this.#enter({ kind: "investigating", ending });
      ending.outcome = "abort";
      this.#enter({ kind: "initializing", known: ending.producer });
    }
  }

  /**
   * Finds out how a commit that is in doubt has ended. The refusal proves nothing, because an
   * earlier attempt may have committed before the epoch changed. The coordinator's state is proof
   * only while it shows the next epoch, because only the end of this transaction can have started
   * that epoch.
   */
  async #investigate(ending: Ending): Promise<void> {
    const { transactionalId } = this.#options;
    const broker = await this.#coordinator.locate();
    const found = await this.#coordinator
      .call(broker, transactionService.describeTransaction, { transactionalId })
      .then(
        ({ transaction }) => transaction,
        (error: SordiniError) => (isRefusal(error) ? null : Promise.reject(error)),
      );
    const { producerId, producerEpoch } = ending.producer;
    const isNextEpoch =
      found?.producer?.producerId === producerId &&
      found.producer.producerEpoch === producerEpoch + 1;
    const isAborted = isNextEpoch && ["PrepareAbort", "CompleteAbort"].includes(found.state);
    ending.outcome = isAborted ? "abort" : "unknown";
    this.#enter({ kind: "initializing", known: ending.producer });
  }

  #enter(state: State): void {
    if (this.#state.kind !== "failed") this.#state = state;
    this.#changes.notify();
  }

  /** Checks every second, for as long as the coordinator is needed, whether it was replaced. */
  #watch(): void {
    if (this.#watching !== null || !this.#isNeeded) return;
    this.#watching = this.#options.runtime.timers.after(silentBrokerMs, () => {
      this.#watching = null;
      if (this.#isNeeded) void this.#coordinator.checkIfReplaced();
      this.#watch();
    });
  }
}
