import type { Socket } from "node:net";
import type { Client } from "@grpc/grpc-js";
import { errorName } from "@sordini/base";
import { ConnectError, type SaslOptions, secureStepMsMax } from "@sordini/security";
import { type LoginExchange, LoginError, startLogin } from "@sordini/security/sasl-client";
import { authenticationService, saslUnusedMessage } from "../authentication-service.ts";
import { toCallError } from "../call-error.ts";
import { type ClientStream, openStream } from "../calls.ts";
import type { ReceivedResponseOf } from "../services.ts";

type Authenticate = typeof authenticationService.authenticate;

export interface LoginOptions {
  readonly sasl: SaslOptions;
  /** Returns the channel that the connection belongs to. */
  readonly client: () => Client;
}

/** A login is renewed after this fraction of its lifetime. */
const renewalFraction = 0.75;
/** A failed renewal is repeated after this fraction of the lifetime. */
const retryFraction = 0.05;
/** A server closes a connection that renews its login more often than this. */
const delayMsMin = 1_000;
/** Node's timers overflow after 24 days. */
const delayMsMax = 2 ** 31 - 1;

/** Logs one connection in, and renews its login for as long as it is open (KIP-368). */
export class ConnectionLogin {
  readonly #socket: Socket;
  readonly #options: LoginOptions;
  /** The first login, in progress or complete. Calls never wait for a renewal. */
  #first: Promise<ConnectError | null> | null = null;
  #renewal: NodeJS.Timeout | null = null;
  #isLoggedIn = false;

  constructor(socket: Socket, options: LoginOptions) {
    this.#socket = socket;
    this.#options = options;
    socket.once("close", () => this.#cancelRenewal());
  }

  /**
   * Logs in unless that has been done. Resolves to null on success and never rejects. After a
   * failure, the next call tries again.
   */
  whenComplete(): Promise<ConnectError | null> {
    this.#first ??= this.#logIn().then((error) => {
      this.#isLoggedIn = error === null;
      if (error !== null) this.#first = null;
      return error;
    });
    return this.#first;
  }

  /** Makes the next call log in again, because the server does not consider it logged in. */
  forget(): void {
    if (!this.#isLoggedIn) return;
    this.#isLoggedIn = false;
    this.#first = null;
    this.#cancelRenewal();
  }

  async #logIn(): Promise<ConnectError | null> {
    const result = await logIn(this.#socket, this.#options);
    if (result instanceof ConnectError) return result;
    if (result.lifetimeMs > 0) this.#scheduleRenewal(result.lifetimeMs, renewalFraction);
    return null;
  }

  /** Failed attempts are repeated until the connection closes or `forget` is called. */
  #scheduleRenewal(lifetimeMs: number, fraction: number): void {
    this.#cancelRenewal();
    if (this.#socket.destroyed) return;
    const renew = async (): Promise<void> => {
      if ((await this.#logIn()) !== null) this.#scheduleRenewal(lifetimeMs, retryFraction);
    };
    const delayMs = Math.min(Math.max(lifetimeMs * fraction, delayMsMin), delayMsMax);
    this.#renewal = setTimeout(() => void renew(), delayMs).unref();
  }

  #cancelRenewal(): void {
    if (this.#renewal !== null) clearTimeout(this.#renewal);
    this.#renewal = null;
  }
}

interface CompletedLogin {
  /** 0 if the login does not expire. */
  readonly lifetimeMs: number;
}

/** Performs one login. Never rejects. */
async function logIn(
  socket: Socket,
  { sasl, client }: LoginOptions,
): Promise<CompletedLogin | ConnectError> {
  const exchange = await prepareExchange(socket, sasl);
  if (exchange instanceof ConnectError) return exchange;
  // The channel would send the login over the connection that replaces this one.
  if (socket.destroyed) return connectionClosed();
  let stream: ClientStream<Authenticate> | undefined;
  try {
    const deadline = Date.now() + secureStepMsMax;
    stream = openStream(client(), authenticationService.authenticate, { deadline });
    return await exchangeMessages(stream, exchange);
  } catch (error) {
    stream?.cancel();
    return classify(error as Error);
  }
}

/** Reads the secret. The application's function may throw, or may never return. */
async function prepareExchange(
  socket: Socket,
  sasl: SaslOptions,
): Promise<LoginExchange | ConnectError> {
  const secret = sasl.mechanism === "oauthbearer" ? "token" : "password";
  const unavailable = (reason: string): ConnectError =>
    new ConnectError("secretUnavailable", `the client could not get its ${secret} (${reason})`);
  const { promise: gaveUp, resolve: giveUp } = Promise.withResolvers<ConnectError>();
  const onLate = (): void => giveUp(unavailable("the function did not return in time"));
  const timer = setTimeout(onLate, secureStepMsMax);
  socket.once("close", onLate);
  try {
    return await Promise.race([startLogin(sasl), gaveUp]);
  } catch (error) {
    return unavailable(error instanceof Error ? error.message : "the function threw");
  } finally {
    clearTimeout(timer);
    socket.off("close", onLate);
  }
}

async function exchangeMessages(
  stream: ClientStream<Authenticate>,
  exchange: LoginExchange,
): Promise<CompletedLogin | ConnectError> {
  stream.on("error", () => undefined); // The loop throws it, unless the login has completed.
  stream.write({ mechanism: exchange.mechanism, message: exchange.firstMessage });
  const responses = stream.iterator({ destroyOnReturn: false });
  for await (const response of responses as AsyncIterable<ReceivedResponseOf<Authenticate>>) {
    // Only the mechanism decides that the login is complete, since SCRAM also verifies the server.
    const message = await exchange.step(response.message);
    if (message === null) {
      stream.end().resume();
      return { lifetimeMs: response.lifetimeMs };
    }
    stream.write({ message });
  }
  return connectionClosed();
}

function connectionClosed(): ConnectError {
  return new ConnectError(null, "the connection was closed during the login");
}

function classify(error: Error): ConnectError {
  if (error instanceof LoginError) return refused("loginFailed", error);
  const { kind, failure, message } = toCallError(error);
  if (kind === "unknownMethod" || message === saslUnusedMessage) {
    return new ConnectError("saslUnsupported", "its listener does not use SASL");
  }
  const name = failure === null ? null : errorName(failure.errorCode);
  if (name === "SASL_AUTHENTICATION_FAILED") return refused("loginFailed", { message });
  if (name === "UNSUPPORTED_SASL_MECHANISM") return refused("mechanismUnsupported", { message });
  return new ConnectError(null, `the login did not complete (${message})`);
}

function refused(
  problem: "loginFailed" | "mechanismUnsupported",
  { message }: Pick<Error, "message">,
): ConnectError {
  return new ConnectError(problem, `the login failed (${message})`);
}
