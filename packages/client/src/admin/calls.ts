import type { Method, ReceivedResponseOf, RequestOf } from "@sordini/rpc";

/** Sends admin requests that any broker can serve. */
export interface AdminCalls {
  /** Sends a request that changes nothing, so it may be repeated on another broker. */
  read<M extends Method>(method: M, request: RequestOf<M>): Promise<ReceivedResponseOf<M>>;
  /** Sends a change, with the client's request timeout as its `timeoutMs`. */
  change<M extends Method>(method: M, request: RequestOf<M>): Promise<ReceivedResponseOf<M>>;
}
