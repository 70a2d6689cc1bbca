import { resolve } from "node:path";
import { NodeFiles } from "@sordini/node-ports/files";
import type { FileLock } from "@sordini/storage";
import type { ServerConfig } from "./server-config.ts";
import { ServerError } from "./server-error.ts";

/** A node's data directories, locked against use by other processes. */
export interface NodeDirectories {
  /** The directory of the metadata log. */
  readonly metadata: string;
  /** The log directory, unless the node is a controller that has only a metadata directory. */
  readonly first: string;
  /** The lock on the first directory, which on a broker is the log directory. */
  readonly logLock: FileLock;
  /** Releases the locks. Call it only after the last write has completed. */
  release(): Promise<void>;
}

/**
 * Creates any missing data directories and locks them. A server does this first at startup and
 * releases the locks last at shutdown. Throws ServerError if another process holds a lock.
 */
export async function lockNodeDirectories(config: ServerConfig): Promise<NodeDirectories> {
  const metadata = metadataDirectoryOf(config);
  const first = firstDirectoryOf(config);
  const directories = config.isController ? [first, metadata] : [first];
  const locks: FileLock[] = [];
  const release = async (): Promise<void> => {
    for (const lock of locks.splice(0).toReversed()) await lock.release();
  };
  try {
    for (const directory of new Set(directories)) locks.push(await lockOne(directory));
  } catch (error) {
    await release();
    throw error;
  }
  return { metadata, first, logLock: locks[0] as FileLock, release };
}

/** Returns `NodeDirectories.first`. */
export function firstDirectoryOf(config: ServerConfig): string {
  const { logDirectory, isBroker } = config;
  const metadata = metadataDirectoryOf(config);
  const keepsLogs = isBroker || metadata === defaultMetadataDirectory(logDirectory);
  return keepsLogs ? resolve(logDirectory) : metadata;
}

/** Returns the directory in which a controller with these settings stores the metadata log. */
export function metadataDirectoryOf({ logDirectory, metadataDirectory }: ServerConfig): string {
  return metadataDirectory === null
    ? defaultMetadataDirectory(logDirectory)
    : resolve(metadataDirectory);
}

function defaultMetadataDirectory(logDirectory: string): string {
  return resolve(logDirectory, "__cluster_metadata-0");
}

async function lockOne(directory: string): Promise<FileLock> {
  const files = new NodeFiles();
  await files.makeDirectory(directory);
  const locked = await files.lock(directory);
  if (!("heldBy" in locked)) return locked;
  throw new ServerError(
    `${directory} is in use by ${locked.heldBy}. Stop that process, or use another directory.`,
  );
}
