import {
  AssertionError,
  MalformedError,
  readinessWaitMsMax,
  requestTimeoutMsDefault,
  retryBackoffMs,
  sleep,
} from "@sordini/base";
import type { OperationName } from "@sordini/broker";
import {
  type Api,
  decodeRequest,
  encodeRefusal,
  encodeResponse,
  type IncomingRequest,
  openRequest,
  type RequestOf,
  type ResponseOf,
  TooLargeError,
} from "@sordini/wire";
import { ClosingError } from "./connections/closing-error.ts";
import type { EncodedResponse, Pipelining } from "./connections/connection.ts";
import type { RequestGate } from "./connections/request-gate.ts";
import { unsupportedVersion } from "./handlers/18-api-versions.ts";
import type { Context, Handler } from "./handlers/handler.ts";
import {
  controllerHandlers,
  handlers as brokerHandlers,
  sdkHandlers,
} from "./handlers/handlers.ts";
import { entryOverheadBytes, requestOverheadBytes } from "./limits.ts";
import { checkTopicNameLengths } from "./translate/topic-names.ts";

const produceKey = 0;
const apiVersionsKey = 18;

/** The part of a request's context that all requests of one connection share. */
export type ConnectionContext = Pick<
  Context<OperationName>,
  | "broker"
  | "controller"
  | "clock"
  | "timers"
  | "isClosed"
  | "login"
  | "fetchSessions"
  | "member"
  | "pending"
  | "throttle"
  | "requestBytesMax"
> & { readonly gate: Pick<RequestGate, "charge"> };

/**
 * Decodes a request, runs its handler and encodes the response. Throws or rejects with a
 * MalformedError if the API key, the version or the body is invalid, and with a ClosingError if the
 * client must log in first. As in Kafka, both close the connection. Only the SDK gets a refusal
 * instead if its request contains too much.
 */
export function dispatch(
  frame: Uint8Array,
  shared: ConnectionContext,
  pipelining: Pipelining,
): Promise<EncodedResponse | null> | EncodedResponse | null {
  if (shared.login.expectsRawMessage) return shared.login.serveRawMessage(frame);
  const incoming = openRequest(frame);
  const refuse = (error: unknown): EncodedResponse => {
    if (!(error instanceof TooLargeError && shared.login.isSdk)) throw error;
    return { parts: encodeRefusal(incoming.header.correlationId, error.message) };
  };
  try {
    return serve(incoming, shared, { pipelining, sizeBytes: frame.length, refuse });
  } catch (error) {
    return refuse(error);
  }
}

interface Serving {
  readonly pipelining: Pipelining;
  readonly sizeBytes: number;
  /** Returns the response to a handler's error, or throws it. */
  readonly refuse: (error: unknown) => EncodedResponse;
}

function serve(
  incoming: IncomingRequest,
  shared: ConnectionContext,
  { pipelining, sizeBytes, refuse }: Serving,
): Promise<EncodedResponse | null> | EncodedResponse {
  const { apiKey, apiVersion, clientId } = incoming.header;
  const handler = handlersOf(shared).get(apiKey);
  if (handler === undefined) {
    const hint = brokerHandlers.has(apiKey) ? " by a controller. Connect to a broker." : "";
    throw new MalformedError(`API key ${apiKey} is not supported${hint}`);
  }
  // This comes before decoding, so that a client without a login reaches only the public schemas.
  const caller = shared.login.callerOf(clientId ?? "", handler);
  const [first, last] = handler.versions;
  if (apiVersion < first || apiVersion > last) return refuseVersion(incoming, handler);
  incoming.body.limitRequest(shared.broker.metadata.topicCount);
  const request = decodeRequest(apiOf(handler, shared), incoming);
  let onSent: (() => void) | undefined;
  // A spread would make every request several times slower to start.
  const context: Context<OperationName> &
    Record<Exclude<keyof ConnectionContext, "gate">, unknown> = {
    broker: shared.broker,
    controller: shared.controller,
    clock: shared.clock,
    timers: shared.timers,
    isClosed: shared.isClosed,
    login: shared.login,
    fetchSessions: shared.fetchSessions,
    member: shared.member,
    pending: shared.pending,
    throttle: shared.throttle,
    requestBytesMax: shared.requestBytesMax,
    handlers: () => handlersOf(shared),
    version: apiVersion,
    pipelining,
    timeoutMs: requestTimeoutMsDefault,
    caller,
    onceSent: (callback) => {
      onSent = callback;
    },
  };
  const entries = incoming.body.entryCount + (handler.entriesOf?.(request) ?? 0);
  // The broker has a budget for the bytes of a Produce request once its handler has started.
  const frameBytes = requestOverheadBytes + sizeBytes;
  const hasOwnBudget = apiKey === produceKey;
  const handled = handleWhenReady(handler, request, {
    context,
    onWait: (wait) => (hasOwnBudget ? shared.gate.charge(frameBytes, wait) : undefined),
  });
  shared.gate.charge(entries * entryOverheadBytes + (hasOwnBudget ? 0 : frameBytes), handled);
  return handled.then((response) => {
    if (response === null) return null;
    const api = apiOf(handler, shared);
    const parts = encodeOrClose(api, incoming, withThrottleTime(response, context));
    return onSent === undefined ? { parts } : { parts, onSent };
  }, refuse);
}

function handlersOf({ controller, login }: ConnectionContext): ReadonlyMap<number, Handler> {
  if (controller !== undefined) return controllerHandlers;
  return login.isSdk ? sdkHandlers : brokerHandlers;
}

function apiOf({ api }: Handler, { login }: ConnectionContext): Api {
  return login.isSdk ? api.withPrivateFields() : api;
}

/**
 * Waits until the broker is ready for the request's partitions, then runs the handler. No later
 * request of the connection starts meanwhile, so the wait cannot reorder requests.
 */
function handleWhenReady(
  handler: Handler,
  request: RequestOf<Api>,
  start: { context: Context<OperationName>; onWait: (wait: Promise<void>) => void },
): ReturnType<Handler["handle"]> {
  const { context, onWait } = start;
  if (handler.isPublic !== true && !context.broker.canAuthorize(context.caller)) {
    const loading = awaitAcls(context);
    onWait(loading);
    return loading.then(() => handleWhenReady(handler, request, start));
  }
  const topics = handler.topicsOf?.(request);
  if (topics === undefined) return handler.handle(request, context);
  checkTopicNameLengths(topics);
  const waiting = context.broker.awaitLeaders(topics, context);
  if (waiting === null) return handler.handle(request, context);
  onWait(waiting);
  return waiting.then(() => {
    // The handler of a closed connection would open a fetch session that nothing closes.
    if (context.isClosed() && handler.api.key !== produceKey) return null;
    return handler.handle(request, context);
  });
}

/** Tells the client for how long its connection will not be read, if the API can (KIP-219). */
function withThrottleTime(response: ResponseOf<Api>, { throttle }: Context): ResponseOf<Api> {
  return throttle?.isActive ? { ...response, throttleTimeMs: throttle.remainingMs } : response;
}

/**
 * Waits until a broker that is starting has loaded the ACLs, and otherwise closes the connection.
 * Clients differ in which errors they retry for which API, but they all reconnect.
 */
async function awaitAcls({ broker, caller, timers, isClosed }: Context): Promise<void> {
  for (let waitedMs = 0; waitedMs < readinessWaitMsMax; waitedMs += retryBackoffMs) {
    await sleep(timers, retryBackoffMs);
    if (isClosed()) break;
    if (broker.canAuthorize(caller)) return;
  }
  throw new ClosingError("This broker has not loaded the ACLs yet");
}

/**
 * Encodes a response. It may contain a value that another client sent in another
 * version, and that this version cannot encode. Encoding changes no state, so such a failure closes
 * only the connection and does not end the process.
 */
function encodeOrClose(
  api: Api,
  { header }: IncomingRequest,
  response: ResponseOf<Api>,
): Uint8Array[] {
  try {
    return encodeResponse(api, header, response);
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    throw new ClosingError(
      `Cannot encode the response to ${api.name} v${header.apiVersion}: ${error.message}`,
    );
  }
}

/** Only ApiVersions has a response for a version that is not supported (KIP-511). */
function refuseVersion({ header }: IncomingRequest, handler: Handler): EncodedResponse {
  const { apiKey, apiVersion, correlationId } = header;
  if (apiKey !== apiVersionsKey) {
    throw new MalformedError(`${handler.api.name} v${apiVersion} is not supported`);
  }
  const parts = encodeResponse(
    handler.api,
    { apiVersion: 0, correlationId },
    unsupportedVersion(handler),
  );
  return { parts };
}
