import type { Timers } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker";
import type { Method, ServerStream } from "../rpc/index.ts";
import { refuse } from "../translate/refuse.ts";

export type HelloTimers = Pick<Timers, "after">;

/**
 * Ends the stream unless the peer identifies itself in time, because an open stream occupies one of
 * the connections that are reserved for nodes. Returns a function that cancels the timeout; call it
 * when the hello arrives or the stream ends.
 */
export function awaitHello(
  stream: Pick<ServerStream<Method>, "emit">,
  timers: HelloTimers,
): () => void {
  const timer = timers.after(internalTimeoutMs, () => {
    refuse(stream, `The peer did not identify itself within ${internalTimeoutMs} ms`);
  });
  return () => timer.cancel();
}
