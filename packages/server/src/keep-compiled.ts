import { keepUsed } from "./compile-cache.ts";

const flushMs = 1_000;

/**
 * Writes what was loaded to the compile cache, once the process is idle: one that is killed later
 * never writes it at its end.
 */
export function keepCompiled(): void {
  setTimeout(keepUsed, flushMs).unref();
  process.off("exit", keepUsed).once("exit", keepUsed); // if it is stopped before
}
