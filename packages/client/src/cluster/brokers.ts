import { formatEndpoint } from "@sordini/base";
import { clientService, type Method, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";
import { SordiniError, TimeoutError } from "../errors.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { pause, retryDelayMs } from "../waiting.ts";
import type { Address } from "../runtime/address.ts";
import { gaveUp, type OnFailed } from "./attempts.ts";
import { fromCallError } from "./call-errors.ts";
import type { Connections } from "./connections.ts";

export interface BrokersOptions {
  readonly bootstrap: readonly Address[];
  readonly connections: Connections;
  readonly runtime: Runtime;
  readonly requestTimeoutMs: number;
}

export interface CallOptions<Response = unknown> {
  /** The call with all its attempts. Default: the client's requestTimeoutMs. */
  readonly timeoutMs?: number;
  /** One attempt; then another broker is asked. Only for calls that change nothing. */
  readonly attemptMs?: number;
  readonly onFailed?: OnFailed | undefined;
  /** What is wrong with an answer that another broker may give better; null: nothing. */
  readonly refusalIn?: (response: Response) => SordiniError | null;
}

/** Asks any broker of the cluster: the one that answered last, and the next one when it fails. */
export class Brokers {
  /** Those of `findCoordinator` that are under way, by group. */
  readonly coordinatorSearches = new Map<string, Promise<Address>>();
  readonly #options: BrokersOptions;
  #addresses: readonly Address[];
  #turn = 0;
  /** Some address has answered once. */
  #answered = false;
  /** Ends of calls that are under way: `close` does not wait for them. */
  readonly #underWay = new Set<(error: SordiniError) => void>();

  constructor(options: BrokersOptions) {
    this.#options = options;
    this.#addresses = options.bootstrap;
  }

  get requestTimeoutMs(): number {
    return this.#options.requestTimeoutMs;
  }

  /** The cluster's brokers as metadata names them. The bootstrap addresses stay as a fallback. */
  learn(addresses: readonly Address[]): void {
    const current = this.#current();
    const all = new Map(
      [...addresses, ...this.#options.bootstrap].map((a) => [formatEndpoint(a), a]),
    );
    this.#addresses = [...all.values()];
    const at = this.#addresses.findIndex((a) => formatEndpoint(a) === formatEndpoint(current));
    this.#turn = Math.max(0, at);
  }

  close(): void {
    const error = new SordiniError("CLIENT_CLOSED", "the client is closed");
    for (const end of this.#underWay) end(error);
  }

  /** Makes the next call ask another broker: this one's answer was out of date. */
  moveOn(): void {
    this.#turn++;
  }

  /**
   * Calls until a broker answers. Rejects with what the broker said where trying again cannot help,
   * and after `timeoutMs`: with ConnectionError when no address can be reached, else with
   * TimeoutError. However slow this machine is, no address is given up before it was tried.
   */
  async call<M extends Method>(
    method: M,
    request: RequestOf<M>,
    options: CallOptions<ReceivedResponseOf<M>> = {},
  ): Promise<ReceivedResponseOf<M>> {
    const { requestTimeoutMs, runtime } = this.#options;
    const { clock, rng } = runtime;
    const { timeoutMs = requestTimeoutMs, attemptMs = timeoutMs, onFailed } = options;
    const isQuestion = options.attemptMs !== undefined;
    // A change gets its whole time at one broker, so that one has to be found first.
    if (!this.#answered && !isQuestion) await this.#connect(onFailed);
    const startMs = clock.monotonicMs();
    const tried = new Map<string, SordiniError>();
    for (let attempt = 1; ; attempt++) {
      const address = this.#current();
      const leftMs = startMs + timeoutMs - clock.monotonicMs();
      const ms = leftMs > 0 ? Math.min(attemptMs, leftMs) : attemptMs;
      try {
        const response = await this.callAt(address, { method, request, ms });
        this.#answered = true;
        const refusal = options.refusalIn?.(response) ?? null;
        if (refusal === null) return response;
        throw refusal;
      } catch (caught) {
        const error = caught as SordiniError;
        if (!isWorthRetrying(error, { isQuestion })) throw error;
        const target = formatEndpoint(address);
        // The rest of the time was too short for an answer: what was said before tells more.
        const isCutShort = ms < attemptMs && error instanceof TimeoutError;
        if (!isCutShort || !tried.has(target)) {
          tried.set(target, error);
          onFailed?.(error, target);
        }
        // Another call may have moved on from there already, and would be brought back to it.
        if (formatEndpoint(this.#current()) === target) this.moveOn();
      }
      const afterMs = clock.monotonicMs() - startMs;
      const isPassedOver = isQuestion && attempt < this.#addresses.length;
      if (afterMs >= timeoutMs && !isPassedOver) throw gaveUp(tried, afterMs);
      if (attempt % this.#addresses.length === 0) {
        await pause(runtime, retryDelayMs(rng, attempt / this.#addresses.length));
      }
    }
  }

  /** Calls one broker, once. Rejects with a SordiniError. */
  async callAt<M extends Method>(
    address: Address,
    { method, request, ms }: { method: M; request: RequestOf<M>; ms: number },
  ): Promise<ReceivedResponseOf<M>> {
    try {
      return await this.#ask(address, { method, request, ms });
    } catch (error) {
      throw fromCallError(error, formatEndpoint(address));
    }
  }

  /** As `callAt`, for an address that metadata gave for a leader: the error says so. */
  async callAtLeader<M extends Method>(
    address: Address,
    call: { method: M; request: RequestOf<M>; ms: number },
  ): Promise<ReceivedResponseOf<M>> {
    try {
      return await this.#ask(address, call);
    } catch (error) {
      throw this.#options.connections.explain(error, address);
    }
  }

  async #ask<M extends Method>(
    address: Address,
    { method, request, ms }: { method: M; request: RequestOf<M>; ms: number },
  ): Promise<ReceivedResponseOf<M>> {
    const { connections } = this.#options;
    const lane = connections.to(address, "control");
    const answer = lane.connection.unary(method, request, { timeoutMs: Math.max(1, ms) });
    const closed = Promise.withResolvers<never>();
    this.#underWay.add(closed.reject);
    lane.streamCount += 1;
    try {
      const response = await Promise.race([answer, closed.promise]);
      connections.reached(address);
      return response;
    } finally {
      this.#underWay.delete(closed.reject);
      lane.streamCount -= 1;
    }
  }

  async #connect(onFailed: OnFailed | undefined): Promise<void> {
    await this.call(clientService.getMetadata, {}, { attemptMs: attemptTimeoutMsMax, onFailed });
  }

  #current(): Address {
    return this.#addresses[this.#turn % this.#addresses.length] as Address;
  }
}

/**
 * After a deadline, a call that changes something may have done so, and only its caller knows
 * whether doing it twice matters. A lost connection is retried as Kafka's admin client does.
 */
function isWorthRetrying(
  error: SordiniError,
  { isQuestion }: { readonly isQuestion: boolean },
): boolean {
  if (error instanceof TimeoutError) return isQuestion;
  return error.retriable;
}
