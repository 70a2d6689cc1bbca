import { resolve } from "node:path";
import { type ControllerAddress, isFailure, type Uuid } from "@sordini/base";
import { readMetaProperties } from "@sordini/storage";
import type { ServerConfig } from "./config/server-config.ts";
import { NodeFiles } from "./files-node.ts";
import { metadataFolderOf } from "./node-folders.ts";
import { systemCrc32c } from "./ports/crc.ts";
import { ServerError } from "./server-error.ts";

/**
 * The cluster whose data a node's folders hold; null while the node is new. Changes nothing. Throws
 * ServerError for folders that do not say it as they should, FileError for what the file system
 * refuses.
 */
export async function storedCluster(config: ServerConfig): Promise<Uuid | null> {
  const files = new NodeFiles();
  const properties = await readMetaProperties(files, resolve(config.logDirectory));
  if (properties !== null) {
    if (isFailure(properties)) throw new ServerError(properties.message);
    return properties.clusterId;
  }
  if (!config.isController) return null;
  // Loaded here, since a health check comes every few seconds and hardly ever needs it.
  const { DirectoryRaftFiles, storedClusterId } = await import("@sordini/controller");
  return storedClusterId(new DirectoryRaftFiles(files, metadataFolderOf(config)), systemCrc32c);
}

/** The voters that this node's broker has stored, if any. Throws as `storedCluster` does. */
export async function storedVoters(config: ServerConfig): Promise<readonly ControllerAddress[]> {
  const properties = await readMetaProperties(new NodeFiles(), resolve(config.logDirectory));
  if (properties === null) return [];
  if (isFailure(properties)) throw new ServerError(properties.message);
  return properties.voters;
}
