import { setFlagsFromString } from "node:v8";

/** Node 22 does not have the regression below, and refuses to start with the flag against it. */
const needsTuning = Number.parseInt(process.versions.node) >= 24;

const collectorFlags = [
  "--external-memory-accounted-in-global-limit",
  "--initial-old-space-size=128",
];

/**
 * How Node should be started for a server. Node 24 answers every 64 MB of new Buffers with a full
 * collection of the heap (nodejs/node 61967, 63863), ten a second under load. Counted with the rest
 * of the heap, and with a first limit that leaves them room, they cost 40 % less CPU a byte, for
 * some 80 MB of memory under load and none when idle (docs/non-obvious.md). The young generation
 * is held to the size that it has in Node 22: one burst would grow it by 100 MB, which then stay.
 */
export const serverNodeFlags: readonly string[] = needsTuning
  ? [...collectorFlags, "--max-semi-space-size=16"]
  : [];

/** For a process that was started without the flags: sets the one that still works then. */
export function tuneProcess(): void {
  if (needsTuning) setFlagsFromString("--external-memory-accounted-in-global-limit");
}

/** Those of Node's own modules that every server needs, and that take long to compile. */
const builtins = [
  "assert",
  "cluster",
  "crypto",
  "dns/promises",
  "fs/promises",
  "http2",
  "os",
  "perf_hooks",
  "timers/promises",
  "worker_threads",
  "zlib",
];

/**
 * Loads Node's own modules before anybody imports them. Node carries them compiled, but V8 takes
 * that code only under its default flags, and compiling them anew is a tenth of a server's start.
 * So our flags are taken back for that moment; the heap has been sized by then.
 */
export function preloadBuiltins(): void {
  if (!needsTuning || !serverNodeFlags.every((flag) => process.execArgv.includes(flag))) return;
  setFlagsFromString("--no-external-memory-accounted-in-global-limit --initial-old-space-size=0");
  for (const name of builtins) process.getBuiltinModule(name);
  setFlagsFromString(collectorFlags.join(" "));
}

/**
 * Replaces this process by itself with the flags, where it was started without them: same process
 * id, same arguments. Where the system has no such call it goes on as it is.
 */
export function restartWithServerFlags(): void {
  const missing = serverNodeFlags.filter((flag) => !process.execArgv.includes(flag));
  if (missing.length === 0 || process.execve === undefined) return;
  const args = [...missing, ...process.execArgv, ...process.argv.slice(1)];
  process.removeAllListeners("warning"); // the call is stable enough to replace a process
  process.execve(process.execPath, [process.execPath, ...args], process.env);
}
