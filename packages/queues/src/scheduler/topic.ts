import type { InternalTopicSpec, MetadataView } from "@sordini/broker/feature";
import { scheduledRecordsTopic } from "@sordini/metadata";

/** A cluster has far fewer topics with scheduled records than it has groups. */
const partitionsMax = 12;

/** Describes `__scheduled_records` to the runtime. It is replicated like `__consumer_offsets`. */
export function schedulerTopicSpec(view: Pick<MetadataView, "setting">): InternalTopicSpec {
  return {
    name: scheduledRecordsTopic,
    replicationFactorSetting: "offsets.topic.replication.factor",
    settings: () => ({
      partitions: Math.min(partitionsMax, view.setting("offsets.topic.num.partitions")),
      replicationFactor: view.setting("offsets.topic.replication.factor"),
      segmentBytes: view.setting("offsets.topic.segment.bytes"),
    }),
  };
}
