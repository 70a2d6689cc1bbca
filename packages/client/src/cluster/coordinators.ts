import { groupService, type Method, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";
import { errorOf, SordiniError } from "../errors.ts";
import { attemptTimeoutMsMax, coordinatorCallMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { abortable, pause, retryDelayMs } from "../waiting.ts";
import type { Brokers } from "./brokers.ts";
import type { LeadersContext } from "./leader-questions.ts";

export type CoordinatorContext = Pick<LeadersContext, "runtime" | "brokers" | "signal" | "wait">;

/** How an answer says whether all went well. */
interface Outcome {
  readonly errorCode: number;
  readonly errorMessage: string;
}

type CoordinatorMethod = Method & { readonly responseDeserialize: (bytes: Buffer) => Outcome };

/**
 * Where a group is coordinated, as the first broker believes that answers. Rejects with a retriable
 * error when none does, or the group has no coordinator at the moment. Joins a question that is
 * under way: hundreds of members of one client would keep a slow broker from answering any.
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
  const times = { timeoutMs: attemptTimeoutMsMax, attemptMs: attemptTimeoutMsMax };
  const asked = brokers.call(groupService.findCoordinator, { groupId }, times);
  const { host, port } = unlessRefused(await asked);
  return { host, port };
}

/**
 * Asks a group's coordinator, and follows it when it moves. Rejects with the error that the answer
 * carries where asking again cannot help, and with the last one after requestTimeoutMs.
 */
export async function askCoordinator<M extends CoordinatorMethod>(
  context: CoordinatorContext,
  method: M,
  request: RequestOf<M> & { readonly groupId: string },
): Promise<ReceivedResponseOf<M>> {
  const { runtime, brokers, signal, wait } = context;
  const deadlineMs = runtime.clock.monotonicMs() + brokers.requestTimeoutMs;
  const ms = Math.min(coordinatorCallMs, brokers.requestTimeoutMs);
  for (let attempt = 1; ; attempt++) {
    try {
      const address = await findCoordinator(context, request.groupId);
      const asked = brokers.callAtLeader<M>(address, { method, request, ms });
      return unlessRefused((await abortable(asked, signal)) as ReceivedResponseOf<M> & Outcome);
    } catch (error) {
      if (!mayPass(error) || runtime.clock.monotonicMs() >= deadlineMs) throw error;
      wait?.failed(error);
      brokers.moveOn();
    }
    await pause(runtime, retryDelayMs(runtime.rng, attempt), signal);
  }
}

/** The answer; throws the error that it carries. */
export function unlessRefused<Answer extends Outcome>(answer: Answer): Answer {
  if (answer.errorCode !== 0) throw errorOf(answer.errorCode, answer.errorMessage);
  return answer;
}

/** Whether what was thrown is worth another attempt. */
export function mayPass(error: unknown): error is SordiniError & { readonly retriable: true } {
  return error instanceof SordiniError && error.retriable;
}
