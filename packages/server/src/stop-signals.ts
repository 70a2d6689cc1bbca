import { isatty } from "node:tty";

// This module is loaded first and imports no other Sordini code. The kernel drops signals for which
// process 1 of a container has no handler, and the server takes a few hundred milliseconds to load.

/**
 * A second Ctrl-C within this time is ignored, because runners such as npm repeat the first one.
 */
const repeatMsMin = 250;

let stop: AbortSignal | null = null;

/**
 * Installs handlers for SIGTERM, SIGINT and SIGHUP, and returns an AbortSignal that the first of
 * them aborts with its name as the reason. Every call returns the same AbortSignal. SIGUSR1 is
 * ignored, because Node would otherwise open its debugger to every user of the machine.
 */
export function listenForStop(): AbortSignal {
  stop ??= listen();
  return stop;
}

/** Stops this server as SIGTERM does. A parent process that cannot send signals requests this. */
export function requestStop(): void {
  listenForStop();
  process.emit("SIGTERM", "SIGTERM");
}

/** Resolves once `signal` aborts. */
export function whenStopped(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}

function listen(): AbortSignal {
  const controller = new AbortController();
  let firstMs = 0;
  const onSignal = (name: NodeJS.Signals): void => {
    if (!controller.signal.aborted) {
      firstMs = performance.now();
      controller.abort(name);
      return;
    }
    const isRepeated = performance.now() - firstMs >= repeatMsMin;
    // A user who presses Ctrl-C again in a terminal wants to exit now, even if stderr is
    // redirected.
    if (isRepeated && name === "SIGINT" && (isatty(0) || isatty(2))) process.exit(130);
  };
  for (const name of ["SIGTERM", "SIGINT", "SIGHUP"]) process.on(name, onSignal);
  process.on("SIGUSR1", () => undefined);
  return controller.signal;
}
