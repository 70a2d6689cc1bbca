import { FileError, type Files, readWhole, replaceFile } from "@sordini/storage";
import { requiresAuthentication, requiresTls } from "../config/listener-security.ts";
import type { ServerConfig } from "../config/server-config.ts";
import { NodeFiles } from "../files-node.ts";
import { ServerError } from "../server-error.ts";

// A node remembers what it has required on each listener. Otherwise an old configuration file, or a
// migration setting, would silently open a secure cluster again (docs/adr/0045).

/** Each line of the file has a requirement and a listener, such as `TLS on CLIENTS`. */
const fileName = "required-security";

/** A listener refuses connections that are not encrypted, or clients that do not authenticate. */
export type Requirement = "TLS" | "authentication";

export interface RequiredSecurityOptions {
  readonly files: Files;
  /** The node's directory. It must be locked before the current state is stored. */
  readonly directory: string;
  /** What the current settings require on each listener. */
  readonly listeners: ReadonlyMap<string, readonly Requirement[]>;
  /** `sordini.security.allow.downgrade`. */
  readonly allowsDowngrade: boolean;
}

/**
 * Returns the options for `checkRequiredSecurity`. On a broker they include the controllers'
 * listener, so that a downgrade cannot make the broker connect to it in plaintext.
 */
export function requiredSecurityOf(
  config: ServerConfig,
  directory: string,
): RequiredSecurityOptions {
  const { brokerListeners, controllerListeners, replicationListener, security } = config;
  const names = [...brokerListeners, ...controllerListeners].map(({ name }) => name);
  names.push(security.controllerListenerName);
  if (replicationListener !== null) names.push(replicationListener);
  return {
    files: new NodeFiles(),
    directory,
    listeners: new Map(names.map((name) => [name, requirementsOf(config, name)])),
    allowsDowngrade: config.boolean("sordini.security.allow.downgrade"),
  };
}

function requirementsOf(config: ServerConfig, listener: string): readonly Requirement[] {
  const requirements: Requirement[] = [];
  if (requiresTls(config, listener)) requirements.push("TLS");
  if (requiresAuthentication(config, listener)) requirements.push("authentication");
  return requirements;
}

/**
 * Checks that every listener still requires what it has required before. Throws ServerError if one
 * does not, and FileError if the directory cannot be read.
 *
 * @returns A function that durably stores the current state. Call it just before the roles
 *   start, so that settings which stop the start earlier can still be reverted.
 */
export async function checkRequiredSecurity(
  options: RequiredSecurityOptions,
): Promise<() => Promise<void>> {
  const { files, directory, listeners, allowsDowngrade } = options;
  const stored = await readLines(files, directory);
  const current = [...listeners].flatMap(([name, requirements]) =>
    requirements.map((requirement) => `${requirement} on ${name}`),
  );
  // The lines of a listener that has been removed stay in the file, because it may come back.
  const isConfigured = (line: string): boolean => listeners.has(line.split(" ").at(-1) ?? "");
  const dropped = stored.filter((line) => isConfigured(line) && !current.includes(line));
  if (dropped.length > 0 && !allowsDowngrade) {
    throw new ServerError(
      `This node has required ${dropped.join(", ")} before, and these settings do not. Restore ` +
        "them and leave sordini.tls.migration unset, or start once with " +
        "sordini.security.allow.downgrade=true if that is intended.",
    );
  }
  const added = current.filter((line) => !stored.includes(line));
  return async () => {
    if (added.length === 0 && dropped.length === 0) return;
    const lines = [...stored.filter((line) => !dropped.includes(line)), ...added];
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(""));
    await replaceFile(files, { directory, name: fileName, bytes });
  };
}

async function readLines(files: Files, directory: string): Promise<readonly string[]> {
  try {
    const bytes = await readWhole(files, `${directory}/${fileName}`);
    return new TextDecoder().decode(bytes).match(/.+/g) ?? [];
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") return [];
    throw error;
  }
}
