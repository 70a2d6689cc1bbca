import { basename, resolve } from "node:path";
import { parseArgs } from "node:util";
import { listProcesses, readProcessFile, readProcessLink } from "@sordini/platform";
import { overridesOf } from "@sordini/server-config/overrides";
import type { ConfigSources } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";

// A start script can give a server variables and arguments that a container's health check does
// not inherit. This module reads them from /proc, which needs no writable directory.

/** A running server, with the sources of its settings. */
export interface ServerProcess {
  readonly sources: ConfigSources;
  /** The directory against which the server resolves relative paths. */
  readonly workingDirectory: string;
}

/**
 * Finds the server that this user runs in this container, or on this Linux machine outside of
 * containers. Throws ServerError unless there is exactly one.
 */
export function findServerProcess(): ServerProcess {
  const advice = "Pass --config to check a particular server.";
  const pids = listProcesses();
  if (pids.length === 0) {
    throw new ServerError(`A running server can only be found on Linux. ${advice}`);
  }
  const [server, ...others] = pids.flatMap((pid) => readServerProcess(pid) ?? []);
  if (server === undefined) throw new ServerError(`No server is running as this user. ${advice}`);
  if (others.length === 0) return server;
  throw new ServerError(`${others.length + 1} servers are running. ${advice}`);
}

/**
 * Returns the overrides, such as that of `--brokers`, that decide which brokers the server with
 * this file runs. Returns none unless exactly one such server is found, which requires Linux.
 */
export function brokerOverridesOf(configFile: string): readonly string[] {
  const [server, ...others] = listProcesses()
    .flatMap((pid) => readServerProcess(pid) ?? [])
    .filter(
      (each) => resolve(each.workingDirectory, each.sources.configFile) === resolve(configFile),
    );
  if (server === undefined || others.length > 0) return [];
  return server.sources.overrides.filter((each) => each.startsWith("sordini.broker."));
}

/** Returns the settings on Node's command line, or null if that does not run a server. */
export function parseServerCommand(
  commandLine: readonly string[],
): Omit<ConfigSources, "environment"> | null {
  const { values, positionals } = parseArgs({
    args: commandLine.slice(1),
    options: {
      config: { type: "string" },
      override: { type: "string", multiple: true },
      brokers: { type: "string" },
    },
    strict: false,
  });
  const override = values.override?.map(String);
  const overrides = overridesOf({ override, brokers: values.brokers?.toString() });
  const [script = "", command, tool, file] = positionals;
  const isCli = basename(script, ".js") === "sordini";
  if (isCli && command === "kafka" && tool === "server-start" && file !== undefined) {
    return { configFile: file, overrides };
  }
  const isServer = isCli ? command === "server" : basename(script) === "server.js";
  if (!isServer || typeof values.config !== "string") return null;
  return { configFile: values.config, overrides };
}

function readServerProcess(pid: number): ServerProcess | null {
  const readList = (name: string) => readProcessFile(pid, name)?.split("\0") ?? [];
  const isShared = (link: string) => readProcessLink(pid, link) === readProcessLink("self", link);
  // An init process has the server's arguments too, and containers may share their process ids.
  if (!isShared("exe") || !isShared("ns/mnt")) return null;
  const command = parseServerCommand(readList("cmdline"));
  if (command === null) return null;
  const variables = readList("environ").map((entry) => entry.split(/=(.*)/s, 2));
  const environment = Object.fromEntries(variables) as Record<string, string>;
  const workingDirectory = readProcessLink(pid, "cwd");
  if (workingDirectory === null) return null; // The process has just exited.
  return { sources: { ...command, environment }, workingDirectory };
}
