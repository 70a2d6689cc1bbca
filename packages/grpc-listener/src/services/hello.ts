import type { Timers } from "@sordini/base";
import type { Method, ServerStream } from "@sordini/rpc";
import { helloMsMax } from "../limits.ts";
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
  const timer = timers.after(helloMsMax, () => {
    refuse(stream, `The peer did not identify itself within ${helloMsMax} ms`);
  });
  return () => timer.cancel();
}
