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
import { itemsPerRequestMax, editedLengthPerPlanMax } from "../limits.ts";
import type { ConfigResource } from "../records.ts";
import { isInternalTopic, unknownTopicName } from "../topic-names.ts";
import { notRegistered } from "./brokers.ts";
import { Draft } from "./draft.ts";
import { checkGroupConfigs, checkGroupName } from "./group-configs.ts";

/** Sets or deletes individual keys (KIP-339). One invalid key leaves its resource unchanged. */
export function planAlterConfigs(
  image: Image,
  command: AlterConfigs,
  context: PlanContext,
): Plan<AlterConfigsReply> | Failure {
  if (!isSmallEnough(image, command)) {
    const message = `A request can change at most ${itemsPerRequestMax} configurations`;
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

/** Each change becomes a record that every node must replay, so their number is bounded (B23). */
function isSmallEnough(image: Image, { changes, replaced = [] }: AlterConfigs): boolean {
  const requested = changes.length + replaced.length;
  if (requested > itemsPerRequestMax) return false;
  const resets = replaced.reduce((sum, resource) => sum + configsOf(image, resource).size, 0);
  return requested + resets <= itemsPerRequestMax;
}

interface Alteration {
  readonly resource: ConfigResource;
  readonly changes: readonly ConfigChange[];
}

/** The state shared by all list edits of one request. */
interface Edits {
  readonly context: PlanContext;
  lengthLeft: number;
}

/** Validates the changes to one resource and returns the values to store. */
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
  return checkStaysCompacted(resource, stored) ?? stored;
}

/** Replacing the configs of an internal topic must not reset those that the brokers rely on. */
function isOfInternalTopic({ type, name }: ConfigResource): boolean {
  return type === "topic" && isInternalTopic(name);
}

/** Internal topics must stay compacted, or retention would delete committed offsets. */
function checkStaysCompacted(
  resource: ConfigResource,
  pairs: readonly ConfigPair[],
): Failure | null {
  const policy = pairs.find(({ key }) => key === "cleanup.policy");
  if (policy === undefined || policy.value === "compact" || !isOfInternalTopic(resource))
    return null;
  const message = `cleanup.policy of the internal topic ${resource.name} must remain compact`;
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
    return failure("INVALID_CONFIG", `Cannot append to or subtract from ${key}: it is not a list`);
  }
  const list =
    edits.lengthLeft < 0 ? "" : effectiveListValue(image, { resource, key }, edits.context);
  edits.lengthLeft -= list.length + (value ?? "").length;
  if (edits.lengthLeft < 0) {
    return failure(
      "POLICY_VIOLATION",
      `A request can edit lists of at most ${editedLengthPerPlanMax} characters in total: ` +
        "split it into several requests",
    );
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

/** Returns a reset for each key that is currently set and that `pairs` omits. */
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

/** Returns null if the resource is an existing topic or broker, the cluster, or any group. */
export function checkConfigResource(image: Image, { type, name }: ConfigResource): Failure | null {
  if (type === "topic") {
    if (image.topicIds.has(name)) return null;
    return unknownTopicName(name);
  }
  if (type === "group") return checkGroupName(name);
  if (type === "cluster") {
    if (name === "") return null;
    return failure(
      "INVALID_REQUEST",
      `The name of the cluster resource must be empty, not ${quoted(name)}`,
    );
  }
  // The type comes from the network, so it can be any string at run time.
  if (type !== "broker") {
    return failure(
      "INVALID_REQUEST",
      `Unknown resource type ${quoted(String(type))}: use topic, group, broker or cluster`,
    );
  }
  const brokerId = Number(name);
  if (!/^\d+$/.test(name) || String(brokerId) !== name) {
    return failure("INVALID_REQUEST", `Broker id must be an integer, but it is ${quoted(name)}`);
  }
  return image.brokers.has(brokerId) ? null : notRegistered(brokerId);
}

/** Returns INVALID_CONFIG for a bad key or value, and INVALID_REQUEST for a duplicate key. */
export function checkPairs(type: ConfigResourceType, pairs: readonly ConfigPair[]): Failure | null {
  const seen = new Set<string>();
  for (const pair of pairs) {
    if (seen.has(pair.key)) return failure("INVALID_REQUEST", `Duplicate config key ${pair.key}`);
    seen.add(pair.key);
    const invalid = checkConfig(type, pair);
    if (invalid !== null) return invalid;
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
