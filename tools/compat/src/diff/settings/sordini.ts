import { readFileSync } from "node:fs";
import { checkConfig, type ConfigResourceType } from "@sordini/configs";
import { startServer } from "@sordini/server";
import { ConfigError, loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { readConfig } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { fileDifferences, valueDifferences } from "./differences.ts";
import type { SettingsFile } from "./files.ts";
import { readVerdicts } from "./kafka.ts";
import { environment, type StartNode, Workspace } from "./workspace.ts";

/** Starts Sordini on each file. Returns a line for each unexpected verdict. */
export async function compareFiles(files: readonly SettingsFile[]): Promise<string[]> {
  using workspace = await Workspace.create();
  const kafka = readVerdicts("files");
  const differences: string[] = [];
  for (const file of files) {
    const { verdict, reason } = await workspace.run(file, startSordini);
    if (verdict === (fileDifferences.get(file.name) ?? kafka.get(file.name))) continue;
    differences.push(`${file.name}: Kafka ${kafka.get(file.name)}; Sordini ${verdict}. ${reason}`);
  }
  return differences;
}

/** Validates each file on which a node should start, without starting one. Throws ConfigError. */
export async function validateFiles(files: readonly SettingsFile[]): Promise<void> {
  using workspace = await Workspace.create();
  const kafka = readVerdicts("files");
  for (const { name, lines } of files) {
    if ((fileDifferences.get(name) ?? kafka.get(name)) === "does not start") continue;
    const { configFile } = await workspace.write(lines);
    readConfig({ configFile, environment, overrides: [] });
  }
}

/** Returns a line for each value that only Kafka accepts, and for each stale exception. */
export async function compareValues(): Promise<string[]> {
  using workspace = await Workspace.create();
  const base = readFileSync((await workspace.write([])).configFile, "utf8");
  const refusals: string[] = [];
  for (const [name, values] of readVerdicts("values")) {
    const [scope, key = ""] = name.split(" ");
    for (const value of values) {
      const refusal =
        scope === "file"
          ? checkFile(`${base}\n${key}=${value}`)
          : checkConfig(scope as ConfigResourceType, { key, value })?.message;
      if (refusal !== undefined) refusals.push(`${name}=${value} | ${refusal}`);
    }
  }
  const stale = valueDifferences.filter((pattern) => !refusals.some((line) => pattern.test(line)));
  return [
    ...refusals.filter((line) => !valueDifferences.some((pattern) => pattern.test(line))),
    ...stale.map((pattern) => `No refusal matches ${pattern}`),
  ];
}

/** Each of Kafka's keys must have been classified, so an unknown key counts as a refusal. */
function checkFile(text: string): string | undefined {
  try {
    const machine = { hostName: "localhost", isOwnHost: () => true };
    const { notices } = loadConfig(parseProperties(text, "server.properties"), machine);
    return notices.find(({ message }) => message.includes("unknown setting"))?.message;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.message;
  }
}

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore, setLevel: ignore };

const startSordini: StartNode = async (configFile) => {
  try {
    const { config } = readConfig({
      configFile,
      environment,
      overrides: ["sordini.audit.log=off"],
    });
    const server = await startServer(config, { log, stop: new AbortController().signal });
    await server?.ready;
    return { [Symbol.asyncDispose]: () => server?.stop() ?? Promise.resolve() };
  } catch (error) {
    if (error instanceof ConfigError || error instanceof ServerError) return error.message;
    throw error;
  }
};
