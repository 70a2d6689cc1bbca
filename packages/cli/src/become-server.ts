import { setImmediate } from "node:timers/promises";
import type { runServer } from "@sordini/server";
import { Exit } from "./errors.ts";

/**
 * Runs a server in this process, which first re-executes itself if it lacks the server's Node
 * flags. Throws `Exit` when the server has stopped.
 */
export async function becomeServer(...args: Parameters<typeof runServer>): Promise<never> {
  const { preloadBuiltins, restartWithServerFlags } = await import("@sordini/server/node-flags");
  // Restarting the process would discard a pending stop signal, so let it arrive first.
  const { listenForStop } = await import("@sordini/server/stop-signals");
  const stop = listenForStop();
  await setImmediate();
  if (!stop.aborted) restartWithServerFlags();
  preloadBuiltins();
  const server = await import("@sordini/server");
  throw new Exit(await server.runServer(...args));
}
