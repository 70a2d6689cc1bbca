import { type Failure, failure } from "@sordini/base";
import { cli } from "@sordini/base/commands";
import { topicConfigs } from "@sordini/configs";
import { queueTopicsKey } from "@sordini/model";
import {
  differs,
  hasEffect,
  isLargerLimit,
  type Protects,
  protectiveTopicSettings,
} from "@sordini/model/protective-settings";
import { allStaticDefaults } from "../broker-files.ts";
import { effectiveText } from "../effective-configs.ts";
import { configsOf, type Image } from "../image.ts";
import type { ConfigResource } from "../records.ts";
import { replay } from "../replay.ts";
import type { PlanContext } from "./draft.ts";

// AlterConfigs replaces all settings of a resource, but scripts use it to change one. It therefore
// fails if it omits a key whose reset would delete more records or promise less.

const rulesOfServer: ReadonlyMap<string, Protects> = new Map([
  ...[...protectiveTopicSettings].map(
    ([key, rule]) => [topicConfigs.get(key)?.brokerKey ?? key, rule] as const,
  ),
  ["offsets.retention.minutes", isLargerLimit],
  ["sordini.backup.retention.ms", isLargerLimit],
  ["sordini.queue.retention.delay.ms", isLargerLimit],
]);

const rules: Readonly<Record<ConfigResource["type"], ReadonlyMap<string, Protects>>> = {
  topic: protectiveTopicSettings,
  broker: rulesOfServer,
  cluster: rulesOfServer,
  group: new Map([
    [queueTopicsKey, differs],
    ["errors.deadletterqueue.topic.name", differs],
  ]),
};

/** The server settings whose values decide whether a key may be omitted. */
export const protectiveServerKeys: readonly string[] = [...rulesOfServer.keys()];

interface Replacement {
  readonly resource: ConfigResource;
  /** The keys that the resource has, and that the request does not name. */
  readonly omitted: readonly string[];
  /** True for a topic with the cluster's own state. The brokers rely on all of its settings. */
  readonly holdsState: boolean;
}

/** Returns INVALID_CONFIG if a replacing AlterConfigs omits a key that protects records. */
export function checkOmittedKeys(
  image: Image,
  { resource, omitted, holdsState }: Replacement,
  context: PlanContext,
): Failure | null {
  const keys = omitted.filter(
    (key) => holdsState || isProtective(image, { resource, key }, context),
  );
  if (keys.length === 0) return null;
  const current = configsOf(image, resource);
  const settings = keys.map((key) => `${key}=${current.get(key)}`).join(", ");
  const scope = resource.type === "cluster" ? {} : { [resource.type]: resource.name };
  const reset = holdsState
    ? ""
    : ` To reset anyway, first run \`${cli("config delete", [scope, ...keys])}\`.`;
  return failure(
    "INVALID_CONFIG",
    `AlterConfigs replaces all settings, and this request omits ${settings}, whose reset would ` +
      "delete more records or promise less. Nothing was changed. Send each omitted key with its " +
      `current or a new value, or use IncrementalAlterConfigs.${reset}`,
  );
}

function isProtective(
  image: Image,
  setting: { readonly resource: ConfigResource; readonly key: string },
  context: PlanContext,
): boolean {
  const protects = rules[setting.resource.type].get(setting.key);
  if (protects === undefined) return false;
  const reset = replay(image, { kind: "configSet", v: 1, ...setting, value: null });
  const { resource, key } = setting;
  return allStaticDefaults(image, context).some((defaults) => {
    if (resource.type === "topic") {
      const durability = effectiveText(image, { resource, key: "sordini.durability" }, defaults);
      // The same request may change the policy, so the settings of both policies count.
      if (!hasEffect(key, { policy: "compact,delete", durability })) return false;
    }
    return protects(
      effectiveText(image, setting, defaults),
      effectiveText(reset, setting, defaults),
    );
  });
}
