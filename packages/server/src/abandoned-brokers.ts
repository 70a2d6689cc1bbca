import { join, resolve } from "node:path";
import { counted } from "@sordini/base";
import { adviceFor, FileError, parseLogDirectoryName } from "@sordini/storage";
import { brokerOfDirectory } from "./config/additional-brokers.ts";
import type { ServerConfig } from "./config/server-config.ts";
import { NodeFiles } from "./files-node.ts";
import { ServerError } from "./server-error.ts";

/**
 * Throws ServerError if `log.dirs` holds replicas of an additional broker that is not among
 * `running`. They may be the only copies of their records, so a forgotten or lowered `--brokers`
 * must not take them offline unnoticed. A drained broker has no replicas, so its directory passes
 * this check.
 */
export async function refuseAbandonedBrokers(
  { logDirectory }: ServerConfig,
  running: readonly ServerConfig[],
): Promise<void> {
  for (const name of await subdirectoriesOf(resolve(logDirectory))) {
    const brokerId = brokerOfDirectory(name);
    if (brokerId === null || running.some(({ nodeId }) => nodeId === brokerId)) continue;
    const directory = join(resolve(logDirectory), name);
    const logs = (await subdirectoriesOf(directory)).filter((each) => parseLogDirectoryName(each));
    if (logs.length === 0) continue;
    throw new ServerError(
      `${directory} holds ${counted(logs.length, "replica")} of broker ${brokerId}, which this ` +
        `server would not run with --brokers ${running.length}. Start the server with its ` +
        `previous settings, and run \`sordini broker drain ${brokerId}\` before you lower the ` +
        "number. If that broker has been decommissioned, move the directory away.",
    );
  }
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
