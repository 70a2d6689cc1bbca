import type { GroupSettings } from "../../src/groups/settings.ts";

/** The defaults of the broker's configuration, with the key of each. */
export const defaultSettings: GroupSettings & { readonly memberBytesMax: number } = {
  sessionTimeoutMsMin: 6_000, // group.min.session.timeout.ms
  sessionTimeoutMsMax: 1_800_000, // group.max.session.timeout.ms
  initialRebalanceDelayMs: 3_000, // group.initial.rebalance.delay.ms
  groupSizeMax: 0x7fff_ffff, // group.max.size
  consumerSessionTimeoutMs: 45_000, // group.consumer.session.timeout.ms
  takeOverSessionMs: 25_000,
  consumerHeartbeatIntervalMs: 5_000, // group.consumer.heartbeat.interval.ms
  defaultAssignor: "uniform", // group.consumer.assignors
  consumerGroupSizeMax: 0x7fff_ffff, // group.consumer.max.size
  shareSessionTimeoutMs: 45_000, // group.share.session.timeout.ms
  shareHeartbeatIntervalMs: 5_000, // group.share.heartbeat.interval.ms
  shareGroupSizeMax: 200, // group.share.max.size
  memberBytesMax: 256 * 1024 * 1024, // sordini.group.members.max.bytes
  offsetsRetentionMs: 7 * 86_400_000, // offsets.retention.minutes
  recordRetentionOf: null, // As if offsets.retention.minutes were set.
  offsetsRetentionCheckIntervalMs: 600_000, // offsets.retention.check.interval.ms
  offsetMetadataLengthMax: 4_096, // offset.metadata.max.bytes
};
