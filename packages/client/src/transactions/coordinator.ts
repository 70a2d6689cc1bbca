import { formatEndpoint, type Millis } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { type ReceivedResponseOf, type RequestOf, transactionService } from "@sordini/rpc";
import type { Brokers } from "../cluster/brokers.ts";
import type { Connections } from "../cluster/connections.ts";
import { type CoordinatorMethod, type Outcome, throwIfError } from "../cluster/coordinators.ts";
import { openStream } from "../cluster/stream.ts";
import { ConnectionError, SordiniError, TimeoutError } from "../errors.ts";
import { attemptTimeoutMsMax, coordinatorCallMs, silentBrokerMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { abortable, within } from "../waiting.ts";

export interface CoordinatorClientOptions {
  readonly runtime: Runtime;
  readonly brokers: Brokers;
  readonly connections: Connections;
  readonly guard: Guard;
  readonly transactionalId: string;
  /** Called when a session that had been accepted ends. */
  readonly onSessionClosed: () => void;
}

/** The broker that the latest lookup named as the coordinator. */
export interface CoordinatorBroker {
  readonly address: Address;
  /** Aborted when the producer stops using this broker, which ends its calls and its session. */
  readonly givenUp: AbortController;
}

/**
 * Finds the coordinator of one transactional id and sends requests to it. It also holds the session
 * stream, by which the coordinator knows that the producer is alive. It never retries.
 */
export class CoordinatorClient {
  readonly #options: CoordinatorClientOptions;
  readonly #closing = new AbortController();
  #broker: CoordinatorBroker | null = null;
  /** Whether a request has failed, so that `#broker` may no longer be the coordinator. */
  #needsLookup = false;
  #heardAtMs: Millis = 0;
  /** Ends the accepted session. It is null while there is none. */
  #cancelSession: (() => void) | null = null;

  constructor(options: CoordinatorClientOptions) {
    this.#options = options;
  }

  get hasSession(): boolean {
    return this.#cancelSession !== null;
  }

  /** Returns the coordinator. It is looked up on the first call and after a failure. */
  async locate(): Promise<CoordinatorBroker> {
    return this.#broker === null || this.#needsLookup ? this.#lookUp() : this.#broker;
  }

  /** Sends one request, and rejects with the error in its response. */
  call<M extends CoordinatorMethod>(
    broker: CoordinatorBroker,
    method: M,
    request: RequestOf<M>,
  ): Promise<ReceivedResponseOf<M>> {
    const { brokers } = this.#options;
    const ms = Math.min(coordinatorCallMs, brokers.requestTimeoutMs);
    const pending = brokers.callAtLeader<M>(broker.address, { method, request, ms });
    return this.#awaitResponse(
      broker,
      pending.then((response) => throwIfError(response as ReceivedResponseOf<M> & Outcome)),
    );
  }

  /** Opens the session, and resolves once the coordinator has accepted it. */
  async openSession(producer: ProducerIdentity): Promise<void> {
    const { runtime, transactionalId, onSessionClosed } = this.#options;
    const broker = await this.locate();
    const accepted = Promise.withResolvers<void>();
    const cancel = (): void => stream.cancel();
    const { address } = broker;
    const target = { ...this.#options, timers: runtime.timers, address, kind: "session" } as const;
    const stream = openStream(target, transactionService.session, {
      onMessage: () => {
        this.#cancelSession = cancel;
        accepted.resolve();
      },
      onDrain: () => {},
      onClosed: (error) => {
        if (this.#cancelSession !== cancel) return accepted.reject(error);
        // The next attempt goes to the same broker, because a lookup may outlast the grace period.
        this.#cancelSession = null;
        onSessionClosed();
      },
    });
    stream.write({ transactionalId, producer });
    try {
      await this.#awaitResponse(broker, this.#awaitAccepted(address, accepted.promise));
    } catch (error) {
      cancel();
      this.#cancelSession = null;
      accepted.reject(error);
      throw error;
    }
  }

  closeSession(): void {
    this.#cancelSession?.();
    this.#cancelSession = null;
  }

  /**
   * Looks up the coordinator again if it has been silent, because a frozen broker cannot report
   * that it has been replaced.
   */
  async checkIfReplaced(): Promise<void> {
    if (this.#broker === null) return;
    if (this.#options.runtime.clock.monotonicMs() - this.#heardAtMs < silentBrokerMs) return;
    this.#options.brokers.avoid([this.#broker.address]);
    // If the lookup fails, the producer stays with the current coordinator.
    await this.#lookUp().catch(() => null);
  }

  close(reason: SordiniError): void {
    this.#closing.abort(reason);
    this.#broker?.givenUp.abort(reason);
    this.closeSession();
  }

  async #lookUp(): Promise<CoordinatorBroker> {
    const { brokers, transactionalId, onSessionClosed } = this.#options;
    const pending = brokers.call(
      transactionService.findCoordinator,
      { transactionalId },
      { timeoutMs: attemptTimeoutMsMax, attemptMs: attemptTimeoutMsMax },
    );
    const response = await abortable(pending, this.#closing.signal);
    this.#closing.signal.throwIfAborted();
    if (response.errorCode !== 0) brokers.rotate();
    const { host, port } = throwIfError(response);
    const before = this.#broker;
    this.#needsLookup = false;
    if (before?.address.host === host && before.address.port === port) return before;
    const broker = { address: { host, port }, givenUp: new AbortController() };
    this.#broker = broker;
    const fields = { transactionalId, address: formatEndpoint(broker.address) };
    this.#options.runtime.log?.info(fields, "Found the transaction coordinator");
    if (before === null) return broker;
    const target = formatEndpoint(before.address);
    before.givenUp.abort(new ConnectionError(`${target} is no longer the transaction coordinator`));
    this.closeSession();
    onSessionClosed();
    return broker;
  }

  async #awaitResponse<T>(broker: CoordinatorBroker, response: Promise<T>): Promise<T> {
    const { runtime, brokers } = this.#options;
    try {
      const result = await abortable(response, broker.givenUp.signal);
      this.#heardAtMs = runtime.clock.monotonicMs();
      return result;
    } catch (error) {
      const isBusy = error instanceof SordiniError && error.code === "CONCURRENT_TRANSACTIONS";
      if (!isBusy && broker === this.#broker) {
        this.#needsLookup = true;
        brokers.rotate(); // The broker that named this coordinator may have stale metadata.
      }
      throw error;
    }
  }

  async #awaitAccepted(address: Address, accepted: Promise<void>): Promise<void> {
    if (await within(this.#options.runtime, accepted, coordinatorCallMs)) return;
    const target = formatEndpoint(address);
    throw new TimeoutError(`The transaction coordinator at ${target} is not responding`);
  }
}
