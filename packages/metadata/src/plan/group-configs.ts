import { type Failure, failure, stringBytesMax, utf8Encode } from "@sordini/base";
import { type ConsumerGroupConfigKey, consumerGroupConfigs } from "@sordini/configs";
import { type ConfigDefaults, groupConfigValue, serverConfigValue } from "../effective-configs.ts";
import type { Image } from "../image.ts";
import type { ConfigPair, ConfigResource } from "../records.ts";

/** As in Kafka, a group may be configured before it exists, so any valid name is a resource. */
export function checkGroupName(name: string): Failure | null {
  if (name !== "" && utf8Encode(name).length <= stringBytesMax) return null;
  return failure("INVALID_REQUEST", `A group name must have 1 to ${stringBytesMax} bytes`);
}

/**
 * Checks a group's new values against the ranges that the broker settings allow, and against each
 * other (KIP-848). Each value must already have passed `checkConfig`. Returns INVALID_CONFIG or
 * null.
 */
export function checkGroupConfigs(
  image: Image,
  change: { readonly resource: ConfigResource; readonly pairs: readonly ConfigPair[] },
  defaults: ConfigDefaults,
): Failure | null {
  const { resource, pairs } = change;
  for (const [key, { minKey, maxKey }] of Object.entries(consumerGroupConfigs)) {
    const value = pairs.find((pair) => pair.key === key)?.value ?? null;
    const min = serverConfigValue(image, minKey, defaults);
    const max = serverConfigValue(image, maxKey, defaults);
    if (value === null || (Number(value) >= min && Number(value) <= max)) continue;
    const range = `from ${min} (${minKey}) to ${max} (${maxKey})`;
    return failure("INVALID_CONFIG", `${key}=${value} is not in the range ${range}`);
  }
  // A reset is always allowed, even if the inherited broker settings are inconsistent.
  const setsTimeout = pairs.some(({ key, value }) => value !== null && key in consumerGroupConfigs);
  if (!setsTimeout) return null;
  const valueAfter = (key: ConsumerGroupConfigKey): number => {
    const pair = pairs.find((each) => each.key === key);
    const own =
      pair === undefined ? groupConfigValue(image, { groupId: resource.name, key }) : pair.value;
    return Number(own ?? serverConfigValue(image, consumerGroupConfigs[key].brokerKey, defaults));
  };
  const sessionMs = valueAfter("consumer.session.timeout.ms");
  const heartbeatMs = valueAfter("consumer.heartbeat.interval.ms");
  if (sessionMs > heartbeatMs) return null;
  return failure(
    "INVALID_CONFIG",
    `consumer.session.timeout.ms (${sessionMs}) must be greater than ` +
      `consumer.heartbeat.interval.ms (${heartbeatMs})`,
  );
}
