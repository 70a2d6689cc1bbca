import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { bounded, type Endpoint, formatEndpoint, hasTooManyJsonValues } from "@sordini/base";
import { StreamsError } from "../errors.ts";
import { deriveCertificates } from "./certificates.ts";
import { ConnectionLimiter } from "./connections.ts";
import { type LocalStores, queryLocally } from "./local.ts";
import {
  notOwnerStatus,
  pageEntriesMax,
  parseQuery,
  queryPath,
  readBody,
  requestBytesMax,
  tlsOptions,
} from "./protocol.ts";

export interface QueryServer {
  /** The IP address and the port that the server is bound to. */
  readonly endpoint: Endpoint;
  close(): Promise<void>;
}

export interface QueryServerOptions {
  readonly key: Buffer;
  readonly local: LocalStores;
  readonly connectionsMax?: number;
}

const connectionsMaxDefault = 1_024;
const handshakeTimeoutMs = 5_000;
const requestTimeoutMs = 10_000;
const idleTimeoutMs = 60_000;

/** Serves local stores to the clients that have `key`. */
export async function startQueryServer(
  { host, port }: Endpoint,
  { key, local, connectionsMax = connectionsMaxDefault }: QueryServerOptions,
): Promise<QueryServer> {
  const server = createServer({
    ...tlsOptions,
    ...deriveCertificates(key),
    requestCert: true,
    rejectUnauthorized: true,
    handshakeTimeout: handshakeTimeoutMs,
    headersTimeout: requestTimeoutMs,
    requestTimeout: requestTimeoutMs,
    connectionsCheckingInterval: requestTimeoutMs,
    keepAliveTimeout: idleTimeoutMs,
  });
  const connections = new ConnectionLimiter(server, connectionsMax);
  server.timeout = idleTimeoutMs;
  server.on("request", (request, response) => {
    void respond(request, local)
      .catch((error: unknown) => ({ status: 500, body: bounded(String(error)) }))
      .then(({ status, body }) => {
        // After an error, the rest of the request may be unread.
        response.shouldKeepAlive &&= request.complete;
        response.statusCode = status;
        response.end(body);
      });
  });

  try {
    await once(server.listen({ host, port }), "listening");
  } catch (cause) {
    throw listenError({ host, port }, cause as NodeJS.ErrnoException);
  }
  // A failed accept, such as at the limit of open files, affects only a client that will retry.
  server.on("error", () => undefined);
  const bound = server.address() as AddressInfo;
  return {
    endpoint: { host: bound.address, port: bound.port },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        connections.closeAll();
      }),
  };
}

async function respond(
  request: IncomingMessage,
  local: LocalStores,
): Promise<{ readonly status: number; readonly body: string }> {
  if (request.method !== "POST" || request.url !== queryPath) {
    return { status: 404, body: `A query must be a POST request to ${queryPath}` };
  }
  if (Number(request.headers["content-length"]) > requestBytesMax) {
    return { status: 413, body: `A query may have at most ${requestBytesMax} bytes` };
  }
  const text = await readBody(request, requestBytesMax);
  const query = hasTooManyJsonValues(text) ? null : parseQuery(text);
  if (query === null) {
    const body =
      "A query must have a store, a partition, and either a key or a range of 1 to " +
      `${pageEntriesMax} entries`;
    return { status: 400, body };
  }
  const page = await queryLocally(local, query);
  if (page === null) return { status: notOwnerStatus, body: "This instance does not run the task" };
  return { status: 200, body: JSON.stringify(page) };
}

function listenError(endpoint: Endpoint, cause: NodeJS.ErrnoException): StreamsError {
  const advice =
    cause.code === "EADDRINUSE"
      ? "the port is in use. Give each instance its own queries.port, or omit it for a free one."
      : `${cause.message}. Set queries.host to an address of this machine, and check queries.port.`;
  const message = `Cannot listen for queries on ${formatEndpoint(endpoint)}: ${advice}`;
  return new StreamsError("INVALID_OPTION", message, { cause });
}
