import type { NodeId } from "@sordini/base";
import { topicConfigValue, type TopicValue } from "./effective-configs.ts";
import { emptyImage, type Image } from "./image.ts";
import type { PartitionState, ReplicaDefaults } from "./records.ts";

// Eligibility depends on the settings that a broker applies. The controller's own server.properties
// may differ from the broker's, so each broker registers its static defaults.

/** Returns the defaults that a broker with these static settings registers. */
export function replicaDefaultsOf(staticConfigs: ReadonlyMap<string, string>): ReplicaDefaults {
  const defaultOf = <K extends ReplicaKey>(key: K) =>
    topicConfigValue(emptyImage, { topic: "", key }, { staticConfigs });
  return {
    minInsyncReplicas: defaultOf("min.insync.replicas"),
    isSynced: defaultOf("sordini.durability") === "fsync",
  };
}

type ReplicaKey = "min.insync.replicas" | "sordini.durability";

/** Returns the value of a topic setting that a broker applies to its replica. */
export function replicaSetting<K extends ReplicaKey>(
  image: Image,
  { topicId, brokerId }: Pick<PartitionState, "topicId"> & { readonly brokerId: NodeId },
  key: K,
): TopicValue<K> {
  const topic = image.topics.get(topicId)?.name ?? "";
  const defaults = image.brokers.get(brokerId)?.replicaDefaults;
  const staticConfigs = new Map<string, string>();
  if (defaults !== undefined) {
    staticConfigs.set("min.insync.replicas", String(defaults.minInsyncReplicas));
    staticConfigs.set("sordini.log.durability", defaults.isSynced ? "fsync" : "page-cache");
  }
  return topicConfigValue(image, { topic, key }, { brokerId, staticConfigs });
}
