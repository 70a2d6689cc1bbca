import { existsSync, realpathSync, statSync } from "node:fs";
import { basename, isAbsolute, join, resolve, sep } from "node:path";
import { parseList, trimValue } from "@sordini/configs";
import { readTextFileSync, secretIn } from "@sordini/platform/text";
import { javaSystemProperty } from "./environment.ts";
import { ConfigError } from "./given-settings.ts";
import type { Variables } from "./images/convention.ts";
import { type Property, readProperties } from "./properties.ts";

// This module implements Kafka's config providers (KIP-297, KIP-421, KIP-632, KIP-887, KIP-993).
// They apply only to static settings, so a client cannot make a node read a file (CVE-2024-31141).

/** Matches `${PROVIDER:KEY}` and `${PROVIDER:PATH:KEY}`. The path may have a drive letter. */
export const referencePattern = /\$\{([^}:]*):(?:((?:[A-Za-z]:[\\/])?[^}:]*):)?([^}]*)\}/g;

/** Returns undefined if the key is missing or not allowed. Throws if a file cannot be read. */
type Provider = (reference: { readonly path: string; readonly key: string }) => string | undefined;

interface ProviderInput {
  readonly setting: (key: string) => string | undefined;
  readonly environment: Variables;
}

const classPrefix = "org.apache.kafka.common.config.provider.";
const allowedClassesProperty = "org.apache.kafka.automatic.config.providers";

/**
 * Replaces the references in the values. As in Kafka, a reference without a value stays as it is,
 * and a provided value is not searched for further references. Throws ConfigError.
 */
export function resolveProviders(
  properties: readonly Property[],
  environment: Variables,
): Property[] {
  const latest = new Map(properties.map((property) => [property.key, property]));
  const names = parseList(latest.get("config.providers")?.value ?? "");
  const resolveReference = (reference: string, ...[name = "", path = "", key = ""]: string[]) => {
    if (!names.includes(name)) return reference;
    const setting = (suffix: string) =>
      latest.get(`config.providers.${name}.${suffix}`)?.value.trim();
    return createProvider({ setting, environment })({ path, key }) ?? reference;
  };
  return properties.map((property) => {
    const { key, value, source } = property;
    // An overridden value may refer to a file that does not exist here.
    const last = latest.get(key);
    if (last !== property && last?.value.trim() !== "") return property;
    let resolved: string;
    try {
      resolved = value.replace(referencePattern, resolveReference);
    } catch (error) {
      const reason = (error as Error).message;
      throw new ConfigError(`${source}: The config provider for ${key} has failed: ${reason}`);
    }
    if (resolved === value) return property;
    return { ...property, value: trimValue(resolved), unresolvedValue: value };
  });
}

function createProvider(input: ProviderInput): Provider {
  const className = input.setting("class");
  if (className === undefined) return () => undefined;
  const allowed = javaSystemProperty(input.environment, allowedClassesProperty);
  if (allowed !== undefined && !parseList(allowed.value).includes(className)) {
    throw new Error(`add ${className} to ${allowedClassesProperty} in ${allowed.source}`);
  }
  if (className === `${classPrefix}FileConfigProvider`) return fileProvider(input);
  if (className === `${classPrefix}DirectoryConfigProvider`) return directoryProvider(input);
  if (className === `${classPrefix}EnvVarConfigProvider`) return variableProvider(input);
  throw new Error(
    `the Java class ${className} cannot be loaded. Use ${classPrefix}FileConfigProvider, ` +
      "DirectoryConfigProvider or EnvVarConfigProvider.",
  );
}

function fileProvider(input: ProviderInput): Provider {
  return ({ path, key }) => {
    const file = allowedPath(path, input);
    if (file === null) return undefined;
    return readProperties(file).findLast((property) => property.key === key)?.value;
  };
}

function directoryProvider(input: ProviderInput): Provider {
  return ({ path, key }) => {
    const directory = allowedPath(path, input);
    if (directory === null || key !== basename(key)) return undefined;
    const file = join(directory, key);
    if (!existsSync(file) || !statSync(file).isFile()) return undefined;
    return secretIn(readTextFileSync(file));
  };
}

function variableProvider({ setting, environment }: ProviderInput): Provider {
  const allowed = new RegExp(`^(?:${setting("param.allowlist.pattern") ?? ".*"})$`);
  return ({ path, key }) => {
    if (path !== "") throw new Error(`a variable has no path: remove "${path}:"`);
    return allowed.test(key) && Object.hasOwn(environment, key) ? environment[key] : undefined;
  };
}

/** Returns the path to open, or null if it leads outside the provider's `allowed.paths`. */
function allowedPath(path: string, { setting }: ProviderInput): string | null {
  if (path === "") return null;
  const allowed = parseList(setting("param.allowed.paths") ?? "").map((entry) => {
    if (isAbsolute(entry)) return realpathSync(entry);
    throw new Error(`allowed.paths must contain only absolute paths, but it has ${entry}`);
  });
  if (allowed.length === 0) return path;
  const real = existsSync(path) ? realpathSync(path) : resolve(path);
  return allowed.some((entry) => join(real, sep).startsWith(join(entry, sep))) ? real : null;
}
