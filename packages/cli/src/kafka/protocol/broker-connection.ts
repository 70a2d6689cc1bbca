import { connect, isIP, type Socket } from "node:net";
import { type Endpoint, errorName, parseEndpoint } from "@sordini/base";
import type { SaslOptions, TlsOptions } from "@sordini/security";
import { type Api, apis, decodeResponse, type Draft, encodeRequest } from "@sordini/wire";
import { UserError } from "../../errors.ts";
import type { ToolConnection } from "../connection.ts";
import { BrokerError } from "../errors.ts";

export interface ConnectOptions extends Pick<ToolConnection, "tls" | "sasl"> {
  /** How long the connection may be silent, while it connects or waits for a response. */
  readonly timeoutMs: number;
}

const sizeBytes = 4;
/** A larger size means that the peer speaks another protocol, such as TLS or HTTP. */
const responseBytesMax = 100 * 1024 * 1024;

/**
 * A connection that speaks Kafka's protocol, for the few requests that the SDK does not offer. It
 * carries one request at a time and never retries.
 */
export class BrokerConnection implements Disposable {
  readonly #socket: Socket;
  readonly #chunks: AsyncIterator<Buffer>;

  /** Connects and logs in. Rejects with a BrokerError if the broker refuses the login. */
  static async open(endpoint: Endpoint, options: ConnectOptions): Promise<BrokerConnection> {
    const { tls, sasl, timeoutMs } = options;
    const socket = tls === undefined ? connect(endpoint) : await connectTls(endpoint, tls);
    socket.setTimeout(timeoutMs, () => {
      socket.destroy(new UserError(`no response within ${timeoutMs} ms`));
    });
    const connection = new BrokerConnection(socket);
    try {
      if (sasl !== undefined) await connection.#logIn(sasl);
      return connection;
    } catch (error) {
      socket.destroy();
      throw error;
    }
  }

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#chunks = socket[Symbol.asyncIterator]();
    // The iterator reports an error to the next read, but only listens once reading has begun.
    socket.on("error", () => undefined);
  }

  /** Sends a request and returns its response. Rejects with a UserError if the connection fails. */
  async request<A extends Api>(api: A, apiVersion: number, request: Draft<A["request"]>) {
    const header = { apiVersion, correlationId: 0, clientId: "sordini-cli" };
    this.#socket.write(Buffer.concat(encodeRequest(api, header, request)));
    try {
      return decodeResponse(api, apiVersion, await this.#readFrame()).response;
    } catch (cause) {
      const { message, code } = cause as NodeJS.ErrnoException;
      // The error for a host with several addresses has no message.
      throw new UserError(message || code, { cause });
    }
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }

  async #readFrame(): Promise<Uint8Array> {
    let received = Buffer.alloc(0);
    for (;;) {
      const { done, value } = await this.#chunks.next();
      if (done === true) {
        throw new Error("the broker closed the connection; check security.protocol");
      }
      received = Buffer.concat([received, value]);
      if (received.length < sizeBytes) continue;
      const size = received.readUInt32BE();
      if (size > responseBytesMax) {
        throw new Error("the response is not in Kafka's protocol; check security.protocol");
      }
      if (received.length >= sizeBytes + size) return received.subarray(sizeBytes);
    }
  }

  async #logIn(sasl: SaslOptions): Promise<void> {
    const { startLogin, LoginError } = await import("@sordini/security/sasl-client");
    try {
      const exchange = await startLogin(sasl);
      const { mechanism } = exchange;
      const { errorCode, mechanisms } = await this.request(apis.saslHandshake, 1, { mechanism });
      const offered = mechanisms.join(", ") || "no mechanism";
      throwIfFailed({
        errorCode,
        errorMessage: `The listener offers ${offered}, not ${mechanism}`,
      });
      let authBytes: Uint8Array | null = exchange.firstMessage;
      while (authBytes !== null) {
        const response = await this.request(apis.saslAuthenticate, 1, { authBytes });
        throwIfFailed(response);
        authBytes = await exchange.step(response.authBytes);
      }
    } catch (error) {
      if (!(error instanceof LoginError)) throw error;
      throw new BrokerError("SASL_AUTHENTICATION_FAILED", error.message);
    }
  }
}

/** Throws a BrokerError if a response, or a part of one, has an error code. */
export function throwIfFailed(outcome: {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}): void {
  if (outcome.errorCode === 0) return;
  const code = errorName(outcome.errorCode);
  throw new BrokerError(code, outcome.errorMessage ?? code);
}

/**
 * Sends a request to each bootstrap broker in turn, until one responds. Rejects with the reasons if
 * none does, and at once if one refuses the login.
 */
export async function requestAnyBroker<A extends Api>(
  options: ConnectOptions & Pick<ToolConnection, "bootstrap">,
  { api, version }: { readonly api: A; readonly version: number },
  request: Draft<A["request"]>,
) {
  const failures: string[] = [];
  for (const address of options.bootstrap.match(/[^\s,]+/g) ?? []) {
    const endpoint = parseEndpoint(address);
    if (endpoint === null) throw new UserError(`${address} is not a valid HOST:PORT`);
    try {
      using connection = await BrokerConnection.open(endpoint, options);
      return await connection.request(api, version, request);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      failures.push(`${address}: ${error.message}`);
    }
  }
  const name = api.name.replaceAll(/\B(?=[A-Z])/g, "_").toUpperCase();
  throw new UserError(`Request ${name} failed on brokers [${failures.join(", ")}]`);
}

async function connectTls({ host, port }: Endpoint, options: TlsOptions): Promise<Socket> {
  const tls = await import("node:tls");
  const { ca, cert, key, verifyHostname = true } = options;
  return tls.connect({
    host,
    port,
    secureContext: tls.createSecureContext({
      ca: ca && [ca].flat().map((pem) => Buffer.from(pem)),
      cert: cert && Buffer.from(cert),
      key: key && Buffer.from(key),
      // As in Java, an intermediate CA in `ca` is trusted without its root.
      allowPartialTrustChain: ca !== undefined,
    }),
    // RFC 6066 does not allow an IP address as the server name.
    ...(isIP(host) === 0 && { servername: host }),
    checkServerIdentity: verifyHostname ? tls.checkServerIdentity : () => undefined,
  });
}
