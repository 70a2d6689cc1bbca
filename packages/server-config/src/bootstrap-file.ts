import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { InitialCredential } from "@sordini/metadata";
import { metadataDirectoryOf } from "./node-directories.ts";
import { ConfigError } from "./given-settings.ts";
import type { Notice } from "./notices.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

/** What `sordini kafka storage format` leaves for the first start of a node. */
export interface Bootstrap {
  readonly clusterId: string;
  /** The first voters as in `controller.quorum.voters`, or null if the settings decide them. */
  readonly voters: string | null;
  /** The SCRAM verifiers of the first users, from which no password can be read. */
  readonly users: readonly InitialCredential[];
  /** The `transaction.version` of a new cluster, if one was chosen. */
  readonly transactionVersion?: number | undefined;
}

export const bootstrapFileName = "bootstrap.json";

/**
 * Returns the directory of the file. A controller keeps it with the metadata log, so that it never
 * outlives that log. Otherwise a node that was formatted as the only voter would found a second
 * cluster with the same id, and with the first users, once its log is lost.
 */
export function bootstrapDirectoryOf(config: ServerConfig): string {
  return config.isController ? metadataDirectoryOf(config) : resolve(config.logDirectory);
}

/** Returns null if the node's directory was never formatted. Throws ConfigError. */
export function readBootstrap(config: ServerConfig): Bootstrap | null {
  const path = resolve(bootstrapDirectoryOf(config), bootstrapFileName);
  if (!existsSync(path)) return null;
  try {
    const found = JSON.parse(readFileSync(path, "utf8")) as Partial<Bootstrap> | null;
    const { clusterId, voters = null, users, transactionVersion } = found ?? {};
    const hasValidLevel = transactionVersion === undefined || Number.isInteger(transactionVersion);
    if (typeof clusterId === "string" && Array.isArray(users) && hasValidLevel) {
      return { clusterId, voters, users, transactionVersion };
    }
  } catch (error) {
    const { message } = error as Error;
    if (!(error instanceof SyntaxError)) throw new ConfigError(`Cannot read ${path}: ${message}`);
  }
  throw new ConfigError(`${path} is corrupt. Delete it, and format again if the node is new.`);
}

/** Returns the settings that formatting has chosen. Every other source overrides them. */
export function bootstrapProperties({ clusterId, voters }: Bootstrap): Property[] {
  const origin = { origin: "file", source: bootstrapFileName } as const;
  return [
    { ...origin, key: "sordini.cluster.id", value: clusterId },
    ...(voters === null ? [] : [{ ...origin, key: "controller.quorum.voters", value: voters }]),
  ];
}

/** Warns if a setting overrides the formatted cluster id, as happens with Testcontainers for Go. */
export function noticesOfBootstrap(bootstrap: Bootstrap, { clusterId }: ServerConfig): Notice[] {
  if (clusterId === bootstrap.clusterId) return [];
  const reason = `because ${clusterId} is configured`;
  const message = `Ignoring the formatted cluster id ${bootstrap.clusterId}, ${reason}`;
  return [{ level: "warn", message }];
}
