import { clamped, type ConfigType, integer } from "./config-types.ts";

// What a coordinator of consumer groups asks for each time that it needs it. `GroupSettings` of
// packages/coordinators is made of these.

export const groupSettings = {
  "group.min.session.timeout.ms": define("6000", {
    type: clamped(integer("int"), { min: 1 }),
    doc: "The shortest session that a member of a group may ask for.",
  }),
  "group.max.session.timeout.ms": define("1800000", {
    type: integer("int", { min: 1 }),
    doc: "The longest session that a member of a group may ask for.",
  }),
  "group.initial.rebalance.delay.ms": define("3000", {
    type: integer("int", { min: 0 }),
    doc: "How long a group that begins waits for more members before it shares out.",
  }),
  "group.max.size": define("2147483647", {
    type: integer("int", { min: 1 }),
    doc: "Members that a group of the classic protocol may have.",
  }),
  "group.consumer.session.timeout.ms": define("45000", {
    type: integer("int", { min: 1 }),
    doc: "A member of a consumer group (KIP-848) that is silent for this long is given up.",
  }),
  "group.consumer.heartbeat.interval.ms": define("5000", {
    type: integer("int", { min: 1 }),
    doc: "How often members of consumer groups are to be heard from.",
  }),
  "group.consumer.min.session.timeout.ms": define("45000", {
    type: integer("int", { min: 1 }),
    doc: "The lowest `consumer.session.timeout.ms` that a single group may be given.",
  }),
  "group.consumer.max.session.timeout.ms": define("60000", {
    type: integer("int", { min: 1 }),
    doc: "The highest `consumer.session.timeout.ms` that a single group may be given.",
  }),
  "group.consumer.min.heartbeat.interval.ms": define("5000", {
    type: integer("int", { min: 1 }),
    doc: "The lowest `consumer.heartbeat.interval.ms` that a single group may be given.",
  }),
  "group.consumer.max.heartbeat.interval.ms": define("15000", {
    type: integer("int", { min: 1 }),
    doc: "The highest `consumer.heartbeat.interval.ms` that a single group may be given.",
  }),
  "group.consumer.max.size": define("2147483647", {
    type: integer("int", { min: 1 }),
    doc: "Members that a consumer group may have.",
  }),
  "sordini.group.members.max.bytes": define("268435456", {
    type: integer("long", { min: 1024 * 1024 }),
    doc:
      "Memory of one broker for the members of all groups that it coordinates, with their " +
      "subscriptions. Beyond three quarters of it new members have to wait.",
  }),
  "offset.metadata.max.bytes": define("4096", {
    type: integer("int", { min: 0 }),
    doc: "Characters that a consumer may keep with an offset.",
  }),
  "offsets.retention.minutes": define("10080", {
    type: integer("int", { min: 1 }),
    doc: "How long the offsets of a group are kept after its last member has left.",
  }),
  "offsets.retention.check.interval.ms": define("600000", {
    type: integer("long", { min: 1 }),
    doc: "How often it is looked for offsets that are kept no longer.",
  }),
  "offsets.topic.num.partitions": define("50", {
    type: integer("int", { min: 1, max: 10_000 }),
    doc: "Partitions of __consumer_offsets when it is created. More never come later.",
  }),
  "offsets.topic.replication.factor": define("3", {
    type: integer("int", { min: 1, max: 32_767 }),
    doc:
      "Replicas of __consumer_offsets. Consumer groups have to wait until there are so many " +
      "brokers. 1 by default where a broker is the only controller, too: give 3 if more will come.",
  }),
  "offsets.topic.segment.bytes": define("104857600", {
    type: clamped(integer("int", { min: 1 }), { min: 1_048_576 }),
    doc: "`segment.bytes` of __consumer_offsets when it is created.",
  }),
} as const;

function define<F extends string>(
  fallback: F,
  rest: { readonly type: ConfigType<number>; readonly doc: string },
): typeof rest & { readonly update: "cluster-wide"; readonly fallback: F } {
  return { update: "cluster-wide", fallback, ...rest };
}
