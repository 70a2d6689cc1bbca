import { existsSync, readdirSync } from "node:fs";
import { parseList } from "@sordini/configs";
import { hasNodeData } from "./container.ts";
import { ConfigError, type GivenSettings, showSetting } from "./given-settings.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

const formerDefault = "/tmp/sordini-logs";

/** The syntax of a shell or of YAML, which a properties file takes for a part of the path. */
const mistakes = [
  { pattern: /^~/, problem: "begins with ~, which is not expanded. Write the full path" },
  { pattern: /^[$%]/, problem: "begins with a variable that is not expanded. Write the full path" },
  { pattern: /^["'`‘’“”]/, problem: "begins with a quote, which is part of the name. Remove it" },
];
/** Matches a path up to the end of the name in which a comment begins. */
const commentPattern = /^.*?\s(#|;|\/\/)[^/\\]*/s;

/**
 * Returns the directories of `log.dirs`. A node that is only a controller needs just one for its
 * metadata. Without either, `checkDataDirectories` stops a server, but a health check goes on,
 * because the server may have got the setting from its command line.
 */
export function listedDirectoriesOf(given: GivenSettings): readonly [string, ...string[]] {
  if (given.optional("log.dirs") !== null) return given.typed("log.dirs") as [string, ...string[]];
  return [given.optional("metadata.log.dir") ?? formerDefault];
}

/**
 * Throws ConfigError unless the node has been told where to keep its data. A path that was probably
 * meant differently is refused too, except where an earlier start has already stored data in it.
 */
export function checkDataDirectories(config: ServerConfig, properties: readonly Property[]): void {
  const { settings, isBroker, isController, logDirectory, metadataDirectory } = config;
  const isListed = settings.has("log.dirs") || settings.has("log.dir");
  if (!isListed && (isBroker || metadataDirectory === null)) throw missingDirectory();
  // A single broker uses only the listed directory that has its data.
  const isSettled = config.number("sordini.broker.count") === 1 && hasNodeData(logDirectory);
  const logDirectories = isListed && !isSettled ? config.listedDirectories : [];
  const metadataDirectories = isController && metadataDirectory !== null ? [metadataDirectory] : [];
  for (const path of logDirectories) checkPath(path, { keys: ["log.dirs", "log.dir"], properties });
  for (const path of metadataDirectories)
    checkPath(path, { keys: ["metadata.log.dir"], properties });
}

function missingDirectory(): ConfigError {
  const advice = hasNodeData(formerDefault)
    ? `The former default, ${formerDefault}, holds a node's data. If it is this node's, move it ` +
      "to a directory that the system never cleans, and set log.dirs to that directory."
    : "Set it to a directory that the system never cleans, such as /var/lib/sordini. The former " +
      `default, ${formerDefault}, could be emptied at any reboot.`;
  return new ConfigError(`log.dirs is not set. ${advice}`);
}

function checkPath(
  path: string,
  { keys, properties }: { readonly keys: string[]; readonly properties: readonly Property[] },
): void {
  const problem = problemOf(path);
  if (problem === null || hasEntries(path)) return;
  const property = properties.findLast(
    ({ key, value }) => keys.includes(key) && [value.trim(), ...parseList(value)].includes(path),
  );
  const setting = property === undefined ? `${keys[0]}=${path}` : showSetting(property);
  throw new ConfigError(`${setting} has a path that ${problem}.`);
}

function problemOf(path: string): string | null {
  const mistake = mistakes.find(({ pattern }) => pattern.test(path));
  if (mistake !== undefined) return mistake.problem;
  // A name such as "Disk #2" is no comment if it exists.
  const commented = commentPattern.exec(path)?.[0];
  if (commented === undefined || existsSync(commented)) return null;
  return (
    "ends with a comment, which is part of the name. Move the comment to a line of its own or, " +
    "if the name is right, create the directory"
  );
}

function hasEntries(directory: string): boolean {
  try {
    return readdirSync(directory).length > 0;
  } catch (error) {
    // Opening the directory reports any other error, with advice.
    return !["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "");
  }
}
