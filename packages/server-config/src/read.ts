import { existsSync, lstatSync } from "node:fs";
import { readTextFileSync } from "@sordini/platform/text";
import { bootstrapProperties, noticesOfBootstrap, readBootstrap } from "./bootstrap-file.ts";
import { containerDefaults, isInContainer, noticesOfVolumes, thisContainer } from "./container.ts";
import { checkDataDirectories } from "./data-directories.ts";
import { applyImageConventions } from "./images/apply.ts";
import type { MountedFiles } from "./images/convention.ts";
import { ConfigError, type LoadedConfig, loadConfig } from "./load.ts";
import { type Machine, namesOfThisMachine, thisMachine } from "./machine.ts";
import { parseProperties, type Property, readPropertiesText } from "./properties.ts";
import { resolveProviders } from "./providers.ts";

/** The sources of a server's settings. Each one overrides those before it. */
export interface ConfigSources {
  /** The path of a server.properties file. */
  readonly configFile: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Command-line overrides, each as `key=value`. */
  readonly overrides: readonly string[];
}

/** The settings that were read from a server's sources, before they are validated. */
export interface RawSettings {
  readonly properties: readonly Property[];
  readonly environment: ConfigSources["environment"];
}

/** Reads the settings without a network lookup. Throws ConfigError or PropertiesError. */
export function readConfig(sources: ConfigSources): LoadedConfig {
  return loadOn(thisMachine(), readSettings(sources));
}

/**
 * Reads the settings from the file, the environment and the overrides. A server does this only
 * once, because the file may be a pipe, which would be empty the second time. Throws ConfigError or
 * PropertiesError.
 */
export function readSettings({ configFile, overrides, environment }: ConfigSources): RawSettings {
  const properties = applyImageConventions({
    configFile,
    file: parseProperties(readText(configFile), configFile),
    environment,
    overrides: overrides.map(parseOverride),
    files: isInContainer(environment) ? containerFiles : mountedFiles,
  });
  return { properties: resolveProviders(properties, environment), environment };
}

/**
 * Validates the settings for a start or a format, and resolves a controller's bootstrap servers in
 * DNS. The controller may start a cluster alone only if they all refer to this machine. Throws
 * ConfigError.
 */
export async function loadResolvingHosts(settings: RawSettings): Promise<LoadedConfig> {
  const loaded = loadOn(thisMachine(), settings);
  checkDataDirectories(loaded.config, settings.properties);
  const { isController, bootstrapServers } = loaded.config;
  if (!isController || bootstrapServers.length === 0) return loaded;
  const names = await namesOfThisMachine(bootstrapServers.map(({ host }) => host));
  return loadOn(thisMachine(names), settings);
}

function loadOn(machine: Machine, { properties: given, environment }: RawSettings): LoadedConfig {
  const container = thisContainer(environment);
  if (container === null) return loadWithBootstrap(given, machine);
  const properties = [...given, ...containerDefaults(container, given)];
  const { config, notices } = loadWithBootstrap(properties, { ...machine, isContainer: true });
  return { config, notices: [...notices, ...noticesOfVolumes(container, config)] };
}

const mountedFiles: MountedFiles = {
  exists: existsSync,
  read: (path, kind) => (kind === "properties" ? readPropertiesText(path) : readTextFileSync(path)),
};

/**
 * The files of a container. A path that cannot be examined counts as present, so that a mounted
 * directory that belongs to another user stops the start instead of being ignored. A symbolic link
 * whose target exists only on the host also counts as present.
 */
export const containerFiles: MountedFiles = {
  ...mountedFiles,
  exists(path) {
    try {
      lstatSync(path);
      return true;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      return code !== "ENOENT" && code !== "ENOTDIR";
    }
  },
};

/** Loads the settings twice if the node was formatted, because they locate its bootstrap file. */
function loadWithBootstrap(properties: readonly Property[], machine: Machine): LoadedConfig {
  const loaded = loadConfig(properties, machine);
  const bootstrap = readBootstrap(loaded.config);
  if (bootstrap === null) return loaded;
  const formatted = [...bootstrapProperties(bootstrap), ...properties];
  const { config, notices } = loadConfig(formatted, machine);
  return {
    // The formatted voters are lost with the disk, so only the settings decide what happens then.
    config: { ...config, isStandalone: loaded.config.isStandalone },
    notices: [...notices, ...noticesOfBootstrap(bootstrap, config)],
  };
}

function readText(file: string): string {
  try {
    return readPropertiesText(file);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const reason = code === "EISDIR" ? "it is a directory" : message;
    throw new ConfigError(`Cannot read the configuration file ${file}: ${reason}`);
  }
}

function parseOverride(text: string): Property {
  const equals = text.indexOf("=");
  if (equals < 1) throw new ConfigError(`--override ${text}: expected key=value`);
  const key = text.slice(0, equals).trim();
  return { key, value: text.slice(equals + 1).trim(), origin: "override", source: "--override" };
}
