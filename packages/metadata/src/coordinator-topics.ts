import { coordinatorBatchBytesMax } from "@sordini/base";

/** The broker settings that apply to the topic in which a coordinator stores its state. */
export interface CoordinatorTopicSettings {
  readonly replicationFactor: number;
  /** Without it, the cluster's `min.insync.replicas` applies. */
  readonly minIsr?: number;
  readonly segmentBytes: number;
}

/**
 * The built-in defaults that differ for internal topics. A new coordinator replays every marker and
 * tombstone, and a Streams app that commits every 100 ms leaves 864,000 markers a day. The cleaner
 * waits for replicas and loading coordinators anyway, so only consumers need this retention.
 */
export const internalTopicDefaults: ReadonlyMap<string, string> = new Map([
  ["delete.retention.ms", "3600000"],
]);

/** Returns all relevant configs of such a topic, so that no cluster default can cause data loss. */
export function coordinatorTopicConfigs(
  settings: CoordinatorTopicSettings,
): Record<string, string> {
  const { replicationFactor, minIsr, segmentBytes } = settings;
  return {
    "cleanup.policy": "compact",
    "compression.type": "producer",
    "segment.bytes": String(segmentBytes),
    // One record can describe a whole group, so the limit for clients' batches is too small.
    "max.message.bytes": String(coordinatorBatchBytesMax),
    // The latest value of a key must stay, however old it is.
    "retention.ms": "-1",
    "retention.bytes": "-1",
    ...(minIsr !== undefined && {
      "min.insync.replicas": String(Math.min(minIsr, replicationFactor)),
    }),
  };
}
