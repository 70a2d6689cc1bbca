import type { LogSink } from "@sordini/base";
import { NodeFiles } from "@sordini/node-ports/files";
import type { ServerConfig } from "@sordini/server-config";
import {
  isStrict,
  requiresAuthentication,
  requiresTls,
} from "@sordini/server-config/listener-security";
import type { LoadedConfig } from "@sordini/server-config/load";
import { firstDirectoryOf } from "@sordini/server-config/node-directories";
import { loadResolvingHosts, type RawSettings } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { FileError, type Files, readWhole, replaceFile } from "@sordini/storage";

// A node remembers what it has required on each listener. Otherwise an old configuration file, or a
// migration setting, would silently open a secure cluster again.

/** Each line of the file has a requirement and a listener, such as `TLS on CLIENTS`. */
const fileName = "required-security";

/**
 * A line `mode MODE` says how the node has authenticated other nodes. Without it, the mode is
 * "strict". It is "named" if only certificates or `sordini.node.principals` made a listener strict.
 */
type Mode = "strict" | "named" | "kafka";

/** A listener refuses connections that are not encrypted, or clients that do not authenticate. */
export type Requirement = "TLS" | "authentication";

type StoreState = () => Promise<void>;

export interface RequiredSecurityOptions {
  readonly files: Files;
  /** The node's directory. It must be locked before the current state is stored. */
  readonly directory: string;
  /** What the current settings require on each listener. */
  readonly listeners: ReadonlyMap<string, readonly Requirement[]>;
  /** `sordini.security.allow.downgrade`. */
  readonly allowsDowngrade: boolean;
  readonly mode: Mode;
  /** Kafka has no `sordini.tls.migration`, so a downgrade by that setting is always refused. */
  readonly isMigrating: boolean;
}

/**
 * Returns the options for `checkRequiredSecurity`. On a broker they include the controllers'
 * listener, so that a downgrade cannot make the broker connect to it in plaintext.
 */
export function requiredSecurityOf(
  config: ServerConfig,
  directory: string,
  { hasStrictListener } = { hasStrictListener: false },
): RequiredSecurityOptions {
  const { brokerListeners, controllerListeners, replicationListener, security } = config;
  const names = [...brokerListeners, ...controllerListeners].map(({ name }) => name);
  names.push(security.controllerListenerName);
  if (replicationListener !== null) names.push(replicationListener);
  const impliedMode = hasStrictListener ? "named" : "kafka";
  return {
    mode: isStrict(config) ? "strict" : impliedMode,
    isMigrating: config.text("sordini.tls.migration") !== "none",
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
 * does not, and FileError if the directory cannot be read. A node that has followed Kafka's rules
 * only warns, because Kafka would start.
 *
 * @returns A function that durably stores the current state. Call it just before the roles
 *   start, so that settings which stop the start earlier can still be reverted.
 */
export async function checkRequiredSecurity(
  options: RequiredSecurityOptions,
  warnings?: Pick<LogSink, "warn">,
): Promise<StoreState> {
  const { files, directory, listeners, allowsDowngrade, mode, isMigrating } = options;
  const { stored, storedMode } = await readState(files, directory);
  const current = [...listeners].flatMap(([name, requirements]) =>
    requirements.map((requirement) => `${requirement} on ${name}`),
  );
  // The lines of a listener that has been removed stay in the file, because it may come back.
  const isConfigured = (line: string): boolean => listeners.has(line.split(" ").at(-1) ?? "");
  const dropped = stored.filter((line) => isConfigured(line) && !current.includes(line));
  if (dropped.length > 0 && storedMode === "kafka" && !isMigrating) {
    warnings?.warn("This node requires less than before", {
      reason: `It has required ${dropped.join(", ")}.`,
    });
  } else if (dropped.length > 0 && !allowsDowngrade) {
    throw new ServerError(
      `This node has required ${dropped.join(", ")} before, and these settings do not. Put back ` +
        "them and leave sordini.tls.migration unset, or start once with " +
        "sordini.security.allow.downgrade=true if that is intended.",
    );
  }
  const added = current.filter((line) => !stored.includes(line));
  return async () => {
    const keepsMode = stored.length === 0 || storedMode === mode;
    if (added.length === 0 && dropped.length === 0 && keepsMode) return;
    const lines = [...stored.filter((line) => !dropped.includes(line)), ...added];
    if (mode !== "strict") lines.push(`mode ${mode}`);
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(""));
    await replaceFile(files, { directory, name: fileName, bytes });
  };
}

/**
 * Loads the settings. A node that has been strict stays so unless they say otherwise, so that
 * an old configuration file does not let clients act as nodes. Throws ConfigError.
 */
export async function loadKeepingStrictness(settings: RawSettings): Promise<LoadedConfig> {
  const key = "sordini.node.authentication";
  const loaded = await loadResolvingHosts(settings);
  if (loaded.config.settings.has(key) || !(await hasBeenStrict(loaded.config))) return loaded;
  const kept = { key, value: "strict", origin: "file", source: fileName } as const;
  const properties = [...settings.properties, kept];
  const { config, notices } = await loadResolvingHosts({ ...settings, properties });
  const message = `Keeping ${key}=strict from the previous start; set it explicitly on all nodes`;
  return { config, notices: [...notices, { level: "warn", message }] };
}

async function hasBeenStrict(config: ServerConfig): Promise<boolean> {
  try {
    const { stored, storedMode } = await readState(new NodeFiles(), firstDirectoryOf(config));
    return stored.length > 0 && storedMode === "strict";
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    // The start reads the file again once it has locked the directory, and stops with advice.
    return false;
  }
}

async function readState(files: Files, directory: string) {
  const lines = await readLines(files, directory);
  const modeLine = lines.find((line) => line.startsWith("mode "));
  const stored = lines.filter((line) => line !== modeLine);
  return { stored, storedMode: modeLine?.slice("mode ".length) ?? "strict" };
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
