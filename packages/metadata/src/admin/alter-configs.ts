import { entriesPerRequestMax, type Failure, failure, isFailure, type Steps } from "@sordini/base";
import {
  checkConfig,
  configTypeOf,
  isDiscarded,
  parseList,
  restoreMarks,
  storedValue,
} from "@sordini/configs";
import {
  type ConfigChange,
  isMirrorMark,
  parseQueueTopic,
  queueTopicsKey,
  restorePendingKey,
  restoreSourceKey,
} from "@sordini/model";
import { schemasTopic } from "@sordini/model/schemas";
import { nullable, optional } from "valibot";
import { type AuditedChange, auditedCluster, describeConfigPair } from "../audited-changes.ts";
import {
  clusterResource,
  type Decision,
  type PermissionChecks,
  resourceOfConfig,
  topicResource,
} from "../authorization.ts";
import { effectiveText, topicConfigValue } from "../effective-configs.ts";
import { configResourceKey, configsOf, type Image } from "../image.ts";
import { editedLengthPerPlanMax } from "../limits.ts";
import { checkCompactionLags, checkConfigResource, checkPairs } from "../plan/configs.ts";
import { checkTieringConfigs } from "../plan/tiering-configs.ts";
import { Draft, type Plan, type PlanContext } from "../plan/draft.ts";
import { checkGroupConfigs } from "../plan/group-configs.ts";
import { checkMirrorChange, setsMirrorMark } from "../plan/mirror-marks.ts";
import { checkOmittedKeys } from "../plan/omitted-configs.ts";
import { completeUnblockedMoves } from "../plan/partition-updates.ts";
import type { ConfigPair, ConfigResource } from "../records.ts";
import { boolean, list, oneOf, struct, text, type Schema } from "../command-schemas.ts";
import { isInternalTopic } from "../topic-names.ts";
import type { AdminCommandDefinition } from "./definition.ts";

export type { ConfigChange } from "@sordini/model";

/** Sets or deletes individual keys (KIP-339). Other keys of the resource are unchanged. */
export interface AlterConfigs {
  readonly kind: "alterConfigs";
  readonly changes: readonly ConfigChange[];
  /** For these resources, the keys that `changes` omits are reset; see `checkOmittedKeys`. */
  readonly replaced?: readonly ConfigResource[];
  readonly validateOnly: boolean;
}

/** One result per resource, in request order. The changes to one resource are atomic. */
export interface AlterConfigsReply {
  readonly kind: "alterConfigs";
  readonly results: readonly (AlteredConfigs | ConfigFailure)[];
}

export interface AlteredConfigs {
  readonly resource: ConfigResource;
}

export interface ConfigFailure extends Failure {
  readonly resource: ConfigResource;
}

/** Any type passes here, so that the planner can reject only the resource with an unknown type. */
const resourceSchema = struct<ConfigResource>({
  type: text as unknown as Schema<ConfigResource["type"]>,
  name: text,
});

export const alterConfigs: AdminCommandDefinition<AlterConfigs, AlterConfigsReply> = {
  fields: {
    changes: list(
      struct<ConfigChange>({
        resource: resourceSchema,
        key: text,
        value: nullable(text),
        items: optional(oneOf("append", "subtract")),
      }),
      entriesPerRequestMax,
    ),
    replaced: optional(list(resourceSchema, entriesPerRequestMax)),
    validateOnly: boolean,
  },
  authorize: authorizeAlterConfigs,
  audit: auditAlterConfigs,
  plan: planAlterConfigs,
  awaitsReplay: false,
};

function authorizeAlterConfigs(
  command: AlterConfigs,
  permissions: PermissionChecks,
): Decision<AlterConfigs, AlterConfigsReply> {
  const { changes, replaced = [] } = command;
  const denied = new Map<string, ConfigFailure>();
  const changesOf = Map.groupBy(changes, ({ resource }) => configResourceKey(resource));
  const replacedIds = new Set(replaced.map(configResourceKey));
  for (const [id, resource] of resourcesOf(command)) {
    const alteration = { resource, changes: changesOf.get(id) ?? [] };
    if (!replacedIds.has(id) && isDecisionOfTopicOwner(alteration, permissions)) continue;
    let denial = permissions.check("alterConfigs", resourceOfConfig(resource));
    for (const change of alteration.changes) denial ??= checkEffects(change, permissions);
    if (denial !== null) denied.set(id, { resource, ...denial });
  }
  const isAllowed = (resource: ConfigResource) => !denied.has(configResourceKey(resource));
  const request = {
    ...command,
    changes: changes.filter(({ resource }) => isAllowed(resource)),
    replaced: replaced.filter(isAllowed),
  };
  if (request.changes.length + request.replaced.length === 0) {
    return { response: { kind: command.kind, results: [...denied.values()] } };
  }
  return {
    request,
    amend: ({ kind, results }) => ({ kind, results: [...results, ...denied.values()] }),
  };
}

function resourcesOf({ changes, replaced = [] }: AlterConfigs): Map<string, ConfigResource> {
  const named = [...changes.map(({ resource }) => resource), ...replaced];
  return new Map(named.map((resource) => [configResourceKey(resource), resource]));
}

/**
 * Returns whether the change only lets a queue delay the retention of the caller's topic, or ends
 * that. It needs no permission on the group, which may belong to another team. For example, the
 * owner of `orders` may append `orders` to a list that has `reader:orders`, or the reverse.
 */
function isDecisionOfTopicOwner(
  { resource, changes: [change, another] }: Alteration,
  permissions: PermissionChecks,
): boolean {
  if (resource.type !== "group" || another !== undefined) return false;
  if (change?.key !== queueTopicsKey || change.items !== "append") return false;
  const { topic } = parseQueueTopic(change.value ?? "");
  return (
    permissions.allows("alterConfigs", topicResource(topic)) &&
    permissions.metadata.queueTopicsOf(resource.name).some((listed) => listed.topic === topic)
  );
}

/** Checks the permissions that a change needs because it affects more than its own resource. */
function checkEffects(
  { resource, key, value, items }: ConfigChange,
  permissions: PermissionChecks,
): Failure | null {
  // `restorePendingKey` keeps a topic out of backups, and removing it opens a half-restored topic.
  if (key === restorePendingKey) return permissions.check("alter", clusterResource);
  if (key === restoreSourceKey) {
    // A mirror's mark decides what `sordini mirror back` writes. Tools may send it back unchanged.
    const mark = permissions.metadata.restoreSourceOf(resource.name);
    const changesMark = value !== mark && (isMirrorMark(mark) || setsMirrorMark({ key, value }));
    if (changesMark) return permissions.check("alter", clusterResource);
  }
  const accessOf = accessToNamedTopics.get(key);
  if (accessOf === undefined || items === "subtract") return null;
  for (const item of new Set(parseList(value ?? ""))) {
    const { topic, operation } = accessOf(item);
    if (permissions.allows("alterConfigs", topicResource(topic))) continue;
    const denial = permissions.check(operation, topicResource(topic));
    if (denial !== null) return denial;
  }
  return null;
}

interface TopicAccess {
  readonly topic: string;
  readonly operation: "read" | "alterConfigs";
}

/**
 * The group configs that name topics, and the permission that each item needs. Brokers write dead
 * letters and delay retention with their own rights, so the owner of any group could otherwise do
 * that to the topics of other teams.
 */
const accessToNamedTopics = new Map<string, (item: string) => TopicAccess>([
  ["errors.deadletterqueue.topic.name", (topic) => ({ topic, operation: "alterConfigs" })],
  [
    queueTopicsKey,
    (item) => {
      const { topic, delaysRetention } = parseQueueTopic(item);
      return { topic, operation: delaysRetention ? "alterConfigs" : "read" };
    },
  ],
]);

/** Sets or deletes individual keys (KIP-339). One invalid key leaves its resource unchanged. */
function* planAlterConfigs(
  image: Image,
  command: AlterConfigs,
  context: PlanContext,
): Steps<Plan<AlterConfigsReply> | Failure> {
  if (!isSmallEnough(image, command)) {
    const message = `A request can change at most ${entriesPerRequestMax} configurations`;
    return failure("POLICY_VIOLATION", message);
  }
  const { changes, replaced = [], validateOnly } = command;
  const draft = new Draft(image);
  const resources = resourcesOf(command);
  const changesOf = Map.groupBy(changes, ({ resource }) => configResourceKey(resource));
  const replacedIds = new Set(replaced.map(configResourceKey));
  const edits = { context, lengthLeft: editedLengthPerPlanMax };
  const results = [...resources].map(([id, resource]): AlteredConfigs | ConfigFailure => {
    const pairs = pairsOf(image, { resource, changes: changesOf.get(id) ?? [] }, edits);
    if (isFailure<readonly ConfigPair[]>(pairs)) return { ...pairs, resource };
    const current = configsOf(image, resource);
    const omitted = replacedIds.has(id) ? omittedKeys(pairs, current) : [];
    const resets = omitted.map((key) => ({ key, value: null }));
    const change = { topic: resource.name, pairs: [...pairs, ...resets] };
    const holdsState = isStateTopic(image, resource, context);
    const inconsistent =
      checkOmittedKeys(image, { resource, omitted, holdsState }, context) ??
      checkMirrorChange(change.pairs, current) ??
      checkCompactionLags(change.pairs, current) ??
      (resource.type === "topic" ? checkTieringConfigs(image, change, context) : null);
    if (inconsistent !== null) return { ...inconsistent, resource };
    for (const pair of change.pairs) setConfig(draft, resource, pair);
    return { resource };
  });
  if (draft.image !== image) {
    yield* draft.addPartitions(completeUnblockedMoves(draft.image, context));
  }
  return draft.plan({ kind: "alterConfigs", results }, { validateOnly });
}

/** Each change becomes a record that every node must replay, so their number is bounded (B23). */
function isSmallEnough(image: Image, { changes, replaced = [] }: AlterConfigs): boolean {
  const requested = changes.length + replaced.length;
  if (requested > entriesPerRequestMax) return false;
  const resets = replaced.reduce((sum, resource) => sum + configsOf(image, resource).size, 0);
  return requested + resets <= entriesPerRequestMax;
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
  const effective = pairs.filter((pair) => !isDiscarded(resource.type, pair));
  const stored = effective.map(({ key, value }) => {
    return { key, value: value === null ? null : storedValue(resource.type, { key, value }) };
  });
  if (resource.type === "group") {
    return checkGroupConfigs(image, { resource, pairs: stored }, edits.context) ?? stored;
  }
  if (isStateTopic(image, resource, edits.context)) {
    return checkStaysCompacted(image, resource, stored) ?? stored;
  }
  if (resource.type === "topic") return stored;
  return checkStaysReachable(image, { resource, pairs: stored }, edits.context) ?? stored;
}

/** Without an override, a limit of 0 for each address would also lock out the operator. */
function checkStaysReachable(
  image: Image,
  { resource, pairs }: { readonly resource: ConfigResource; readonly pairs: readonly ConfigPair[] },
  context: PlanContext,
): Failure | null {
  if (!pairs.some(({ key, value }) => key === "max.connections.per.ip" && value === "0"))
    return null;
  const key = "max.connections.per.ip.overrides";
  const changed = pairs.find((pair) => pair.key === key);
  const overrides = changed ? changed.value : effectiveText(image, { resource, key }, context);
  if (parseList(overrides ?? "").length > 0) return null;
  return failure("INVALID_CONFIG", `max.connections.per.ip can be 0 only if ${key} is set`);
}

/**
 * Returns whether the resource is a compacted topic that holds the cluster's own state. Replacing
 * its configs must not reset those that the brokers rely on. A client may have created `_schemas`
 * with another policy, and it then accepts every change, so that it can be repaired in steps.
 */
function isStateTopic(image: Image, { type, name }: ConfigResource, context: PlanContext): boolean {
  if (type !== "topic") return false;
  if (name !== schemasTopic) return isInternalTopic(name);
  return topicConfigValue(image, { topic: name, key: "cleanup.policy" }, context) === "compact";
}

/** Without compaction, retention would delete committed offsets or schemas. */
function checkStaysCompacted(
  image: Image,
  resource: ConfigResource,
  pairs: readonly ConfigPair[],
): Failure | null {
  const { name } = resource;
  // A mirror or a restore copies the policy of its source, and a refusal would stop it.
  if (name === schemasTopic && configsOf(image, resource).has(restorePendingKey)) return null;
  const policy = pairs.find(({ key }) => key === "cleanup.policy");
  if (policy === undefined || policy.value === "compact") return null;
  const message = `cleanup.policy of the internal topic ${name} must remain compact`;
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
  const list = edits.lengthLeft < 0 ? "" : effectiveText(image, { resource, key }, edits.context);
  edits.lengthLeft -= list.length + (value ?? "").length;
  if (edits.lengthLeft < 0) {
    return failure(
      "POLICY_VIOLATION",
      `A request can edit lists of at most ${editedLengthPerPlanMax} characters in total: ` +
        "split it into several requests",
    );
  }
  const requestedItems = new Set(parseList(value ?? ""));
  const before = parseList(list);
  // A group has one item for each topic, so `reader:orders` and `orders` replace each other.
  const nameOf = (item: string) => (key === queueTopicsKey ? parseQueueTopic(item).topic : item);
  const after =
    items === "append"
      ? [...new Map([...before, ...requestedItems].map((item) => [nameOf(item), item])).values()]
      : before.filter((item) => !requestedItems.has(item));
  return { key, value: after.join(",") };
}

/**
 * Returns the keys that are currently set and that `pairs` omits. The marks of restores and mirrors
 * are not the user's settings, so a tool that replaces those neither sees nor removes them.
 */
function omittedKeys(pairs: readonly ConfigPair[], set: { keys(): Iterable<string> }): string[] {
  const named = new Set(pairs.map(({ key }) => key));
  return [...set.keys()].filter((key) => !named.has(key) && !restoreMarks.has(key)).sort();
}

function setConfig(draft: Draft, resource: ConfigResource, { key, value }: ConfigPair): void {
  const before = configsOf(draft.image, resource).get(key) ?? null;
  if (before === value) return;
  draft.add({ kind: "configSet", v: 1, resource, key, value });
}

function auditAlterConfigs(
  command: AlterConfigs,
  reply: AlterConfigsReply | null,
): AuditedChange[] {
  const results = new Map(reply?.results.map((each) => [configResourceKey(each.resource), each]));
  const describe = (resource: ConfigResource) => ({
    resource: resource.type === "cluster" ? auditedCluster : configResourceKey(resource),
    result: results.get(configResourceKey(resource)),
  });
  const replacements = (command.replaced ?? []).map((resource) => ({
    ...describe(resource),
    detail: "reset all configs that the request does not set",
  }));
  const changes = command.changes.map((change) => {
    const { resource, result } = describe(change.resource);
    const isStored = !isDiscarded(change.resource.type, change);
    const pair = describeConfigPair(change, isStored ? result : undefined);
    return { resource, result, detail: change.items ? `${change.items} ${pair}` : pair };
  });
  return [...replacements, ...changes];
}
