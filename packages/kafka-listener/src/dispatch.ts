import { AssertionError, MalformedError } from "@sordini/base";
import type { Caller } from "@sordini/broker";
import {
  type Api,
  decodeRequest,
  encodeResponse,
  type IncomingRequest,
  openRequest,
  type RequestOf,
  type ResponseOf,
} from "@sordini/wire";
import { ClosingError } from "./connections/closing-error.ts";
import type { Answer, Pipelining } from "./connections/connection.ts";
import { unsupportedVersion } from "./handlers/18-api-versions.ts";
import type { Context, Handler } from "./handlers/handler.ts";
import { handlers } from "./handlers/handlers.ts";
import { requestMsDefault } from "./limits.ts";
import { checkTopicNameLengths } from "./translate/topic-names.ts";

const produceKey = 0;
const apiVersionsKey = 18;

/** What the handlers are given of one connection. */
export interface Surroundings
  extends Omit<Context, "caller" | "version" | "handlers" | "onceSent" | "pipelining"> {
  /** Who asks, by what the client calls itself in this request. */
  readonly callerOf: (clientId: string) => Caller;
}

/**
 * Finds the handler of one request, reads the request and writes the answer, all in its version.
 * Throws or rejects with a MalformedError where there is no such API or version, or the body makes
 * no sense: Kafka has no answer for that but to close the connection.
 */
export function dispatch(
  frame: Uint8Array,
  { callerOf, ...surroundings }: Surroundings,
  pipelining: Pipelining,
): Promise<Answer | null> | Answer | null {
  const incoming = openRequest(frame);
  const { apiKey, apiVersion, clientId } = incoming.header;
  const handler = handlers.get(apiKey);
  if (handler === undefined) throw new MalformedError(`there is no API ${apiKey} here`);
  const [first, last] = handler.versions;
  if (apiVersion < first || apiVersion > last) return refuseVersion(incoming, handler);
  const request = decodeRequest(handler.api, incoming);
  let onSent: (() => void) | undefined;
  const context: Context = {
    ...surroundings,
    ...{ handlers, version: apiVersion },
    pipelining,
    caller: callerOf(clientId ?? ""),
    onceSent: (callback) => {
      onSent = callback;
    },
  };
  const toAnswer = (response: ResponseOf<Api> | null): Answer | null => {
    if (response === null) return null;
    const parts = written(handler.api, incoming, response);
    return onSent === undefined ? { parts } : { parts, onSent };
  };
  const response = handleWhenReady(handler, request, context);
  return response instanceof Promise ? response.then(toAnswer) : toAnswer(response);
}

/** No later request of the connection starts during the wait, so the wait cannot reorder them. */
function handleWhenReady(handler: Handler, request: RequestOf<Api>, context: Context) {
  const topics = handler.topicsOf?.(request);
  if (topics === undefined) return handler.handle(request, context);
  checkTopicNameLengths(topics);
  const call = { caller: context.caller, timeoutMs: requestMsDefault };
  const waiting = context.broker.awaitLeaders(topics, call);
  if (waiting === null) return handler.handle(request, context);
  return waiting.then(() => {
    // The handler of a closed connection would open a fetch session that nothing closes.
    if (context.isClosed() && handler.api.key !== produceKey) return null;
    return handler.handle(request, context);
  });
}

/**
 * Answers repeat what strangers have said, perhaps by the other door or in another version, and
 * this one may have no way to say it. To write an answer changes nothing, so no invariant is at
 * stake: it costs its connection, with a line in the log, and not the process.
 */
function written(api: Api, { header }: IncomingRequest, response: ResponseOf<Api>): Uint8Array[] {
  try {
    return encodeResponse(api, header, response);
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    const what = `the answer to ${api.name} v${header.apiVersion}`;
    throw new ClosingError(`${what} cannot be written: ${error.message}`);
  }
}

/** Whether the frame, which may be malformed, has the API key of Produce. */
export function isProduce(frame: Uint8Array): boolean {
  return frame[0] === 0 && frame[1] === produceKey;
}

/** KIP-511: who asks for the versions in one that is too new learns those that there are. */
function refuseVersion({ header }: IncomingRequest, handler: Handler): Answer {
  const { apiKey, apiVersion, correlationId } = header;
  if (apiKey !== apiVersionsKey) {
    throw new MalformedError(`${handler.api.name} has no version ${apiVersion} here`);
  }
  const parts = encodeResponse(
    handler.api,
    { apiVersion: 0, correlationId },
    unsupportedVersion(handler),
  );
  return { parts };
}
