import { errorName } from "@sordini/base";
import type { Api } from "@sordini/wire";
import type { CallOptions } from "../cluster/brokers.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import type { Body, Response, VersionRange } from "../connection/request.ts";
import { errorOf, type SordiniError } from "../errors.ts";
import type { Address } from "../runtime/address.ts";
import type { ItemResponse } from "./items.ts";
import { awaitPropagation, fetchLiveBrokers } from "./propagation.ts";

// Sends the admin requests that any broker can serve. An error of the whole request is retried or
// thrown here, so callers check only the errors of their items.

export type RequestContext = Pick<LeadersContext, "runtime" | "brokers" | "wait">;

/** Returns whether the cluster has Sordini's private fields. */
export async function isSordini({ brokers, wait }: RequestContext): Promise<boolean> {
  return (await brokers.capabilities(wait?.failed.bind(wait))).isSordini;
}

/** Sends a request that changes nothing, so it may be repeated on another broker. */
export function read<A extends Api>(
  { brokers, wait }: Omit<RequestContext, "runtime">,
  { api, body }: { readonly api: A; readonly body: NoInfer<Body<A>> },
  options: CallOptions<Response<A>> = {},
): Promise<Response<A>> {
  const onFailed = wait?.failed.bind(wait);
  return brokers.request(api, body, { isReadOnly: true, onFailed, errorIn, ...options });
}

interface Change<A extends Api> extends VersionRange {
  readonly api: A;
  /** The request's `timeoutMs`, if it has one, is set to the client's request timeout. */
  readonly body: NoInfer<Omit<Body<A>, "timeoutMs">>;
  /** The broker that must receive the request. Default: any broker. */
  readonly address?: Address | undefined;
}

/** Sends a change of the cluster's metadata. When it resolves, the client's next call sees it. */
export async function change<A extends Api>(
  context: RequestContext,
  request: Change<A>,
): Promise<Response<A>> {
  const { brokers, wait } = context;
  // A Sordini broker responds only when it has applied the change, but a Kafka broker does not.
  const lagging = (await isSordini(context)) ? [] : await fetchLiveBrokers(context);
  const body = { ...request.body, timeoutMs: brokers.requestTimeoutMs } as Body<A>;
  const response = await brokers.withAnyBroker(
    (anyBroker, timeoutMs) =>
      brokers.connections.request<A>(request.address ?? anyBroker, { ...request, body, timeoutMs }),
    { onFailed: wait?.failed.bind(wait), errorIn },
  );
  const isDryRun = "validateOnly" in body && body.validateOnly === true;
  if (lagging.length > 0 && !isDryRun) await awaitPropagation(context, request.api, lagging);
  return response;
}

/** These errors say that the controller was not reached or is busy, and nothing about an item. */
const forwardingErrors = new Set([
  "NOT_CONTROLLER",
  "NETWORK_EXCEPTION",
  "REQUEST_TIMED_OUT",
  "THROTTLING_QUOTA_EXCEEDED",
]);

/** A response without an error field repeats the request's error for each item of its only list. */
function errorIn(response: object): SordiniError | null {
  const { errorCode, errorMessage } = response as Partial<ItemResponse>;
  if (errorCode !== undefined) return errorCode === 0 ? null : errorOf(errorCode, errorMessage);
  const items = (Object.values(response).find(Array.isArray) ?? []) as ItemResponse[];
  const [first] = items;
  const isShared = items.every((item) => forwardingErrors.has(errorName(item.errorCode)));
  return first !== undefined && isShared ? errorOf(first.errorCode, first.errorMessage) : null;
}
