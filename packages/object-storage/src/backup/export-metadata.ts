import type { ClusterView } from "@sordini/broker/feature";
import {
  allEntries,
  configsOf,
  credentialsOf,
  type Image,
  partsOfEntity,
  targetReplicas,
  type TopicImage,
  userNamesOf,
} from "@sordini/metadata";
import type { Backup, BackupTopic } from "../format/index.ts";

/** Another cluster's defaults for these settings could delete or refuse the topic's records. */
const inheritedKeys = [
  "cleanup.policy",
  "delete.retention.ms",
  "local.retention.bytes",
  "local.retention.ms",
  "max.compaction.lag.ms",
  "max.decompressed.message.bytes",
  "max.message.bytes",
  "message.timestamp.after.max.ms",
  "message.timestamp.before.max.ms",
  "message.timestamp.type",
  "min.compaction.lag.ms",
  "retention.bytes",
  "retention.ms",
] as const;

/** Describes a topic of the current metadata. */
export function exportTopic(view: ClusterView, topic: TopicImage): Omit<BackupTopic, "partitions"> {
  const { name, topicId } = topic;
  const configs = Object.fromEntries(configsOf(view.image, { type: "topic", name }));
  const inherited = inheritedKeys
    .filter((key) => !(key in configs))
    .map((key) => [key, textOf(view.topicSetting(name, key))] as const);
  const first = topic.partitions.get(0);
  const replicationFactor = first === undefined ? 1 : targetReplicas(first).length;
  const inheritedConfigs = Object.fromEntries(inherited);
  return { name, topicId, replicationFactor, configs, inheritedConfigs };
}

/** A number cannot hold the largest long, which is the default of the unlimited settings. */
function textOf(value: string | number): string {
  const isUnlimited = typeof value === "number" && value >= Number.MAX_SAFE_INTEGER;
  return isUnlimited ? "9223372036854775807" : String(value).replace(/^none$/, "");
}

/** Returns the metadata that belongs to no topic and no broker. */
export function exportCluster(image: Image): Pick<Backup, "configs" | "users" | "acls" | "quotas"> {
  const configs = image.configs.values().flatMap(({ resource: { type, name }, values }) => {
    if (type !== "cluster" && type !== "group") return [];
    return [{ type, name, values: Object.fromEntries(values) }];
  });
  return {
    // The cluster's settings limit those of groups, so they are restored first.
    configs: configs.sort((a, b) => Number(a.type === "group") - Number(b.type === "group")),
    users: userNamesOf(image.scram).map((user) => {
      return { user, credentials: credentialsOf(image.scram, user) };
    }),
    acls: allEntries(image.acls).map(({ acl }) => acl),
    quotas: image.quotas.values().map(({ entity, values }) => {
      return { entity: [...partsOfEntity(entity)], values: Object.fromEntries(values) };
    }),
  };
}
