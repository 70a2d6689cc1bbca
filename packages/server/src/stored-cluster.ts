import { resolve } from "node:path";
import { type ControllerAddress, isFailure, type Uuid } from "@sordini/base";
import { systemCrc32c } from "@sordini/compression/crc";
import { NodeFiles } from "@sordini/node-ports/files";
import type { ServerConfig } from "@sordini/server-config";
import { metadataDirectoryOf } from "@sordini/server-config/node-directories";
import { ServerError } from "@sordini/server-config/server-error";
import { readMetaProperties } from "@sordini/storage";

/**
 * Returns the cluster id stored in the node's directories, or null if the node is new. It only
 * reads. Throws ServerError if meta.properties is invalid, and FileError for file system errors.
 */
export async function storedCluster(config: ServerConfig): Promise<Uuid | null> {
  const files = new NodeFiles();
  const properties = await readMetaProperties(files, resolve(config.logDirectory));
  if (properties !== null) {
    if (isFailure(properties)) throw new ServerError(properties.message);
    return properties.clusterId;
  }
  return clusterOfMetadataLog(config);
}

/** Throws as `storedCluster` does if either directory has an unsupported format. It only reads. */
export async function checkStoredFormats(config: ServerConfig): Promise<void> {
  await storedVoters(config);
  await clusterOfMetadataLog(config);
}

async function clusterOfMetadataLog(config: ServerConfig): Promise<Uuid | null> {
  const files = new NodeFiles();
  if (!config.isController) return null;
  // The import is lazy because health checks run every few seconds and rarely need it.
  const { DirectoryRaftFiles, storedClusterId } = await import("@sordini/controller");
  return storedClusterId(new DirectoryRaftFiles(files, metadataDirectoryOf(config)), systemCrc32c);
}

/** Returns the voters that this node's broker has stored. Throws as `storedCluster` does. */
export async function storedVoters(config: ServerConfig): Promise<readonly ControllerAddress[]> {
  const properties = await readMetaProperties(new NodeFiles(), resolve(config.logDirectory));
  if (properties === null) return [];
  if (isFailure(properties)) throw new ServerError(properties.message);
  return properties.voters;
}
