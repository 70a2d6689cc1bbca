import { FairScheduler, type Timers, withoutPort } from "@sordini/base";
import type { ScramMechanism, ScramUsers } from "@sordini/model";
import { passwordChecksMax, reservedPasswordChecks } from "./limits.ts";
import {
  foreignAuthorizationId,
  invalidCredentials,
  type Outcome,
  type Proof,
  refused,
} from "./mechanism.ts";
import {
  isSameSecret,
  type SaltingOptions,
  type SaslCrypto,
  scramCredentialOf,
} from "./scram-keys.ts";
import type { NodeSecret } from "./settings.ts";
import { awaitUsers, decoyCredential, storedPasswordOf, usersNotLoaded } from "./stored-users.ts";

export interface PlainOptions {
  /** The password of each `user_NAME` option in the JAAS configuration. */
  readonly passwords: ReadonlyMap<string, string>;
  readonly nodeSecret: NodeSecret | null;
  readonly users: ScramUsers;
  /** See `storedPasswordOf`. */
  readonly enabledScram: readonly ScramMechanism[];
  readonly saltKey: Uint8Array;
  readonly timers: Timers;
  readonly crypto: SaslCrypto;
}

interface Attempt {
  readonly user: string;
  readonly password: string;
  readonly host: string;
}

/**
 * The server's side of PLAIN (RFC 4616). A name that the JAAS configuration does not have is
 * checked against the stored SCRAM credentials, so that one user can log in with either mechanism.
 */
export class PlainMechanism {
  readonly #options: PlainOptions;
  /**
   * Passwords are salted one at a time, because file I/O shares the thread pool. Hosts are served
   * round robin, so that a flood from one of them does not hold up the others.
   */
  readonly #saltings: FairScheduler;
  #saltingCount = 0;

  constructor(options: PlainOptions) {
    this.#options = options;
    this.#saltings = new FairScheduler({ timers: options.timers, concurrency: 1 });
  }

  /** Processes the only message of a login. */
  async start(message: string, address: string): Promise<Outcome> {
    const [authorizationId, user = "", password = "", extra] = message.split("\0", 4);
    if (user === "" || password === "" || extra !== undefined) {
      return refused(null, "The PLAIN message must contain a username and a password");
    }
    if (authorizationId !== "" && authorizationId !== user) return foreignAuthorizationId(user);
    const proof = this.#checkConfigured(user, password);
    if (proof !== null) return { kind: "accepted", message: "", user, proof };
    return this.#checkStored({ user, password, host: withoutPort(address) });
  }

  #checkConfigured(user: string, password: string): Proof | null {
    const { nodeSecret, passwords } = this.#options;
    // Both comparisons always run. The password is not empty, so it never matches a missing one.
    const isNode = isSameSecret(password, nodeSecret?.username === user ? nodeSecret.password : "");
    const isConfigured = isSameSecret(password, passwords.get(user) ?? "");
    if (isNode) return { kind: "nodeSecret" };
    return isConfigured ? { kind: "configuredPassword" } : null;
  }

  /** Every wrong password passes through here, so that all failures cost the same work. */
  async #checkStored({ user, password, host }: Attempt): Promise<Outcome> {
    const { users, timers, saltKey, nodeSecret, passwords } = this.#options;
    if (!(await awaitUsers(users, timers))) return usersNotLoaded;
    const reserve = this.#saltings.hasQueued(host) ? 0 : reservedPasswordChecks;
    if (this.#saltingCount >= passwordChecksMax + reserve) {
      return { kind: "unavailable", reason: "Too many passwords are waiting to be checked" };
    }
    const isConfigured = nodeSecret?.username === user || passwords.has(user);
    const proof = isConfigured ? null : storedPasswordOf(this.#options, user);
    const mechanism = proof?.mechanism ?? this.#options.enabledScram[0] ?? "SCRAM-SHA-256";
    const expected = proof?.credential ?? decoyCredential(saltKey, user, mechanism);
    const cost = { mechanism, salt: expected.salt, iterations: expected.iterations };
    const saltedPassword = await this.#salt(host, { ...cost, password });
    const { storedKey } = scramCredentialOf({ ...cost, saltedPassword });
    if (isSameSecret(storedKey, expected.storedKey) && proof !== null) {
      return { kind: "accepted", message: "", user, proof };
    }
    const isKnown = isConfigured || proof !== null;
    return invalidCredentials(user, isKnown ? "The password is wrong" : "The user does not exist");
  }

  async #salt(host: string, options: SaltingOptions): Promise<Uint8Array> {
    this.#saltingCount += 1;
    if (!this.#saltings.tryStart(host)) {
      await new Promise<void>((resolve) => this.#saltings.enqueue(host, resolve));
    }
    const saltedPassword = await this.#options.crypto.saltPassword(options);
    this.#saltings.finish(host);
    this.#saltingCount -= 1;
    return saltedPassword;
  }
}
