import { formatEndpoint } from "@sordini/base";
import { type Api, apis } from "@sordini/wire";
import { Backoff } from "../backoff.ts";
import type { Capabilities } from "../connection/capabilities.ts";
import type { Body, Response, VersionRange } from "../connection/request.ts";
import { AuthenticationError, type SordiniError, TimeoutError } from "../errors.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { targetOf } from "../runtime/sockets.ts";
import type { Address } from "../runtime/address.ts";
import { retriesExhausted, type OnFailed } from "./attempts.ts";
import type { Connections } from "./connections.ts";

export interface BrokersOptions {
  readonly bootstrap: readonly Address[];
  readonly connections: Connections;
  readonly runtime: Runtime;
  readonly requestTimeoutMs: number;
}

export interface CallOptions<Result = unknown> {
  /** The timeout of the call, including retries. Default: the client's requestTimeoutMs. */
  readonly timeoutMs?: number;
  /**
   * The timeout of one attempt, after which another broker is tried. Setting it marks the call as
   * read-only, and therefore safe to repeat.
   */
  readonly attemptMs?: number;
  readonly onFailed?: OnFailed | undefined;
  /** Returns the error that a response carries, if any, so that the call can be retried. */
  readonly errorIn?: (response: Result) => SordiniError | null;
}

/** Sends requests that any broker can handle. Stays with one broker until it fails. */
export class Brokers {
  /** In-flight `findCoordinator` calls, by key type and key. */
  readonly coordinatorSearches = new Map<string, Promise<Address>>();
  readonly #options: BrokersOptions;
  #addresses: readonly Address[];
  #index = 0;
  /** Whether any broker has ever responded. */
  #hasConnected = false;

  constructor(options: BrokersOptions) {
    this.#options = options;
    this.#addresses = options.bootstrap;
  }

  get requestTimeoutMs(): number {
    return this.#options.requestTimeoutMs;
  }

  get connections(): Connections {
    return this.#options.connections;
  }

  /**
   * Adopts the cluster's live brokers, and forgets those that have left. The bootstrap
   * addresses remain as a fallback.
   */
  setBrokers(brokers: readonly Address[]): void {
    const { bootstrap, connections } = this.#options;
    connections.retainOnly([...brokers, ...bootstrap]);
    const current = this.#current();
    const live = brokers.map(({ host, port }) => ({ host, port }));
    const all = new Map([...live, ...bootstrap].map((a) => [formatEndpoint(a), a]));
    this.#addresses = [...all.values()];
    const at = this.#addresses.findIndex((a) => formatEndpoint(a) === formatEndpoint(current));
    this.#index = Math.max(0, at);
  }

  /** Makes the next call use another broker, for example after a stale response. */
  rotate(): void {
    this.#index++;
  }

  /** Makes the next call use another broker if it would use one of these. */
  avoid(addresses: readonly Address[]): void {
    if (addresses.map(formatEndpoint).includes(formatEndpoint(this.#current()))) this.rotate();
  }

  /** Sends a request to any broker, with the retries of `withAnyBroker`. */
  request<A extends Api>(
    api: A,
    body: Body<A>,
    options: CallOptions<Response<A>> & VersionRange = {},
  ): Promise<Response<A>> {
    const { minVersion, maxVersion } = options;
    return this.withAnyBroker(
      (address, timeoutMs) =>
        this.connections.request(address, { api, body, timeoutMs, minVersion, maxVersion }),
      options,
    );
  }

  /** Returns what the cluster supports, according to the latest connection to any broker. */
  async capabilities(onFailed?: OnFailed): Promise<Capabilities> {
    while (this.connections.latestCapabilities === null) await this.#connect(onFailed);
    return this.connections.latestCapabilities;
  }

  /**
   * Tries brokers in rotation until one responds. A non-retriable error is thrown immediately.
   * After `timeoutMs`, rejects with ConnectionError if no address was reachable and otherwise with
   * TimeoutError. A read-only call tries every address at least once, even after the deadline.
   * Such a late attempt may take at most a second.
   * An AuthenticationError concerns one broker, so it is thrown only after all have been tried.
   */
  async withAnyBroker<Result>(
    send: (address: Address, timeoutMs: number) => Promise<Result>,
    options: CallOptions<Result> = {},
  ): Promise<Result> {
    const { requestTimeoutMs, runtime } = this.#options;
    const { clock } = runtime;
    const { timeoutMs = requestTimeoutMs, onFailed } = options;
    const attemptMs =
      options.attemptMs === undefined ? timeoutMs : this.#capAttemptMs(options.attemptMs);
    const startMs = clock.monotonicMs();
    const isReadOnly = options.attemptMs !== undefined;
    // A write spends its whole timeout on one broker, so find a reachable broker first.
    if (!this.#hasConnected && !isReadOnly) await this.#connect(onFailed);
    const tried = new Map<string, SordiniError>();
    const backoff = new Backoff({ runtime });
    for (let attempt = 1; ; attempt++) {
      const address = this.#current();
      const leftMs = startMs + timeoutMs - clock.monotonicMs();
      const ms = Math.min(attemptMs, leftMs > 0 ? leftMs : attemptTimeoutMsMax);
      try {
        const response = await send(address, ms);
        this.#hasConnected = true;
        const rejection = options.errorIn?.(response) ?? null;
        if (rejection === null) return response;
        throw rejection;
      } catch (caught) {
        const error = caught as SordiniError;
        if (!isWorthRetrying(error, { isReadOnly })) throw error;
        const target = targetOf(runtime, address);
        runtime.log?.debug({ address: target, attempt, err: error }, "A request failed");
        // If the deadline shortened this attempt, the address's earlier error is more informative.
        const isShortened = ms < attemptMs && error instanceof TimeoutError;
        if (!isShortened || !tried.has(target)) {
          tried.set(target, error);
          onFailed?.(error, target);
        }
        // A concurrent call may already have rotated. Rotating again could return to this broker.
        if (targetOf(runtime, this.#current()) === target) this.rotate();
      }
      this.#throwIfRefused(tried);
      const afterMs = clock.monotonicMs() - startMs;
      const hasUntriedAddress = isReadOnly && attempt < this.#addresses.length;
      if (afterMs >= timeoutMs && !hasUntriedAddress) throw retriesExhausted(tried, afterMs);
      if (attempt % this.#addresses.length === 0) {
        await backoff.pause();
      }
    }
  }

  /**
   * Throws once every address has been tried and has refused the client. For a new client, one
   * refusal is enough if no other broker has responded, since its settings have never worked.
   */
  #throwIfRefused(tried: ReadonlyMap<string, SordiniError>): void {
    const refusals = [...tried.values()].filter((error) => error instanceof AuthenticationError);
    const [first] = refusals;
    if (first === undefined) return;
    if (this.#addresses.some((address) => !tried.has(targetOf(this.#options.runtime, address))))
      return;
    if (!this.#hasConnected || refusals.length === tried.size) throw first;
  }

  /** With a short request timeout, a broker that hangs must still leave time to try another. */
  #capAttemptMs(attemptMs: number): number {
    if (this.#addresses.length === 1) return attemptMs;
    return Math.min(attemptMs, Math.max(this.requestTimeoutMs / 2, attemptTimeoutMsMax));
  }

  async #connect(onFailed: OnFailed | undefined): Promise<void> {
    await this.request(apis.metadata, { topics: [] }, { attemptMs: attemptTimeoutMsMax, onFailed });
  }

  #current(): Address {
    return this.#addresses[this.#index % this.#addresses.length] as Address;
  }
}

/**
 * A write that timed out may have taken effect, and only the caller knows whether repeating it is
 * safe. A lost connection is retried, as in Kafka's admin client.
 */
function isWorthRetrying(
  error: SordiniError,
  { isReadOnly }: { readonly isReadOnly: boolean },
): boolean {
  if (error instanceof TimeoutError) return isReadOnly;
  return error.retriable || error instanceof AuthenticationError;
}
