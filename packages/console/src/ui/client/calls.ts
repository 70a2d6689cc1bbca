import type { EndpointInput, EndpointOutput } from "../../api/endpoint.ts";
import type { Endpoints } from "../../api/endpoints/index.ts";
import {
  apiPath,
  callDeadlineMs,
  keepAliveMs,
  type StreamLine,
  streamType,
} from "../../protocol.ts";
import { ApiError, request, toApiError } from "./http.ts";
import { disconnectedAtMs } from "./liveness.ts";
import { loadSession } from "./session.ts";

type NameOf<Kind> = {
  [Name in keyof Endpoints]: Endpoints[Name]["kind"] extends Kind ? Name : never;
}[keyof Endpoints];

export type QueryName = NameOf<"query">;
export type ChangeName = NameOf<"change">;
export type StreamName = NameOf<"stream">;
export type Input<Name extends keyof Endpoints> = EndpointInput<Endpoints[Name]>;
export type Output<Name extends keyof Endpoints> = EndpointOutput<Endpoints[Name]>;

export interface CallOptions {
  readonly signal?: AbortSignal;
  /** After this silence, the node counts as unreachable. Default: more than its deadline. */
  readonly timeoutMs?: number | undefined;
}

/** Calls a query or a change once. Rejects with an `ApiError`. Pages normally use the hooks. */
export async function call<Name extends NameOf<"query" | "change">>(
  name: Name,
  input: Input<Name>,
  { signal, timeoutMs = callDeadlineMs + 5000 }: CallOptions = {},
): Promise<Output<Name>> {
  const silence = limitSilence(timeoutMs);
  try {
    const signals = signal ? [signal, silence.signal] : [silence.signal];
    const response = await post(name, input, AbortSignal.any(signals));
    if (response.headers.get("Content-Type") !== streamType)
      return (await response.json()) as Output<Name>;
    let output: unknown;
    for await (const item of itemsOf(response, silence.restart)) output = item;
    return output as Output<Name>;
  } catch (error) {
    throw signal?.aborted ? toApiError(error) : noteFailure(error);
  } finally {
    silence.close();
  }
}

/** Reads a stream until it ends. Throws an `ApiError` if it fails or is interrupted. */
export async function* readStream<Name extends StreamName>(
  name: Name,
  input: Input<Name>,
  { signal, onOpen }: { readonly signal: AbortSignal; readonly onOpen?: () => void },
): AsyncGenerator<Output<Name>> {
  const silence = limitSilence(3 * keepAliveMs);
  try {
    const response = await post(name, input, AbortSignal.any([signal, silence.signal]));
    onOpen?.();
    for await (const item of itemsOf(response, silence.restart)) {
      signal.throwIfAborted();
      yield item as Output<Name>;
    }
    signal.throwIfAborted();
  } catch (error) {
    throw signal.aborted ? toApiError(error) : noteFailure(error);
  } finally {
    silence.close();
  }
}

/** Its signal aborts when it is closed, or when it has not been restarted for `limitMs`. */
function limitSilence(limitMs: number) {
  const connection = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const close = () => {
    clearTimeout(timer);
    connection.abort();
  };
  const restart = () => {
    clearTimeout(timer);
    timer = setTimeout(close, limitMs);
  };
  restart();
  return { signal: connection.signal, restart, close };
}

async function* itemsOf(response: Response, onData: () => void): AsyncGenerator {
  for await (const text of linesOf(response, onData)) {
    const line = JSON.parse(text) as StreamLine;
    if (line.kind === "end") return;
    if (line.kind === "failure") throw new ApiError(line.failure);
    if (line.kind === "item") yield line.item;
  }
  throw new Error("The stream was interrupted");
}

async function post(name: string, input: unknown, signal: AbortSignal): Promise<Response> {
  const response = await request(`${apiPath}/${name}`, { method: "POST", body: input, signal });
  disconnectedAtMs.value = null;
  return response;
}

async function* linesOf({ body }: Response, onData: () => void): AsyncGenerator<string> {
  if (body === null) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    onData();
    const lines = chunk.value.split("\n");
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? "";
    yield* lines;
  }
}

/** Lets the whole page react to a lost node or an ended login. */
function noteFailure(thrown: unknown): ApiError {
  const error = toApiError(thrown);
  if (error.isDisconnected) disconnectedAtMs.value ??= Date.now();
  if (error.status === 401) void loadSession();
  return error;
}
