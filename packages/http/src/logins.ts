import { createHash } from "node:crypto";
import { Budget, FairScheduler, isFailure, type Timers, withoutPort } from "@sordini/base";
import type { AcceptedConnection } from "@sordini/listeners/acceptor";
import type { SaslListener, ServerSession } from "@sordini/security/sasl";
import { loginsMax, loginsPerAddressMax } from "./limits.ts";

/** The contents of an `Authorization` header, as the only message of a SASL mechanism. */
export interface Credentials {
  readonly mechanism: "PLAIN" | "OAUTHBEARER";
  readonly message: Buffer;
}

export type LoginFailure =
  | { readonly kind: "refused" }
  /** Too many logins are waiting, so the credentials were not checked. */
  | { readonly kind: "busy" };

/** The login ends when `session.login` becomes null. Its owner must call `session.closed()`. */
export type LoginResult =
  { readonly kind: "accepted"; readonly session: ServerSession } | LoginFailure;

interface Login {
  /** Identifies the credentials, because a proxy sends those of many users on one connection. */
  readonly digest: string;
  readonly session: ServerSession;
}

/** Returns the PLAIN message for a password (RFC 4616). */
export function passwordCredentials(username: string, password: string): Credentials {
  return { mechanism: "PLAIN", message: Buffer.from(`\0${username}\0${password}`) };
}

/** Returns the OAUTHBEARER message for a token (RFC 7628). */
export function tokenCredentials(token: string): Credentials {
  return { mechanism: "OAUTHBEARER", message: Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`) };
}

/** Parses the schemes Basic (RFC 7617) and Bearer (RFC 6750). Returns null for anything else. */
export function parseAuthorization(header: string): Credentials | null {
  const [, scheme, value] = /^(basic|bearer) +([\w.~+/=-]+)$/i.exec(header) ?? [];
  if (scheme === undefined || value === undefined) return null;
  if (scheme.toLowerCase() === "bearer") return tokenCredentials(value);
  const message = Buffer.concat([Buffer.of(0), Buffer.from(value, "base64")]);
  const colon = message.indexOf(":");
  if (colon === -1) return null;
  message[colon] = 0;
  return { mechanism: "PLAIN", message };
}

/**
 * Checks credentials with the SASL mechanisms, which hash passwords off the event loop, delay
 * failures and write the audit log. A connection keeps its session, so a scraper's password is
 * checked again only after the login has expired or the password has been revoked.
 */
export class Logins {
  readonly #sasl: SaslListener;
  readonly #logins = new WeakMap<AcceptedConnection, Login>();
  readonly #waiting = new Budget({ total: loginsMax, perClient: loginsPerAddressMax });
  /**
   * An address runs one login at a time, and a failed one keeps the slot during its delay. More
   * connections therefore do not let a client guess faster.
   */
  readonly #scheduler: FairScheduler;

  constructor(sasl: SaslListener, timers: Timers) {
    this.#sasl = sasl;
    this.#scheduler = new FairScheduler({ timers, concurrency: loginsMax });
  }

  /**
   * Checks the credentials, unless the connection already has a valid login with them. The
   * connection owns the session.
   */
  async logIn(connection: AcceptedConnection, credentials: Credentials): Promise<LoginResult> {
    const { mechanism, message } = credentials;
    const digest = createHash("sha256").update(mechanism).update(message).digest("base64");
    const known = this.#logins.get(connection);
    if (known?.digest === digest && known.session.login !== null) {
      return { kind: "accepted", session: known.session };
    }
    const result = await this.verify(connection.address, credentials);
    if (result.kind !== "accepted") return result;
    if (connection.stream.destroyed) {
      result.session.closed();
      return { kind: "refused" };
    }
    this.#remember(connection, { digest, session: result.session });
    return result;
  }

  /** Checks the credentials of the client at `address`. The caller owns the session. */
  async verify(address: string, credentials: Credentials): Promise<LoginResult> {
    const host = withoutPort(address);
    if (!this.#waiting.hasCapacity(host)) return { kind: "busy" };
    this.#waiting.acquire(host, 1);
    await new Promise<void>((resolve) => this.#scheduler.enqueue(host, resolve));
    try {
      return await this.#exchange(address, credentials);
    } finally {
      this.#scheduler.finish(host);
      this.#waiting.release(host, 1);
    }
  }

  async #exchange(address: string, { mechanism, message }: Credentials): Promise<LoginResult> {
    // The connection can stay open when its login ends, because each request checks the login.
    const session = this.#sasl.open({ address, close: () => undefined, endsWithPassword: true });
    const outcome = session.handshake(mechanism) ?? (await session.authenticate(message));
    if (session.login !== null) return { kind: "accepted", session };
    session.closed();
    const isUndecided = isFailure(outcome) && outcome.error === "NETWORK_EXCEPTION";
    return { kind: isUndecided ? "busy" : "refused" };
  }

  #remember(connection: AcceptedConnection, login: Login): void {
    const closeSession = (): void => this.#logins.get(connection)?.session.closed();
    if (this.#logins.has(connection)) closeSession();
    else connection.stream.once("close", closeSession);
    this.#logins.set(connection, login);
  }
}
