import {
  type Failure,
  failure,
  isFailure,
  randomUuid,
  type Steps,
  type TopicId,
} from "@sordini/base";
import { storedValue } from "@sordini/configs";
import type {
  CreatedTopic,
  CreatePartitions,
  CreatePartitionsReply,
  CreateTopics,
  CreateTopicsReply,
  GrownTopic,
  NamedFailure,
  NewPartitions,
  NewTopic,
  Plan,
  PlanContext,
} from "../commands.ts";
import { serverConfigValue } from "../effective-configs.ts";
import { counted } from "../counted.ts";
import { type Image, topicByName } from "../image.ts";
import { partitionsPerPlanMax, partitionsPerStepMax, itemsPerRequestMax } from "../limits.ts";
import {
  checkNameCollision,
  checkTopicName,
  isInternalTopic,
  quotedTopic,
  unknownTopicName,
} from "../topic-names.ts";
import { type Assignment, assignManually, assignByPlacement, newPartition } from "./assignments.ts";
import { checkCompactionLags, checkPairs } from "./configs.ts";
import { Draft } from "./draft.ts";

/**
 * Creates the valid topics and returns an error for each of the others. A request with too many
 * topics is rejected entirely, because even validating a million names would stall the controller
 * (B23).
 */
export function* planCreateTopics(
  image: Image,
  { topics, validateOnly }: CreateTopics,
  context: PlanContext,
): Steps<Plan<CreateTopicsReply> | Failure> {
  if (topics.length > itemsPerRequestMax) {
    const message = `A request can create at most ${itemsPerRequestMax} topics`;
    return failure("POLICY_VIOLATION", message);
  }
  const draft = new Draft(image);
  const repeated = repeatedNames(topics);
  const results: (CreatedTopic | NamedFailure)[] = [];
  for (const topic of topics) {
    const { name } = topic;
    const created = repeated.get(name) ?? (yield* createTopic(draft, topic, context));
    if (isFailure<CreatedTopic>(created)) results.push({ ...created, name });
    else results.push(validateOnly ? { ...created, topicId: null } : created);
  }
  return draft.plan({ kind: "createTopics", topics: results }, { validateOnly });
}

function* createTopic(
  draft: Draft,
  topic: NewTopic,
  context: PlanContext,
): Steps<CreatedTopic | Failure> {
  const refused = checkNewTopic(draft.image, topic);
  if (refused !== null) return refused;
  const assignment = assignTopic(draft, topic, context);
  if (isFailure(assignment)) return assignment;
  if (assignment.length > partitionsPerStepMax) yield;
  return {
    name: topic.name,
    topicId: yield* addTopic(draft, topic, { assignment, context }),
    partitions: assignment.length,
    replicationFactor: assignment[0]?.length ?? 0,
  };
}

function repeatedNames(topics: readonly { readonly name: string }[]): ReadonlyMap<string, Failure> {
  const seen = new Set<string>();
  const repeated = new Map<string, Failure>();
  for (const { name } of topics) {
    if (seen.has(name)) {
      const message = `Topic ${quotedTopic(name)} appears more than once in the request`;
      repeated.set(name, failure("INVALID_REQUEST", message));
    }
    seen.add(name);
  }
  return repeated;
}

function checkNewTopic(image: Image, topic: NewTopic): Failure | null {
  const { name, assignments, partitions, replicationFactor, configs } = topic;
  const badName = checkTopicName(name);
  if (badName !== null) return badName;
  if (image.topicIds.has(name)) {
    return failure("TOPIC_ALREADY_EXISTS", `Topic '${name}' already exists.`);
  }
  if (isInternalTopic(name) && !isCompacted(topic)) {
    const message = `Cannot create the internal topic '${name}': brokers create it on demand`;
    return failure("INVALID_TOPIC_EXCEPTION", message);
  }
  const colliding = checkNameCollision(image, name);
  if (colliding !== null) return colliding;
  if (assignments.length > 0 && (partitions !== -1 || replicationFactor !== -1)) {
    return failure(
      "INVALID_REQUEST",
      "With a manual assignment, the partition count and the replication factor must both be -1",
    );
  }
  return checkPairs("topic", configs) ?? checkCompactionLags(configs);
}

/** An internal topic must be compacted. Auto-creation with default configs would lose its data. */
function isCompacted({ configs }: NewTopic): boolean {
  return configs.some(({ key, value }) => key === "cleanup.policy" && value === "compact");
}

function assignTopic(draft: Draft, topic: NewTopic, context: PlanContext): Assignment | Failure {
  const { assignments } = topic;
  const defaultCount = serverConfigValue(draft.image, "num.partitions", context);
  const partitions = assignments.length || orDefault(topic.partitions, defaultCount);
  if (!isAtLeastOne(partitions)) {
    return failure(
      "INVALID_PARTITIONS",
      `Invalid number of partitions ${topic.partitions}: use 1 or more, or -1 for the default of ` +
        `${defaultCount}`,
    );
  }
  if (partitions > draft.partitionsLeft) return tooManyPartitions();
  if (assignments.length > 0) {
    const replicationFactor = assignments[0]?.replicas.length ?? 0;
    return assignManually(draft.image, assignments, { firstPartition: 0, replicationFactor });
  }
  const defaultFactor = serverConfigValue(draft.image, "default.replication.factor", context);
  const replicationFactor = orDefault(topic.replicationFactor, defaultFactor);
  if (!isAtLeastOne(replicationFactor)) {
    return failure(
      "INVALID_REPLICATION_FACTOR",
      `Invalid replication factor ${topic.replicationFactor}: use 1 or more, or -1 for the ` +
        `default of ${defaultFactor}`,
    );
  }
  return assignByPlacement(draft.image, { partitions, replicationFactor }, context);
}

function isAtLeastOne(count: number): boolean {
  return Number.isSafeInteger(count) && count >= 1;
}

function orDefault(requested: number, defaultCount: number): number {
  return requested === -1 ? defaultCount : requested;
}

/** Without this limit, one request could crash each active controller in turn (B23). */
function tooManyPartitions(): Failure {
  return failure(
    "POLICY_VIOLATION",
    `A request can create at most ${partitionsPerPlanMax} partitions: split the request`,
  );
}

function* addTopic(
  draft: Draft,
  { name, configs }: NewTopic,
  { assignment, context }: { assignment: Assignment; context: PlanContext },
): Steps<TopicId> {
  const topicId = randomUuid(context.rng);
  draft.add({ kind: "topic", v: 1, topicId, name, internal: isInternalTopic(name) });
  for (const { key, value } of configs) {
    if (value === null) continue;
    const stored = { key, value: storedValue("topic", { key, value }) };
    draft.add({ kind: "configSet", v: 1, resource: { type: "topic", name }, ...stored });
  }
  const { image } = draft;
  yield* draft.addPartitions(
    assignment.map((replicas, partition) => newPartition(image, { topicId, partition }, replicas)),
  );
  return topicId;
}

/** Adds partitions to topics. The number of partitions can never decrease. */
export function* planCreatePartitions(
  image: Image,
  { topics, validateOnly }: CreatePartitions,
  context: PlanContext,
): Steps<Plan<CreatePartitionsReply> | Failure> {
  if (topics.length > itemsPerRequestMax) {
    return failure("POLICY_VIOLATION", `A request can change at most ${itemsPerRequestMax} topics`);
  }
  const draft = new Draft(image);
  const repeated = repeatedNames(topics);
  const results: (GrownTopic | NamedFailure)[] = [];
  for (const request of topics) {
    const { name, count } = request;
    const failed = repeated.get(name) ?? (yield* growTopic(draft, request, context));
    results.push(failed === null ? { name, partitions: count } : { ...failed, name });
  }
  return draft.plan({ kind: "createPartitions", topics: results }, { validateOnly });
}

function* growTopic(
  draft: Draft,
  { name, count, assignments }: NewPartitions,
  context: PlanContext,
): Steps<Failure | null> {
  const topic = topicByName(draft.image, name);
  if (topic === undefined) return unknownTopicName(name);
  if (topic.internal) {
    return failure(
      "INVALID_TOPIC_EXCEPTION",
      `Cannot add partitions to the internal topic '${name}': its keys would move`,
    );
  }
  const firstPartition = topic.partitions.size;
  const added = count - firstPartition;
  if (!isAtLeastOne(added)) {
    return failure(
      "INVALID_PARTITIONS",
      `Topic '${name}' already has ${counted(firstPartition, "partition")}: the new total ` +
        `must be larger, not ${count}`,
    );
  }
  if (added > draft.partitionsLeft) return tooManyPartitions();
  if (assignments.length > 0 && assignments.length !== added) {
    return failure(
      "INVALID_REPLICA_ASSIGNMENT",
      `The request adds ${counted(added, "partition")}, but assigns ${assignments.length}`,
    );
  }
  const replicationFactor = topic.partitions.get(0)?.replicas.length ?? 0;
  const assignment =
    assignments.length > 0
      ? assignManually(draft.image, assignments, { firstPartition, replicationFactor })
      : assignByPlacement(draft.image, { partitions: added, replicationFactor }, context);
  if (isFailure(assignment)) return assignment;
  if (assignment.length > partitionsPerStepMax) yield;
  const { image } = draft;
  yield* draft.addPartitions(
    assignment.map((replicas, i) =>
      newPartition(image, { topicId: topic.topicId, partition: firstPartition + i }, replicas),
    ),
  );
  return null;
}
