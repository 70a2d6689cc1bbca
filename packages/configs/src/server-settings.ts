import { storeCleanupIntervalMsMax, utf8Encode } from "@sordini/base";
import {
  anyText,
  boolean,
  limitOrUnlimited,
  clamped,
  type ConfigType,
  integer,
  listOf,
  oneOf,
  orElse,
} from "./config-types.ts";
import { dynamicSettings } from "./dynamic-settings.ts";
import { parseProtocols } from "./endpoints.ts";
import { httpSettings } from "./http-settings.ts";
import { ignoredDynamicSettings, ignoredStaticSettings } from "./ignored-settings.ts";
import { parseList, trimValue } from "./java-syntax.ts";
import { clusterIdBytesMax } from "./limits.ts";
import { listenerSecuritySettings, nodeSecuritySettings } from "./security-settings.ts";
import type { ConfigAlias, ConfigDefinition, ServerSetting, UpdateMode } from "./setting-types.ts";
import { type TopicConfigDefinition, topicConfigs } from "./topic-settings.ts";

// `serverConfigs` is the single table of server settings. The configuration file, the environment,
// `--override` and the documentation all use it. Kafka's keys keep their names, their meanings and,
// in most cases, their defaults. Keys that Kafka does not have start with `sordini.`. The broker
// defaults of topic settings are defined in topic-settings.ts.

const hourMs = 3_600_000;
/**
 * The upper bound for `socket.request.max.bytes`. The HTTP/2 preface "PRI ", read as a Kafka
 * request size, is larger than this, so a listener can always tell the two protocols apart.
 */
const requestBytesMax = 1_000_000_000;

/** The class names of Kafka's two replica selectors. */
const leaderSelector = "org.apache.kafka.common.replica.LeaderSelector";
export const rackSelector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

const readOnlySettings: readonly (ServerSetting & { readonly key: string })[] = [
  {
    key: "process.roles",
    type: listOf(["broker", "controller"]),
    defaultValue: null,
    doc: "The roles of this process: broker, controller, or both.",
  },
  {
    key: "node.id",
    type: integer("int", { min: 0 }),
    defaultValue: null,
    doc: "The id of this node. It must be unique among all brokers and controllers.",
    aliases: [{ key: "broker.id", mustAgree: true }],
  },
  {
    key: "controller.quorum.voters",
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The controllers, as a list of id@host:port. A new cluster needs the same list on every " +
      "node, and all listed controllers become voters. After that, the Raft log stores the " +
      "voters and their addresses, and this list is only used to find them. A controller " +
      "advertises the address in its own entry.",
  },
  {
    key: "controller.quorum.bootstrap.servers",
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The controllers to contact, as host:port, if controller.quorum.voters is not set. A " +
      "controller without data starts a new cluster only if this list contains no other node.",
  },
  {
    key: "controller.quorum.auto.join.enable",
    type: boolean(),
    defaultValue: "false",
    doc:
      "Whether the active controller makes a voter of every running controller, including one " +
      "that has returned with an empty disk. Set it on all controllers.",
  },
  {
    key: "listeners",
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The addresses to listen on, as NAME://host:port. Port 0 selects a free port. By default " +
      "the server opens the listeners in advertised.listeners on all interfaces, or " +
      "PLAINTEXT://127.0.0.1:9092 if that is not set either. An entry without a host, such as " +
      "PLAINTEXT://:9092, binds all interfaces too. Outside the image, both bind only loopback " +
      "if the listener advertises a loopback address, or if it is not advertised and all " +
      "advertised and voter addresses are loopback addresses. The host 0.0.0.0 always binds " +
      "all interfaces.",
  },
  {
    key: "advertised.listeners",
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The addresses that clients and other brokers are told to connect to. They default to " +
      "listeners. An entry without a host, such as PLAINTEXT://:9092, advertises the host name.",
  },
  {
    key: "controller.listener.names",
    type: anyText("list"),
    defaultValue: "CONTROLLER",
    doc: "The names of the listeners that controllers use for Raft and for broker sessions.",
  },
  {
    key: "inter.broker.listener.name",
    type: anyText("string"),
    defaultValue: null,
    doc:
      "The listener that brokers use for replication. It also serves clients. By default, each " +
      "broker opens an extra listener for replication on a free port. To change it in a " +
      "running cluster, first open the new listener on all brokers.",
  },
  {
    key: "listener.security.protocol.map",
    type: protocolMap(),
    defaultValue: null,
    doc:
      "The security protocol of each listener, as NAME:PROTOCOL. The protocols are PLAINTEXT, " +
      "SSL, SASL_PLAINTEXT and SASL_SSL.",
  },
  {
    key: "log.dirs",
    type: directories(),
    defaultValue: null,
    doc:
      "The directory that holds the partition logs and, by default, the metadata log. It is " +
      "required, except in the image and on a dedicated controller with metadata.log.dir. With " +
      "--brokers N, a list of N directories gives each broker one, in order. A single broker " +
      "uses only one of several: the first that has data, or else the first.",
    aliases: [{ key: "log.dir" }],
  },
  {
    key: "metadata.log.dir",
    type: anyText("string"),
    defaultValue: null,
    doc: "The directory of the controller's Raft log. By default it is inside log.dirs.",
  },
  {
    key: "sordini.object.store.cleanup.interval.ms",
    type: integer("int", { min: 120_000, max: storeCleanupIntervalMsMax }),
    defaultValue: "1800000",
    doc:
      "How often the cluster lists the object store, to delete unused objects and to find lost " +
      "ones. A backup fails if it takes more than half of this time. The cluster uses the " +
      "longest value of any broker, and the maximum while a broker is down.",
  },
  {
    key: "sordini.object.store.url",
    type: {
      ...anyText("string"),
      allowed: "`s3://BUCKET/PREFIX?endpoint=URL&region=NAME` or `file:///DIRECTORY`",
    },
    defaultValue: null,
    doc:
      "The object store for backups and tiered storage, which must be the same on all nodes. " +
      "Setting it starts continuous backups. Credentials come from AWS's default chain.",
  },
  {
    key: "broker.rack",
    type: anyText("string"),
    defaultValue: null,
    doc: "The rack of this broker. The replicas of a partition are spread across racks.",
  },
  {
    key: "sordini.host.id",
    type: anyText("string"),
    defaultValue: null,
    doc:
      "Names the machine of this broker, and defaults to its host name. The replicas of a " +
      "partition are spread across hosts. Set the same value in containers that share a machine.",
  },
  {
    key: "sordini.broker.count",
    type: integer("int", { min: 1, max: 64 }),
    defaultValue: "1",
    doc:
      "How many brokers this server runs, each in a process of its own. The first has the " +
      "configured id, ports and directory, and those of the others are derived from them. " +
      "A value above 1 is a preview.",
  },
  {
    key: "sordini.broker.id.step",
    type: integer("int", { min: 1, max: 10_000_000 }),
    defaultValue: "1000",
    doc:
      "The difference between the node ids of a server's brokers. It must be the same on all " +
      "machines, and above the node.id of each. Never change it once those brokers have data.",
  },
  {
    key: "sordini.broker.port.step",
    type: integer("int", { min: 1, max: 65_535 }),
    defaultValue: "10",
    doc:
      "The difference between the ports of a server's brokers. It applies to listeners, " +
      "advertised.listeners and sordini.http.listeners. Unless this is set, a broker skips " +
      "the ports that an earlier one uses.",
  },
  {
    key: "replica.selector.class",
    type: orElse(oneOf([leaderSelector, rackSelector]), leaderSelector),
    defaultValue: leaderSelector,
    doc:
      "Selects the replica that Kafka consumers fetch from. LeaderSelector always selects the " +
      "leader. RackAwareReplicaSelector prefers an in-sync replica whose `broker.rack` matches " +
      "the consumer's `client.rack`.",
  },
  {
    key: "log.retention.check.interval.ms",
    type: integer("long", { min: 1 }),
    defaultValue: "300000",
    doc: "How often the broker checks for log segments that have exceeded their retention.",
  },
  {
    key: "controller.quota.window.num",
    type: integer("int", { min: 1 }),
    defaultValue: "11",
    doc:
      "A client may use its controller_mutation_rate of this many windows at once (KIP-599). " +
      "Set it on the brokers, because they enforce that quota.",
  },
  {
    key: "controller.quota.window.size.seconds",
    type: integer("int", { min: 1 }),
    defaultValue: "1",
    doc: "The length of each window of controller.quota.window.num.",
  },
  {
    key: "auto.leader.rebalance.enable",
    type: boolean(),
    defaultValue: "true",
    doc: "Whether leadership returns to the preferred replica once it is in sync.",
  },
  {
    key: "leader.imbalance.check.interval.seconds",
    type: clamped(integer("long", { min: 1 }), { max: 86_400 }),
    defaultValue: "5",
    doc: "How often the controller checks for partitions not led by their preferred replica.",
  },
  {
    key: "replica.lag.time.max.ms",
    type: integer("long", { min: 1 }),
    defaultValue: "30000",
    doc: "The leader removes a follower from the ISR if it has not caught up for this long.",
  },
  {
    key: "broker.heartbeat.interval.ms",
    type: clamped(integer("int"), { min: 10 }),
    defaultValue: "1000",
    doc:
      "How often a broker sends a heartbeat to the active controller. The effective interval is " +
      "at most half of broker.session.timeout.ms.",
  },
  {
    key: "broker.session.timeout.ms",
    type: clamped(integer("int"), { min: 100 }),
    defaultValue: "6000",
    doc:
      "The controller fences a broker that sends no heartbeat for this long. If this is not set, " +
      "it is at least three times broker.heartbeat.interval.ms. While most brokers are silent, " +
      "the controller waits up to five times as long.",
  },
  {
    key: "sordini.broker.disconnect.grace.ms",
    type: integer("int", { min: 0, max: 600_000 }),
    defaultValue: "100",
    doc: "The controller fences a disconnected broker unless it reconnects within this time.",
  },
  {
    key: "controller.quorum.fetch.timeout.ms",
    type: integer("int", { min: 0 }),
    defaultValue: "2000",
    doc:
      "How long the active controller may be silent before the election timeout of the others " +
      "begins to run. If its connections close, they elect a successor at once.",
  },
  {
    key: "controller.quorum.election.timeout.ms",
    type: clamped(integer("int", { min: 0 }), { min: 20 }),
    defaultValue: "500",
    doc:
      "A controller without a leader starts an election after a random time between this value " +
      "and twice this value.",
  },
  {
    key: "metadata.log.max.record.bytes.between.snapshots",
    type: clamped(integer("long", { min: 1 }), { min: 65_536 }),
    defaultValue: "4194304",
    doc:
      "A controller writes a snapshot and shortens its metadata log after this many bytes of " +
      "records, or after 10,000 entries. Snapshots of more than 4 MiB are written less often.",
  },
  {
    key: "sordini.controller.heartbeat.interval.ms",
    type: integer("int", { min: 5, max: 10_000 }),
    defaultValue: "250",
    doc:
      "How often an idle Raft leader sends a heartbeat. The effective interval is at most half " +
      "of controller.quorum.election.timeout.ms.",
  },
  {
    key: "controlled.shutdown.enable",
    type: boolean(),
    defaultValue: "true",
    doc: "Whether a broker moves its partition leaderships to other brokers before it stops.",
  },
  {
    key: "delete.topic.enable",
    type: boolean(),
    defaultValue: "true",
    doc: "Whether topics can be deleted. The value on the active controller applies.",
  },
  {
    key: "sordini.cluster.id",
    type: clusterId(),
    defaultValue: null,
    doc:
      "The cluster id. It defaults to the id stored in the data directory. A new node gets it " +
      "from the controllers, which generate it when the cluster first starts.",
    aliases: [{ key: "cluster.id", mustAgree: true }],
  },
  {
    key: "sordini.produce.in.flight.bytes",
    type: integer("long", { min: 1024 * 1024 }),
    defaultValue: "67108864",
    doc:
      "The maximum number of produced bytes waiting to be written. Above it, the broker applies " +
      "backpressure to producers.",
  },
  {
    key: "connections.max.idle.ms",
    type: limitOrUnlimited(clamped(integer("long", { min: 0 }), { min: 1000 })),
    defaultValue: "600000",
    doc: "The server closes client connections that are idle for this long. -1 disables this.",
  },
  {
    key: "socket.request.max.bytes",
    type: clamped(integer("int", { min: 1 }), { min: 1024, max: requestBytesMax }),
    defaultValue: "104857600",
    doc: "The maximum size of a Kafka request. A client that exceeds it is disconnected.",
  },
  {
    key: "config.providers",
    type: anyText("list"),
    defaultValue: "",
    doc:
      "The names of the config providers, which supply values from files and variables. Each " +
      "needs `config.providers.NAME.class`.",
  },
  {
    key: "sordini.config.strict",
    type: boolean(),
    defaultValue: "false",
    doc:
      "Whether a node refuses to start with a setting that is unknown or unsupported, that has " +
      "an unresolved reference, or that weakens the validation of tokens. By default it warns.",
  },
];

/** Kafka's aliases for the broker defaults of topic settings. */
const topicAliases: Readonly<Record<string, readonly ConfigAlias[]>> = {
  "log.roll.ms": [{ key: "log.roll.hours", factor: hourMs, defaultValue: "168" }],
  "log.roll.jitter.ms": [{ key: "log.roll.jitter.hours", factor: hourMs, defaultValue: "0" }],
  "log.retention.ms": [
    { key: "log.retention.minutes", factor: 60_000 },
    { key: "log.retention.hours", factor: hourMs, defaultValue: "168" },
  ],
};

/** All server settings by key, sorted by name. */
export const serverConfigs: ReadonlyMap<string, ConfigDefinition> = new Map(
  [
    ...ignoredDefinitions(ignoredStaticSettings, "read-only"),
    ...ignoredDefinitions(ignoredDynamicSettings, "per-broker"),
    ...readOnlySettings.map((setting) => ({ ...setting, update: "read-only" as const })),
    ...Object.entries({
      ...listenerSecuritySettings,
      ...nodeSecuritySettings,
      ...httpSettings,
    }).map(([key, setting]) => ({ key, ...setting, update: "read-only" as const })),
    ...Object.entries(dynamicSettings).map(([key, setting]) => ({ key, ...setting })),
    ...[...topicConfigs.values()].map(brokerDefaultOf),
  ]
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map((definition) => [definition.key, definition]),
);

function brokerDefaultOf(definition: TopicConfigDefinition): ConfigDefinition {
  const { brokerKey: key, type, brokerType, defaultValue, doc, isClusterWide } = definition;
  return {
    key,
    doc,
    type: brokerType ?? type,
    defaultValue,
    update: isClusterWide === true ? "cluster-wide" : "per-broker",
    aliases: topicAliases[key] ?? [],
    ignored: definition.ignored,
  };
}

function ignoredDefinitions(
  settings: typeof ignoredStaticSettings,
  update: UpdateMode,
): ConfigDefinition[] {
  const doc = "Accepted for compatibility with Kafka; it has no effect.";
  return Object.entries(settings).map(([key, [type, defaultValue, ignored]]) => {
    return { key, type, defaultValue, doc, update, ignored };
  });
}

const anyInt = integer("int");

/** The type of an alias's own value: Kafka's settings in minutes and hours are ints. */
export function aliasTypeOf({ type }: ServerSetting, { factor }: ConfigAlias): ConfigType<unknown> {
  return factor === undefined ? type : anyInt;
}

/** Converts an alias's value to the unit of its main key. Zero and -1 are the same in all units. */
export function convertAliasValue({ factor }: ConfigAlias, text: string): string {
  return factor !== undefined && Number(text) > 0 ? String(Number(text) * factor) : text;
}

function directories(): ConfigType<readonly string[]> {
  return {
    type: "list",
    allowed: "one directory, or one for each broker",
    check(text) {
      const value = [...new Set(parseList(text))];
      if (value.length === 0) return { problem: "does not specify a directory" };
      return { value };
    },
  };
}

/** Kafka treats a cluster id as text. It is stored on one line of meta.properties. */
function clusterId(): ConfigType<string> {
  const allowed = `one line of at most ${clusterIdBytesMax} bytes`;
  return {
    type: "string",
    allowed,
    check(text) {
      const value = trimValue(text);
      const isOneLine = /^\S(.*\S)?$/.test(value);
      if (isOneLine && utf8Encode(value).length <= clusterIdBytesMax) return { value };
      return { problem: `is not ${allowed}` };
    },
  };
}

function protocolMap(): ConfigType<unknown> {
  return {
    type: "list",
    allowed: "NAME:PROTOCOL for each listener",
    check(text) {
      try {
        return { value: parseProtocols(text) };
      } catch (error) {
        return { problem: `is not valid; allowed: ${(error as Error).message}` };
      }
    },
  };
}
