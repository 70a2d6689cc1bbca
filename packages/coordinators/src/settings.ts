import type { Millis } from "@sordini/base";

/** The broker's settings for groups. Each has Kafka's name in `defaultSettings`. */
export interface GroupSettings {
  readonly sessionTimeoutMsMin: Millis;
  readonly sessionTimeoutMsMax: Millis;
  readonly initialRebalanceDelayMs: Millis;
  /** Members of a classic group. */
  readonly groupSizeMax: number;
  /** Of members of consumer groups, who do not choose one. */
  readonly consumerSessionTimeoutMs: Millis;
  readonly consumerHeartbeatIntervalMs: Millis;
  /** Members of a consumer group. */
  readonly consumerGroupSizeMax: number;
  /** Memory for the members of all groups of one broker. */
  readonly memberBytesMax: number;
  /** How long the offsets of a group are kept after its last member has left. */
  readonly offsetsRetentionMs: Millis;
  readonly offsetsRetentionCheckIntervalMs: Millis;
  /** Characters of what a client keeps with an offset. */
  readonly offsetMetadataLengthMax: number;
}

export const defaultSettings: GroupSettings = {
  sessionTimeoutMsMin: 6_000, // group.min.session.timeout.ms
  sessionTimeoutMsMax: 1_800_000, // group.max.session.timeout.ms
  initialRebalanceDelayMs: 3_000, // group.initial.rebalance.delay.ms
  groupSizeMax: 0x7fff_ffff, // group.max.size
  consumerSessionTimeoutMs: 45_000, // group.consumer.session.timeout.ms
  consumerHeartbeatIntervalMs: 5_000, // group.consumer.heartbeat.interval.ms
  consumerGroupSizeMax: 0x7fff_ffff, // group.consumer.max.size
  memberBytesMax: 256 * 1024 * 1024, // sordini.group.members.max.bytes
  offsetsRetentionMs: 7 * 86_400_000, // offsets.retention.minutes
  offsetsRetentionCheckIntervalMs: 600_000, // offsets.retention.check.interval.ms
  offsetMetadataLengthMax: 4_096, // offset.metadata.max.bytes
};
