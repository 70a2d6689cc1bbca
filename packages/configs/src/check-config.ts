import {
  bounded,
  type Failure,
  failure,
  nearestNames,
  stringBytesMax,
  utf8Encode,
} from "@sordini/base";
import { restoreMarks } from "./backup-settings.ts";
import { canonicalText, type ConfigType } from "./config-types.ts";
import { classifyUnsupported, isDiscardedKey } from "./unsupported-keys.ts";
import { effectiveGroupConfigs, groupConfigs, internalGroupKeys } from "./group-configs.ts";
import { configKeyLengthMax } from "./limits.ts";
import { listenerSecuritySettings, parsePrefixedKey } from "./security-settings.ts";
import { serverConfigs } from "./server-settings.ts";
import { equivalentKeys } from "./similar-names.ts";
import { type ConfigResourceType, topicConfigs } from "./topic-settings.ts";

/**
 * Validates a dynamic config change. Returns null if the key can be changed on this resource type
 * at run time and the value is valid, otherwise INVALID_CONFIG. A null value resets the key, so
 * only the key is checked.
 */
export function checkConfig(
  resourceType: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string | null },
): Failure | null {
  const tooLong = checkLengths(key, value);
  if (tooLong !== null) return tooLong;
  if (isDiscarded(resourceType, { key, value })) return null;
  const type = configTypeOf(resourceType, key);
  if (type === undefined) return unknownKey(resourceType, { key, value });
  if (value === null) return null;
  const checked = type.check(value);
  // A response cannot carry a warning.
  const problem = "value" in checked ? checked.warning : checked.problem;
  if (problem === undefined) return null;
  return failure("INVALID_CONFIG", `${key}=${bounded(value)} ${problem}`);
}

/**
 * Returns whether a change succeeds without being stored, because Kafka accepts it and it would
 * have no effect here. Its value may be a secret.
 */
export function isDiscarded(
  resourceType: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string | null },
): boolean {
  if (resourceType === "topic") return key === "internal.segment.bytes";
  if (resourceType === "group") return internalGroupKeys.has(key);
  // Health cannot report a value that is not stored, so one that needs a warning is refused.
  if (isDiscardedKey(key))
    return value === null || classifyUnsupported(key, value)?.action === "ignore";
  if (key === "cordoned.log.dirs") return (value ?? "") === "";
  // No security setting is ever stored, so there is nothing to reset.
  return (
    value === null && Object.hasOwn(listenerSecuritySettings, parsePrefixedKey(key)?.key ?? key)
  );
}

/** Returns the canonical form in which a value that passed `checkConfig` is stored. */
export function storedValue(
  resourceType: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string },
): string {
  const type = configTypeOf(resourceType, key);
  return type === undefined ? value : canonicalText(type, value);
}

/** Returns the type of a key, or undefined if it cannot be changed on this resource type. */
export function configTypeOf(
  resourceType: ConfigResourceType,
  key: string,
): ConfigType<unknown> | undefined {
  if (resourceType === "topic") return (topicConfigs.get(key) ?? restoreMarks.get(key))?.type;
  if (resourceType === "group") return groupConfigs.get(key)?.type;
  const definition = serverConfigs.get(key);
  const isDynamic =
    definition?.update === "per-broker" ||
    (definition?.update === "cluster-wide" && resourceType === "cluster");
  return isDynamic ? definition.type : undefined;
}

/** Lengths are checked first, so that huge input is never parsed or copied into a message (B23). */
function checkLengths(key: string, value: string | null): Failure | null {
  if (key.length > configKeyLengthMax) {
    return failure(
      "INVALID_CONFIG",
      `The config name has ${key.length} characters, but the maximum is ${configKeyLengthMax}`,
    );
  }
  const bytes = utf8Encode(value ?? "").length;
  if (bytes <= stringBytesMax) return null;
  return failure(
    "INVALID_CONFIG",
    `The value of ${key} has ${bytes} bytes, but the maximum is ${stringBytesMax}`,
  );
}

function unknownKey(
  resourceType: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string | null },
): Failure {
  if (resourceType === "group") {
    const similar = nearestNames(key, [...groupConfigs.keys()]);
    const supported = Object.keys(effectiveGroupConfigs).join(", ");
    const hint =
      similar.length > 0
        ? `. Did you mean ${similar.join(" or ")}?`
        : `. A group can set ${supported}`;
    return failure("INVALID_CONFIG", `Unknown group config name: ${key}${hint}`);
  }
  const unsupported = resourceType === "topic" ? null : classifyUnsupported(key, value ?? "");
  if (unsupported !== null && unsupported.action !== "ignore") {
    // A response cannot carry a warning, and the caller would rely on the change.
    return failure("INVALID_CONFIG", `${key}: ${unsupported.advice}`);
  }
  const unprefixed = parsePrefixedKey(key)?.key ?? key;
  if (resourceType !== "topic" && Object.hasOwn(listenerSecuritySettings, unprefixed)) {
    const advice = "set it in server.properties. Key stores reload when their files change";
    return failure("INVALID_CONFIG", `${key} cannot be changed while a server runs: ${advice}`);
  }
  const update = resourceType === "topic" ? undefined : serverConfigs.get(key)?.update;
  if (update === "cluster-wide") {
    return failure("INVALID_CONFIG", `${key} cannot be set per broker: set it for the cluster`);
  }
  const isUnlisted = unsupported !== null && /^(ssl|sasl|principal)\./.test(unprefixed);
  if (update === "read-only" || isUnlisted) {
    const advice = "set it in server.properties and restart the server";
    return failure("INVALID_CONFIG", `${key} cannot be changed while a server runs: ${advice}`);
  }
  const aliased = [...serverConfigs].find(([, { aliases }]) => aliases?.some((a) => a.key === key));
  if (resourceType !== "topic" && aliased !== undefined) {
    return failure(
      "INVALID_CONFIG",
      `${key} is only valid in server.properties: set ${aliased[0]}`,
    );
  }
  const known = resourceType === "topic" ? topicConfigs : serverConfigs;
  const similar = equivalentKeys(resourceType, key) ?? nearestNames(key, [...known.keys()]);
  if (resourceType !== "topic" && topicConfigs.has(key)) {
    const forAll = similar.length > 0 ? `, or set ${similar.join(" or ")} for all topics` : "";
    return failure("INVALID_CONFIG", `${key} is a topic config: specify a topic${forAll}`);
  }
  const hint = similar.length > 0 ? `. Did you mean ${similar.join(" or ")}?` : "";
  const kind = resourceType === "topic" ? "topic" : "broker";
  return failure("INVALID_CONFIG", `Unknown ${kind} config name: ${key}${hint}`);
}
