import { parseList } from "@sordini/configs";
import {
  parseQueueTopic,
  pausedTopicsKey,
  type QueueTopic,
  queueTopicsKey,
  type ShareGroupSettings,
} from "@sordini/model";
import { type ConfigDefaults, type GroupConfigKey, groupSetting } from "./effective-configs.ts";
import { configsOf, type Image } from "./image.ts";

/** Returns the effective settings of a share group. An unknown group gets the defaults. */
export function shareGroupSettings(
  image: Image,
  groupId: string,
  defaults: ConfigDefaults,
): ShareGroupSettings {
  const value = <K extends GroupConfigKey>(key: K) =>
    groupSetting(image, { groupId, key }, defaults);
  const backoffMs = value("sordini.share.retry.backoff.ms");
  return {
    lockDurationMs: value("share.record.lock.duration.ms"),
    deliveryCountLimit: value("share.delivery.count.limit"),
    locksMax: value("share.partition.max.record.locks"),
    offsetReset: value("share.auto.offset.reset"),
    isolation:
      value("share.isolation.level") === "read_committed" ? "readCommitted" : "readUncommitted",
    allowsRenewal: value("share.renew.acknowledge.enable"),
    backoffMs,
    backoffMsMax: Math.max(backoffMs, value("sordini.share.retry.backoff.max.ms")),
    deadLetterTopic: value("errors.deadletterqueue.topic.name"),
    copiesDeadLetters: value("errors.deadletterqueue.copy.record.enable"),
    pausedTopics: pausedTopicsOf(image, groupId),
  };
}

/** Returns the topics for which a share group is a job queue. */
export function queueTopicsOf(image: Image, groupId: string): readonly QueueTopic[] {
  const configs = configsOf(image, { type: "group", name: groupId });
  return parseList(configs.get(queueTopicsKey) ?? "").map(parseQueueTopic);
}

/** Returns the topics from which a share group gets no records until it is resumed. */
export function pausedTopicsOf(image: Image, groupId: string): ReadonlySet<string> {
  const configs = configsOf(image, { type: "group", name: groupId });
  return new Set(parseList(configs.get(pausedTopicsKey) ?? ""));
}
