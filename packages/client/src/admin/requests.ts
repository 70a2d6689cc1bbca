import type { Api } from "@sordini/wire";
import type { CallOptions } from "../cluster/brokers.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import type { Body, Response, VersionRange } from "../connection/request.ts";
import { errorOf, type SordiniError } from "../errors.ts";
import type { Address } from "../runtime/address.ts";
import { isTransient, type ItemResponse } from "./items.ts";
import { awaitPropagation, fetchLiveBrokers } from "./propagation.ts";
import { surveyBroker } from "./survey.ts";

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
  return brokers.request(api, body, {
    isReadOnly: true,
    onFailed,
    errorIn: anyErrorIn,
    ...options,
  });
}

/** Like `read`, for a request that only one broker can serve. See `surveyBroker`. */
export function readAt<A extends Api>(
  { brokers }: RequestContext,
  address: Address,
  request: { readonly api: A; readonly body: NoInfer<Body<A>> },
): Promise<Response<A>> {
  return surveyBroker(brokers, async (timeoutMs) => {
    const response = await brokers.connections.request<A>(address, { ...request, timeoutMs });
    const error = anyErrorIn(response);
    if (error !== null) throw error;
    return response;
  });
}

interface Change<A extends Api> extends VersionRange {
  readonly api: A;
  /** The request's `timeoutMs`, if it has one, is set to the client's request timeout. */
  readonly body: NoInfer<Omit<Body<A>, "timeoutMs">>;
  /** The broker that must receive the request. Default: any broker. */
  readonly address?: Address | undefined;
  /** If true, the items that have succeeded may be repeated with those that have not. */
  readonly isIdempotent?: boolean;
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
    {
      onFailed: wait?.failed.bind(wait),
      isIdempotent: request.isIdempotent,
      errorIn: request.isIdempotent ? anyErrorIn : sharedErrorIn,
    },
  );
  const isDryRun = "validateOnly" in body && body.validateOnly === true;
  if (lagging.length > 0 && !isDryRun) await awaitPropagation(context, request.api, lagging);
  return response;
}

/** Returns the error of the whole request, or else a transient error of any item. */
function anyErrorIn(response: object): SordiniError | null {
  return errorIn(response) ?? itemsIn(response).map(errorIn).find(isTransient) ?? null;
}

/** Returns the error of the whole request, or else a transient error if every item has one. */
function sharedErrorIn(response: object): SordiniError | null {
  const isShared = itemsIn(response).every((item) => isTransient(errorIn(item)));
  return isShared ? anyErrorIn(response) : errorIn(response);
}

function errorIn({ errorCode = 0, errorMessage }: Partial<ItemResponse>): SordiniError | null {
  return errorCode === 0 ? null : errorOf(errorCode, errorMessage);
}

/**
 * Returns the outermost list entries that have an error code. Deeper codes describe a state, such
 * as a partition without a leader in a topic of a Metadata response.
 */
function itemsIn(message: object): ItemResponse[] {
  const entries: unknown[] = Object.values(message).filter(Array.isArray).flat();
  return entries.flatMap((entry) => {
    if (typeof entry !== "object" || entry === null) return [];
    return "errorCode" in entry ? [entry as ItemResponse] : itemsIn(entry);
  });
}
