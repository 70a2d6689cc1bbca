import type { CallName, CallRequest, CallResponse } from "@sordini/model/calls";
import { retryCall } from "../retries/backoff.ts";
import type { Brokers } from "../cluster/brokers.ts";
import { callAt } from "../cluster/calls.ts";
import { wasNotSent } from "../connection/request.ts";
import type { Address } from "../runtime/address.ts";
import { isTransient, type Outcome, settled } from "./items.ts";

// A survey reads from each broker, and reports the failure of one as a part of its result. It is
// most needed while a broker is down, so it waits only for `Brokers.surveyTimeoutMs`.

/** Retries a read from one broker for the time of a survey, unless the broker is unreachable. */
export function surveyBroker<Result>(
  brokers: Brokers,
  send: (timeoutMs: number) => Promise<Result>,
): Promise<Result> {
  const timeoutMs = brokers.surveyTimeoutMs;
  const isRetried = (error: unknown) => isTransient(error) && !wasNotSent(error);
  return retryCall(brokers, { timeoutMs, isRetried }, () => send(timeoutMs));
}

interface SurveyCall<Name extends CallName> {
  readonly name: Name;
  readonly request: NoInfer<CallRequest<Name>>;
  /** How long the broker itself may wait before it responds. Default: 0. */
  readonly workMs?: number;
}

/** Like `surveyBroker`, for a method that only Sordini has. */
export function surveyCall<Name extends CallName>(
  brokers: Brokers,
  address: Address,
  { workMs = 0, ...call }: SurveyCall<Name>,
): Promise<Outcome<CallResponse<Name>>> {
  const send = (timeoutMs: number) =>
    callAt<Name>(brokers, address, { ...call, timeoutMs: timeoutMs + workMs, isReadOnly: true });
  return settled(call.name, surveyBroker(brokers, send));
}
