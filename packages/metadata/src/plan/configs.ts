import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import {
  checkConfig,
  type ConfigResourceType,
  configTypeOf,
  parseList,
  storedValue,
} from "@sordini/configs";
import type {
  AlterConfigs,
  AlterConfigsReply,
  AlteredConfigs,
  ConfigChange,
  ConfigFailure,
  ConfigPair,
  Plan,
  PlanContext,
} from "../commands.ts";
import { effectiveListValue } from "../effective-configs.ts";
import { configResourceKey, configsOf, type Image } from "../image.ts";
import { configChangesPerPlanMax, editedLengthPerPlanMax } from "../limits.ts";
import type { ConfigResource } from "../records.ts";
import { isInternalTopic } from "../topic-names.ts";
import { notRegistered } from "./brokers.ts";
import { Draft } from "./draft.ts";
import { checkGroupConfigs, checkGroupName } from "./group-configs.ts";

/** Sets and removes single keys (KIP-339). A resource with one bad key stays as it was. */
export function planAlterConfigs(
  image: Image,
  command: AlterConfigs,
  context: PlanContext,
): Plan<AlterConfigsReply> | Failure {
  if (!isSmallEnough(image, command)) {
    const message = `one request changes at most ${configChangesPerPlanMax} configurations`;
    return failure("POLICY_VIOLATION", message);
  }
  const { changes, replaced = [], validateOnly } = command;
  const draft = new Draft(image);
  const named = [...changes.map(({ resource }) => resource), ...replaced];
  const resources = new Map(named.map((resource) => [configResourceKey(resource), resource]));
  const changesOf = Map.groupBy(changes, ({ resource }) => configResourceKey(resource));
  const replacedIds = new Set(replaced.map(configResourceKey));
  const edits = { context, lengthLeft: editedLengthPerPlanMax };
  const results = [...resources].map(([id, resource]): AlteredConfigs | ConfigFailure => {
    const pairs = pairsOf(image, { resource, changes: changesOf.get(id) ?? [] }, edits);
    if (isFailure<readonly ConfigPair[]>(pairs)) return { ...pairs, resource };
    const isReplaced = replacedIds.has(id) && !isOfInternalTopic(resource);
    const current = configsOf(image, resource);
    const resets = isReplaced ? resetsForOmittedKeys(pairs, current) : [];
    const inconsistent = checkCompactionLags([...pairs, ...resets], current);
    if (inconsistent !== null) return { ...inconsistent, resource };
    for (const pair of [...pairs, ...resets]) setConfig(draft, resource, pair);
    return { resource };
  });
  return draft.plan({ kind: "alterConfigs", results }, { validateOnly });
}

/** B23: each change is a record that every node replays. */
function isSmallEnough(image: Image, { changes, replaced = [] }: AlterConfigs): boolean {
  const asked = changes.length + replaced.length;
  if (asked > configChangesPerPlanMax) return false;
  const resets = replaced.reduce((sum, resource) => sum + configsOf(image, resource).size, 0);
  return asked + resets <= configChangesPerPlanMax;
}

interface Alteration {
  readonly resource: ConfigResource;
  readonly changes: readonly ConfigChange[];
}

/** What all edits of lists in one request share. */
interface Edits {
  readonly context: PlanContext;
  lengthLeft: number;
}

/** What the resource is to have, or why it stays as it is. */
function pairsOf(
  image: Image,
  { resource, changes }: Alteration,
  edits: Edits,
): readonly ConfigPair[] | Failure {
  const refused = checkConfigResource(image, resource);
  if (refused !== null) return refused;
  const pairs: ConfigPair[] = [];
  for (const change of changes) {
    const pair = change.items === undefined ? change : editedList(image, change, edits);
    if (isFailure<ConfigPair>(pair)) return pair;
    pairs.push(pair);
  }
  const invalid = checkPairs(resource.type, pairs);
  if (invalid !== null) return invalid;
  const stored = pairs.map(({ key, value }) => {
    return { key, value: value === null ? null : storedValue(resource.type, { key, value }) };
  });
  if (resource.type === "group") {
    return checkGroupConfigs(image, { resource, pairs: stored }, edits.context) ?? stored;
  }
  return checkKept(resource, stored) ?? stored;
}

/** Whoever names all settings of a topic does not know what brokers need of their own. */
function isOfInternalTopic({ type, name }: ConfigResource): boolean {
  return type === "topic" && isInternalTopic(name);
}

/** What brokers write down for themselves is kept by key, or groups would forget their offsets. */
function checkKept(resource: ConfigResource, pairs: readonly ConfigPair[]): Failure | null {
  const policy = pairs.find(({ key }) => key === "cleanup.policy");
  if (policy === undefined || policy.value === "compact" || !isOfInternalTopic(resource))
    return null;
  const message = `cleanup.policy of ${resource.name} is compact, and stays so`;
  return failure("INVALID_CONFIG", message);
}

function editedList(
  image: Image,
  { resource, key, value, items }: ConfigChange,
  edits: Edits,
): ConfigPair | Failure {
  const unknown = checkConfig(resource.type, { key, value: null });
  if (unknown !== null) return unknown;
  if (configTypeOf(resource.type, key)?.type !== "list") {
    const what = `${key} is not a list: nothing can be added to it or taken away, only set`;
    return failure("INVALID_CONFIG", what);
  }
  const list =
    edits.lengthLeft < 0 ? "" : effectiveListValue(image, { resource, key }, edits.context);
  edits.lengthLeft -= list.length + (value ?? "").length;
  if (edits.lengthLeft < 0) {
    const most = `one request edits lists of at most ${editedLengthPerPlanMax} characters in all`;
    return failure("POLICY_VIOLATION", `${most}: spread them over several`);
  }
  const named = parseList(value ?? "");
  const isNamed = new Set(named);
  const before = parseList(list);
  const after =
    items === "append"
      ? [...new Set([...before, ...named])]
      : before.filter((item) => !isNamed.has(item));
  return { key, value: after.join(",") };
}

/** Back to their defaults: all that are set and have no new value. */
function resetsForOmittedKeys(
  pairs: readonly ConfigPair[],
  set: { keys(): Iterable<string> },
): readonly ConfigPair[] {
  const named = new Set(pairs.map(({ key }) => key));
  return [...set.keys()]
    .filter((key) => !named.has(key))
    .sort()
    .map((key) => ({ key, value: null }));
}

/** Null for what has settings: a topic, a registered broker, the cluster, any group. */
export function checkConfigResource(image: Image, { type, name }: ConfigResource): Failure | null {
  if (type === "topic") {
    if (image.topicIds.has(name)) return null;
    return failure("UNKNOWN_TOPIC_OR_PARTITION", `topic ${quoted(name)} does not exist`);
  }
  if (type === "group") return checkGroupName(name);
  if (type === "cluster") {
    if (name === "") return null;
    return failure(
      "INVALID_REQUEST",
      `the cluster's defaults have no name, and it is ${quoted(name)}`,
    );
  }
  // Whoever asks may have written any word there, whatever the types say.
  if (type !== "broker") {
    const what = `${quoted(String(type))} has no configuration`;
    return failure("INVALID_REQUEST", `${what}: use topic, group, broker or cluster`);
  }
  const brokerId = Number(name);
  if (!/^\d+$/.test(name) || String(brokerId) !== name) {
    return failure("INVALID_REQUEST", `a broker is named by its id, not by ${quoted(name)}`);
  }
  return image.brokers.has(brokerId) ? null : notRegistered(brokerId);
}

/** INVALID_CONFIG for an unknown key or a bad value, INVALID_REQUEST for a key given twice. */
export function checkPairs(type: ConfigResourceType, pairs: readonly ConfigPair[]): Failure | null {
  const seen = new Set<string>();
  for (const pair of pairs) {
    if (seen.has(pair.key)) return failure("INVALID_REQUEST", `${pair.key} is given twice`);
    seen.add(pair.key);
    const wrong = checkConfig(type, pair);
    if (wrong !== null) return wrong;
  }
  return null;
}

/**
 * Returns INVALID_CONFIG if `changes` leave a topic with a minimum compaction lag above its
 * maximum. `current` holds the topic's configs before the changes.
 */
export function checkCompactionLags(
  changes: readonly ConfigPair[],
  current: { get(key: string): string | undefined } = new Map(),
): Failure | null {
  const keys = ["min.compaction.lag.ms", "max.compaction.lag.ms"];
  const changed = new Map(changes.map(({ key, value }) => [key, value]));
  if (!keys.some((key) => changed.has(key))) return null;
  const [min, max] = keys.map((key) => (changed.has(key) ? changed.get(key) : current.get(key)));
  if (Number(min ?? 0) <= Number(max ?? Number.POSITIVE_INFINITY)) return null;
  const message = `min.compaction.lag.ms=${min} must not be above max.compaction.lag.ms=${max}`;
  return failure("INVALID_CONFIG", message);
}

function setConfig(draft: Draft, resource: ConfigResource, { key, value }: ConfigPair): void {
  const before = configsOf(draft.image, resource).get(key) ?? null;
  if (before === value) return;
  draft.add({ kind: "configSet", v: 1, resource, key, value });
}
