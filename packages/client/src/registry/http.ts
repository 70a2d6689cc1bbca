import { type IncomingMessage, request as requestHttp } from "node:http";
import { type RequestOptions, request as requestHttps } from "node:https";
import { bounded, errorName } from "@sordini/base";
import { AuthenticationError, ConnectionError, SordiniError, TimeoutError } from "../errors.ts";
import { Deadline } from "../runtime/deadline.ts";
import type { SchemaRegistryOptions } from "../types/schema-registry.ts";
import type { Secret } from "../types/security.ts";
import { abortable } from "../retries/waiting.ts";
import { realTime } from "../runtime/real-time.ts";

export interface HttpRequest {
  readonly method: string;
  /** The encoded path and query, relative to the registry's URL. */
  readonly path: string;
  readonly body: object | undefined;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

const mediaType = "application/vnd.schemaregistry.v1+json";
const responseBytesMax = 256 << 20;

/** The settings with which a request has succeeded. */
const provenSettings = new WeakSet<SchemaRegistryOptions>();

/** Sends one request to a registry, once. Rejects with a SordiniError or the signal's reason. */
export async function requestJson(
  registry: SchemaRegistryOptions,
  request: HttpRequest,
): Promise<unknown> {
  // The origin has no credentials, so it is safe to log.
  const target = `The schema registry at ${new URL(registry.url).origin}`;
  const timeout = new AbortController();
  const abortAfter = (ms: number) => new Deadline(realTime, ms, () => timeout.abort());
  let deadline = abortAfter(request.timeoutMs);
  // An idle connection may have been dropped silently, so leave time for a second attempt.
  const onReused = (): void => {
    deadline.cancel();
    deadline = abortAfter(deadline.leftMs / 2);
  };
  const signal = AbortSignal.any([request.signal, timeout.signal]);
  const pending = abortable(exchange(registry, { ...request, signal }, onReused), signal);
  const { status, text } = await pending
    .finally(() => deadline.cancel())
    .catch((cause: unknown) => {
      request.signal.throwIfAborted();
      if (timeout.signal.aborted) throw new TimeoutError(`${target} did not respond in time`);
      throw retriableIfProven(registry, toTransportError(cause, target));
    });
  const body = parse(text);
  if (status < 300 && body !== undefined) {
    provenSettings.add(registry);
    return body;
  }
  const { error_code: code, message } = (body ?? {}) as { error_code?: number; message?: unknown };
  const detail = typeof message === "string" ? message : bounded(text);
  const summary = `${target} responded to ${request.method} ${request.path} with ${status}`;
  const error = toRegistryError({ status, code }, `${summary}: ${detail}`);
  // While a registry restarts, its proxy may redirect or respond with a page of its own.
  const isFromProxy = body === undefined && (status < 400 || status === 404);
  throw status === 401 || isFromProxy ? retriableIfProven(registry, error) : error;
}

/** An error that suggests wrong settings is only an outage if those settings have worked. */
function retriableIfProven(registry: SchemaRegistryOptions, error: SordiniError): SordiniError {
  if (error.retriable || !provenSettings.has(registry)) return error;
  return new ConnectionError(error.message, { cause: error });
}

/** Returns the refusal that `requestJson` has taken for an outage, or null for any other error. */
export function refusalBehind(error: unknown): SordiniError | null {
  const cause = error instanceof ConnectionError ? error.cause : null;
  return cause instanceof SordiniError && !cause.retriable ? cause : null;
}

async function exchange(
  { url, auth, tls = {} }: SchemaRegistryOptions,
  request: HttpRequest,
  onReused: () => void,
) {
  const { method, path, body, signal } = request;
  const base = new URL(url);
  const { verifyHostname = true, ...certificates } = tls;
  const outgoing = (base.protocol === "https:" ? requestHttps : requestHttp)(base, {
    ...(certificates as RequestOptions),
    // A pooled connection whose name was not verified must not serve other requests.
    ...(!verifyHostname && { checkServerIdentity: () => undefined, agent: false }),
    method,
    signal,
    path: base.pathname.replace(/\/$/, "") + path,
    headers: {
      accept: `${mediaType}, application/json`,
      ...(body && { "content-type": mediaType }),
      ...(auth && (await headersOf(auth))),
    },
  });
  if (outgoing.reusedSocket && !signal.aborted) onReused();
  outgoing.end(body && JSON.stringify(body));
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    outgoing.on("response", resolve).on("error", reject);
  });
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > responseBytesMax) throw new Error(`its response exceeds ${responseBytesMax} bytes`);
    chunks.push(chunk);
  }
  return { status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString() };
}

async function headersOf(auth: NonNullable<SchemaRegistryOptions["auth"]>) {
  const read = async (secret: Secret) => (typeof secret === "string" ? secret : secret());
  if (!("token" in auth)) {
    const login = Buffer.from(`${auth.username}:${await read(auth.password)}`);
    return { authorization: `Basic ${login.toString("base64")}` };
  }
  const { token, logicalCluster, identityPoolId } = auth;
  return {
    authorization: `Bearer ${await read(token)}`,
    ...(logicalCluster && { "target-sr-cluster": logicalCluster }),
    ...(identityPoolId && { "confluent-identity-pool-id": identityPoolId }),
  };
}

/** Returns undefined for a body that is not JSON, such as the error page of a proxy. */
function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function toTransportError(cause: unknown, target: string): SordiniError {
  const { code = "", message } = (cause ?? {}) as { code?: string; message?: string };
  const text = `${target} cannot be reached: ${message || code}`;
  if (!/CERT|SIGNATURE|SSL|EPROTO/.test(code)) return new ConnectionError(text, { cause });
  const advice = "Check schemaRegistry.url and schemaRegistry.tls";
  return new AuthenticationError("TLS_HANDSHAKE_FAILED", `${text}. ${advice}`, { cause });
}

function toRegistryError(
  { status, code = 0 }: { readonly status: number; readonly code: number | undefined },
  message: string,
): SordiniError {
  if (status === 401) {
    const advice = "check schemaRegistry.auth";
    return new AuthenticationError("SASL_AUTHENTICATION_FAILED", `${message} (${advice})`);
  }
  if (status === 403) return new SordiniError("TOPIC_AUTHORIZATION_FAILED", message);
  if (status === 409) return new SordiniError("INCOMPATIBLE_SCHEMA", message);
  if (status === 408 || status === 429 || (status >= 500 && status !== 501)) {
    return new SordiniError("COORDINATOR_NOT_AVAILABLE", message);
  }
  // Our names for the registry's errors have Confluent's codes.
  const name = errorName(code >= 40_000 ? code : -1);
  if (name !== "UNKNOWN_SERVER_ERROR") return new SordiniError(name, message);
  const lacksRoute = status === 404 || status === 405 || status === 501;
  return new SordiniError(lacksRoute ? "UNSUPPORTED_VERSION" : "INVALID_REQUEST", message);
}
