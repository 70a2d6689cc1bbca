import type { ClusterView } from "@sordini/broker/feature";
import {
  allEntries,
  configsOf,
  credentialsOf,
  type Image,
  isFactorAutomatic,
  partsOfEntity,
  targetReplicas,
  type TopicConfigKey,
  type TopicImage,
  userNamesOf,
} from "@sordini/metadata";
import type { Backup, BackupTopic } from "../format/index.ts";

/**
 * Whether a backup stores a setting that a topic only inherits. That is needed if another cluster's
 * default could delete or refuse the topic's records. A new setting does not compile without a row.
 */
const isInheritedValueKept: Readonly<Record<TopicConfigKey, boolean>> = {
  "cleanup.policy": true,
  "compression.gzip.level": false,
  "compression.type": false,
  "compression.zstd.level": false,
  "delete.retention.ms": true,
  "errors.deadletterqueue.group.enable": false,
  "flush.messages": false,
  "flush.ms": false,
  "follower.replication.throttled.replicas": false,
  "index.interval.bytes": false,
  "leader.replication.throttled.replicas": false,
  "local.retention.bytes": true,
  "local.retention.ms": true,
  "max.compaction.lag.ms": true,
  "max.decompressed.message.bytes": true,
  "max.message.bytes": true,
  "message.timestamp.after.max.ms": true,
  "message.timestamp.before.max.ms": true,
  "message.timestamp.type": true,
  "min.cleanable.dirty.ratio": false,
  "min.compaction.lag.ms": true,
  "min.insync.replicas": false,
  "remote.log.copy.disable": false,
  "remote.log.delete.on.disable": false,
  "remote.storage.enable": false,
  "retention.bytes": true,
  "retention.ms": true,
  "segment.bytes": false,
  "segment.ms": false,
  "sordini.durability": false,
  "unclean.leader.election.enable": false,
};

/** Describes a topic as it is in `image`. */
export function exportTopic(
  view: ClusterView,
  image: Image,
  topic: TopicImage,
): Omit<BackupTopic, "partitions"> {
  const { name, topicId } = topic;
  const configs = Object.fromEntries(configsOf(image, { type: "topic", name }));
  const inherited = (Object.keys(isInheritedValueKept) as TopicConfigKey[])
    .filter((key) => isInheritedValueKept[key] && !(key in configs))
    .map((key) => [key, textOf(view.topicSetting(name, key, image))] as const);
  const first = topic.partitions.get(0);
  const replicationFactor = first === undefined ? 1 : targetReplicas(first).length;
  const inheritedConfigs = Object.fromEntries(inherited);
  const chosenKeys = inherited
    .map(([key]) => key)
    .filter((key) => view.isTopicSettingChosen(name, key, image));
  const mark = isFactorAutomatic(topic) && { isFactorAutomatic: true };
  return { name, topicId, replicationFactor, ...mark, configs, inheritedConfigs, chosenKeys };
}

/** A number cannot hold the largest long, which is the default of the unlimited settings. */
function textOf(value: string | number | boolean): string {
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
    users: userNamesOf(image.scram).flatMap((user) => {
      // A restore must not bring back an old password.
      const credentials = credentialsOf(image.scram, user).filter(({ isRevoked }) => !isRevoked);
      return credentials.length > 0 ? [{ user, credentials }] : [];
    }),
    acls: allEntries(image.acls).map(({ acl }) => acl),
    quotas: image.quotas.values().map(({ entity, values }) => {
      return { entity: [...partsOfEntity(entity)], values: Object.fromEntries(values) };
    }),
  };
}
