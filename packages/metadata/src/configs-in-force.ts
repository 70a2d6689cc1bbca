import { assert, type NodeId } from "@sordini/base";
import {
  type dynamicSettings,
  type ConfigType,
  type effectiveConfigs,
  serverConfigs,
  type ServerSetting,
  type TopicConfigDefinition,
  topicConfigs,
} from "@sordini/configs";
import { configsOf, type Image } from "./image.ts";
import type { ConfigResource } from "./records.ts";

// Which value of a setting is in force, and who set it. A topic's own value wins over its broker's,
// that over the cluster's, that over server.properties', that over the default.

/** What lies below a topic's own settings and the cluster's defaults in the image. */
export interface ConfigDefaults {
  /** Consult this broker's dynamic settings too; only for what may differ between replicas. */
  readonly brokerId?: NodeId;
  /** Settings of server.properties, by broker key. Checked when the server started. */
  readonly staticConfigs: ReadonlyMap<string, string>;
}

export type ConfigSource = "topic" | "broker" | "cluster" | "static" | "default";

/** A value that somebody gave, by the name under which he did. */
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

function* serverLayers(
  image: Image,
  key: string,
  { brokerId, staticConfigs }: ConfigDefaults,
): Generator<Given> {
  const definition = serverConfigs.get(key);
  assert(definition !== undefined, `no definition of ${key}`);
  const { type, fallback } = definition;
  if (brokerId !== undefined) {
    const value = configsOf(image, { type: "broker", name: String(brokerId) }).get(key);
    yield* allowed(type, { key, value, source: "broker" });
  }
  const value = configsOf(image, { type: "cluster", name: "" }).get(key);
  yield* allowed(type, { key, value, source: "cluster" });
  yield* allowed(type, { key, value: staticConfigs.get(key), source: "static" });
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
  yield { ...rest, value, typed: checked.value };
}

/**
 * What DescribeConfigs shows, in order of name: of a topic and of a broker everything, of the
 * cluster what is set there. A broker's file is known to nobody else, so it answers for itself.
 */
export function describeConfigs(
  image: Image,
  resource: ConfigResource,
  defaults: ConfigDefaults,
): readonly DescribedConfig[] {
  const { type, name } = resource;
  if (type === "topic") {
    return [...topicConfigs].map(([key, definition]) =>
      described(
        { key, type: definition.type, doc: definition.doc, isReadOnly: false },
        topicLayers(image, { topic: name, key }, defaults),
      ),
    );
  }
  const set = configsOf(image, resource);
  return [...serverConfigs.values()]
    .filter(({ key }) => type === "broker" || set.has(key))
    .map((definition) =>
      described(
        { ...definition, isReadOnly: definition.update === "read-only" },
        serverLayers(image, definition.key, defaults),
      ),
    );
}

function described(
  {
    key,
    type,
    doc,
    isReadOnly,
  }: {
    readonly key: string;
    readonly type: ConfigType<unknown>;
    readonly doc: string;
    readonly isReadOnly: boolean;
  },
  layers: Iterable<Given>,
): DescribedConfig {
  const synonyms = Array.from(layers, (given) => {
    return { key: given.key, value: given.value, source: given.source };
  });
  const { value = null, source = "default" } = synonyms[0] ?? {};
  return { key, value, source, type: type.type, documentation: doc, isReadOnly, synonyms };
}

/** A list as it is in force, to add to its items or to take from them. */
export function listInForce(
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
  return inForce(layers).value;
}

export function itemsOf(list: string): readonly string[] {
  return list.split(",").flatMap((item) => item.trim() || []);
}
