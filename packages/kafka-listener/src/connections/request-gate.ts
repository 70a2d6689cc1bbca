import { bounded, type Budget, MalformedError } from "@sordini/base";
import { type ListenerSupport, Throttle } from "@sordini/broker";
import { apis, openRequest } from "@sordini/wire";
import { smallRequestBytesMax } from "../limits.ts";
import { apiKeyOf, isProduce } from "./frames.ts";
import type { ConnectionLogin } from "./login.ts";

type Broker = Pick<ListenerSupport, "canAccept" | "onceAccepting" | "throttleIfInDebt">;

/** The memory of decoded requests, which can outlive connections. The clients are principals. */
export interface DecodedBudgets {
  readonly decoded: Budget;
  /**
   * Serves only writes and small requests, and only while `decoded` is full. A few large requests
   * that wait would otherwise stop all clients of their principal, and without logins every client.
   */
  readonly decodedReserve: Budget;
  /** Small requests that may wait use this reserve, so that they cannot fill the one for writes. */
  readonly waitingReserve: Budget;
}

/** The requests that wait for as long as the clients choose. */
const waitingApiKeys = new Set(
  [apis.fetch, apis.shareFetch, apis.joinGroup, apis.syncGroup].map(({ key }) => key),
);

/**
 * Decides whether a connection may start another request. It must wait while the broker holds too
 * many of its batches, while a quota throttles it (KIP-219), or while the decoded requests of its
 * principal fill their portion of memory.
 */
export class RequestGate {
  readonly throttle = new Throttle();
  readonly #broker: Broker;
  readonly #login: ConnectionLogin;
  readonly #budgets: DecodedBudgets;
  #hasProduced = false;
  /** The budget that has admitted the latest request. */
  #admittedBy: Budget;
  /** The full budgets that made the last `canAccept` refuse. Capacity in one of them suffices. */
  #fullBudgets: readonly Budget[] | null = null;
  #cancelWaits: readonly (() => void)[] = [];

  constructor(broker: Broker, login: ConnectionLogin, budgets: DecodedBudgets) {
    this.#budgets = budgets;
    this.#admittedBy = budgets.decoded;
    this.#broker = broker;
    this.#login = login;
  }

  /** `next` is the request that would start, or null if it has not been read yet. */
  canAccept(next: Uint8Array | null): boolean {
    if (next !== null && !this.#hasProduced && this.#login.hasLoggedIn) this.#inheritDebt(next);
    const { caller, hasLoggedIn } = this.#login;
    this.#fullBudgets = null;
    if (this.throttle.isActive || !this.#broker.canAccept(caller)) return false;
    if (next === null || !hasLoggedIn) return true;
    const { decoded } = this.#budgets;
    this.#admittedBy = decoded;
    if (decoded.hasCapacity(caller.principal)) return true;
    const reserve = this.#reserveFor(next);
    if (reserve?.hasCapacity(caller.principal) === true) {
      this.#admittedBy = reserve;
      return true;
    }
    this.#fullBudgets = reserve === null ? [decoded] : [decoded, reserve];
    return false;
  }

  /**
   * Follows a refusal by `canAccept`. Calls back once when that may have become true, but never
   * synchronously.
   */
  onceAccepting(callback: () => void): void {
    const { caller } = this.#login;
    if (this.throttle.isActive) return this.throttle.onceOver(callback);
    if (this.#fullBudgets === null) return this.#broker.onceAccepting(caller, callback);
    const wake = (): void => {
      this.#stopWaiting();
      callback();
    };
    this.#cancelWaits = this.#fullBudgets.map((full) => full.onceAvailable(caller.principal, wake));
  }

  /**
   * Charges the principal for a decoded request until `work` settles, even if the connection closes
   * first. For example, a follower's SyncGroup stays in memory until the leader has sent its own.
   */
  charge(bytes: number, work: Promise<unknown>): void {
    if (!this.#login.hasLoggedIn) return;
    const { principal } = this.#login.caller;
    const budget = this.#admittedBy;
    const release = (): void => budget.release(principal, bytes);
    budget.acquire(principal, bytes);
    work.then(release, release);
  }

  /** Called when the connection has closed. */
  close(): void {
    this.throttle.close();
    this.#stopWaiting();
  }

  #reserveFor(frame: Uint8Array): Budget | null {
    const { decodedReserve, waitingReserve } = this.#budgets;
    if (isProduce(frame)) return decodedReserve;
    if (frame.length > smallRequestBytesMax) return null;
    return waitingApiKeys.has(apiKeyOf(frame)) ? waitingReserve : decodedReserve;
  }

  #stopWaiting(): void {
    for (const cancel of this.#cancelWaits) cancel();
    this.#cancelWaits = [];
  }

  /**
   * A Produce request is paid for after it is appended, so a client could avoid paying by opening a
   * connection for each one. The first one of a connection therefore waits for the client's debt.
   */
  #inheritDebt(frame: Uint8Array): void {
    const clientId = producerClientIdOf(frame);
    if (clientId === null) return;
    this.#hasProduced = true;
    const caller = { ...this.#login.caller, clientId: bounded(clientId) };
    this.#broker.throttleIfInDebt(caller, this.throttle);
  }
}

/** Returns null unless the frame has the valid header of a Produce request. */
function producerClientIdOf(frame: Uint8Array): string | null {
  if (!isProduce(frame)) return null;
  try {
    return openRequest(frame).header.clientId ?? "";
  } catch (error) {
    // The same error closes the connection when the request starts.
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
