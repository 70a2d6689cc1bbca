import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { getHeapStatistics } from "node:v8";
import type { LogSink } from "@sordini/base";
import { shutdownMsMax } from "@sordini/broker";
import { adviceFor, FileError } from "@sordini/storage";
import { ConfigError } from "../config/given-settings.ts";
import type { ConfigSources } from "../config/read.ts";
import type { ServerConfig } from "../config/server-config.ts";
import { memoryShareBytes } from "../memory-limit.ts";
import { serverNodeFlags } from "../node-flags.ts";
import { checkRequiredSecurity, requiredSecurityOf } from "../peers/required-security.ts";
import { ServerError } from "../server-error.ts";
import type { ProcessExit, SupervisedBroker } from "./supervisor.ts";

const serverMain = createRequire(import.meta.url).resolve("@sordini/server/main");

/** A broker ends its own shutdown after `shutdownMsMax`, unless its event loop is blocked. */
const killAfterMs = shutdownMsMax + 2_000;

/**
 * Returns a process for each of `configs`. Each reads the same sources as this process, and derives
 * its own settings from them. Throws ConfigError if the file cannot be read again, and ServerError
 * if the settings require less security than the first broker has required before.
 */
export async function brokerProcesses(
  configs: readonly ServerConfig[],
  { sources, log }: { readonly sources: ConfigSources; readonly log: LogSink },
): Promise<SupervisedBroker[]> {
  const { configFile, overrides, environment } = sources;
  refuseStream(configFile);
  await refuseDowngrade(configs[0] as ServerConfig);
  // A later flag takes precedence, so the operator's own flags come last.
  const flags = [...serverNodeFlags, ...heapFlags(configs.length), ...process.execArgv];
  const command = [
    ...flags,
    serverMain,
    `--config=${configFile}`,
    ...overrides.map((override) => `--override=${override}`),
    // A broker that restarts must ignore a changed sordini.broker.count in the file.
    `--brokers=${configs.length}`,
  ];
  return configs.map(({ nodeId, isController }, index) => ({
    nodeId,
    isController,
    async run(stop, onReady) {
      try {
        const child = spawn(process.execPath, [...command, `--broker-index=${index}`], {
          env: environment,
          stdio: ["ignore", "inherit", "inherit", "ipc"],
          // Ctrl-C would otherwise reach all brokers at once, and stop the controller too early.
          detached: true,
        });
        child.on("message", (line: string) => onReady(line));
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
 * A pipe can be read only once, and the brokers do not inherit this process's input. They would
 * read an empty file, and could start from the variables alone, without the security settings.
 */
function refuseStream(configFile: string): void {
  const isDescriptor = /^\/(dev\/stdin|(dev|proc\/self)\/fd\/\d+)$/.test(resolve(configFile));
  if (!isDescriptor && statSync(configFile, { throwIfNoEntry: false })?.isFIFO() !== true) return;
  throw new ConfigError(
    `Cannot run several brokers with --config ${configFile}, because each broker reads the file ` +
      "again when it starts. Use a regular file.",
  );
}

/**
 * Each broker checks its own directory, but a new broker's is empty. It would open its listeners
 * with the weaker settings until the first broker's refusal stops the server.
 */
async function refuseDowngrade(first: ServerConfig): Promise<void> {
  try {
    await checkRequiredSecurity(requiredSecurityOf(first, resolve(first.logDirectory)));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ServerError(`${error.message}${adviceFor(error)}`);
  }
}

/** V8 sizes each heap as if its process had the container's memory to itself. */
function heapFlags(brokerCount: number): string[] {
  const heapBytes = memoryShareBytes(brokerCount) / 2;
  const isGiven = process.env.NODE_OPTIONS?.includes("--max-old-space-size") === true;
  if (isGiven || heapBytes >= getHeapStatistics().heap_size_limit) return [];
  return [`--max-old-space-size=${Math.floor(heapBytes / 2 ** 20)}`];
}

/** Rejects if the process could not be created. */
async function waitForExit(child: ChildProcess, stop: AbortSignal): Promise<ProcessExit> {
  let timeout: NodeJS.Timeout | undefined;
  const onStop = (): void => {
    child.kill("SIGTERM");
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
