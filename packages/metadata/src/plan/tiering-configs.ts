import { type Failure, failure } from "@sordini/base";
import { effectiveConfigs } from "@sordini/configs";
import {
  type ConfigDefaults,
  type TopicValue,
  type TopicConfigKey,
  topicConfigValue,
} from "../effective-configs.ts";
import type { Image } from "../image.ts";
import type { ConfigPair } from "../records.ts";

/**
 * Returns INVALID_CONFIG if the changes break one of Kafka's rules for tiered storage (KIP-405,
 * KIP-950). Each value must have passed `checkConfig`. The topic need not exist yet.
 */
export function checkTieringConfigs(
  image: Image,
  { topic, pairs }: { readonly topic: string; readonly pairs: readonly ConfigPair[] },
  defaults: ConfigDefaults,
): Failure | null {
  const value = <K extends TopicConfigKey>(key: K) => {
    const pair = pairs.find((each) => each.key === key);
    if (pair === undefined) return topicConfigValue(image, { topic, key }, defaults);
    if (pair.value === null) return topicConfigValue(image, { topic: "", key }, defaults);
    return (effectiveConfigs[key].type.check(pair.value) as { value: TopicValue<K> }).value;
  };
  const wasEnabled = topicConfigValue(image, { topic, key: "remote.storage.enable" }, defaults);
  if (!value("remote.storage.enable")) {
    if (!wasEnabled || value("remote.log.delete.on.disable")) return null;
    return invalid(
      "Disabling remote storage deletes the records that are no longer on the brokers' disks. " +
        "To do that, also set remote.log.delete.on.disable=true. To keep them, set " +
        "remote.storage.enable=true,remote.log.copy.disable=true",
    );
  }
  const unavailable = wasEnabled ? null : checkStore(image, defaults);
  if (unavailable !== null) return unavailable;
  if (value("cleanup.policy").includes("compact")) {
    return invalid("remote.storage.enable=true needs a topic whose cleanup.policy is not compact");
  }
  for (const key of ["retention.ms", "retention.bytes"] as const) {
    const total = value(key);
    const local = value(`local.${key}`);
    if (local === -2 || local === total) continue;
    if (total >= 0 && (local === -1 || local > total)) {
      return invalid(`local.${key}=${local} must not retain more than ${key}=${total}`);
    }
    if (value("remote.log.copy.disable")) {
      return invalid(`With remote.log.copy.disable=true, local.${key} must be -2 or equal ${key}`);
    }
  }
  return null;
}

function checkStore(image: Image, { staticConfigs }: ConfigDefaults): Failure | null {
  // A cluster that has just started may not have recorded its store yet.
  if (image.remote.storeId === null && !staticConfigs.get("sordini.object.store.url")) {
    return invalid(
      "remote.storage.enable=true needs an object store: set sordini.object.store.url on every " +
        "broker, and check with `sordini cluster health` that they reach it",
    );
  }
  return null;
}

function invalid(message: string): Failure {
  return failure("INVALID_CONFIG", message);
}
