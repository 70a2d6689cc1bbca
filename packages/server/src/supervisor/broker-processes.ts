import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { getHeapStatistics } from "node:v8";
import type { LogSink } from "@sordini/base";
import { shutdownMsMax } from "@sordini/broker";
import type { ReadinessReport } from "@sordini/http/other-brokers";
import { checkRequiredSecurity, requiredSecurityOf } from "@sordini/listeners/required-security";
import { memoryPortionBytes } from "@sordini/node-ports/memory-limit";
import { supports } from "@sordini/platform";
import type { ServerConfig } from "@sordini/server-config";
import type { RawSettings } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { adviceFor, FileError } from "@sordini/storage";
import { serverNodeFlags } from "../node-flags.ts";
import type { ProcessExit, SupervisedBroker } from "./supervisor.ts";

const serverMain = createRequire(import.meta.url).resolve("@sordini/server/main");

/**
 * The delay between SIGTERM and SIGKILL. A broker exits by itself after `shutdownMsMax`, unless its
 * event loop is blocked.
 */
const killAfterMs = shutdownMsMax + 2_000;

/**
 * Returns a SupervisedBroker for each of `configs`. Each broker's process receives the settings
 * that this process has read, so a broker that restarts never uses an edited file that the
 * supervisor has not checked. Throws ServerError if the settings require less security than any of
 * the brokers has required before.
 */
export async function brokerProcesses(
  configs: readonly ServerConfig[],
  { settings, log }: { readonly settings: RawSettings; readonly log: LogSink },
): Promise<SupervisedBroker[]> {
  for (const config of configs) await refuseDowngrade(config);
  // A later flag takes precedence, so the operator's own flags come last.
  const flags = [...serverNodeFlags, ...heapFlags(configs.length), ...process.execArgv];
  let forward: ((report: ReadinessReport) => void) | undefined;
  return configs.map(({ nodeId, isController }, index) => ({
    nodeId,
    isController,
    async run(stop, onReady) {
      try {
        const child = spawn(process.execPath, [...flags, serverMain, `--broker-index=${index}`], {
          env: settings.environment,
          stdio: ["ignore", "inherit", "inherit", "ipc"],
          // Ctrl-C would otherwise reach all brokers at once, and stop the controller too early.
          // On Windows, a detached process could not write to the console.
          detached: supports.signals,
        });
        // Sending fails only if the process is gone, which `waitForExit` reports.
        if (child.connected) child.send(settings.properties, () => undefined);
        if (index === 0) forward = forwardingTo(child);
        else child.once("exit", () => forward?.({ nodeId, reason: "Its process has exited" }));
        child.on("message", (message: string | ReadinessReport) => {
          if (typeof message === "string") onReady(message);
          else forward?.(message);
        });
        log.info("Started the process of a broker", { broker: nodeId, pid: child.pid });
        return await waitForExit(child, stop);
      } catch (error) {
        return {
          kind: "failed",
          reason: `its process could not run (${(error as Error).message})`,
        };
      }
    },
  }));
}

/**
 * Returns a function that sends reports to the first broker. If that is frozen, only one report of
 * each broker waits here. Dropping a report is safe, because silence counts as not ready.
 */
function forwardingTo(first: ChildProcess): (report: ReadinessReport) => void {
  const unsent = new Set<number>();
  return (report) => {
    if (!first.connected || unsent.has(report.nodeId)) return;
    unsent.add(report.nodeId);
    first.send(report, () => unsent.delete(report.nodeId));
  };
}

/**
 * Throws ServerError if the settings require less security than the broker's directory records.
 * Each broker also checks this itself, but a new broker has an empty directory. It would serve with
 * the weaker settings until another broker refuses to start and so stops the server.
 */
async function refuseDowngrade(config: ServerConfig): Promise<void> {
  try {
    await checkRequiredSecurity(requiredSecurityOf(config, resolve(config.logDirectory)));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ServerError(`${error.message}${adviceFor(error)}`);
  }
}

/**
 * Returns the flag that limits a broker's heap to half of its memory portion, if one is needed. By
 * default, V8 sizes each heap as if its process had the container's memory to itself.
 */
function heapFlags(brokerCount: number): string[] {
  const heapBytes = memoryPortionBytes(brokerCount) / 2;
  const isGiven = process.env.NODE_OPTIONS?.includes("--max-old-space-size") === true;
  if (isGiven || heapBytes >= getHeapStatistics().heap_size_limit) return [];
  return [`--max-old-space-size=${Math.floor(heapBytes / 2 ** 20)}`];
}

/**
 * Waits for the process to exit, and terminates it when `stop` aborts. Rejects if the process could
 * not be spawned.
 */
async function waitForExit(child: ChildProcess, stop: AbortSignal): Promise<ProcessExit> {
  let timeout: NodeJS.Timeout | undefined;
  const onStop = (): void => {
    if (supports.signals) child.kill("SIGTERM");
    else child.send("stop", () => undefined); // This fails only if the process is gone.
    timeout = setTimeout(() => child.kill("SIGKILL"), killAfterMs);
  };
  stop.addEventListener("abort", onStop, { once: true });
  try {
    const [code, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
    // SIGTERM kills a broker only before it has installed its handler, when no log is open yet.
    if (code === 0 || signal === "SIGTERM") return { kind: "clean" };
    if (signal !== null) return { kind: "killed", reason: `its process was killed by ${signal}` };
    return { kind: "failed", reason: `its process exited with code ${code}` };
  } finally {
    stop.removeEventListener("abort", onStop);
    clearTimeout(timeout);
  }
}
