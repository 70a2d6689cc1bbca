import { anyText, boolean, type ConfigType, integer, oneOf } from "./config-types.ts";

// The settings that a single group may have (KIP-848): resource type GROUP in Kafka's config APIs.
// The broker settings for all groups are in group-settings.ts.

export interface GroupConfigDefinition {
  readonly type: ConfigType<unknown>;
  readonly doc: string;
  /** The broker setting that applies when the group has no value, or else a fixed default. */
  readonly inherits: { readonly brokerKey: string } | { readonly defaultValue: string };
}

/** The group configs that take effect. Broker settings supply their defaults and their ranges. */
export const consumerGroupConfigs = {
  "consumer.session.timeout.ms": {
    brokerKey: "group.consumer.session.timeout.ms",
    minKey: "group.consumer.min.session.timeout.ms",
    maxKey: "group.consumer.max.session.timeout.ms",
    doc:
      "The session timeout for this group (KIP-848). The coordinator removes a member that sends " +
      "no heartbeat for this long.",
  },
  "consumer.heartbeat.interval.ms": {
    brokerKey: "group.consumer.heartbeat.interval.ms",
    minKey: "group.consumer.min.heartbeat.interval.ms",
    maxKey: "group.consumer.max.heartbeat.interval.ms",
    doc: "How often the members of this group (KIP-848) send heartbeats.",
  },
} as const;

export type ConsumerGroupConfigKey = keyof typeof consumerGroupConfigs;

/** These tune Kafka's assignor, or share and streams groups, which Sordini does not have. */
const ignoredGroupConfigs: Readonly<Record<string, GroupConfigDefinition>> = {
  "consumer.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000"),
  "errors.deadletterqueue.copy.record.enable": ignored(boolean(), "false"),
  "errors.deadletterqueue.topic.name": ignored(anyText("string"), ""),
  "share.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000"),
  "share.auto.offset.reset": ignored(anyText("string"), "latest"),
  "share.delivery.count.limit": ignored(integer("int", { min: 2 }), "5"),
  "share.heartbeat.interval.ms": ignored(integer("int", { min: 1 }), "5000"),
  "share.isolation.level": ignored(
    oneOf(["read_committed", "read_uncommitted"]),
    "read_uncommitted",
  ),
  "share.partition.max.record.locks": ignored(integer("int", { min: 100 }), "2000"),
  "share.record.lock.duration.ms": ignored(integer("int", { min: 1000 }), "30000"),
  "share.renew.acknowledge.enable": ignored(boolean(), "true"),
  "share.session.timeout.ms": ignored(integer("int", { min: 1 }), "45000"),
  "streams.assignment.interval.ms": ignored(integer("int", { min: 0 }), "1000"),
  "streams.assignor.name": ignored(anyText("string"), "sticky"),
  "streams.heartbeat.interval.ms": ignored(integer("int", { min: 1 }), "5000"),
  "streams.initial.rebalance.delay.ms": ignored(integer("int", { min: 0 }), "3000"),
  "streams.num.standby.replicas": ignored(integer("int", { min: 0 }), "0"),
  "streams.rack.aware.assignment.tags": ignored(anyText("list"), ""),
  "streams.session.timeout.ms": ignored(integer("int", { min: 1 }), "45000"),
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
  [
    ...Object.entries(consumerGroupConfigs).map(([key, { brokerKey, doc }]) => {
      return [key, { type: integer("int", { min: 1 }), doc, inherits: { brokerKey } }] as const;
    }),
    ...Object.entries(ignoredGroupConfigs),
  ].sort(([a], [b]) => (a < b ? -1 : 1)),
);

function ignored(type: ConfigType<unknown>, defaultValue: string): GroupConfigDefinition {
  return { type, inherits: { defaultValue }, doc: "Accepted and stored; it has no effect." };
}
