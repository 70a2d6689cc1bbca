import { anonymousPrincipal, assert, bounded, isFailure } from "@sordini/base";
import type { Caller } from "@sordini/broker";
import { type ConnectionIdentity, principalOf, type SaslSession } from "@sordini/security";
import { ClosingError } from "./closing-error.ts";
import type { EncodedResponse } from "./connection.ts";
import { lengthBytes } from "./frames.ts";

/** The user for whom another broker has opened a connection (docs/design/requests.md#http). */
export interface RelayedUser {
  readonly principal: string;
  /** The listener of the other broker at which the user authenticated. */
  readonly listener: string;
  /** The same object for all connections of the user, which share one connection's budgets. */
  readonly portion: object;
}

export interface LoginOptions extends Pick<Caller, "address" | "listener" | "connectedAtMs"> {
  readonly identity: ConnectionIdentity;
  readonly relayed?: RelayedUser | undefined;
  /** Returns the reason why an authenticated client may not use the listener, or null. */
  readonly checkIdentity?: ((identity: ConnectionIdentity) => string | null) | undefined;
  /**
   * Ends the connection after a failed login, and logs the reason. If the client does not close its
   * side, the SASL session destroys the socket.
   */
  readonly close: (reason: string) => void;
}

/**
 * Tracks who sends the requests of a connection. It is the only source of a `Caller`, which every
 * operation of the broker needs, so no handler can run for a client that has not logged in.
 */
export class ConnectionLogin {
  /** Null if the listener does not use SASL. */
  readonly session: SaslSession | null;
  readonly close: (reason: string) => void;
  /** Whether the client has asked for private fields and APIs. It grants no permission. */
  isSdk = false;
  readonly #identity: ConnectionIdentity;
  readonly #relayed: RelayedUser | undefined;
  readonly #checkIdentity: LoginOptions["checkIdentity"];
  #caller: Caller;
  #hasLoggedIn = false;
  #expectsRawMessage = false;

  constructor(options: LoginOptions) {
    const { identity, relayed, address, listener, connectedAtMs, close, checkIdentity } = options;
    this.session = identity.sasl;
    this.close = close;
    this.#identity = identity;
    this.#checkIdentity = checkIdentity;
    this.#relayed = relayed;
    const principal = this.#principal ?? anonymousPrincipal;
    this.#caller = { address, listener, connectedAtMs, clientId: "", principal };
    if (relayed !== undefined) this.#caller = { ...this.#caller, delegatedFrom: relayed.listener };
  }

  /** Null if the client must log in first. */
  get #principal(): string | null {
    return this.#relayed?.principal ?? principalOf(this.#identity);
  }

  /** The caller of the latest request, with the principal of a login that has completed since. */
  get caller(): Caller {
    const principal = this.#principal ?? this.#caller.principal;
    if (principal !== this.#caller.principal) this.#caller = { ...this.#caller, principal };
    return this.#caller;
  }

  /** Whether the client has ever logged in, or does not need to. It stays true after an expiry. */
  get hasLoggedIn(): boolean {
    this.#hasLoggedIn ||= this.#principal !== null;
    return this.#hasLoggedIn;
  }

  /** Whether the next frame is a SASL message without a request header. */
  get expectsRawMessage(): boolean {
    return this.#expectsRawMessage;
  }

  /**
   * Returns the caller of a request that is starting, and reuses the object while nothing changes.
   * Throws ClosingError if the request needs a login that the client does not have, as in Kafka.
   */
  callerOf(clientId: string, request: RequestKind): Caller {
    const loggedIn = this.#principal;
    if (loggedIn === null && request.isPublic !== true) {
      const problem = this.hasLoggedIn ? "after its SASL login had ended" : "without a SASL login";
      throw new ClosingError(`The client sent ${request.api.name} ${problem}`);
    }
    const refusal = request.isPublic === true ? null : this.#checkIdentity?.(this.#identity);
    if (typeof refusal === "string") throw new ClosingError(refusal);
    const principal = loggedIn ?? anonymousPrincipal;
    if (clientId !== this.#caller.clientId || principal !== this.#caller.principal) {
      this.#caller = { ...this.#caller, clientId: bounded(clientId), principal };
    }
    return this.#caller;
  }

  /** Treats all frames as SASL messages until the login is complete, after SaslHandshake v0. */
  expectRawMessages(): void {
    this.#expectsRawMessage = true;
  }

  /** A raw reply cannot carry an error, so a failure rejects with a ClosingError. */
  async serveRawMessage(message: Uint8Array): Promise<EncodedResponse> {
    assert(this.session !== null, "a raw message must follow a successful handshake");
    const reply = await this.session.authenticate(message);
    if (isFailure(reply)) throw new ClosingError(reply.message);
    this.#expectsRawMessage = !reply.isComplete;
    const frame = Buffer.concat([Buffer.alloc(lengthBytes), reply.message]);
    frame.writeInt32BE(reply.message.length);
    return { parts: [frame] };
  }
}

interface RequestKind {
  readonly api: { readonly name: string };
  readonly isPublic?: boolean;
}
