import type { Millis } from "@sordini/base";

/** The broker's group settings. `defaultSettings` gives the configuration key of each. */
export interface GroupSettings {
  readonly sessionTimeoutMsMin: Millis;
  readonly sessionTimeoutMsMax: Millis;
  readonly initialRebalanceDelayMs: Millis;
  /** The most members that a classic group may have. */
  readonly groupSizeMax: number;
  /** The session timeout in consumer groups, whose members cannot choose their own. */
  readonly consumerSessionTimeoutMs: Millis;
  readonly consumerHeartbeatIntervalMs: Millis;
  /** The most members that a consumer group may have. */
  readonly consumerGroupSizeMax: number;
  /** Memory for the members of all groups of one broker. */
  readonly memberBytesMax: number;
  /** How long the offsets of a group are kept after its last member has left. */
  readonly offsetsRetentionMs: Millis;
  readonly offsetsRetentionCheckIntervalMs: Millis;
  /** The longest metadata that a client may store with an offset, in characters. */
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
