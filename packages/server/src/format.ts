import { resolve } from "node:path";
import { formatEndpoint, isFailure, randomUuid, utf8Encode } from "@sordini/base";
import { NodeFiles } from "@sordini/node-ports/files";
import { systemRng } from "@sordini/node-ports/random";
import type { ServerConfig } from "@sordini/server-config";
import {
  type Bootstrap,
  bootstrapDirectoryOf,
  bootstrapFileName,
  readBootstrap,
} from "@sordini/server-config/bootstrap-file";
import { withoutDirectoryIds } from "@sordini/server-config/environment";
import { credentialsOfAddScram } from "@sordini/server-config/initial-users";
import { lockNodeDirectories } from "@sordini/server-config/node-directories";
import {
  type ConfigSources,
  loadResolvingHosts,
  readConfig,
  readSettings,
} from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { findKafkaLogs, kafkaLogsMessage, readMetaProperties, replaceFile } from "@sordini/storage";
import { storedCluster } from "./stored-cluster.ts";

// This module implements Kafka's storage tool. Formatting writes only the bootstrap file, and the
// first start creates everything else, as it does without formatting.

export { readInitialFeatures } from "./initial-features.ts";
export { isOperatorError } from "@sordini/server-config/operator-error";

/** How a controller finds the first voters (KIP-853). */
export type InitialQuorum =
  | { readonly kind: "configured" }
  | { readonly kind: "standalone" }
  /** The controller joins a quorum that exists already. */
  | { readonly kind: "none" }
  /** Each controller is `id@host:port:directoryId`. Sordini generates its own directory ids. */
  | { readonly kind: "listed"; readonly controllers: string };

export interface FormatOptions {
  readonly clusterId: string;
  readonly quorum: InitialQuorum;
  /** The arguments of `--add-scram` (KIP-900). */
  readonly scramUsers: readonly string[];
  /** A result of `readInitialFeatures`. */
  readonly transactionVersion?: number | undefined;
}

/** The state of a node's main directory. */
export interface StorageInfo {
  readonly directory: string;
  readonly nodeId: number;
  /** Null if the directory has neither been formatted nor used. */
  readonly clusterId: string | null;
  /** Null until a broker has started in the directory. */
  readonly directoryId: string | null;
}

/** Returns a random id in the format of Kafka's cluster ids. */
export function randomClusterId(): string {
  return randomUuid(systemRng());
}

/** Describes the node's directory without changing it. Throws ConfigError or ServerError. */
export async function describeStorage(sources: ConfigSources): Promise<StorageInfo> {
  const { config } = await loadResolvingHosts(readSettings(sources));
  const directory = mainDirectoryOf(config);
  const meta = await readMetaProperties(new NodeFiles(), directory);
  if (meta !== null && isFailure(meta)) throw new ServerError(meta.message);
  return {
    directory,
    nodeId: meta?.nodeId ?? config.nodeId,
    clusterId: await formattedClusterId(config),
    directoryId: meta?.directoryId ?? null,
  };
}

/**
 * Formats a node's directory. Throws ServerError if it is formatted or in use, and ConfigError if
 * the server could not start with the result.
 */
export async function formatStorage(sources: ConfigSources, options: FormatOptions): Promise<void> {
  const { config } = await loadResolvingHosts(readSettings(sources));
  const voters = initialVoters(config, options.quorum);
  // Loading the settings validates the cluster id and the voters as the server will.
  const overrides = [`sordini.cluster.id=${options.clusterId}`];
  if (voters !== null) overrides.push(`controller.quorum.voters=${voters}`);
  const { clusterId } = readConfig({ ...sources, overrides }).config;
  if (clusterId === null) throw new ServerError("The cluster id must not be empty.");
  const users = await credentialsOfAddScram(options.scramUsers);
  const { transactionVersion } = options;
  await writeBootstrap(config, { clusterId, voters, users, transactionVersion });
}

async function writeBootstrap(config: ServerConfig, bootstrap: Bootstrap): Promise<void> {
  const files = new NodeFiles();
  const directory = bootstrapDirectoryOf(config);
  for (const each of new Set([mainDirectoryOf(config), directory])) {
    const kafkaLogs = await findKafkaLogs(files, each);
    if (kafkaLogs !== null) throw new ServerError(kafkaLogsMessage(each, kafkaLogs));
  }
  const locks = await lockNodeDirectories(config);
  try {
    if ((await formattedClusterId(config)) !== null) {
      throw new ServerError(`Log directory ${mainDirectoryOf(config)} is already formatted.`);
    }
    const bytes = utf8Encode(`${JSON.stringify(bootstrap, null, 2)}\n`);
    await replaceFile(files, { directory, name: bootstrapFileName, bytes });
  } finally {
    await locks.release();
  }
}

/** A node that is only a controller may have no log directory. */
function mainDirectoryOf({ isBroker, logDirectory, metadataDirectory }: ServerConfig): string {
  return resolve(isBroker ? logDirectory : (metadataDirectory ?? logDirectory));
}

async function formattedClusterId(config: ServerConfig): Promise<string | null> {
  return (await storedCluster(config)) ?? readBootstrap(config)?.clusterId ?? null;
}

/** Returns the voters to store, or null if the settings decide them. Throws ServerError. */
function initialVoters(config: ServerConfig, quorum: InitialQuorum): string | null {
  const { ownController, voters, settings } = config;
  const hasStaticVoters = settings.has("controller.quorum.voters");
  if (quorum.kind === "configured") {
    if (ownController === null || voters.length > 0) return null;
    throw new ServerError(
      "Because controller.quorum.voters is not set on this controller, you must specify one of " +
        "the following: --standalone, --initial-controllers, or --no-initial-controllers.",
    );
  }
  if (quorum.kind === "none") {
    if (hasStaticVoters || voters.length === 0) return null;
    throw new ServerError(
      "This controller has no quorum to join, because controller.quorum.bootstrap.servers names " +
        "only itself. List the other controllers there, or use --standalone.",
    );
  }
  if (ownController === null) {
    throw new ServerError(
      "You can only use --standalone or --initial-controllers on a controller.",
    );
  }
  if (hasStaticVoters) {
    throw new ServerError(
      "You cannot use --standalone or --initial-controllers if controller.quorum.voters is set. " +
        "Omit the flag, or set controller.quorum.bootstrap.servers instead.",
    );
  }
  if (quorum.kind === "standalone") return `${config.nodeId}@${formatEndpoint(ownController)}`;
  return withoutDirectoryIds(quorum.controllers);
}
