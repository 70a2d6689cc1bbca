import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import {
  CallCredentials,
  ChannelCredentials,
  type experimental,
  InterceptingCall,
  type Interceptor,
  Metadata,
  type StatusObject,
  status,
} from "@grpc/grpc-js";
import { ConnectError } from "@sordini/security";
import { authenticationService } from "../authentication-service.ts";
import { wasNeverConnected } from "../call-error.ts";
import { withDeferredDestroy } from "../deno-sessions.ts";
import { notSentStatus } from "../security-problem.ts";
import type { ConnectionLogin, LoginOptions } from "./login.ts";
import { destroyWhenReset } from "./reset-connections.ts";
import type { HandshakeOptions } from "@sordini/security/tls-client";

export interface SecureOptions {
  /** If this is set, each connection is closed with this reason before anything is sent. */
  readonly refusal: string | undefined;
  readonly tls: HandshakeOptions | null;
  readonly login: LoginOptions | null;
}

/**
 * The credentials of one channel that uses TLS, SASL or both. grpc-js creates a connector for each
 * address that the host name resolves to, and reduces a connector's errors to text. `interceptor`
 * puts the cause back in the status of each call that failed for that reason.
 */
export class SecureCredentials extends ChannelCredentials {
  readonly #options: SecureOptions;
  readonly #connectors = new Set<Connector>();

  constructor(options: SecureOptions) {
    super();
    this.#options = options;
  }

  readonly interceptor: Interceptor = (options, nextCall) =>
    new InterceptingCall(nextCall(options), {
      start: (metadata, _listener, start) =>
        start(metadata, { onReceiveStatus: (ended, next) => next(this.#explain(ended)) }),
    });

  override _isSecure(): boolean {
    return this.#options.tls !== null;
  }

  /** grpc-js shares a connection only between equal credentials, so no two channels share one. */
  override _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  override _createSecureConnector(): experimental.SecureConnector {
    const connector: Connector = new Connector(this.#options, () => {
      this.#connectors.delete(connector);
    });
    this.#connectors.add(connector);
    return connector;
  }

  #explain(ended: StatusObject): StatusObject {
    if (ended.code === status.UNAUTHENTICATED && this.#options.login !== null) {
      // The call reached a connection whose login has just expired, or has replaced another one.
      for (const connector of this.#connectors) connector.forgetLogin();
      return notSentStatus(new ConnectError(null, "the connection was not logged in"));
    }
    if (ended.code !== status.UNAVAILABLE) return ended;
    const isConnectFailure = wasNeverConnected(ended.details);
    for (const { handshakeError, loginError } of this.#connectors) {
      if (isConnectFailure && handshakeError !== null) return notSentStatus(handshakeError);
      if (loginError !== null && ended.details.endsWith(loginIncomplete)) {
        return notSentStatus(loginError);
      }
    }
    return ended;
  }
}

/** The text by which `#explain` recognizes a call that was waiting for a failed login. */
const loginIncomplete = "no connection has completed a login";

/** grpc-js would repeat a refused handshake five times a second, at a cost to the server. */
const refusedHandshakeDelayMs = 1_000;

/** Secures the successive connections to one IP address. */
class Connector implements experimental.SecureConnector {
  /** Why the latest TLS handshake failed, if it did. */
  handshakeError: ConnectError | null = null;
  /** The error of the most recent login that failed. */
  loginError: ConnectError | null = null;
  readonly destroy: () => void;
  readonly #options: SecureOptions;
  readonly #callCredentials: CallCredentials;
  #login: ConnectionLogin | null = null;
  #hasReachedServer = false;

  constructor(options: SecureOptions, onDestroyed: () => void) {
    this.#options = options;
    this.destroy = onDestroyed;
    this.#callCredentials =
      options.login === null ? CallCredentials.createEmpty() : this.#holdCallsUntilLogin();
  }

  /** grpc-js calls this before each attempt, even if the TCP connection then fails. */
  async waitForReady(): Promise<void> {
    if (!this.#hasReachedServer) this.handshakeError = null;
    this.#hasReachedServer = false;
    if (this.handshakeError?.problem) await sleep(refusedHandshakeDelayMs, null, { ref: false });
  }

  async connect(tcpSocket: Socket): Promise<experimental.SecureConnectResult> {
    this.#hasReachedServer = true;
    tcpSocket.on("error", () => undefined); // The next step finds that the socket is closed.
    const { refusal, tls, login } = this.#options;
    if (refusal !== undefined) {
      tcpSocket.destroy();
      this.handshakeError = new ConnectError(null, refusal);
      throw this.handshakeError;
    }
    if (login !== null) {
      const { ConnectionLogin } = await import("./login.ts");
      this.#login = new ConnectionLogin(tcpSocket, login);
    }
    if (tls === null) return { socket: withDeferredDestroy(tcpSocket), secure: false };
    const { startTls } = await import("@sordini/security/tls-client");
    const socket = await startTls(tcpSocket, { ...tls, protocols: ["h2"] }, (error) => {
      this.handshakeError = error;
    });
    destroyWhenReset(tcpSocket);
    return { socket: withDeferredDestroy(socket), secure: true };
  }

  getCallCredentials(): CallCredentials {
    return this.#callCredentials;
  }

  forgetLogin(): void {
    this.#login?.forget();
  }

  /**
   * grpc-js asks for a call's credentials after it has chosen the connection, and keeps enforcing
   * the call's deadline while it waits for them. These credentials add no header; they only wait.
   */
  #holdCallsUntilLogin(): CallCredentials {
    return CallCredentials.createFromMetadataGenerator(({ method_name: path }, callback) => {
      const release = (): void => callback(null, new Metadata());
      if (path === authenticationService.authenticate.path || this.#login === null) {
        return release();
      }
      void this.#login.whenComplete().then((error) => {
        if (error === null) return release();
        this.loginError = error;
        callback(Object.assign(new Error(loginIncomplete), { code: status.UNAVAILABLE }));
      });
    });
  }
}
