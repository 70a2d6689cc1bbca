import { preloadBuiltins, restartWithServerFlags } from "./node-flags.ts";
import { listenForStop } from "./stop-signals.ts";

let isPrepared = false;

/**
 * Re-executes this process if it lacks the server's Node flags, installs the stop signal handlers,
 * and preloads Node's built-in modules. Call it before loading other code, which would otherwise be
 * loaded twice. Further calls do nothing.
 */
export function prepareServerProcess(): void {
  if (isPrepared) return;
  isPrepared = true;
  // The restart would discard a signal that a handler has caught. Without a handler, the signal
  // ends the process, which has opened no file yet.
  restartWithServerFlags();
  listenForStop();
  preloadBuiltins();
}
