import { join, resolve } from "node:path";
import { counted } from "@sordini/base";
import { NodeFiles } from "@sordini/node-ports/files";
import { adviceFor, FileError, parseLogDirectoryName } from "@sordini/storage";
import { brokerOfDirectory } from "./additional-brokers.ts";
import type { ServerConfig } from "./server-config.ts";
import { ServerError } from "./server-error.ts";

/**
 * Throws ServerError if `log.dirs` holds replicas of an additional broker that is not among
 * `running`. They may be the only copies of their records, so a forgotten or lowered `--brokers`
 * must not take them offline unnoticed. A drained broker has no replicas, so its directory passes
 * this check.
 */
export async function refuseAbandonedBrokers(
  { listedDirectories }: ServerConfig,
  running: readonly ServerConfig[],
): Promise<void> {
  const used = new Set(running.map(({ logDirectory }) => resolve(logDirectory)));
  for (const listed of listedDirectories.map((each) => resolve(each))) {
    const replicas = used.has(listed) ? null : await replicasIn(listed);
    if (replicas !== null) {
      throw new ServerError(
        `${listed} holds ${replicas}, but no broker would use it. Start the server with ` +
          `--brokers ${listedDirectories.length}, which gives each directory of log.dirs a broker.`,
      );
    }
    for (const name of await subdirectoriesOf(listed)) {
      const brokerId = brokerOfDirectory(name);
      const directory = join(listed, name);
      if (brokerId !== null && !used.has(directory)) {
        await refuseUnused(directory, brokerId, running);
      }
    }
  }
}

async function refuseUnused(
  directory: string,
  brokerId: number,
  running: readonly ServerConfig[],
): Promise<void> {
  const replicas = await replicasIn(directory);
  if (replicas === null) return;
  const moved = running.find(({ nodeId }) => nodeId === brokerId);
  if (moved !== undefined) {
    throw new ServerError(
      `${directory} holds ${replicas} of broker ${brokerId}, but log.dirs now gives that broker ` +
        `${moved.logDirectory}. Move the contents there, or list only one directory.`,
    );
  }
  throw new ServerError(
    `${directory} holds ${replicas} of broker ${brokerId}, which this ` +
      `server would not run with --brokers ${running.length}. Start the server with its ` +
      `previous settings, and run \`sordini broker drain ${brokerId}\` before you lower the ` +
      "number. If that broker has been decommissioned, move the directory away.",
  );
}

/** Returns a text such as "3 replicas", or null if there are none. */
async function replicasIn(directory: string): Promise<string | null> {
  const logs = (await subdirectoriesOf(directory)).filter((each) => parseLogDirectoryName(each));
  return logs.length === 0 ? null : counted(logs.length, "replica");
}

async function subdirectoriesOf(directory: string): Promise<string[]> {
  try {
    const entries = await new NodeFiles().list(directory);
    return entries.filter(({ isDirectory }) => isDirectory).map(({ name }) => name);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ServerError(`${error.message}${adviceFor(error)}`);
  }
}
