import { clamped, type ConfigType, integer } from "./config-types.ts";
import { parseList } from "./java-syntax.ts";
import { clusterWide } from "./setting-types.ts";

// The broker settings of the group coordinator. All are dynamic, so the coordinator reads them on
// each use, through `GroupSettings` in packages/coordinators.

export const groupSettings = {
  "group.min.session.timeout.ms": clusterWide("6000", {
    type: clamped(integer("int"), { min: 1 }),
    doc: "The minimum session timeout that a member of a classic group may request.",
  }),
  "group.max.session.timeout.ms": clusterWide("1800000", {
    type: clamped(integer("int"), { min: 1 }),
    doc: "The maximum session timeout that a member of a classic group may request.",
  }),
  "group.initial.rebalance.delay.ms": clusterWide("3000", {
    type: clamped(integer("int"), { min: 0 }),
    doc: "How long the coordinator waits for more members before a new group's first rebalance.",
  }),
  "group.max.size": clusterWide("2147483647", {
    type: integer("int", { min: 1 }),
    doc: "The maximum number of members in a classic group.",
  }),
  "group.consumer.session.timeout.ms": clusterWide("45000", {
    type: integer("int", { min: 1 }),
    doc:
      "The session timeout for consumer groups (KIP-848). The coordinator removes a member that " +
      "sends no heartbeat for this long.",
  }),
  "group.consumer.heartbeat.interval.ms": clusterWide("5000", {
    type: integer("int", { min: 1 }),
    doc: "How often members of consumer groups (KIP-848) send heartbeats.",
  }),
  "group.consumer.min.session.timeout.ms": clusterWide("45000", {
    type: integer("int", { min: 1 }),
    doc: "The minimum `consumer.session.timeout.ms` that can be set on a group.",
  }),
  "group.consumer.max.session.timeout.ms": clusterWide("60000", {
    type: integer("int", { min: 1 }),
    doc: "The maximum `consumer.session.timeout.ms` that can be set on a group.",
  }),
  "group.consumer.min.heartbeat.interval.ms": clusterWide("5000", {
    type: integer("int", { min: 1 }),
    doc: "The minimum `consumer.heartbeat.interval.ms` that can be set on a group.",
  }),
  "group.consumer.max.heartbeat.interval.ms": clusterWide("15000", {
    type: integer("int", { min: 1 }),
    doc: "The maximum `consumer.heartbeat.interval.ms` that can be set on a group.",
  }),
  "group.consumer.assignors": clusterWide("uniform,range", {
    type: defaultAssignor(),
    doc:
      "The first entry is the assignor of a consumer group (KIP-848) whose members request none. " +
      "Members can request `uniform`, `range` and `copartitioned`, even if they are not listed.",
  }),
  "group.consumer.max.size": clusterWide("2147483647", {
    type: integer("int", { min: 1 }),
    doc: "The maximum number of members in a consumer group (KIP-848).",
  }),
  "sordini.group.members.max.bytes": clusterWide("268435456", {
    type: integer("long", { min: 1024 * 1024 }),
    doc:
      "The maximum memory that a broker uses for the members, subscriptions and pending " +
      "transactional offsets of all groups that it coordinates. Once three quarters of a " +
      "principal's portion are in use, its new members and transactional offset commits have to " +
      "wait.",
  }),
  "sordini.group.offsets.max.bytes": clusterWide("536870912", {
    type: integer("long", { min: 1024 * 1024 }),
    doc:
      "The memory for committed offsets that all principals share on each broker. A " +
      "principal that has used its portion can update its offsets, but not add offsets or " +
      "groups. Anonymous clients count as one principal. The progress of share groups counts " +
      "too. Unless `offsets.retention.minutes` is set, a principal that has used nine tenths of " +
      "its portion loses groups that have been idle for over seven days, the oldest first.",
  }),
  "offset.metadata.max.bytes": clusterWide("4096", {
    type: clamped(integer("int"), { min: 0 }),
    doc: "The maximum length, in characters, of the metadata committed with an offset.",
  }),
  "offsets.retention.minutes": clusterWide("10080", {
    type: integer("int", { min: 1 }),
    doc:
      "How long the offsets of a group are kept after its last member has left. Unless this is " +
      "set, an offset lasts 30 days longer than its topic's records can, and never expires in a " +
      "topic that is compacted or has no time limit. The default then applies only when " +
      "`sordini.group.offsets.max.bytes` is nearly used up. While this is unset, DescribeConfigs " +
      "reports how long an offset lasts in a new topic.",
  }),
  "offsets.retention.check.interval.ms": clusterWide("600000", {
    type: integer("long", { min: 1 }),
    doc: "How often the coordinator checks for expired offsets.",
  }),
  "offsets.topic.num.partitions": clusterWide("50", {
    type: clamped(integer("int", { min: 1 }), { max: 10_000 }),
    doc: "The number of partitions of __consumer_offsets. It cannot be changed after creation.",
  }),
  "offsets.topic.replication.factor": clusterWide("3", {
    type: integer("int", { min: 1, max: 32_767 }),
    doc:
      "The replication factor of __consumer_offsets and _schemas. If it is set, consumer " +
      "groups and new schemas are unavailable until the cluster has this many brokers. " +
      "Otherwise it follows the cluster's size, as default.replication.factor does.",
  }),
  "offsets.topic.segment.bytes": clusterWide("104857600", {
    type: clamped(integer("int", { min: 1 }), { min: 1_048_576 }),
    doc: "The `segment.bytes` with which __consumer_offsets and _schemas are created.",
  }),
} as const;

/** A list of names or of Kafka's classes. Its value is the name of the first built-in assignor. */
function defaultAssignor(): ConfigType<string> {
  const kafkaClass = /^org\.apache\.kafka\.coordinator\.group\.assignor\.(\w+)Assignor$/;
  return {
    type: "list",
    allowed: "names of assignors, or Kafka's classes",
    check(text) {
      const names = parseList(text).map((item) => item.replace(kafkaClass, "$1").toLowerCase());
      const builtIn = names.filter((name) => ["uniform", "range", "copartitioned"].includes(name));
      const [value = "uniform"] = builtIn;
      if (builtIn.length === names.length) return { value };
      return { value, warning: `names an assignor that is not built in; the default is ${value}` };
    },
  };
}
