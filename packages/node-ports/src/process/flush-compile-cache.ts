import { cacheExecutedCode } from "./compile-cache.ts";

const flushMs = 1_000;

/**
 * Flushes the compile cache shortly after startup, because a process that is killed never flushes
 * it on exit.
 */
export function scheduleCompileCacheFlush(): void {
  setTimeout(cacheExecutedCode, flushMs).unref();
  // The process may exit before the timer fires.
  process.off("exit", cacheExecutedCode).once("exit", cacheExecutedCode);
}
