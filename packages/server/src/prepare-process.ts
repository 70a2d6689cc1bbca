import { setImmediate } from "node:timers/promises";
import { preloadBuiltins, restartWithServerFlags } from "./node-flags.ts";
import { listenForStop } from "./stop-signals.ts";

let prepared: Promise<void> | null = null;

/**
 * Installs the stop signal handlers, re-executes this process if it lacks the server's Node flags,
 * and preloads Node's built-in modules. Call it before loading other code, which would otherwise be
 * loaded twice. Further calls do nothing.
 */
export function prepareServerProcess(): Promise<void> {
  prepared ??= prepare();
  return prepared;
}

async function prepare(): Promise<void> {
  const stop = listenForStop();
  // Restarting the process would discard a pending stop signal, so let it arrive first.
  await setImmediate();
  if (!stop.aborted) restartWithServerFlags();
  preloadBuiltins();
}
