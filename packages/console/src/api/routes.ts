import { promisify } from "node:util";
import { constants, gzip } from "node:zlib";
import { hasTooManyJsonValues, jsonValuesMax, type LogSink } from "@sordini/base";
import { type Context, Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import * as v from "valibot";
import { acceptsGzip, securityHeaders } from "../headers.ts";
import { apiPath, callDeadlineMs, streamType } from "../protocol.ts";
import { type Call, Calls } from "./calls.ts";
import type { CallContext, Endpoint, HttpUser } from "./endpoint.ts";
import { EndpointError, failureOf } from "./failures.ts";
import { streamBody } from "./stream-body.ts";

export interface ApiOptions {
  readonly log: Pick<LogSink, "error">;
  /** Null if `sordini console` serves the console. */
  readonly nodeId: number | null;
  /** The version of Sordini, which the page displays. */
  readonly version: string;
  /** Without it, the page displays the cluster's id. */
  readonly clusterName?: string | undefined;
  /** Replaces the brokers' history. It checks no ACLs, so it suits only a console of one user. */
  readonly history?: CallContext["history"];
}

export interface ApiEnv {
  Variables: { user: HttpUser };
}

const inputBytesMax = 4 * 1024 * 1024;
const compressFromBytes = 8 * 1024;
const responseHeaders = { ...securityHeaders, "Cache-Control": "no-store" };

/** Serves a table of endpoints. Every failure is an `ApiFailure` in JSON. */
export function createApi(
  table: Readonly<Record<string, Endpoint>>,
  { log, history, ...node }: ApiOptions,
): { routes: Hono<ApiEnv>; close: () => Promise<void> } {
  const endpoints = new Map(Object.entries(table));
  const calls = new Calls(node, history);
  const routes = new Hono<ApiEnv>();
  const limit = bodyLimit({ maxSize: inputBytesMax, onError: refuseLargeInput });

  routes.post(`${apiPath}/:name`, limit, async (http) => {
    const name = http.req.param("name");
    const endpoint = endpoints.get(name);
    if (endpoint === undefined) throw unknownEndpoint();
    const input = parseInput(endpoint, await http.req.text().catch(refuseIncompleteInput));
    const user = http.get("user");
    const call = calls.start(user, endpoint.kind === "stream" ? "streams" : "requests");
    abortWhenBrowserLeaves(call, http.req.raw.signal);
    if (endpoint.kind !== "stream" && !endpoint.isLong) {
      const handle = () => endpoint.handle(input, call.context);
      return respond(http, await runCall(call, endpoint.kind, handle));
    }
    const body = streamBody({
      call,
      user,
      open: () => itemsOf(endpoint, input, call.context),
      describe: (error) => failureOf(error, name, log),
    });
    // The second header keeps nginx from buffering the stream.
    const headers = { "Content-Type": streamType, "X-Accel-Buffering": "no" };
    return new Response(body, { headers: { ...responseHeaders, ...headers } });
  });
  routes.all(`${apiPath}/*`, () => {
    throw unknownEndpoint();
  });
  routes.onError((error, http) => {
    const failure = failureOf(error, http.req.path, log);
    return Response.json(failure, { status: failure.status, headers: responseHeaders });
  });
  return { routes, close: () => calls.close() };
}

function itemsOf(endpoint: Endpoint, input: unknown, context: CallContext): AsyncIterable<unknown> {
  if (endpoint.kind === "stream") return endpoint.handle(input, context);
  return (async function* () {
    yield (await endpoint.handle(input, context)) ?? null;
  })();
}

function refuseLargeInput(): never {
  const message = `The request is larger than ${inputBytesMax / 1024 / 1024} MiB.`;
  throw new EndpointError(message, { status: 413, code: "MESSAGE_TOO_LARGE" });
}

/** Reading fails if the browser disconnects, which must not be logged as a failure of the node. */
function refuseIncompleteInput(): never {
  throw new EndpointError("The request's body is incomplete.");
}

function unknownEndpoint(): EndpointError {
  const message = "This node has no such endpoint. If it was upgraded, reload the page.";
  return new EndpointError(message, { status: 404, code: "UNSUPPORTED_VERSION" });
}

function parseInput({ schema }: Endpoint, text: string): unknown {
  if (hasTooManyJsonValues(text)) {
    throw new EndpointError(
      `The request has more than ${jsonValuesMax} values. Select fewer items.`,
    );
  }
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new EndpointError("The request's body must be JSON.");
  }
  const result = v.safeParse(schema, json, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  // The issue quotes the input, which may be huge.
  const problem = issue.message.slice(0, 300);
  throw new EndpointError(`The field "${v.getDotPath(issue) ?? "input"}" is invalid. ${problem}`);
}

function abortWhenBrowserLeaves(call: Call, request: AbortSignal): void {
  const abort = () => call.abort(new EndpointError("The browser closed the connection."));
  if (request.aborted) abort();
  else request.addEventListener("abort", abort, { signal: call.context.signal });
}

/** Rejects as soon as the call is aborted, but keeps its slot until the handler has stopped. */
function runCall(call: Call, kind: "query" | "change", handle: () => unknown): Promise<unknown> {
  const { signal } = call.context;
  const deadline = setTimeout(() => {
    const limit = `${callDeadlineMs / 1000} seconds`;
    const message =
      kind === "query"
        ? `The cluster did not respond within ${limit}.`
        : `The change has not finished within ${limit}, and may still be running on the node.`;
    call.abort(new EndpointError(message, { status: 504, code: "REQUEST_TIMED_OUT" }));
  }, callDeadlineMs).unref();
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason as Error));
    const run = async () => {
      signal.throwIfAborted();
      return await handle();
    };
    void run()
      .then(resolve, reject)
      .finally(() => {
        clearTimeout(deadline);
        call.finish();
      });
  });
}

async function respond(http: Context, output: unknown): Promise<Response> {
  const text = JSON.stringify(output ?? null);
  const headers = { ...responseHeaders, "Content-Type": "application/json" };
  if (text.length < compressFromBytes || !acceptsGzip(http)) return new Response(text, { headers });
  const compressed = await promisify(gzip)(text, { level: constants.Z_BEST_SPEED });
  return new Response(compressed, { headers: { ...headers, "Content-Encoding": "gzip" } });
}
