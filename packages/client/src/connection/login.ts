import { errorName } from "@sordini/base";
import { ConnectError, type SaslOptions } from "@sordini/security";
import type { LoginExchange } from "@sordini/security/sasl-client";
import { type Api, apis } from "@sordini/wire";
import { loginBytesMax } from "../limits.ts";
import type { Body, Response } from "./request.ts";

/** Sends a request ahead of those that wait for the login. */
export type Exchange = <A extends Api>(api: A, body: Body<A>) => Promise<Response<A>>;

/** Reads the password or the token. Rejects with a ConnectError if the application cannot. */
export async function prepareLogin(sasl: SaslOptions): Promise<LoginExchange> {
  const { startLogin } = await import("@sordini/security/sasl-client");
  try {
    return await startLogin(sasl);
  } catch (error) {
    throw secretUnavailable(sasl, error instanceof Error ? error.message : "the function threw");
  }
}

/** Returns the error for a password or token function that has failed. */
export function secretUnavailable({ mechanism }: SaslOptions, reason: string): ConnectError {
  const secret = mechanism === "oauthbearer" ? "token" : "password";
  return new ConnectError(
    "secretUnavailable",
    `the client could not get its ${secret} (${reason})`,
  );
}

/** Throws a ConnectError if Sordini would close the connection instead of responding. */
export function checkLoginSize({ firstMessage: { length } }: LoginExchange): void {
  if (length <= loginBytesMax) return;
  throw new ConnectError(
    "loginFailed",
    `the login has ${length} bytes, but may have at most ${loginBytesMax}; use a shorter token ` +
      "or password",
  );
}

/**
 * Logs in, and returns the login's lifetime in milliseconds, or 0 if it does not expire (KIP-368).
 * Rejects with a ConnectError if either side refuses the other.
 */
export async function logIn(exchange: Exchange, login: LoginExchange): Promise<number> {
  const { mechanism } = login;
  const { errorCode, mechanisms } = await exchange(apis.saslHandshake, { mechanism });
  if (errorCode !== 0 && mechanisms.length === 0) {
    throw new ConnectError("saslUnsupported", "its listener does not use SASL");
  }
  if (errorName(errorCode) === "UNSUPPORTED_SASL_MECHANISM") {
    const message = `its listener offers ${mechanisms.join(" or ")}, and not ${mechanism}`;
    throw new ConnectError("mechanismUnsupported", message);
  }
  throwIfRefused({ errorCode, errorMessage: null });
  // Only the mechanism decides that the login is complete, since SCRAM also verifies the server.
  for (let authBytes = login.firstMessage; ;) {
    const response = await exchange(apis.saslAuthenticate, { authBytes });
    throwIfRefused(response);
    const next = await login.step(response.authBytes).catch((error: Error) => {
      throw new ConnectError("loginFailed", `the login failed (${error.message})`);
    });
    if (next === null) return response.sessionLifetimeMs;
    authBytes = next;
  }
}

/** Rejects with a ConnectError if the listener requires SASL, which only a handshake reveals. */
export async function checkLoginNotRequired(exchange: Exchange): Promise<void> {
  const { mechanisms } = await exchange(apis.saslHandshake, { mechanism: "PLAIN" });
  if (mechanisms.length === 0) return;
  throw new ConnectError("saslRequired", "its listener requires a SASL login");
}

function throwIfRefused(outcome: { errorCode: number; errorMessage: string | null }): void {
  if (outcome.errorCode === 0) return;
  const name = errorName(outcome.errorCode);
  const problem = name === "SASL_AUTHENTICATION_FAILED" ? "loginFailed" : null;
  throw new ConnectError(problem, `the login failed (${outcome.errorMessage ?? name})`);
}
