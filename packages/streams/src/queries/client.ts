import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import type { ConnectionOptions } from "node:tls";
import type { Endpoint } from "@sordini/base";
import { deriveCertificates, serverName } from "./certificates.ts";
import { type Query, queryPath, readBody, responseBytesMax, tlsOptions } from "./protocol.ts";

const connectionsPerInstanceMax = 16;

/** Sends queries to other instances, over connections that it keeps open. */
export class QueryClient {
  readonly #agent: Agent;

  constructor(key: Buffer) {
    const authentication: ConnectionOptions = {
      ...tlsOptions,
      ...deriveCertificates(key),
      servername: serverName,
      rejectUnauthorized: true,
    };
    this.#agent = new Agent({
      ...authentication,
      // Node does not check the identity of a resumed session.
      maxCachedSessions: 0,
      keepAlive: true,
      maxSockets: connectionsPerInstanceMax,
    });
  }

  /** Resolves to the response, whatever its status. Rejects if the connection fails. */
  async send(
    { host, port }: Endpoint,
    query: Query,
    signal: AbortSignal,
  ): Promise<{ readonly status: number; readonly body: string }> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = { host, port, method: "POST", path: queryPath };
      const sent = request({ ...options, agent: this.#agent, signal }, resolve);
      sent.on("error", reject);
      sent.end(JSON.stringify(query));
    });
    return { status: response.statusCode ?? 0, body: await readBody(response, responseBytesMax) };
  }

  close(): void {
    this.#agent.destroy();
  }
}
