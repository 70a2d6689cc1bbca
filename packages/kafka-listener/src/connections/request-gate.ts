import { bounded, MalformedError } from "@sordini/base";
import { type ListenerSupport, Throttle } from "@sordini/broker";
import { apis, openRequest } from "@sordini/wire";
import type { ConnectionLogin } from "./login.ts";

type Broker = Pick<ListenerSupport, "canAccept" | "onceAccepting" | "throttleIfInDebt">;

/**
 * Decides whether a connection may start another request. It must wait while the broker holds too
 * many of its batches, or while a quota throttles it (KIP-219).
 */
export class RequestGate {
  readonly throttle = new Throttle();
  readonly #broker: Broker;
  readonly #login: ConnectionLogin;
  #hasProduced = false;

  constructor(broker: Broker, login: ConnectionLogin) {
    this.#broker = broker;
    this.#login = login;
  }

  /** `next` is the request that would start, or null if it has not been read yet. */
  canAccept(next: Uint8Array | null): boolean {
    if (next !== null && !this.#hasProduced && this.#login.hasLoggedIn) this.#inheritDebt(next);
    return !this.throttle.isActive && this.#broker.canAccept(this.#login.caller);
  }

  /** Calls back when `canAccept` may have become true, but never synchronously. */
  onceAccepting(callback: () => void): void {
    if (this.throttle.isActive) this.throttle.onceOver(callback);
    else this.#broker.onceAccepting(this.#login.caller, callback);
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
  if (frame[0] !== 0 || frame[1] !== apis.produce.key) return null;
  try {
    return openRequest(frame).header.clientId ?? "";
  } catch (error) {
    // The same error closes the connection when the request starts.
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
