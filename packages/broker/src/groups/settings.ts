import type { GroupSettings } from "@sordini/coordinators";
import type { ClusterView } from "../controller/cluster-view.ts";

/** Reads the effective settings of the group coordinator. */
export function groupSettingsOf(view: ClusterView): GroupSettings {
  return {
    sessionTimeoutMsMin: view.setting("group.min.session.timeout.ms"),
    sessionTimeoutMsMax: view.setting("group.max.session.timeout.ms"),
    initialRebalanceDelayMs: view.setting("group.initial.rebalance.delay.ms"),
    groupSizeMax: view.setting("group.max.size"),
    consumerSessionTimeoutMs: view.setting("group.consumer.session.timeout.ms"),
    takeOverSessionMs: view.takeOverSessionMs,
    consumerHeartbeatIntervalMs: view.setting("group.consumer.heartbeat.interval.ms"),
    consumerGroupSizeMax: view.setting("group.consumer.max.size"),
    shareSessionTimeoutMs: view.setting("group.share.session.timeout.ms"),
    shareHeartbeatIntervalMs: view.setting("group.share.heartbeat.interval.ms"),
    shareGroupSizeMax: view.setting("group.share.max.size"),
    defaultAssignor: view.setting("group.consumer.assignors"),
    offsetsRetentionMs: view.setting("offsets.retention.minutes") * 60_000,
    recordRetentionOf: view.isSettingChosen("offsets.retention.minutes")
      ? null
      : (topic) => view.topicConfig(topic),
    offsetsRetentionCheckIntervalMs: view.setting("offsets.retention.check.interval.ms"),
    offsetMetadataLengthMax: view.setting("offset.metadata.max.bytes"),
  };
}
