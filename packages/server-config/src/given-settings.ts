import {
  aliasTypeOf,
  canonicalText,
  type ConfigDefinition,
  type ConfigType,
  convertAliasValue,
  isListenerStoreKey,
  listenerSecuritySettings,
  serverConfigs,
} from "@sordini/configs";
import type { Property } from "./properties.ts";

/** A setting is invalid. The message names its source, key and value, and the allowed values. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
}

const hiddenValue = "[hidden]";

/** A setting that the user configured, under its main key or under an alias. */
interface Setting {
  readonly property: Property;
  /** The value in canonical form and in the unit of the main key. */
  readonly text: string;
}

/** The properties of one server, each validated on its own, with aliases and defaults resolved. */
export class GivenSettings {
  /**
   * The canonical value of every known key that was configured, including aliases. The broker
   * describes these to clients, so a password appears only as a placeholder.
   */
  readonly canonical = new Map<string, string>();
  readonly #settings = new Map<string, Setting>();

  /** `properties` holds the last property of each key, in order. Throws ConfigError. */
  constructor(properties: ReadonlyMap<string, Property>) {
    for (const definition of serverConfigs.values()) this.#resolve(definition, properties);
    for (const { key, value, unresolvedValue = value } of properties.values()) {
      if (isListenerStoreKey(key)) this.canonical.set(key, unresolvedValue.trim());
    }
  }

  /** Returns the property that sets a main key, or null if the default applies. */
  propertyOf(key: string): Property | null {
    return this.#settings.get(key)?.property ?? null;
  }

  /** Sets a default that depends on other settings. An explicitly configured value is kept. */
  setDefault(key: string, text: string): void {
    if (this.propertyOf(key) === null) this.canonical.set(key, text);
  }

  /** Returns the effective value, or null if the key has neither a value nor a default. */
  optional(key: string): string | null {
    return (
      this.#settings.get(key)?.text ?? this.canonical.get(key) ?? definitionOf(key).defaultValue
    );
  }

  /** Returns the effective value. Throws ConfigError if there is none. */
  text(key: string): string {
    const text = this.optional(key);
    if (text === null) throw new ConfigError(`${key} is not set: ${definitionOf(key).doc}`);
    return text;
  }

  /** Returns the effective value, converted to the key's type. */
  typed(key: string): unknown {
    const value = this.text(key);
    return validate(definitionOf(key).type, { key, value, source: "default" }, value);
  }

  /** Returns the parsed value, or null if there is none. Throws ConfigError if `parse` throws. */
  parsed<T>(key: string, parse: (text: string) => T): T | null {
    const text = this.optional(key);
    try {
      return text === null ? null : parse(text);
    } catch (error) {
      throw this.invalid(key, (error as Error).message);
    }
  }

  /** Creates an error about the value of `key`. `allowed` describes the valid values. */
  invalid(key: string, allowed: string): ConfigError {
    const property = this.propertyOf(key);
    if (property === null) return new ConfigError(`${key} is not set; allowed: ${allowed}`);
    const setting = showSetting(property, definitionOf(key).type);
    return new ConfigError(`${setting} is not valid; allowed: ${withoutValue(allowed, property)}`);
  }

  #resolve(definition: ConfigDefinition, properties: ReadonlyMap<string, Property>): void {
    const { key, type, aliases = [] } = definition;
    if (aliases.length === 0 && !properties.has(key)) return;
    const synonyms = aliases.filter(({ mustAgree }) => mustAgree).map((alias) => alias.key);
    let setting = lastOfSynonyms([key, ...synonyms], { type, properties });
    if (setting !== null) {
      const shown = describedValue(definition, setting);
      for (const name of [key, ...synonyms]) this.canonical.set(name, shown);
    }
    for (const alias of aliases) {
      const property = properties.get(alias.key);
      if (property === undefined || alias.mustAgree === true) continue;
      const own = settingOf(aliasTypeOf(definition, alias), property).text;
      this.canonical.set(alias.key, own);
      if (setting !== null) continue;
      setting = { property, text: convertAliasValue(alias, own) };
      validate(type, property, setting.text);
    }
    if (setting !== null) this.#settings.set(key, setting);
  }
}

/**
 * Two names of one setting, such as node.id and broker.id, must agree within one origin. Across
 * origins the later one wins, so that KAFKA_BROKER_ID replaces the node.id of the image's file.
 */
function lastOfSynonyms(
  keys: readonly string[],
  given: { readonly type: ConfigType<unknown>; readonly properties: ReadonlyMap<string, Property> },
): Setting | null {
  let last: Setting | null = null;
  for (const property of given.properties.values()) {
    if (!keys.includes(property.key)) continue;
    const setting = settingOf(given.type, property);
    if (last?.property.origin === property.origin && last.text !== setting.text) {
      const other = `${last.property.key}=${last.property.value} (${last.property.source})`;
      const own = `${property.source}: ${property.key}=${property.value}`;
      throw new ConfigError(`${own} conflicts with its synonym ${other}. Set only one of them.`);
    }
    last = setting;
  }
  return last;
}

/**
 * A provider may put a secret into a text such as a URL, so clients see only the reference. The
 * broker needs the values of the other settings, such as addresses and sizes.
 */
function describedValue({ key, type, ignored }: ConfigDefinition, setting: Setting): string {
  if (type.type === "password") return hiddenValue;
  const isText = type.allowed === "any text";
  const isOnlyDescribed = ignored !== undefined || Object.hasOwn(listenerSecuritySettings, key);
  return isText && isOnlyDescribed
    ? (setting.property.unresolvedValue ?? setting.text)
    : setting.text;
}

/** Removes a parser's quotation of a value that a config provider has supplied. */
function withoutValue(problem: string, { unresolvedValue }: Omit<Property, "origin">): string {
  return unresolvedValue === undefined ? problem : problem.replace(/, found .*/s, "");
}

function settingOf(type: ConfigType<unknown>, property: Property): Setting {
  validate(type, property, property.value);
  return { property, text: canonicalText(type, property.value) };
}

/** Returns the typed value of `text`. Throws a ConfigError about `property` if it is invalid. */
export function validate(
  type: ConfigType<unknown>,
  property: Omit<Property, "origin">,
  text: string,
): unknown {
  const result = type.check(text);
  if ("value" in result) return result.value;
  throw new ConfigError(`${showSetting(property, type)} ${withoutValue(result.problem, property)}`);
}

/**
 * Formats a property for an error message. It hides the value of a password, and of a key without
 * a known type whose name suggests a secret.
 */
export function showSetting(
  { key, value, unresolvedValue = value, source }: Omit<Property, "origin">,
  type = serverConfigs.get(key)?.type,
): string {
  const isSecret = type ? type.type === "password" : /password|secret|jaas|\.key$/.test(key);
  return `${source}: ${key}=${isSecret ? hiddenValue : unresolvedValue.trim()}`;
}

function definitionOf(key: string): ConfigDefinition {
  const definition = serverConfigs.get(key);
  if (definition === undefined) throw new Error(`Unknown setting: ${key}`);
  return definition;
}
