import type { NodeId } from "@sordini/base";
import {
  type ConfigDefaults,
  effectiveText,
  isServerConfigSet,
  topicConfigValue,
} from "../effective-configs.ts";
import { emptyImage, type Image } from "../image.ts";
import { protectiveServerKeys } from "./omitted-configs.ts";
import type { ReplicaDefaults } from "../records.ts";

// Eligibility depends on the settings that a broker applies. The controller's own server.properties
// may differ from the broker's, so each broker registers its static defaults.

/** Returns the defaults that a broker with these static settings registers. */
export function replicaDefaultsOf(staticConfigs: ReadonlyMap<string, string>): ReplicaDefaults {
  const defaultOf = <K extends "min.insync.replicas" | "sordini.durability">(key: K) =>
    topicConfigValue(emptyImage, { topic: "", key }, { staticConfigs });
  const resource = { type: "cluster", name: "" } as const;
  return {
    minInsyncReplicas: defaultOf("min.insync.replicas"),
    hasAutomaticMinimum: !staticConfigs.has("min.insync.replicas"),
    isSynced: defaultOf("sordini.durability") === "fsync",
    settings: ["default.replication.factor", ...protectiveServerKeys]
      .filter((key) => isServerConfigSet(emptyImage, key, { staticConfigs }))
      .map((key) => ({
        key,
        value: effectiveText(emptyImage, { resource, key }, { staticConfigs }),
      })),
  };
}

/** Returns the inputs with which a broker resolves the minimum and durability of its replicas. */
export function registeredDefaultsOf(image: Image, brokerId: NodeId): ConfigDefaults {
  const defaults = image.brokers.get(brokerId)?.replicaDefaults;
  const staticConfigs = new Map<string, string>();
  if (defaults === undefined) return { brokerId, staticConfigs };
  if (defaults.hasAutomaticMinimum !== true) {
    staticConfigs.set("min.insync.replicas", String(defaults.minInsyncReplicas));
  }
  staticConfigs.set("sordini.log.durability", defaults.isSynced ? "fsync" : "page-cache");
  return { brokerId, staticConfigs };
}
