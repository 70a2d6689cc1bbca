import { utf8Encode } from "@sordini/base";
import {
  anyText,
  boolean,
  boundOrNone,
  clamped,
  type ConfigType,
  double,
  integer,
  listOf,
  oneOf,
} from "./config-types.ts";
import { parseProtocols } from "./endpoints.ts";
import { groupSettings } from "./group-settings.ts";
import { ignoredDynamicSettings, ignoredStaticSettings } from "./ignored-settings.ts";
import { parseList, trimValue } from "./java-syntax.ts";
import { clusterIdBytesMax } from "./limits.ts";
import { acceptedConfigs, type TopicConfigDefinition, topicConfigs } from "./topic-settings.ts";

// Every server setting in one table: file, environment, `--override`, documentation and the
// broker's defaults for topics all read it. Kafka's keys keep Kafka's names, meanings and, where
// nothing speaks against it, defaults; keys that Kafka does not have start with `sordini.`. What is
// also a setting of topics stands in topic-settings.ts and is checked as there.

export interface ServerSetting<T = unknown> {
  /** Says what is wrong with a text, or what it means. */
  readonly type: ConfigType<T>;
  /** Null: no value unless one is given. */
  readonly fallback: string | null;
  readonly doc: string;
  /** Other keys that mean the same; the first that is set wins. */
  readonly aliases?: readonly ConfigAlias[];
}

/**
 * What is read-only is read when a server starts. The others may also be changed while servers run,
 * and take effect at once: for the whole cluster, and those per broker for one broker as well.
 */
export type UpdateMode = "read-only" | "cluster-wide" | "per-broker";

export interface ConfigDefinition extends ServerSetting {
  readonly key: string;
  readonly update: UpdateMode;
  /** The setting is accepted for compatibility with Kafka and has no effect. */
  readonly isIgnored?: boolean;
}

export interface ConfigAlias {
  readonly key: string;
  /** Turns the alias's number, an int as such keys of Kafka are, into the key's own unit. */
  readonly factor?: number;
  /** Kafka describes the default under this key, in its unit, and gives the main key none. */
  readonly defaultValue?: string;
  /** The alias is only another name for the key, so the two may not be given different values. */
  readonly mustAgree?: boolean;
}

const hourMs = 3_600_000;
/** The first bytes of HTTP/2 are a length, too: "PRI " is a little more than this. */
const requestBytesMax = 1_000_000_000;

/** Kafka's names of its two selectors. */
const leaderSelector = "org.apache.kafka.common.replica.LeaderSelector";
export const rackSelector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

const readOnlySettings: readonly (ServerSetting & { readonly key: string })[] = [
  {
    key: "process.roles",
    type: listOf(["broker", "controller"]),
    fallback: null,
    doc: "What this process is: broker, controller, or both.",
  },
  {
    key: "node.id",
    type: integer("int", { min: 0 }),
    fallback: null,
    doc: "This node's number, unique in the cluster among brokers and controllers.",
    aliases: [{ key: "broker.id", mustAgree: true }],
  },
  {
    key: "controller.quorum.voters",
    type: anyText("list"),
    fallback: null,
    doc:
      "Controllers as id@host:port. A new cluster needs the same list on every node, and all of " +
      "them vote. Later the Raft log knows the voters and their addresses, and the list only " +
      "says where to look for them. A controller's own entry is where other nodes reach it.",
  },
  {
    key: "controller.quorum.bootstrap.servers",
    type: anyText("list"),
    fallback: null,
    doc:
      "Controllers to contact, as host:port, when controller.quorum.voters is not set. An empty " +
      "controller starts a new cluster only if this list names no other node.",
  },
  {
    key: "listeners",
    type: anyText("list"),
    fallback: null,
    doc:
      "Where to listen, as NAME://host:port; port 0 lets the kernel choose. By default what " +
      "advertised.listeners names, on every interface, else PLAINTEXT://127.0.0.1:9092.",
  },
  {
    key: "advertised.listeners",
    type: anyText("list"),
    fallback: null,
    doc:
      "Where clients and brokers find the listeners; by default where they listen. An entry " +
      "without a host, such as PLAINTEXT://:9092, advertises the machine's host name.",
  },
  {
    key: "controller.listener.names",
    type: anyText("list"),
    fallback: "CONTROLLER",
    doc: "Names of the listeners that serve controllers and broker sessions.",
  },
  {
    key: "inter.broker.listener.name",
    type: anyText("string"),
    fallback: null,
    doc:
      "The listener on which brokers replicate from each other. It serves clients too. By " +
      "default brokers open an extra listener for replication, on a port that the kernel chooses.",
  },
  {
    key: "listener.security.protocol.map",
    type: protocolMap(),
    fallback: null,
    doc: "Security protocol by listener name, as NAME:PLAINTEXT for each listener.",
  },
  {
    key: "log.dirs",
    type: oneDirectory(),
    fallback: "/tmp/sordini-logs",
    doc: "The folder that holds the partition logs and, by default, the metadata log.",
    aliases: [{ key: "log.dir" }],
  },
  {
    key: "metadata.log.dir",
    type: anyText("string"),
    fallback: null,
    doc: "The folder of the controller's Raft log; by default inside log.dirs.",
  },
  {
    key: "broker.rack",
    type: anyText("string"),
    fallback: null,
    doc: "Replicas of a partition are spread over racks.",
  },
  {
    key: "replica.selector.class",
    type: oneOf([leaderSelector, rackSelector]),
    fallback: leaderSelector,
    doc:
      "Where Kafka's consumers read: from the leader, or with the second one from a replica that " +
      "is in sync and in their rack (their `client.rack`, its `broker.rack`).",
  },
  {
    key: "log.retention.check.interval.ms",
    type: integer("long", { min: 1 }),
    fallback: "300000",
    doc: "How often retention is applied.",
  },
  {
    key: "auto.leader.rebalance.enable",
    type: boolean(),
    fallback: "true",
    doc: "Whether leadership returns to the preferred replica once it is in sync.",
  },
  {
    key: "leader.imbalance.check.interval.seconds",
    type: clamped(integer("long", { min: 1 }), { max: 86_400 }),
    fallback: "5",
    doc: "How often preferred leaders are looked for.",
  },
  {
    key: "replica.lag.time.max.ms",
    type: integer("long", { min: 1 }),
    fallback: "30000",
    doc: "A follower that has not been caught up for this long leaves the ISR.",
  },
  {
    key: "broker.heartbeat.interval.ms",
    type: clamped(integer("int", { min: 1 }), { min: 10 }),
    fallback: "1000",
    doc:
      "How often a broker sends a heartbeat to the active controller. The interval in use is at " +
      "most half of broker.session.timeout.ms.",
  },
  {
    key: "broker.session.timeout.ms",
    type: clamped(integer("int", { min: 1 }), { min: 100 }),
    fallback: "3000",
    doc:
      "A broker that is silent for this long is fenced. The default rises to three times " +
      "broker.heartbeat.interval.ms.",
  },
  {
    key: "sordini.broker.disconnect.grace.ms",
    type: integer("int", { min: 0, max: 600_000 }),
    fallback: "100",
    doc: "A broker whose session stream broke is fenced unless it is back within this time.",
  },
  {
    key: "controller.quorum.election.timeout.ms",
    type: clamped(integer("int", { min: 0 }), { min: 20 }),
    fallback: "500",
    doc: "A controller that hears from no leader for one to two times this long seeks election.",
  },
  {
    key: "sordini.controller.heartbeat.interval.ms",
    type: integer("int", { min: 5, max: 10_000 }),
    fallback: "250",
    doc:
      "How often an idle Raft leader sends a heartbeat. The interval in use is at most half of " +
      "controller.quorum.election.timeout.ms.",
  },
  {
    key: "controlled.shutdown.enable",
    type: boolean(),
    fallback: "true",
    doc: "Whether SIGTERM first moves leadership away.",
  },
  {
    key: "delete.topic.enable",
    type: boolean(),
    fallback: "true",
    doc: "Whether topics may be deleted. The active controller's value decides.",
  },
  {
    key: "sordini.cluster.id",
    type: clusterId(),
    fallback: null,
    doc:
      "The cluster's id; by default the one stored in the data directory. A new node gets it " +
      "from the controllers, which generate it at the first start of the cluster.",
    aliases: [{ key: "cluster.id", mustAgree: true }],
  },
  {
    key: "sordini.produce.in.flight.bytes",
    type: integer("long", { min: 1024 * 1024 }),
    fallback: "67108864",
    doc: "Produced bytes that may wait to be written before producers are held back.",
  },
  {
    key: "connections.max.idle.ms",
    type: boundOrNone(clamped(integer("long", { min: 0 }), { min: 1000 })),
    fallback: "600000",
    doc: "A client's connection without a call is closed after this long. -1: never.",
  },
  {
    key: "socket.request.max.bytes",
    type: clamped(integer("int", { min: 1 }), { min: 1024, max: requestBytesMax }),
    fallback: "104857600",
    doc: "Longest request of a Kafka client; who sends a longer one is disconnected.",
  },
  {
    key: "sordini.grpc.reflection",
    type: boolean(),
    fallback: "false",
    doc: "Whether the gRPC listener describes its services to tools such as grpcurl.",
  },
];

/** What the program asks for each time that it needs it; the defaults of topics are such, too. */
export const dynamicSettings = {
  "num.partitions": define("cluster-wide", {
    fallback: "1",
    type: integer("int", { min: 1, max: 100_000 }),
    doc: "Partitions of a topic that does not say.",
  }),
  "default.replication.factor": define("cluster-wide", {
    fallback: "1",
    type: integer("int", { min: 1, max: 32_767 }),
    doc: "Replicas of a topic that does not say.",
  }),
  "auto.create.topics.enable": define("per-broker", {
    fallback: "true",
    type: boolean(),
    doc: "Whether a topic comes into being when a Kafka client names it.",
  }),
  "producer.id.expiration.ms": define("cluster-wide", {
    fallback: "86400000",
    type: integer("int", { min: 1 }),
    doc:
      "Every replica drops the state of an idempotent producer that has written nothing to its " +
      "partition for this long. A retry after that would be stored again. The time is measured " +
      "by the broker's own clock while it runs, never by record timestamps.",
  }),
  "sordini.producer.state.max.entries": define("per-broker", {
    fallback: "1000000",
    type: integer("int", { min: 1, max: 16_000_000 }),
    doc:
      "How many (idempotent producer, partition) pairs a broker holds, at about 100 to 200 bytes " +
      "each. At this bound a leader refuses producers that are new to a partition with the " +
      "retriable error NOT_ENOUGH_REPLICAS. Followers accept every replicated batch.",
  }),
  "sordini.producer.id.early.expiration.ms": define("per-broker", {
    fallback: "900000",
    type: integer("int", { min: 1 }),
    doc:
      "While a broker is at sordini.producer.state.max.entries, producers that have been idle " +
      "for this long may expire early. Keep it above the delivery.timeout.ms of every producer.",
  }),
  "log.cleaner.enable": define("per-broker", {
    fallback: "true",
    type: boolean(),
    doc: "Whether topics with cleanup.policy=compact are cleaned.",
  }),
  "fetch.max.bytes": define("per-broker", {
    fallback: "57671680",
    type: integer("int", { min: 1024 }),
    doc:
      "Largest size of the batches in one fetch response, whatever the request allows. The first " +
      "batch is returned even if it is larger.",
  }),
  "log.cleaner.backoff.ms": define("per-broker", {
    fallback: "15000",
    type: integer("long", { min: 0 }),
    doc: "How long the cleaner rests when no log is worth it.",
  }),
  "log.cleaner.dedupe.buffer.size": define("per-broker", {
    fallback: "134217728",
    type: clamped(integer("long", { min: 1 << 20 }), { max: 2 ** 32 }),
    doc:
      "Bytes of memory for the keys of the log that is being cleaned, 27 for each. With more " +
      "keys than that it takes several passes.",
  }),
  "log.cleaner.io.max.bytes.per.second": define("per-broker", {
    fallback: "1.7976931348623157E308",
    type: double({ min: 1 }),
    doc: "Bytes that the cleaner reads and writes in a second at most.",
  }),
  "max.connections": define("per-broker", {
    fallback: "16384",
    type: integer("int", { min: 1 }),
    doc:
      "Clients' connections that may be open at once; fewer where the limit of open files asks " +
      "for it. In a full house a newcomer takes the place of the one that is idle for longest.",
  }),
  "max.connections.per.ip": define("per-broker", {
    fallback: null,
    type: integer("int", { min: 1 }),
    doc: "Of these from one address; by default three quarters of all.",
  }),
  "sordini.log.level": define("per-broker", {
    fallback: "info",
    type: oneOf(["debug", "info", "warn", "error", "silent"]),
    doc: "What the server writes to stderr: debug, info, warn, error or silent.",
  }),
  ...groupSettings,
} as const;

/** Kafka's other keys for the defaults of topics. */
const topicAliases: Readonly<Record<string, readonly ConfigAlias[]>> = {
  "log.roll.ms": [{ key: "log.roll.hours", factor: hourMs, defaultValue: "168" }],
  "log.roll.jitter.ms": [{ key: "log.roll.jitter.hours", factor: hourMs, defaultValue: "0" }],
  "log.retention.ms": [
    { key: "log.retention.minutes", factor: 60_000 },
    { key: "log.retention.hours", factor: hourMs, defaultValue: "168" },
  ],
};

const ignoredTopicDefaults = new Set(Object.values(acceptedConfigs).map((each) => each.brokerKey));

/** By key, in order of name. */
export const serverConfigs: ReadonlyMap<string, ConfigDefinition> = new Map(
  [
    ...ignoredDefinitions(ignoredStaticSettings, "read-only"),
    ...ignoredDefinitions(ignoredDynamicSettings, "per-broker"),
    ...readOnlySettings.map((setting) => ({ ...setting, update: "read-only" as const })),
    ...Object.entries(dynamicSettings).map(([key, setting]) => ({ key, ...setting })),
    ...[...topicConfigs.values()].map(defaultOfTopics),
  ]
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map((definition) => [definition.key, definition]),
);

function defaultOfTopics(definition: TopicConfigDefinition): ConfigDefinition {
  const { brokerKey: key, type, brokerType, defaultValue, doc, isForCluster } = definition;
  return {
    key,
    doc,
    type: brokerType ?? type,
    fallback: defaultValue,
    update: isForCluster === true ? "cluster-wide" : "per-broker",
    aliases: topicAliases[key] ?? [],
    isIgnored: ignoredTopicDefaults.has(key),
  };
}

function ignoredDefinitions(
  settings: typeof ignoredStaticSettings,
  update: UpdateMode,
): ConfigDefinition[] {
  const doc = "Accepted for compatibility with Kafka; it has no effect.";
  return Object.entries(settings).map(([key, [type, fallback]]) => {
    return { key, type, fallback, doc, update, isIgnored: true };
  });
}

const anyInt = integer("int");

/** The type of an alias's own value: Kafka's settings in minutes and hours are ints. */
export function aliasTypeOf({ type }: ServerSetting, { factor }: ConfigAlias): ConfigType<unknown> {
  return factor === undefined ? type : anyInt;
}

/** Converts an alias's value to the unit of its main key. Zero and -1 are the same in all units. */
export function inUnitOfKey({ factor }: ConfigAlias, text: string): string {
  return factor !== undefined && Number(text) > 0 ? String(Number(text) * factor) : text;
}

function define<T, F extends string | null>(
  update: UpdateMode,
  setting: ServerSetting<T> & { readonly fallback: F },
): typeof setting & { readonly update: UpdateMode } {
  return { ...setting, update };
}

function oneDirectory(): ConfigType<string> {
  return {
    type: "list",
    allowed: "one directory",
    check(text) {
      const [first, ...others] = new Set(parseList(text));
      if (first === undefined) return { wrong: "names no directory" };
      if (others.length === 0) return { value: first };
      return { wrong: "is not one directory: several log directories are not supported yet" };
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
      return { wrong: `is not ${allowed}` };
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
        return { wrong: `is not valid; allowed: ${(error as Error).message}` };
      }
    },
  };
}
