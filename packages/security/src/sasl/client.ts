// The client's side of the SASL mechanisms. The SDK bundles this entry, so it loads no library.

import { quoted } from "@sordini/base";
import {
  type SaslMechanism,
  scramIterationsMax,
  scramIterationsMin,
  type ScramMechanism,
} from "@sordini/model";
import type { SaslOptions, Secret } from "../client-options.ts";
import {
  clientKeyOf,
  hmac,
  isSameSecret,
  type SaslCrypto,
  scramCredentialOf,
  systemCrypto,
  xor,
} from "./scram-keys.ts";
import { base64Of, escapeName, textOf } from "./text.ts";

export {
  randomSalt,
  type SaltedPassword,
  type SaltingOptions,
  saltPassword,
  type SaslCrypto,
  scramCredentialOf,
  scramHashes,
} from "./scram-keys.ts";

/**
 * One login, independent of the protocol that carries its messages:
 *
 * ```ts
 * const exchange = await startLogin(options);
 * await handshake(exchange.mechanism);
 * let message: Uint8Array | null = exchange.firstMessage;
 * while (message !== null) message = await exchange.step(await authenticate(message));
 * ```
 */
export interface LoginExchange {
  readonly mechanism: SaslMechanism;
  readonly firstMessage: Uint8Array;
  /**
   * Processes a message of the server and returns the next one to send, or null if the login is
   * complete. Only null proves that a SCRAM server knows the password, so the caller must not stop
   * earlier, whatever the server declares. Rejects with a LoginError.
   */
  step(serverMessage: Uint8Array): Promise<Uint8Array | null>;
}

/** The options are invalid, or the server has broken the rules of the mechanism. */
export class LoginError extends Error {
  override readonly name = "LoginError";
}

/** Starts a login. Rejects with a LoginError, or with the error of a function in `options`. */
export async function startLogin(
  options: SaslOptions,
  crypto: SaslCrypto = systemCrypto,
): Promise<LoginExchange> {
  if (options.mechanism === "oauthbearer") {
    return tokenLogin(await read("token", options.token), options.extensions);
  }
  const user = {
    username: await read("username", options.username),
    password: await read("password", options.password),
  };
  switch (options.mechanism) {
    case "plain":
      return plainLogin(user);
    case "scram-sha-256":
      return new ScramLogin("SCRAM-SHA-256", user, crypto);
    case "scram-sha-512":
      return new ScramLogin("SCRAM-SHA-512", user, crypto);
    default:
      throw new LoginError(
        "sasl.mechanism must be plain, scram-sha-256, scram-sha-512 or oauthbearer",
      );
  }
}

interface User {
  readonly username: string;
  readonly password: string;
}

async function read(option: string, secret: Secret): Promise<string> {
  const value: unknown = typeof secret === "function" ? await secret() : secret;
  if (typeof value === "string" && value !== "") return value;
  throw new LoginError(`sasl.${option} must be a string that is not empty`);
}

/** PLAIN (RFC 4616) has one message, and an empty reply. */
function plainLogin({ username, password }: User): LoginExchange {
  return {
    mechanism: "PLAIN",
    firstMessage: Buffer.from(`\0${username}\0${password}`),
    step: () => Promise.resolve(null),
  };
}

/**
 * OAUTHBEARER (RFC 7628) has an empty reply on success. Any other reply is an error, which the
 * client must acknowledge before the server fails the login.
 */
function tokenLogin(
  token: string,
  extensions: Readonly<Record<string, string>> = {},
): LoginExchange {
  const pairs = Object.entries(extensions).map(([name, value]) => `${name}=${value}\x01`);
  let isRefused = false;
  return {
    mechanism: "OAUTHBEARER",
    firstMessage: Buffer.from(`n,,\x01auth=Bearer ${token}\x01${pairs.join("")}\x01`),
    step(serverMessage) {
      if (isRefused) return Promise.reject(new LoginError("The server has refused the token"));
      isRefused = serverMessage.length > 0;
      return Promise.resolve(isRefused ? Uint8Array.of(1) : null);
    },
  };
}

/** This header says that the client uses neither channel binding nor an authorization id. */
const gs2Header = "n,,";
const serverFirstPattern = /^r=([^,]+),s=([A-Za-z0-9+/]+={0,2}),i=(\d{1,10})(?:,|$)/;

/** SCRAM (RFC 5802) has two round trips, after which both sides have proved the password. */
class ScramLogin implements LoginExchange {
  readonly mechanism: ScramMechanism;
  readonly firstMessage: Uint8Array;
  readonly #password: string;
  readonly #crypto: SaslCrypto;
  readonly #nonce: string;
  readonly #clientFirstBare: string;
  /** The server's expected final message. It is null until the client has sent its proof. */
  #serverFinal: string | null = null;

  constructor(mechanism: ScramMechanism, { username, password }: User, crypto: SaslCrypto) {
    this.mechanism = mechanism;
    this.#password = password;
    this.#crypto = crypto;
    this.#nonce = base64Of(crypto.randomBytes(24));
    this.#clientFirstBare = `n=${escapeName(username)},r=${this.#nonce}`;
    this.firstMessage = Buffer.from(gs2Header + this.#clientFirstBare);
  }

  async step(serverMessage: Uint8Array): Promise<Uint8Array | null> {
    const text = textOf(serverMessage) ?? "";
    if (text.startsWith("e=")) {
      throw new LoginError(`The server has refused the login: ${quoted(text.slice(2))}`);
    }
    if (this.#serverFinal === null) return this.#prove(text);
    const [verifier = ""] = text.split(",", 1);
    if (isSameSecret(verifier, this.#serverFinal)) return null;
    throw new LoginError("The server's SCRAM signature is wrong, so it does not know the password");
  }

  async #prove(serverFirst: string): Promise<Uint8Array> {
    const { mechanism } = this;
    const { nonce, ...cost } = this.#parse(serverFirst);
    const password = this.#password;
    const saltedPassword = await this.#crypto.saltPassword({ mechanism, password, ...cost });
    const salted = { mechanism, saltedPassword, ...cost };
    const { storedKey, serverKey } = scramCredentialOf(salted);
    const withoutProof = `c=${base64Of(gs2Header)},r=${nonce}`;
    const authMessage = `${this.#clientFirstBare},${serverFirst},${withoutProof}`;
    const proof = xor(clientKeyOf(salted), hmac(mechanism, storedKey, authMessage));
    this.#serverFinal = `v=${base64Of(hmac(mechanism, serverKey, authMessage))}`;
    return Buffer.from(`${withoutProof},p=${base64Of(proof)}`);
  }

  #parse(serverFirst: string) {
    const match = serverFirstPattern.exec(serverFirst);
    if (match === null) throw new LoginError("The server's first SCRAM message is malformed");
    const [, nonce = "", salt = "", count] = match;
    if (!nonce.startsWith(this.#nonce) || nonce === this.#nonce) {
      throw new LoginError("The server's SCRAM nonce does not extend the client's nonce");
    }
    // Few iterations would make the proof easy to crack, and very many would occupy a thread.
    const iterations = Number(count);
    if (iterations < scramIterationsMin || iterations > scramIterationsMax) {
      const allowed = `${scramIterationsMin} to ${scramIterationsMax}`;
      throw new LoginError(
        `The server demands ${iterations} SCRAM iterations, but only ${allowed} are allowed`,
      );
    }
    return { nonce, salt: Buffer.from(salt, "base64"), iterations };
  }
}
