import {
  groupService,
  type Method,
  type ReceivedResponseOf,
  type RequestOf,
  transactionService,
} from "@sordini/rpc";
import { errorOf, SordiniError } from "../errors.ts";
import { attemptTimeoutMsMax, coordinatorCallMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { abortable, pause, retryDelayMs } from "../waiting.ts";
import type { Brokers } from "./brokers.ts";
import type { LeadersContext } from "./leader-calls.ts";

export type CoordinatorContext = Pick<LeadersContext, "runtime" | "brokers" | "signal" | "wait">;

type RetryingContext = CoordinatorContext & { readonly onRetry?: (error: SordiniError) => void };

const lookupTimes = { timeoutMs: attemptTimeoutMsMax, attemptMs: attemptTimeoutMsMax };

/** The error fields of a coordinator's response. */
export interface Outcome {
  readonly errorCode: number;
  readonly errorMessage: string;
}

export type CoordinatorMethod = Method & {
  readonly responseDeserialize: (bytes: Buffer) => Outcome;
};

/**
 * Returns the address of the group's coordinator. Rejects with a retriable error if no broker
 * responds or the group has no coordinator. Concurrent lookups share one request, because hundreds
 * of members in one client could otherwise overload a slow broker.
 */
export async function findCoordinator(
  { brokers, signal }: CoordinatorContext,
  groupId: string,
): Promise<Address> {
  const searches = brokers.coordinatorSearches;
  const search =
    searches.get(groupId) ??
    searchCoordinator(brokers, groupId).finally(() => searches.delete(groupId));
  searches.set(groupId, search);
  return abortable(search, signal);
}

async function searchCoordinator(brokers: Brokers, groupId: string): Promise<Address> {
  const pending = brokers.call(groupService.findCoordinator, { groupId }, lookupTimes);
  const { host, port } = throwIfError(await pending);
  return { host, port };
}

/**
 * Sends a request to the group's coordinator, and retries if the coordinator moves. Rejects with a
 * non-retriable error immediately, and with the last retriable error after requestTimeoutMs.
 */
export function callCoordinator<M extends CoordinatorMethod>(
  context: RetryingContext,
  method: M,
  request: RequestOf<M> & { readonly groupId: string },
): Promise<ReceivedResponseOf<M>> {
  const locate = () => findCoordinator(context, request.groupId);
  return callWithRetries<M>(context, locate, { method, request });
}

/** Like `callCoordinator`, and also returns the address of the coordinator that responded. */
export async function exchangeWithCoordinator<M extends CoordinatorMethod>(
  context: RetryingContext,
  method: M,
  request: RequestOf<M> & { readonly groupId: string },
): Promise<{ readonly coordinator: Address; readonly response: ReceivedResponseOf<M> }> {
  let coordinator!: Address;
  const locate = async () => {
    coordinator = await findCoordinator(context, request.groupId);
    return coordinator;
  };
  const response = await callWithRetries<M>(context, locate, { method, request });
  return { coordinator, response };
}

/** Like `callCoordinator`, for the coordinator of a transactional id. */
export function callTransactionCoordinator<M extends CoordinatorMethod>(
  context: RetryingContext,
  method: M,
  request: RequestOf<M> & { readonly transactionalId: string },
): Promise<ReceivedResponseOf<M>> {
  const { transactionalId } = request;
  const locate = async (): Promise<Address> => {
    const { findCoordinator: find } = transactionService;
    const { host, port } = throwIfError(
      await context.brokers.call(find, { transactionalId }, lookupTimes),
    );
    return { host, port };
  };
  return callWithRetries<M>(context, locate, { method, request });
}

async function callWithRetries<M extends CoordinatorMethod>(
  context: RetryingContext,
  locate: () => Promise<Address>,
  { method, request }: { readonly method: M; readonly request: RequestOf<M> },
): Promise<ReceivedResponseOf<M>> {
  const { runtime, brokers, signal, wait } = context;
  const deadlineMs = runtime.clock.monotonicMs() + brokers.requestTimeoutMs;
  const ms = Math.min(coordinatorCallMs, brokers.requestTimeoutMs);
  for (let attempt = 1; ; attempt++) {
    try {
      const address = await locate();
      const pending = brokers.callAtLeader<M>(address, { method, request, ms });
      return throwIfError((await abortable(pending, signal)) as ReceivedResponseOf<M> & Outcome);
    } catch (error) {
      if (!isRetriableError(error) || runtime.clock.monotonicMs() >= deadlineMs) throw error;
      wait?.failed(error);
      runtime.log?.debug({ attempt, err: error }, "Retrying a request to a coordinator");
      context.onRetry?.(error);
      brokers.rotate();
    }
    await pause(runtime, retryDelayMs(runtime.rng, attempt), signal);
  }
}

/** Returns the response, or throws the error that it carries. */
export function throwIfError<Response extends Outcome>(response: Response): Response {
  if (response.errorCode !== 0) throw errorOf(response.errorCode, response.errorMessage);
  return response;
}

export function isRetriableError(
  error: unknown,
): error is SordiniError & { readonly retriable: true } {
  return error instanceof SordiniError && error.retriable;
}
