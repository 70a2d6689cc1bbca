import { type Failure, failure, stringBytesMax, utf8Encode } from "@sordini/base";
import { boundedGroupConfigs } from "@sordini/configs";
import { type ConfigDefaults, groupSetting, serverConfigValue } from "../effective-configs.ts";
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
  for (const [key, { minKey, maxKey }] of Object.entries(boundedGroupConfigs)) {
    const value = pairs.find((pair) => pair.key === key)?.value ?? null;
    const min = serverConfigValue(image, minKey, defaults);
    const max = serverConfigValue(image, maxKey, defaults);
    if (value === null || (Number(value) >= min && Number(value) <= max)) continue;
    const range = `from ${min} (${minKey}) to ${max} (${maxKey})`;
    return failure("INVALID_CONFIG", `${key}=${value} is not in the range ${range}`);
  }
  const valueAfter = (key: keyof typeof boundedGroupConfigs): number => {
    const pair = pairs.find((each) => each.key === key);
    if (pair === undefined) return groupSetting(image, { groupId: resource.name, key }, defaults);
    const { brokerKey } = boundedGroupConfigs[key].inherits;
    return Number(pair.value ?? serverConfigValue(image, brokerKey, defaults));
  };
  // A reset is always allowed, even if the inherited broker settings are inconsistent.
  const isSet = (key: string) => pairs.some((pair) => pair.key === key && pair.value !== null);
  for (const type of ["consumer", "share"] as const) {
    const session = `${type}.session.timeout.ms` as const;
    const heartbeat = `${type}.heartbeat.interval.ms` as const;
    if (!isSet(session) && !isSet(heartbeat)) continue;
    if (valueAfter(session) > valueAfter(heartbeat)) continue;
    return failure(
      "INVALID_CONFIG",
      `${session} (${valueAfter(session)}) must be greater than ` +
        `${heartbeat} (${valueAfter(heartbeat)})`,
    );
  }
  return null;
}
