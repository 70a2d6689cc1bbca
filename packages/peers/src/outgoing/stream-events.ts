import type { ServiceError } from "@grpc/grpc-js";
import {
  type ClientStream,
  type Method,
  type ReceivedResponseOf,
  toCallError,
} from "../rpc/index.ts";
import type { InputGuard, Source } from "../input-guard.ts";

export interface StreamEvents<M extends Method> {
  /** Handles malformed responses, and logs them under the name `from`. */
  readonly inputGuard: InputGuard;
  readonly from: Source;
  onMessage(message: ReceivedResponseOf<M>): void;
  /** Called once when the stream ends, unless it was cancelled locally. No event follows it. */
  onClosed(reason: string, error: ServiceError | null): void;
}

/** Delivers the events of a client stream. Returns a function that cancels the stream. */
export function watchStream<M extends Method>(
  stream: ClientStream<M>,
  events: StreamEvents<M>,
): () => void {
  let open = true;
  const closed = (reason: string, error: ServiceError | null): void => {
    if (!open) return;
    open = false;
    events.onClosed(reason, error);
  };
  stream.on("data", (message: ReceivedResponseOf<M>) => {
    if (!open) return;
    const problem = events.inputGuard.handleMessage(events.from, () => events.onMessage(message));
    if (problem === null) return;
    stream.cancel();
    closed(`the peer sent a malformed message: ${problem}`, null);
  });
  stream.on("error", (error: ServiceError) => closed(toCallError(error).message, error));
  stream.on("end", () => closed("the peer ended the stream", null));
  return () => {
    open = false;
    stream.cancel();
  };
}
