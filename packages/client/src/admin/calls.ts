import type { CallName, CallRequest, CallResponse } from "@sordini/model/calls";
import type { Method, ReceivedResponseOf, RequestOf } from "@sordini/rpc";

/** Sends admin requests that any broker can serve. */
export interface AdminCalls {
  /** Runs a method of Sordini's own that changes nothing. */
  query<Name extends CallName>(name: Name, request: CallRequest<Name>): Promise<CallResponse<Name>>;
  /** Runs a method of Sordini's own that is not repeated after a timeout. */
  command<Name extends CallName>(
    name: Name,
    request: CallRequest<Name>,
  ): Promise<CallResponse<Name>>;
  /** Sends a request that changes nothing, so it may be repeated on another broker. */
  read<M extends Method>(method: M, request: RequestOf<M>): Promise<ReceivedResponseOf<M>>;
  /** Sends a change, with the client's request timeout as its `timeoutMs`. */
  change<M extends Method>(method: M, request: RequestOf<M>): Promise<ReceivedResponseOf<M>>;
}
