import { closeSync, openSync, rmSync, writeSync } from "node:fs";
import { uptime } from "node:os";
import type { LogSink } from "@sordini/base";
import { containerMemoryDirectory, startTimeOf } from "@sordini/platform";

const intervalMs = 1_000;
/** After this time without a write, the event loop may be blocked. */
const validSeconds = 3;

export interface HeartbeatOptions {
  readonly isHealthy: () => boolean;
  /** The number of broker processes in this server, all of which must be healthy. */
  readonly processCount: number;
  readonly log: Pick<LogSink, "info">;
}

/**
 * Reports this process's health in a file until `stop` is called, so that deploy/image/health need
 * not start Node. The first line holds the process id, its start time, `processCount`, and the
 * system's uptime in seconds until which the process counts as healthy.
 * A failure to write is only logged, because the check then calls the server instead.
 */
export function startHeartbeatFile({ isHealthy, processCount, log }: HeartbeatOptions): {
  stop(): void;
} {
  const identity = [process.pid, startTimeOf(process.pid)];
  const path = `${containerMemoryDirectory}/sordini-heartbeat-${identity.join("-")}`;
  let descriptor: number | null = null;
  const timer = setInterval(write, intervalMs).unref();
  write();
  return { stop };

  function write(): void {
    try {
      const validUntil = isHealthy() ? Math.floor(uptime()) + validSeconds : 0;
      // Other users may write to the directory, so an existing file or link must not be opened.
      descriptor ??= openSync(path, "wx");
      writeSync(descriptor, `${identity.join(" ")} ${processCount} ${validUntil}\n`, 0);
    } catch (error) {
      clearInterval(timer);
      const reason = (error as Error).message;
      log.info("Cannot write the heartbeat file, so health checks use more CPU", { reason });
    }
  }

  function stop(): void {
    clearInterval(timer);
    if (descriptor === null) return;
    closeSync(descriptor);
    descriptor = null;
    rmSync(path, { force: true });
  }
}
