import type { Millis } from "@sordini/base";
import type { ScramCredential, ScramMechanism } from "@sordini/model";

/**
 * Processes one message of the client at `address` (`host:port`). A mechanism provides only its
 * first step. Each later step is a closure that holds the state of one login.
 */
export type Step = (message: string, address: string) => Outcome | Promise<Outcome>;

export type Outcome = Challenge | Accepted | Refused | Unavailable;

/** The client must respond to `message`, and `next` processes that response. */
export interface Challenge {
  readonly kind: "challenge";
  readonly message: string;
  readonly next: Step;
}

export interface Accepted {
  readonly kind: "accepted";
  readonly message: string;
  readonly user: string;
  readonly proof: Proof;
}

/** What the client has proved. This decides what ends its login. */
export type Proof =
  | { readonly kind: "nodeSecret" }
  | { readonly kind: "configuredPassword" }
  | StoredPassword
  | { readonly kind: "token"; readonly validForMs: Millis };

export interface StoredPassword {
  readonly kind: "storedPassword";
  readonly mechanism: ScramMechanism;
  readonly credential: ScramCredential;
}

export interface Refused {
  readonly kind: "refused";
  /** The name that the client declared, if its message had one. */
  readonly user: string | null;
  /** The reason that the client is told. */
  readonly reason: string;
  /** The reason for the audit log, if it says more than the client may know. */
  readonly detail?: string;
  /** A message that the client must acknowledge before it gets the error (RFC 7628). */
  readonly errorChallenge?: string;
}

/** The node cannot decide now. The connection closes without an error, so the client retries. */
export interface Unavailable {
  readonly kind: "unavailable";
  readonly reason: string;
}

/** Refuses a login, with a reason that the client may see. */
export function refused(user: string | null, reason: string): Refused {
  return { kind: "refused", user, reason };
}

/** Refuses a login without revealing whether the user exists. Only the logs show `detail`. */
export function invalidCredentials(user: string, detail: string): Refused {
  return { ...refused(user, "Invalid username or password"), detail };
}

/** Refuses a client that asks to act as another user (CVE-2017-12610). */
export function foreignAuthorizationId(user: string): Refused {
  return refused(user, "The authorization id must be empty or equal to the username");
}
