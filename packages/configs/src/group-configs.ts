import { retryDelayMsMax } from "@sordini/model";
import { anyText, boolean, type ConfigType, integer, oneOf } from "./config-types.ts";
import { groupSettings } from "./group-settings.ts";
import type { IgnoredImpact } from "./ignored-impact.ts";
import { deadLetterTopicName, offsetReset, shareSettings } from "./share-settings.ts";

// The settings that a single group may have (KIP-848): resource type GROUP in Kafka's config APIs.
// The broker settings for all groups are in group-settings.ts.

export interface GroupConfigDefinition {
  readonly type: ConfigType<unknown>;
  readonly doc: string;
  /** Set if the setting is accepted for compatibility with Kafka and has no effect. */
  readonly ignored?: IgnoredImpact | undefined;
  /** The broker setting that applies when the group has no value, or else a fixed default. */
  readonly inherits: { readonly brokerKey: string } | { readonly defaultValue: string };
}

const brokerSettings = { ...groupSettings, ...shareSettings };

/** The group configs whose defaults and ranges come from broker settings. */
export const boundedGroupConfigs = {
  "consumer.session.timeout.ms": {
    ...inherited("group.consumer.session.timeout.ms"),
    minKey: "group.consumer.min.session.timeout.ms",
    maxKey: "group.consumer.max.session.timeout.ms",
  },
  "consumer.heartbeat.interval.ms": {
    ...inherited("group.consumer.heartbeat.interval.ms"),
    minKey: "group.consumer.min.heartbeat.interval.ms",
    maxKey: "group.consumer.max.heartbeat.interval.ms",
  },
  "share.session.timeout.ms": {
    ...inherited("group.share.session.timeout.ms"),
    minKey: "group.share.min.session.timeout.ms",
    maxKey: "group.share.max.session.timeout.ms",
  },
  "share.heartbeat.interval.ms": {
    ...inherited("group.share.heartbeat.interval.ms"),
    minKey: "group.share.min.heartbeat.interval.ms",
    maxKey: "group.share.max.heartbeat.interval.ms",
  },
  "share.record.lock.duration.ms": {
    ...inherited("group.share.record.lock.duration.ms"),
    minKey: "group.share.min.record.lock.duration.ms",
    maxKey: "group.share.max.record.lock.duration.ms",
  },
  "share.delivery.count.limit": {
    ...inherited("group.share.delivery.count.limit"),
    minKey: "group.share.min.delivery.count.limit",
    maxKey: "group.share.max.delivery.count.limit",
  },
  "share.partition.max.record.locks": {
    ...inherited("group.share.partition.max.record.locks"),
    minKey: "group.share.min.partition.max.record.locks",
    maxKey: "group.share.max.partition.max.record.locks",
  },
} as const;

/** The group configs that take effect. */
export const effectiveGroupConfigs = {
  ...boundedGroupConfigs,
  "share.auto.offset.reset": {
    type: offsetReset(),
    inherits: { defaultValue: "latest" },
    doc: "Where a share group starts in a topic. Partitions that are added later start at 0.",
  },
  "share.isolation.level": {
    type: oneOf(["read_committed", "read_uncommitted"]),
    inherits: { defaultValue: "read_uncommitted" },
    doc: "With `read_committed`, a share group gets no records of open or aborted transactions.",
  },
  "share.renew.acknowledge.enable": {
    type: boolean(),
    inherits: { defaultValue: "true" },
    doc: "Whether the members of a share group may renew their locks (KIP-1222).",
  },
  "sordini.share.queue.topics": {
    type: anyText("list"),
    inherits: { defaultValue: "" },
    doc:
      "The topics for which a share group is a job queue. Its unfinished jobs delay a topic's " +
      "retention, so adding one needs AlterConfigs on it. An item such as `reader:orders` " +
      "needs only Read, and delays no retention. Appending one form " +
      "replaces the other.",
  },
  "sordini.share.paused.topics": {
    type: anyText("list"),
    inherits: { defaultValue: "" },
    doc:
      "The topics from which a share group gets no records. Its members can still finish the " +
      "records that they hold. `sordini queue pause` and `sordini queue resume` edit this list.",
  },
  "sordini.share.retry.backoff.ms": {
    type: integer("int", { min: 0, max: retryDelayMsMax }),
    inherits: { defaultValue: "0" },
    doc: "How long a record waits after its first failed delivery. Each failure doubles the delay.",
  },
  "sordini.share.retry.backoff.max.ms": {
    type: integer("int", { min: 0, max: retryDelayMsMax }),
    inherits: { defaultValue: "600000" },
    doc: "The delay at which `sordini.share.retry.backoff.ms` stops doubling.",
  },
  "errors.deadletterqueue.topic.name": {
    type: deadLetterTopicName(),
    inherits: { defaultValue: "" },
    doc:
      "The topic for records that a share group rejects, or that reach its delivery limit " +
      "(KIP-1191). It needs `errors.deadletterqueue.group.enable`. If empty, they are skipped.",
  },
  "errors.deadletterqueue.copy.record.enable": {
    type: boolean(),
    inherits: { defaultValue: "false" },
    doc: "Whether a dead letter contains the key and the value of the failed record.",
  },
} as const;

export type GroupTimeoutKey =
  `${"consumer" | "share"}.${"session.timeout" | "heartbeat.interval"}.ms`;

/** These tune Kafka's assignors, or streams groups, which Sordini does not have. */
const ignoredGroupConfigs: Readonly<Record<string, Required<GroupConfigDefinition>>> = {
  "consumer.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000", "tuning"),
  "share.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000", "tuning"),
  "streams.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000", "unreachable"),
  "streams.assignor.name": ignored(anyText("string"), "sticky", "unreachable"),
  "streams.heartbeat.interval.ms": ignored(integer("int", { min: 1 }), "5000", "unreachable"),
  "streams.initial.rebalance.delay.ms": ignored(integer("int", { min: 0 }), "3000", "unreachable"),
  "streams.num.standby.replicas": ignored(integer("int", { min: 0 }), "0", "unreachable"),
  "streams.rack.aware.assignment.tags": ignored(anyText("list"), "", "unreachable"),
  "streams.session.timeout.ms": ignored(integer("int", { min: 1 }), "45000", "unreachable"),
};

/** Kafka accepts these keys, but neither documents nor describes them. */
export const internalGroupKeys: ReadonlySet<string> = new Set([
  "consumer.assignor.offload.enable",
  "share.assignor.offload.enable",
  "streams.acceptable.recovery.lag",
  "streams.assignor.offload.enable",
  "streams.num.warmup.replicas",
  "streams.task.offset.interval.ms",
]);

/** Every group config by key, in order of name. */
export const groupConfigs: ReadonlyMap<string, GroupConfigDefinition> = new Map(
  Object.entries<GroupConfigDefinition>({ ...effectiveGroupConfigs, ...ignoredGroupConfigs }).sort(
    ([a], [b]) => (a < b ? -1 : 1),
  ),
);

function ignored(type: ConfigType<unknown>, defaultValue: string, impact: IgnoredImpact) {
  return {
    type,
    inherits: { defaultValue },
    doc: "Accepted and stored; it has no effect.",
    ignored: impact,
  };
}

function inherited<K extends keyof typeof brokerSettings>(brokerKey: K) {
  const type: (typeof brokerSettings)[K]["type"] = brokerSettings[brokerKey].type;
  return { type, doc: brokerSettings[brokerKey].doc, inherits: { brokerKey } };
}
