import type { CallName, CallRequest, CallResponse } from "@sordini/model/calls";
import type { RequestContext } from "./requests.ts";

/** Sends admin requests that any broker can serve. */
export interface AdminCalls {
  /** Runs a method of Sordini's own that changes nothing. */
  query<Name extends CallName>(name: Name, request: CallRequest<Name>): Promise<CallResponse<Name>>;
  /** Runs a method of Sordini's own that is not repeated after a timeout. */
  command<Name extends CallName>(
    name: Name,
    request: CallRequest<Name>,
  ): Promise<CallResponse<Name>>;
  /** Runs requests of Kafka's protocol, and reports them to the logger if they are slow. */
  run<T>(send: (context: RequestContext) => Promise<T>): Promise<T>;
}
