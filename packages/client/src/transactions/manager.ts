import { Backoff, type Timer, unreachable } from "@sordini/base";
import type { ProducerIdentity, TransactionResult } from "@sordini/model";
import { apis } from "@sordini/wire";
import { throwIfError } from "../cluster/coordinators.ts";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { warnIfUnexpected } from "../retries/fatal-errors.ts";
import { silentBrokerMs } from "../limits.ts";
import { Notifier } from "../retries/notifier.ts";
import { faultOf } from "../runtime/guard.ts";
import { Wait, type WaitReporter } from "../retries/wait-reporter.ts";
import { abortable, inSeconds, withinDeadline } from "../retries/waiting.ts";
import {
  type CoordinatorBroker,
  type CoordinatorClientOptions,
  CoordinatorClient,
} from "./coordinator.ts";
import { fencedError, isRefusal, isStaleEpoch, mayHaveTakenEffect } from "./failures.ts";
import { type Participant, Participants } from "./participants.ts";

export interface TransactionManagerOptions
  extends Omit<CoordinatorClientOptions, "onSessionClosed"> {
  readonly transactionTimeoutMs: number;
  /** See `TransactionalSettings`. */
  readonly isFencedByGroup: boolean;
  readonly topicTimeoutMs: number;
  readonly waits: WaitReporter;
  /** Called when the open transaction may write to more partitions. */
  readonly onAdded: () => void;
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
  /** The producer needs an epoch. `known` is its last one. */
  | {
      readonly kind: "initializing";
      readonly known: ProducerIdentity | null;
      /** Whether the transaction has exceeded its timeout, and no EndTxn has ended it. */
      readonly hasTimedOut?: boolean;
      /** Whether it has exceeded its timeout unless an unanswered EndTxn has ended it. */
      readonly mayHaveTimedOut?: boolean;
      /** Whether a request of this state may have started the next epoch. */
      hasRequestedEpoch?: boolean;
    }
  | { readonly kind: "ready"; readonly producer: ProducerIdentity }
  | { readonly kind: "ending"; readonly ending: Ending }
  /** A commit was refused after an attempt that got no response. */
  | { readonly kind: "investigating"; readonly ending: Ending }
  | { readonly kind: "failed"; readonly error: SordiniError };

/** Kafka reserves this epoch for the abort that ends a producer id. */
const exhaustedEpoch = 32_767;
const abortedStates: ReadonlySet<string> = new Set(["PrepareAbort", "CompleteAbort"]);

/**
 * Sends a producer's requests to the transaction coordinator (docs/design/sdk.md#transactions). The
 * state determines the next request, and only one is in flight. An abort or a new epoch can
 * therefore never overtake a commit. Requests are retried while a transaction is open or a caller
 * waits.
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
  /** The version of the protocol (KIP-890). It changes only between transactions. */
  version: 1 | 2 = 2;
  #isSordini = false;
  /** The participants of the latest transaction, or null in version 2. */
  #participants: Participants | null = null;
  #beganAtMs = 0;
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
    const { clock } = this.#options.runtime;
    const options = { ...this.#options, clock, coordinator: this.#coordinator };
    this.#participants = this.version === 1 ? new Participants(options) : null;
    this.#beganAtMs = clock.monotonicMs();
    this.#onLost = onLost;
    void this.#run();
  }

  /** Returns whether the open transaction may write to the participant. If not, it is added. */
  include(participant: Participant): boolean {
    if (this.#participants?.include(participant) ?? true) return true;
    void this.#run();
    return false;
  }

  /** Resolves once the open transaction may commit the group's offsets. */
  async includeGroup(groupId: string, signal: AbortSignal | undefined): Promise<void> {
    const timeout = await this.#until(() => signal?.aborted || this.include(groupId), signal);
    signal?.throwIfAborted();
    if (timeout !== null) throw timeout;
  }

  /** Reports that a request of the open transaction got no response, and may still arrive. */
  onRequestLost(): void {
    if (this.#participants !== null) this.#participants.hasLostRequest = true;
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

  /** Closes the session between transactions. `prepare` opens it again. */
  suspend(): void {
    this.#coordinator.closeSession();
    this.#watching?.cancel();
    this.#watching = null;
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
    if (kind !== "ready") return kind === "failed";
    if (this.#isSordini) return this.#coordinator.hasSession;
    return this.#onLost === null || this.#participants?.needsRequest !== true;
  }

  /** Whether a transaction is open or a caller is waiting. */
  get isNeeded(): boolean {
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
        () => isDone() || !this.#waiting.has(wait) || !this.isNeeded,
      );
      const inTime = withinDeadline(runtime, abortable(done, signal), brokers.requestTimeoutMs);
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
      const backoff = new Backoff(runtime, this.#closing.signal);
      while (this.isNeeded && !this.#isIdle) {
        const error = await this.#step().then(() => null, faultOf);
        this.#changes.notify();
        if (error === null) {
          backoff.reset();
          continue;
        }
        if (isRefusal(error) || error.code.startsWith("CLIENT_")) throw error;
        warnIfUnexpected(runtime, error);
        for (const wait of this.#waiting) wait.failed(error);
        runtime.log?.debug({ transactionalId, err: error }, "Retrying a transaction request");
        await backoff.pause();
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
        return this.#initialize(state);
      case "ready":
        return this.#isSordini ? this.#openSession(state) : this.#addParticipants(state.producer);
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
  async #initialize(state: State & { readonly kind: "initializing" }): Promise<void> {
    const { transactionalId, transactionTimeoutMs, brokers } = this.#options;
    const broker = await this.#coordinator.locate();
    const capabilities = await brokers.capabilities();
    const { isSordini } = capabilities;
    if (!isSordini && !(await this.#prepareBump(broker, state))) return;
    state.hasRequestedEpoch = true;
    const body = { transactionalId, transactionTimeoutMs, ...state.known, hasSession: true };
    const { producerId, producerEpoch } = await this.#coordinator
      .call(broker, { api: apis.initProducerId, body, minVersion: 3 }, throwIfError)
      .catch((error: SordiniError) => {
        throw isStaleEpoch(error) ? fencedError(transactionalId, error) : error;
      });
    this.#isSordini = isSordini;
    // Sordini serves version 2 at every level of the feature.
    this.version = isSordini || capabilities.featureLevel("transaction.version") >= 2 ? 2 : 1;
    this.#coordinator.closeSession();
    this.#enter({ kind: "ready", producer: { producerId, producerEpoch } });
  }

  /**
   * Kafka's InitProducerId aborts an open transaction and fences its producer before it checks the
   * caller's epoch, so a producer whose epoch was ended for it never sends that request. Returns
   * whether it can be sent now, or false after another step. Throws if the producer is fenced.
   */
  async #prepareBump(
    broker: CoordinatorBroker,
    current: State & { readonly kind: "initializing" },
  ): Promise<boolean> {
    const { known, hasTimedOut, mayHaveTimedOut, hasRequestedEpoch } = current;
    const found = known && (await this.#coordinator.describe(known));
    if (known === null || found === null) return true;
    const { state, epochsAhead } = found;
    if (epochsAhead <= 0) {
      if (state !== "Ongoing") return true;
      current.hasRequestedEpoch ||= this.version === 2;
      await this.#callEnd(broker, { producer: known, result: "abort" }).catch(
        (error: SordiniError) => {
          if (!isStaleEpoch(error)) throw error; // The next step sees the new epoch.
        },
      );
      return false;
    }
    // Only a retry can tell whether an unanswered request has started this epoch.
    if (epochsAhead === 1 && state === "Empty" && hasRequestedEpoch) return true;
    const expectsAbort = hasTimedOut || (this.version === 2 && hasRequestedEpoch);
    const mayRestart = mayHaveTimedOut && this.#options.isFencedByGroup;
    if (epochsAhead > 1 || !(expectsAbort || mayRestart) || !abortedStates.has(state)) {
      throw fencedError(this.#options.transactionalId);
    }
    if (!expectsAbort) {
      // The abort could also be a successor's, so this epoch must be ended instead of shared.
      this.#enter({ kind: "initializing", known: null });
      return false;
    }
    // The epoch of an abort is never given to another producer, so this one continues with it.
    const producer = { ...known, producerEpoch: known.producerEpoch + 1 };
    const isUsable = producer.producerEpoch < exhaustedEpoch;
    this.#enter(isUsable ? { kind: "ready", producer } : { kind: "initializing", known: producer });
    return false;
  }

  async #addParticipants(producer: ProducerIdentity): Promise<void> {
    const participants = this.#participants;
    await participants?.addNext(producer);
    if (participants?.refusal) this.#onLost?.(participants.refusal);
    else this.#options.onAdded();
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

  /** Sends EndTxn, and returns the identity that the producer has afterwards. */
  async #callEnd(
    broker: CoordinatorBroker,
    { producer, result }: Pick<Ending, "producer" | "result">,
  ): Promise<ProducerIdentity> {
    const { transactionalId } = this.#options;
    const body = { transactionalId, ...producer, committed: result === "commit" };
    const versions = this.version === 1 ? { maxVersion: 4 } : { minVersion: 5 };
    const request = { api: apis.endTxn, body, ...versions };
    const { producerId, producerEpoch } = await this.#coordinator.call(
      broker,
      request,
      throwIfError,
    );
    return this.version === 1 ? producer : { producerId, producerEpoch };
  }

  async #sendEnd(ending: Ending): Promise<void> {
    const broker = await this.#coordinator.locate();
    try {
      const producer = await this.#callEnd(broker, ending);
      ending.outcome = ending.result;
      // Version 1 keeps the epoch, so a late request would become part of the next transaction.
      // An abort may also have left gaps in the sequence numbers.
      const hasLostRequest = ending.isInDoubt || this.#participants?.hasLostRequest;
      const needsEpoch = this.version === 1 && (ending.result === "abort" || hasLostRequest);
      this.#enter(
        needsEpoch ? { kind: "initializing", known: producer } : { kind: "ready", producer },
      );
    } catch (caught) {
      const error = faultOf(caught);
      if (!isRefusal(error)) {
        ending.isInDoubt ||= mayHaveTakenEffect(error);
        throw error;
      }
      ending.refusal = error;
      if (ending.result === "commit" && ending.isInDoubt)
        return this.#enter({ kind: "investigating", ending });
      ending.outcome = "abort";
      this.#recoverFrom(ending);
    }
  }

  /**
   * Finds out how a commit that is in doubt has ended. The refusal proves nothing, because an
   * earlier attempt may have committed before the epoch changed. The coordinator's state is proof
   * only while it shows the next epoch, because only the end of this transaction can have started
   * that epoch. In version 1 a successor can have started it, so there is no proof.
   */
  async #investigate(ending: Ending): Promise<void> {
    const found = this.version === 1 ? null : await this.#coordinator.describe(ending.producer);
    const isAborted = found?.epochsAhead === 1 && abortedStates.has(found.state);
    ending.outcome = isAborted ? "abort" : "unknown";
    this.#recoverFrom(ending);
  }

  #recoverFrom({ producer, isInDoubt }: Ending): void {
    const { runtime, transactionTimeoutMs } = this.#options;
    const ageMs = this.#participants?.ageMs ?? runtime.clock.monotonicMs() - this.#beganAtMs;
    const mayHaveTimedOut = ageMs >= transactionTimeoutMs;
    // If EndTxn has taken effect in version 1, an abort in the next epoch is a successor's.
    const hasTimedOut = mayHaveTimedOut && (this.version === 2 || !isInDoubt);
    this.#enter({ kind: "initializing", known: producer, hasTimedOut, mayHaveTimedOut });
  }

  #enter(state: State): void {
    if (this.#state.kind !== "failed") this.#state = state;
    this.#changes.notify();
  }

  /** Checks every second, for as long as the coordinator is needed, whether it was replaced. */
  #watch(): void {
    if (this.#watching !== null || !this.isNeeded) return;
    this.#watching = this.#options.runtime.timers.after(silentBrokerMs, () => {
      this.#watching = null;
      if (this.isNeeded) void this.#coordinator.checkIfReplaced();
      this.#watch();
    });
  }
}
