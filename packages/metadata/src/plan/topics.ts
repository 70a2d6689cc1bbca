import {
  type Failure,
  failure,
  isFailure,
  quoted,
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
import { partitionsPerPlanMax, partitionsPerStepMax, topicsPerPlanMax } from "../limits.ts";
import { checkTopicName, isInternalTopic, checkNameCollision } from "../topic-names.ts";
import { type Assignment, assignManually, assignByPlacement, newPartition } from "./assignments.ts";
import { checkCompactionLags, checkPairs } from "./configs.ts";
import { Draft } from "./draft.ts";

/**
 * Creates the topics that can be created; each of the others has its own error (protocol.md 2.3).
 * A request that names more than one plan can create is refused whole: to look at a million names
 * would stall each controller in turn (B23).
 */
export function* planCreateTopics(
  image: Image,
  { topics, validateOnly }: CreateTopics,
  context: PlanContext,
): Steps<Plan<CreateTopicsReply> | Failure> {
  if (topics.length > topicsPerPlanMax) {
    const message = `one request creates at most ${topicsPerPlanMax} topics`;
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
      const message = `the request names topic ${quoted(name)} more than once`;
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
    return failure("TOPIC_ALREADY_EXISTS", `topic ${name} exists already`);
  }
  if (isInternalTopic(name) && !isCompacted(topic)) {
    const message = `the brokers create ${name} themselves, as soon as somebody needs it`;
    return failure("INVALID_TOPIC_EXCEPTION", message);
  }
  const colliding = checkNameCollision(image, name);
  if (colliding !== null) return colliding;
  if (assignments.length > 0 && (partitions !== -1 || replicationFactor !== -1)) {
    return failure(
      "INVALID_REQUEST",
      "with a manual assignment, partitions and replication factor must both be -1: they follow " +
        "from the assignment",
    );
  }
  return checkPairs("topic", configs) ?? checkCompactionLags(configs);
}

/** The defaults of topics would lose what was promised, and whoever names a topic creates it. */
function isCompacted({ configs }: NewTopic): boolean {
  return configs.some(({ key, value }) => key === "cleanup.policy" && value === "compact");
}

function assignTopic(draft: Draft, topic: NewTopic, context: PlanContext): Assignment | Failure {
  const { assignments } = topic;
  const byDefault = serverConfigValue(draft.image, "num.partitions", context);
  const partitions = assignments.length || orDefault(topic.partitions, byDefault);
  if (!isAtLeastOne(partitions)) {
    return failure(
      "INVALID_PARTITIONS",
      `a topic cannot have ${topic.partitions} partitions: give 1 or more, or -1 for the ` +
        `default of ${byDefault}`,
    );
  }
  if (partitions > draft.partitionsLeft) return tooManyPartitions();
  if (assignments.length > 0) {
    const replicationFactor = assignments[0]?.replicas.length ?? 0;
    return assignManually(draft.image, assignments, { firstPartition: 0, replicationFactor });
  }
  const usual = serverConfigValue(draft.image, "default.replication.factor", context);
  const replicationFactor = orDefault(topic.replicationFactor, usual);
  if (!isAtLeastOne(replicationFactor)) {
    return failure(
      "INVALID_REPLICATION_FACTOR",
      `a replication factor cannot be ${topic.replicationFactor}: give 1 or more, or -1 for the ` +
        `default of ${usual}`,
    );
  }
  return assignByPlacement(draft.image, { partitions, replicationFactor }, context);
}

function isAtLeastOne(count: number): boolean {
  return Number.isSafeInteger(count) && count >= 1;
}

function orDefault(asked: number, byDefault: number): number {
  return asked === -1 ? byDefault : asked;
}

/** B23: refused here, or it would crash one active controller after the other. */
function tooManyPartitions(): Failure {
  return failure(
    "POLICY_VIOLATION",
    `one request creates at most ${partitionsPerPlanMax} partitions: spread them over several`,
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

/** Adds partitions to topics; their number never shrinks. */
export function* planCreatePartitions(
  image: Image,
  { topics, validateOnly }: CreatePartitions,
  context: PlanContext,
): Steps<Plan<CreatePartitionsReply> | Failure> {
  if (topics.length > topicsPerPlanMax) {
    return failure("POLICY_VIOLATION", `one request changes at most ${topicsPerPlanMax} topics`);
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
  if (topic === undefined) {
    return failure("UNKNOWN_TOPIC_OR_PARTITION", `topic ${quoted(name)} does not exist`);
  }
  if (topic.internal) {
    const message = `what is kept in ${name} is found by the number of its partitions`;
    return failure("INVALID_TOPIC_EXCEPTION", `${message}: it stays`);
  }
  const firstPartition = topic.partitions.size;
  const added = count - firstPartition;
  if (!isAtLeastOne(added)) {
    return failure(
      "INVALID_PARTITIONS",
      `topic ${name} has ${counted(firstPartition, "partition")}: the new total must be larger, ` +
        `not ${count}`,
    );
  }
  if (added > draft.partitionsLeft) return tooManyPartitions();
  if (assignments.length > 0 && assignments.length !== added) {
    return failure(
      "INVALID_REPLICA_ASSIGNMENT",
      `the request adds ${counted(added, "partition")}, and assigns ${assignments.length}`,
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
