import { assert, type NodeId } from "@sordini/base";
import {
  aliasTypeOf,
  type ConfigDefinition,
  type ConfigType,
  type ConsumerGroupConfigKey,
  type dynamicSettings,
  type effectiveConfigs,
  groupConfigs,
  inUnitOfKey,
  serverConfigs,
  type ServerSetting,
  type TopicConfigDefinition,
  topicConfigs,
} from "@sordini/configs";
import { compareText, configsOf, type Image } from "./image.ts";
import type { ConfigResource } from "./records.ts";

// Which value of a setting is in force, and who set it. A topic's own value wins over its broker's,
// that over the cluster's, that over server.properties', that over the default.

/** What lies below a topic's own settings and the cluster's defaults in the image. */
export interface ConfigDefaults {
  /** Consult this broker's dynamic settings too; only for what may differ between replicas. */
  readonly brokerId?: NodeId;
  /** Settings of server.properties, by the key or alias that was used; already validated. */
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
  /** Null: it has none, which only settings of servers may. */
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly type: ConfigType<unknown>["type"];
  readonly documentation: string;
  /** To change it, a server must be started anew. */
  readonly isReadOnly: boolean;
  /** Every value that it was given; the first is in force. */
  readonly synonyms: readonly ConfigSynonym[];
}

interface Given extends ConfigSynonym {
  /** The value in the unit of the main key; `value` is in the unit of `key`. */
  readonly text: string;
  readonly typed: unknown;
}

export type TopicConfigKey = keyof typeof effectiveConfigs;
type TopicValue<K extends TopicConfigKey> =
  (typeof effectiveConfigs)[K] extends TopicConfigDefinition<infer T> ? T : never;

/** One of a topic's settings in force; of none that exists, as if it set nothing. */
export function topicConfigValue<K extends TopicConfigKey>(
  image: Image,
  { topic, key }: { readonly topic: string; readonly key: K },
  defaults: ConfigDefaults,
): TopicValue<K> {
  return inForce(topicLayers(image, { topic, key }, defaults)).typed as TopicValue<K>;
}

export type DynamicKey = keyof typeof dynamicSettings;
/** Null where a setting may have no value, and has none. */
export type DynamicValue<K extends DynamicKey> = (typeof dynamicSettings)[K] extends ServerSetting<
  infer T
> & { readonly fallback: infer F }
  ? T | (F extends null ? null : never)
  : never;

/** A server's setting that may change at any time: to be asked for each time that it is needed. */
export function serverConfigValue<K extends DynamicKey>(
  image: Image,
  key: K,
  defaults: ConfigDefaults,
): DynamicValue<K> {
  const [first] = serverLayers(image, key, defaults);
  return (first?.typed ?? null) as DynamicValue<K>;
}

/** A group's own value of a setting, in milliseconds; null if the broker's setting applies. */
export function groupConfigValue(
  image: Image,
  { groupId, key }: { readonly groupId: string; readonly key: ConsumerGroupConfigKey },
): number | null {
  const value = configsOf(image, { type: "group", name: groupId }).get(key);
  return value === undefined ? null : Number(value);
}

function inForce(layers: Iterator<Given>): Given {
  const first = layers.next();
  assert(first.done !== true, "the default of a setting is allowed");
  return first.value;
}

function* topicLayers(
  image: Image,
  { topic, key }: { readonly topic: string; readonly key: string },
  defaults: ConfigDefaults,
): Generator<Given> {
  const definition = topicConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const own = configsOf(image, { type: "topic", name: topic }).get(key);
  yield* allowed(definition.type, { key, value: own, source: "topic" });
  yield* serverLayers(image, definition.brokerKey, defaults);
}

function* groupLayers(
  image: Image,
  { groupId, key }: { readonly groupId: string; readonly key: string },
  defaults: ConfigDefaults,
): Generator<Given> {
  const definition = groupConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const { type, inherits } = definition;
  const own = configsOf(image, { type: "group", name: groupId }).get(key);
  yield* allowed(type, { key, value: own, source: "group" });
  if ("brokerKey" in inherits) yield* serverLayers(image, inherits.brokerKey, defaults);
  else yield* allowed(type, { key, value: inherits.defaultValue, source: "default" });
}

function* serverLayers(
  image: Image,
  key: string,
  { brokerId, staticConfigs }: ConfigDefaults,
): Generator<Given> {
  const definition = serverConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const { type, fallback, aliases = [] } = definition;
  if (brokerId !== undefined) {
    const value = configsOf(image, { type: "broker", name: String(brokerId) }).get(key);
    yield* allowed(type, { key, value, source: "broker" });
  }
  const value = configsOf(image, { type: "cluster", name: "" }).get(key);
  yield* allowed(type, { key, value, source: "cluster" });
  yield* allowed(type, { key, value: staticConfigs.get(key), source: "static" });
  for (const alias of aliases) {
    const given = staticConfigs.get(alias.key);
    if (given === undefined) continue;
    const converted = { key: alias.key, value: inUnitOfKey(alias, given) };
    for (const layer of allowed(type, { ...converted, source: "static" })) {
      yield { ...layer, value: given };
    }
  }
  yield* allowed(type, { key, value: fallback ?? undefined, source: "default" });
}

/**
 * A value that an earlier version took and this one does not allow is passed over: a record that is
 * committed must not end whoever reads it.
 */
function* allowed(
  { check }: ConfigType<unknown>,
  { value, ...rest }: { key: string; value: string | undefined; source: ConfigSource },
): Generator<Given> {
  const checked = value === undefined ? null : check(value);
  if (value === undefined || checked === null || "wrong" in checked) return;
  yield { ...rest, value, text: value, typed: checked.value };
}

/**
 * What DescribeConfigs shows, in order of name: every setting of a topic, a group or a broker, and
 * the settings that are set for the cluster. Only a broker itself knows its server.properties.
 */
export function describeConfigs(
  image: Image,
  resource: ConfigResource,
  defaults: ConfigDefaults,
): readonly DescribedConfig[] {
  const { type, name } = resource;
  if (type === "topic") {
    return [...topicConfigs].map(([key, definition]) =>
      described({ ...definition, key }, topicLayers(image, { topic: name, key }, defaults)),
    );
  }
  if (type === "group") {
    return [...groupConfigs].map(([key, definition]) =>
      described({ ...definition, key }, groupLayers(image, { groupId: name, key }, defaults)),
    );
  }
  const set = configsOf(image, resource);
  return [...serverConfigs.values()]
    .flatMap((definition) => describeServerConfig(image, definition, defaults))
    .filter(({ key }) => type === "broker" || set.has(key))
    .sort((a, b) => compareText(a.key, b.key));
}

/**
 * As in Kafka, each name of a setting is an entry with only the values that were given under that
 * name. So log.retention.hours is 168 by default, and log.retention.ms is null.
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
    return described({ key: alias.key, type, doc, isReadOnly: true }, [
      ...allowed(type, { key: alias.key, value: given, source: "static" }),
      ...allowed(type, { key: alias.key, value: alias.defaultValue, source: "default" }),
    ]);
  });
  return [described({ ...definition, isReadOnly: update === "read-only" }, own), ...ofAliases];
}

/** Kafka does not list a default that belongs to an alias, such as that of log.retention.ms. */
function isSynonym({ key, source }: Given): boolean {
  if (source !== "default") return true;
  const aliases = serverConfigs.get(key)?.aliases ?? [];
  return aliases.every(({ defaultValue }) => defaultValue === undefined);
}

function described(
  definition: {
    readonly key: string;
    readonly type: ConfigType<unknown>;
    readonly doc: string;
    readonly isReadOnly?: boolean;
  },
  given: Iterable<Given>,
): DescribedConfig {
  const { key, type, doc, isReadOnly = false } = definition;
  const layers = [...given];
  const synonyms = layers.filter(isSynonym).map((layer) => {
    return { key: layer.key, value: layer.value, source: layer.source };
  });
  const { text: value = null, source = "default" } = layers[0] ?? {};
  return { key, value, source, type: type.type, documentation: doc, isReadOnly, synonyms };
}

/** A list as it is in force, to add to its items or to take from them. */
export function effectiveListValue(
  image: Image,
  { resource, key }: { readonly resource: ConfigResource; readonly key: string },
  defaults: ConfigDefaults,
): string {
  const { type, name } = resource;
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
