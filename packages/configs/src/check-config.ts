import { bounded, type Failure, failure, nearestNames, utf8Encode } from "@sordini/base";
import { canonicalText, type ConfigType } from "./config-types.ts";
import { adviceForRefusedKey } from "./unsupported-keys.ts";
import { consumerGroupConfigs, groupConfigs } from "./group-configs.ts";
import { configKeyLengthMax, configValueBytesMax } from "./limits.ts";
import { serverConfigs } from "./server-settings.ts";
import { equivalentKeys } from "./similar-names.ts";
import { type ConfigResourceType, topicConfigs } from "./topic-settings.ts";

/**
 * Null when such a resource may have that setting while servers run, and the value is allowed; else
 * INVALID_CONFIG. A null value goes back to the default, so only its key is checked.
 */
export function checkConfig(
  owner: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string | null },
): Failure | null {
  const tooLong = checkLengths(key, value);
  if (tooLong !== null) return tooLong;
  const type = configTypeOf(owner, key);
  if (type === undefined) return unknownKey(owner, { key, value });
  if (value === null) return null;
  const checked = type.check(value);
  if ("value" in checked) return null;
  return failure("INVALID_CONFIG", `${key}=${bounded(value)} ${checked.wrong}`);
}

/** The form in which a value that passed `checkConfig` is stored. */
export function storedValue(
  owner: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string },
): string {
  const type = configTypeOf(owner, key);
  return type === undefined ? value : canonicalText(type, value);
}

/** Undefined where such a resource has no setting of that name that could be changed. */
export function configTypeOf(
  owner: ConfigResourceType,
  key: string,
): ConfigType<unknown> | undefined {
  if (owner === "topic") return topicConfigs.get(key)?.type;
  if (owner === "group") return groupConfigs.get(key)?.type;
  const definition = serverConfigs.get(key);
  const isFree =
    definition?.update === "per-broker" ||
    (definition?.update === "cluster-wide" && owner === "cluster");
  return isFree ? definition.type : undefined;
}

/** Before anything is made of them, an error message included (B23). */
function checkLengths(key: string, value: string | null): Failure | null {
  if (key.length > configKeyLengthMax) {
    const what = `no configuration has a name of ${key.length} characters`;
    return failure("INVALID_CONFIG", `${what}: the longest allowed is ${configKeyLengthMax}`);
  }
  const bytes = utf8Encode(value ?? "").length;
  if (bytes <= configValueBytesMax) return null;
  const what = `${key} is given ${bytes} bytes`;
  return failure("INVALID_CONFIG", `${what}: a value has at most ${configValueBytesMax}`);
}

function unknownKey(
  owner: ConfigResourceType,
  { key, value }: { readonly key: string; readonly value: string | null },
): Failure {
  if (owner === "group") {
    const near = nearestNames(key, [...groupConfigs.keys()]);
    const supported = Object.keys(consumerGroupConfigs).join(" and ");
    const hint =
      near.length > 0 ? `: did you mean ${near.join(" or ")}?` : `: a group can set ${supported}`;
    return failure("INVALID_CONFIG", `${key} is not the name of a group configuration${hint}`);
  }
  const refusal = owner === "topic" ? null : adviceForRefusedKey(key, value ?? "");
  if (refusal !== null) return failure("INVALID_CONFIG", `${key}: ${refusal}`);
  const update = owner === "topic" ? undefined : serverConfigs.get(key)?.update;
  if (update === "cluster-wide") {
    return failure("INVALID_CONFIG", `${key} is the same for all brokers: set it for the cluster`);
  }
  if (update === "read-only") {
    const advice = "set it in server.properties and restart the server";
    return failure("INVALID_CONFIG", `${key} cannot be changed while a server runs: ${advice}`);
  }
  const aliased = [...serverConfigs].find(([, { aliases }]) => aliases?.some((a) => a.key === key));
  if (owner !== "topic" && aliased !== undefined) {
    return failure("INVALID_CONFIG", `${key} is for server.properties only: set ${aliased[0]}`);
  }
  const known = owner === "topic" ? topicConfigs : serverConfigs;
  const near = equivalentKeys(owner, key) ?? nearestNames(key, [...known.keys()]);
  if (owner !== "topic" && topicConfigs.has(key)) {
    const forAll = near.length > 0 ? `; for all topics there is ${near.join(" or ")}` : "";
    return failure("INVALID_CONFIG", `${key} is a setting of one topic: name the topic${forAll}`);
  }
  const hint = near.length > 0 ? `: did you mean ${near.join(" or ")}?` : "";
  const kind = owner === "topic" ? "topic" : "broker";
  return failure("INVALID_CONFIG", `${key} is not the name of a ${kind} configuration${hint}`);
}
