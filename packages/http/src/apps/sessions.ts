import { createHash, randomBytes } from "node:crypto";
import type { Clock, Millis } from "@sordini/base";
import type { ServerSession } from "@sordini/security/sasl";
import { sessionMsMax, sessionsMax, sessionsPerUserMax } from "../limits.ts";

/** The login of one browser. */
export interface ConsoleSession {
  readonly principal: string;
  /** It loses its login when the token expires, or the password is changed or deleted. */
  readonly sasl: ServerSession;
  /** On the monotonic clock. */
  readonly expiresAtMs: Millis;
}

/**
 * The logins of the console's users. They exist only in this process's memory, and hold no
 * password. A browser refers to its session by a random secret in a cookie.
 */
export class Sessions {
  /** The least recently used session is first. A key is a digest, so lookups leak no timing. */
  readonly #sessions = new Map<string, ConsoleSession>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Takes over `sasl`, and returns the secret of the new session. */
  open(principal: string, sasl: ServerSession): string {
    const all = [...this.#sessions];
    const own = all.filter(([, session]) => session.principal === principal);
    if (own.length >= sessionsPerUserMax) this.#remove(own[0]?.[0]);
    else if (all.length >= sessionsMax) this.#remove(all[0]?.[0]);
    const secret = randomBytes(32).toString("base64url");
    const expiresAtMs = this.#clock.monotonicMs() + sessionMsMax;
    this.#sessions.set(digestOf(secret), { principal, sasl, expiresAtMs });
    return secret;
  }

  /** Returns the session and marks it as used. Returns null if it is unknown or too old. */
  use(secret: string): ConsoleSession | null {
    const key = digestOf(secret);
    const session = this.#sessions.get(key);
    if (session === undefined) return null;
    if (this.#clock.monotonicMs() >= session.expiresAtMs) {
      this.#remove(key);
      return null;
    }
    this.#sessions.delete(key);
    this.#sessions.set(key, session);
    return session;
  }

  /** Ends a session, if it exists. */
  end(secret: string): void {
    this.#remove(digestOf(secret));
  }

  /** Ends all sessions. */
  close(): void {
    for (const key of this.#sessions.keys()) this.#remove(key);
  }

  #remove(key = ""): void {
    this.#sessions.get(key)?.sasl.closed();
    this.#sessions.delete(key);
  }
}

function digestOf(secret: string): string {
  return createHash("sha256").update(secret).digest("base64");
}
