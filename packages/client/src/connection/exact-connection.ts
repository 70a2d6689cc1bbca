import type { ClientSecurity } from "@sordini/security";
import type { Api } from "@sordini/wire";
import type { Address } from "../runtime/address.ts";
import { nodeSockets } from "../runtime/node-sockets.ts";
import { BrokerConnection } from "./broker-connection.ts";
import type { Body, Response } from "./request.ts";
import { realTime } from "../runtime/real-time.ts";

/** A listener, and how to connect to it. */
export interface ExactConnectionOptions extends Address, ClientSecurity {
  readonly clientId?: string;
  /** The timeout of each request, including the time to connect. Default: ten minutes. */
  readonly timeoutMs?: number;
}

/**
 * A `BrokerConnection` for tools that choose every request and its version themselves. To a broker
 * it is an ordinary Kafka client. Requests may overlap, and responses arrive in order.
 */
export class ExactConnection implements Disposable {
  readonly #connection: BrokerConnection;
  readonly #timeoutMs: number;

  constructor(options: ExactConnectionOptions) {
    const { host, port, tls, sasl, clientId = "sordini-tool", timeoutMs = 600_000 } = options;
    const sockets = nodeSockets({ tls, connectTimeoutMs: timeoutMs });
    const runtime = { ...realTime, sockets };
    const address = { host, port };
    this.#connection = new BrokerConnection({ runtime, address, clientId, sasl, isExact: true });
    this.#timeoutMs = timeoutMs;
  }

  get isClosed(): boolean {
    return this.#connection.isClosed;
  }

  /** Sends a request and returns its response. Rejects like `BrokerConnection.request`. */
  request<A extends Api>(api: A, version: number, body: Body<A>): Promise<Response<A>> {
    return this.#connection.request({ api, body, maxVersion: version, timeoutMs: this.#timeoutMs });
  }

  /** Sends a request that has no response, in its newest version. */
  sendOneWay<A extends Api>(api: A, body: Body<A>): Promise<void> {
    return this.#connection.sendOneWay({ api, body, timeoutMs: this.#timeoutMs });
  }

  [Symbol.dispose](): void {
    this.#connection.close();
  }
}
