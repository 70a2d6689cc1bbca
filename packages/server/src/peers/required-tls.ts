import { FileError, type Files, readWhole, replaceFile } from "@sordini/storage";
import type { ServerConfig } from "../config/server-config.ts";
import { NodeFiles } from "../files-node.ts";
import { ServerError } from "../server-error.ts";

// A node remembers the listeners on which it has required TLS. Otherwise an old configuration file,
// or a forgotten migration setting, would silently open a secure cluster again (docs/adr/0045).

/** The file has one listener name on each line. */
const fileName = "tls-required";

export interface RequiredTlsOptions {
  readonly files: Files;
  /** A directory that this node has locked. */
  readonly directory: string;
  /** Says for each listener whether the current settings require TLS on it. */
  readonly listeners: ReadonlyMap<string, boolean>;
  /** `sordini.tls.allow.downgrade`. */
  readonly allowsDowngrade: boolean;
}

/** Includes the controllers' listener on a broker, which would otherwise connect in plaintext. */
export function requiredTlsOf(config: ServerConfig, directory: string): RequiredTlsOptions {
  const { brokerListeners, controllerListeners, replicationListener, security } = config;
  const names = [...brokerListeners, ...controllerListeners].map(({ name }) => name);
  names.push(security.controllerListenerName);
  if (replicationListener !== null) names.push(replicationListener);
  const isMigrating = config.text("sordini.tls.migration") !== "none";
  const requiresTls = (name: string) => security.protocolOf(name).endsWith("SSL") && !isMigrating;
  return {
    files: new NodeFiles(),
    directory,
    listeners: new Map(names.map((name) => [name, requiresTls(name)])),
    allowsDowngrade: config.boolean("sordini.tls.allow.downgrade"),
  };
}

/**
 * Checks that no listener accepts plaintext after it has required TLS. Throws ServerError if one
 * does, and FileError if the directory cannot be read.
 *
 * @returns A function that durably stores the current state. Call it just before the roles
 *   start, so that settings which stop the start earlier can still be reverted.
 */
export async function checkRequiredTls(options: RequiredTlsOptions): Promise<() => Promise<void>> {
  const { files, directory, listeners, allowsDowngrade } = options;
  const stored = await readListenerNames(files, directory);
  const downgraded = stored.filter((name) => listeners.get(name) === false);
  if (downgraded.length > 0 && !allowsDowngrade) {
    throw new ServerError(
      `This node has required TLS on ${downgraded.join(", ")} before, and these settings would ` +
        "accept plaintext there. Use SSL or SASL_SSL without sordini.tls.migration, or start " +
        "once with sordini.tls.allow.downgrade=true if that is intended.",
    );
  }
  const added = [...listeners.keys()].filter(
    (name) => listeners.get(name) && !stored.includes(name),
  );
  return async () => {
    if (added.length === 0 && downgraded.length === 0) return;
    // A listener that has been removed stays in the file, because it may come back.
    const names = [...stored.filter((name) => !downgraded.includes(name)), ...added];
    const bytes = Buffer.from(names.map((name) => `${name}\n`).join(""));
    await replaceFile(files, { directory, name: fileName, bytes });
  };
}

async function readListenerNames(files: Files, directory: string): Promise<readonly string[]> {
  try {
    const bytes = await readWhole(files, `${directory}/${fileName}`);
    return new TextDecoder().decode(bytes).match(/\S+/g) ?? [];
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") return [];
    throw error;
  }
}
