import { assert, type MinInsyncSetting, type NodeId, requiredIsrSize } from "@sordini/base";
import {
  aliasTypeOf,
  type ConfigDefinition,
  type ConfigType,
  type GroupTimeoutKey,
  type dynamicSettings,
  type effectiveConfigs,
  type effectiveGroupConfigs,
  groupConfigs,
  convertAliasValue,
  isListenerStoreKey,
  parsePrefixedKey,
  restoreMarks,
  serverConfigs,
  type ServerSetting,
  type TopicConfigDefinition,
  topicConfigs,
} from "@sordini/configs";
import { automaticFactor, factorSettings } from "./automatic-factor.ts";
import { internalTopicDefaults } from "./coordinator-topics.ts";
import { compareText, configsOf, type Image, topicByName } from "./image.ts";
import { originalReplicas } from "./reassignments.ts";
import type { ConfigPair, ConfigResource } from "./records.ts";
import { isInternalTopic } from "./topic-names.ts";

// This module resolves the effective value of a setting and its source. The order of precedence is:
// topic, dynamic broker config, dynamic cluster default, server.properties, built-in default.

/** The broker-specific inputs for resolving a setting. */
export interface ConfigDefaults {
  /** If set, this broker's dynamic configs apply too. Omit it where replicas must agree. */
  readonly brokerId?: NodeId;
  /** The validated settings from server.properties, by the key or alias that was used. */
  readonly staticConfigs: ReadonlyMap<string, string>;
}

export type ConfigSource = "topic" | "group" | "broker" | "cluster" | "static" | "default";

/** One value of a setting, with the key under which it was set and its source. */
export interface ConfigSynonym {
  readonly key: string;
  readonly value: string;
  readonly source: ConfigSource;
}

export interface DescribedConfig {
  readonly key: string;
  /** Null if the setting is a password, or is a server setting without a value. */
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly type: ConfigType<unknown>["type"];
  readonly documentation: string;
  /** True if changing the setting requires a restart. */
  readonly isReadOnly: boolean;
  /** The values from all sources, in order of precedence. */
  readonly synonyms: readonly ConfigSynonym[];
  /**
   * If a topic or group sets the value itself, the one that would apply otherwise. The synonyms do
   * not show it, because they omit some defaults and keep the unit of an alias.
   */
  readonly overriddenValue?: string;
}

interface ConfigLayer extends ConfigSynonym {
  /** The value in the unit of the main key; `value` is in the unit of `key`. */
  readonly text: string;
  readonly typed: unknown;
}

export type TopicConfigKey = keyof typeof effectiveConfigs;
export type TopicValue<K extends TopicConfigKey> =
  (typeof effectiveConfigs)[K] extends TopicConfigDefinition<infer T> ? T : never;

/** Returns the effective value of one topic setting. An unknown topic gets the defaults. */
export function topicConfigValue<K extends TopicConfigKey>(
  image: Image,
  { topic, key }: { readonly topic: string; readonly key: K },
  defaults: ConfigDefaults,
): TopicValue<K> {
  return effectiveLayer(topicLayers(image, { topic, key }, defaults)).typed as TopicValue<K>;
}

export type DynamicKey = keyof typeof dynamicSettings;
/** The value type of a dynamic setting. It includes null if the setting has no default. */
export type DynamicValue<K extends DynamicKey> = (typeof dynamicSettings)[K] extends ServerSetting<
  infer T
> & { readonly defaultValue: infer F }
  ? T | (F extends null ? null : never)
  : never;

/** Returns the effective value of a dynamic server setting. Callers must not cache it. */
export function serverConfigValue<K extends DynamicKey>(
  image: Image,
  key: K,
  defaults: ConfigDefaults,
): DynamicValue<K> {
  const [first] = serverLayers(image, key, defaults);
  return (first?.typed ?? null) as DynamicValue<K>;
}

/** Returns whether an operator has chosen this server setting, dynamically or in a file. */
export function isServerConfigSet(image: Image, key: string, defaults: ConfigDefaults): boolean {
  return isChosen(serverLayers(image, key, defaults));
}

/** Returns whether this topic setting has been chosen, for the topic or as a server's default. */
export function isTopicConfigSet(
  image: Image,
  config: { readonly topic: string; readonly key: TopicConfigKey },
  defaults: ConfigDefaults,
): boolean {
  return isChosen(topicLayers(image, config, defaults));
}

/** Returns a topic's `min.insync.replicas`. `requiredIsrSize` applies it to a partition. */
export function minInsyncSetting(
  image: Image,
  topic: string,
  defaults: ConfigDefaults,
): MinInsyncSetting {
  const layer = effectiveLayer(topicLayers(image, { topic, key: "min.insync.replicas" }, defaults));
  const isAutomatic = layer.source === "default" && topicByName(image, topic)?.hasAutomaticMinimum;
  return isAutomatic ? "automatic" : (layer.typed as number);
}

function isChosen([first]: Iterable<ConfigLayer>): boolean {
  return first !== undefined && first.source !== "default";
}

/** Returns a group's own value of a setting in milliseconds, or null if it has none. */
export function groupConfigValue(
  image: Image,
  { groupId, key }: { readonly groupId: string; readonly key: GroupTimeoutKey },
): number | null {
  const value = configsOf(image, { type: "group", name: groupId }).get(key);
  return value === undefined ? null : Number(value);
}

export type GroupConfigKey = keyof typeof effectiveGroupConfigs;
export type GroupValue<K extends GroupConfigKey> =
  (typeof effectiveGroupConfigs)[K]["type"] extends ConfigType<infer T> ? T : never;

/** Returns the effective value of one group config. An unknown group gets the defaults. */
export function groupSetting<K extends GroupConfigKey>(
  image: Image,
  config: { readonly groupId: string; readonly key: K },
  defaults: ConfigDefaults,
): GroupValue<K> {
  return effectiveLayer(groupLayers(image, config, defaults)).typed as GroupValue<K>;
}

function effectiveLayer(layers: Iterator<ConfigLayer>): ConfigLayer {
  const first = layers.next();
  assert(first.done !== true, "the default value of a setting must be valid");
  return first.value;
}

function* topicLayers(
  image: Image,
  { topic, key }: { readonly topic: string; readonly key: string },
  defaults: ConfigDefaults,
): Generator<ConfigLayer> {
  const definition = topicConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const own = configsOf(image, { type: "topic", name: topic }).get(key);
  yield* layerIfValid(definition.type, { key, value: own, source: "topic" });
  const value = ownDefaultOf(image, { topic, key });
  for (const layer of serverLayers(image, definition.brokerKey, defaults)) {
    if (value === undefined || layer.source !== "default") yield layer;
    else yield* layerIfValid(definition.type, { key, value, source: "default" });
  }
}

/** Returns the built-in default of a setting if it depends on the topic. */
function ownDefaultOf(
  image: Image,
  { topic, key }: { readonly topic: string; readonly key: string },
): string | undefined {
  if (key !== "min.insync.replicas") {
    return isInternalTopic(topic) ? internalTopicDefaults.get(key) : undefined;
  }
  const found = topicByName(image, topic);
  const first = found?.hasAutomaticMinimum ? found.partitions.get(0) : undefined;
  return first && String(requiredIsrSize("automatic", originalReplicas(first).length));
}

function* groupLayers(
  image: Image,
  { groupId, key }: { readonly groupId: string; readonly key: string },
  defaults: ConfigDefaults,
): Generator<ConfigLayer> {
  const definition = groupConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const { type, inherits } = definition;
  const own = configsOf(image, { type: "group", name: groupId }).get(key);
  yield* layerIfValid(type, { key, value: own, source: "group" });
  if ("brokerKey" in inherits) yield* serverLayers(image, inherits.brokerKey, defaults);
  else yield* layerIfValid(type, { key, value: inherits.defaultValue, source: "default" });
}

function* serverLayers(
  image: Image,
  key: string,
  { brokerId, staticConfigs }: ConfigDefaults,
): Generator<ConfigLayer> {
  const definition = serverConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const { type, defaultValue, aliases = [] } = definition;
  if (brokerId !== undefined) {
    const value = configsOf(image, { type: "broker", name: String(brokerId) }).get(key);
    yield* layerIfValid(type, { key, value, source: "broker" });
  }
  const value = configsOf(image, { type: "cluster", name: "" }).get(key);
  yield* layerIfValid(type, { key, value, source: "cluster" });
  yield* layerIfValid(type, { key, value: staticConfigs.get(key), source: "static" });
  for (const alias of aliases) {
    const given = staticConfigs.get(alias.key);
    if (given === undefined) continue;
    const converted = { key: alias.key, value: convertAliasValue(alias, given) };
    for (const layer of layerIfValid(type, { ...converted, source: "static" })) {
      yield { ...layer, value: given };
    }
  }
  const isFactor = factorSettings.some((each) => each === key);
  const builtIn = isFactor ? String(automaticFactor(image)) : defaultValue;
  yield* layerIfValid(type, { key, value: builtIn ?? undefined, source: "default" });
}

/**
 * Yields the value if it is set and valid. A stored value that this release considers invalid is
 * skipped, because a committed record must never crash the node that reads it.
 */
function* layerIfValid(
  { check }: ConfigType<unknown>,
  { value, ...rest }: { key: string; value: string | undefined; source: ConfigSource },
): Generator<ConfigLayer> {
  const checked = value === undefined ? null : check(value);
  if (value === undefined || checked === null || "problem" in checked) return;
  yield { ...rest, value, text: value, typed: checked.value };
}

/**
 * Returns the entries for DescribeConfigs, sorted by name. For a topic, group or broker these are
 * all settings, and for the cluster only those that are set. Only the broker itself can describe a
 * broker resource, because no other node knows its server.properties.
 */
export function describeConfigs(
  image: Image,
  resource: ConfigResource,
  defaults: ConfigDefaults,
): readonly DescribedConfig[] {
  const { type, name } = resource;
  if (type === "topic") {
    // Tools such as Strimzi's operator delete each of a topic's own settings that they do not know.
    const marks = [...restoreMarks].flatMap(([key, mark]) => {
      const value = configsOf(image, resource).get(key);
      const layers = layerIfValid(mark.type, { key, value, source: "default" });
      return value === undefined ? [] : [describeConfig({ ...mark, key }, layers)];
    });
    const settings = [...topicConfigs].map(([key, definition]) =>
      describeConfig({ ...definition, key }, topicLayers(image, { topic: name, key }, defaults)),
    );
    return [...settings, ...marks].sort((a, b) => compareText(a.key, b.key));
  }
  if (type === "group") {
    return [...groupConfigs].map(([key, definition]) =>
      describeConfig({ ...definition, key }, groupLayers(image, { groupId: name, key }, defaults)),
    );
  }
  const set = configsOf(image, resource);
  return [...serverConfigs.values()]
    .flatMap((definition) => describeServerConfig(image, definition, defaults))
    .filter(({ key }) => type === "broker" || set.has(key))
    .sort((a, b) => compareText(a.key, b.key));
}

/**
 * Describes a setting and each of its aliases. As in Kafka, each name gets its own entry, with only
 * the values that were set under that name. For example, log.retention.hours is 168 by default, and
 * log.retention.ms is null.
 */
function describeServerConfig(
  image: Image,
  definition: ConfigDefinition,
  defaults: ConfigDefaults,
): DescribedConfig[] {
  const { key, aliases = [], update } = definition;
  const layers = [...serverLayers(image, key, defaults)];
  const own = layers.filter((layer) => layer.key === key && isSynonym(layer));
  const ofAliases = aliases.map((alias) => {
    const type = aliasTypeOf(definition, alias);
    const doc = `Another name for ${key}${alias.factor === undefined ? "" : ", in its own unit"}.`;
    const given = defaults.staticConfigs.get(alias.key);
    return describeConfig({ key: alias.key, type, doc, isReadOnly: true }, [
      ...layerIfValid(type, { key: alias.key, value: given, source: "static" }),
      ...layerIfValid(type, { key: alias.key, value: alias.defaultValue, source: "default" }),
    ]);
  });
  return [describeConfig({ ...definition, isReadOnly: update === "read-only" }, own), ...ofAliases];
}

/** Kafka does not list a default that belongs to an alias, such as that of log.retention.ms. */
function isSynonym({ key, source }: ConfigLayer): boolean {
  if (source !== "default") return true;
  const aliases = serverConfigs.get(key)?.aliases ?? [];
  return aliases.every(({ defaultValue }) => defaultValue === undefined);
}

function describeConfig(
  definition: {
    readonly key: string;
    readonly type: ConfigType<unknown>;
    readonly doc: string;
    readonly isReadOnly?: boolean;
  },
  given: Iterable<ConfigLayer>,
): DescribedConfig {
  const { key, type, doc, isReadOnly = false } = definition;
  const layers = [...given];
  if (type.type === "password") {
    const source = layers[0]?.source ?? "default";
    return {
      key,
      value: null,
      source,
      type: type.type,
      documentation: doc,
      isReadOnly,
      synonyms: [],
    };
  }
  const synonyms = layers.filter(isSynonym).map((layer) => {
    return { key: layer.key, value: layer.value, source: layer.source };
  });
  const { text: value = null, source = "default" } = layers[0] ?? {};
  const config = { key, value, source, type: type.type, documentation: doc, isReadOnly, synonyms };
  const overridden = source === "topic" || source === "group" ? layers[1] : undefined;
  return overridden === undefined ? config : { ...config, overriddenValue: overridden.text };
}

/** Returns the effective value of any resource's setting as text, or "" if it has none. */
export function effectiveText(
  image: Image,
  { resource, key }: { readonly resource: ConfigResource; readonly key: string },
  defaults: ConfigDefaults,
): string {
  const { type, name } = resource;
  if (type === "group") {
    return groupLayers(image, { groupId: name, key }, defaults).next().value?.text ?? "";
  }
  const layers =
    type === "topic"
      ? topicLayers(image, { topic: name, key }, defaults)
      : serverLayers(
          image,
          key,
          type === "broker" ? { ...defaults, brokerId: Number(name) } : defaults,
        );
  return layers.next().value?.text ?? "";
}

/** Returns whether a change only repeats the location or type of one of the broker's TLS stores. */
export function repeatsStoreSetting(
  { resource, key, value }: ConfigPair & { readonly resource: ConfigResource },
  { brokerId, staticConfigs }: ConfigDefaults,
): boolean {
  if (resource.type !== "broker" || resource.name !== String(brokerId)) return false;
  if (!isListenerStoreKey(key)) return false;
  return value === (staticConfigs.get(key) ?? staticConfigs.get(parsePrefixedKey(key)?.key ?? key));
}
