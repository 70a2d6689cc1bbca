import type { TopicId } from "@sordini/base";
import { type Image as ClusterImage, compareText, topicByName } from "@sordini/metadata";
import { type Assignment, isSame, noPartitions } from "../assignment.ts";
import type { AssignorMember, AssignorTopic } from "../assignors/assignor.ts";
import { assignors } from "../assignors/assignors.ts";
import { uniform } from "../assignors/uniform.ts";
import type { Draft } from "../draft.ts";
import { type ConsumerGroup, type ConsumerMember, emptyConsumerGroup } from "./group.ts";
import { writeTarget } from "./write.ts";

/**
 * Starts a new group epoch and computes its target assignment, after members, subscriptions or
 * topics have changed. Kafka computes the target at a later heartbeat. Sordini computes it
 * immediately, so the target always belongs to the current epoch.
 */
export function beginEpoch(draft: Draft): void {
  const { groupId } = draft;
  const group = draft.consumerGroup ?? emptyConsumerGroup;
  const epoch = draft.lastGeneration + 1;
  const key = { groupId };
  const subscriptions = subscriptionsOf(draft, group);
  const topics = topicsOf(draft.context.cluster, subscriptions);
  draft.add({ kind: "consumerGroupMetadata", key, value: { epoch } });
  if (!isSameTopics(group.topics, topics)) writeTopics(draft, topics);
  const targets = computeTargets(draft, group, subscriptions);
  for (const memberId of subscriptions.keys()) {
    const target = targets.get(memberId) ?? noPartitions;
    if (!isSame(target, group.targets.get(memberId) ?? noPartitions)) {
      writeTarget(draft, memberId, target);
    }
  }
  const value = { assignmentEpoch: epoch, assignmentTimestamp: draft.context.wallMs };
  draft.add({ kind: "consumerGroupTargetAssignmentMetadata", key, value });
}

/** Returns whether a subscribed topic was created, deleted or expanded since the epoch began. */
export function hasTopicChanges(draft: Draft, group: ConsumerGroup): boolean {
  const topics = topicsOf(draft.context.cluster, subscriptionsOf(draft, group));
  return !isSameTopics(group.topics, topics);
}

/**
 * The existing topics that each member subscribes to by name or by pattern, sorted by member id.
 */
type Subscriptions = ReadonlyMap<string, readonly string[]>;

function subscriptionsOf({ context, groupId }: Draft, group: ConsumerGroup): Subscriptions {
  const { cluster, patterns, visibility } = context;
  const matchedTopics = (memberId: string, pattern: string): readonly string[] => {
    let topics = patterns.topicsOf(groupId, pattern);
    if (topics !== null && visibility !== undefined) {
      topics = visibility.filter(groupId, memberId, topics);
    }
    if (topics !== null) return topics;
    // Until the pattern is resolved the member keeps its topics, so a failover revokes nothing.
    const topicIds = [...(group.targets.get(memberId)?.keys() ?? [])];
    return topicIds.flatMap((topicId) => cluster.topics.get(topicId)?.name ?? []);
  };
  const inOrder = group.members.values().toSorted((a, b) => compareText(a.memberId, b.memberId));
  return new Map(
    inOrder.map(({ memberId, subscribedTopicNames: named, subscribedTopicRegex: pattern }) => {
      const names = pattern === null ? named : [...named, ...matchedTopics(memberId, pattern)];
      return [memberId, names.filter((name) => cluster.topicIds.has(name))];
    }),
  );
}

function topicsOf(cluster: ClusterImage, subscriptions: Subscriptions): ConsumerGroup["topics"] {
  const names = [...new Set([...subscriptions.values()].flat())].sort(compareText);
  return new Map(
    names.flatMap((name) => {
      const topic = topicByName(cluster, name);
      if (topic === undefined) return [];
      return [[name, { topicId: topic.topicId, partitions: topic.partitions.size }]];
    }),
  );
}

function isSameTopics(a: ConsumerGroup["topics"], b: ConsumerGroup["topics"]): boolean {
  return JSON.stringify([...a]) === JSON.stringify([...b]);
}

function writeTopics(draft: Draft, topics: ConsumerGroup["topics"]): void {
  const value = {
    topics: [...topics].map(([topicName, { topicId, partitions }]) => {
      return { topicId, topicName, numPartitions: partitions, partitionMetadata: [] };
    }),
  };
  draft.add({ kind: "consumerGroupPartitionMetadata", key: { groupId: draft.groupId }, value });
}

function computeTargets(
  draft: Draft,
  { members, targets }: ConsumerGroup,
  subscriptions: Subscriptions,
) {
  const { cluster } = draft.context;
  const topics = [...(draft.consumerGroup ?? emptyConsumerGroup).topics];
  const idsByName = new Map(topics.map(([name, { topicId }]) => [name, topicId]));
  const assignorMembers = [...subscriptions].map(([memberId, names]): AssignorMember => {
    const { instanceId, rackId } = members.get(memberId) as ConsumerMember;
    const target: Assignment = targets.get(memberId) ?? noPartitions;
    const wanted = new Set(names.flatMap((name) => idsByName.get(name) ?? []));
    const preferred = draft.sessions.preferences.get(memberId) ?? noPartitions;
    return { memberId, instanceId, rack: rackId, topics: wanted, target, preferred };
  });
  const { defaultAssignor } = draft.context.settings;
  const assign = assignors.get(selectAssignor(members.values(), defaultAssignor)) ?? uniform;
  return assign({
    members: assignorMembers,
    topics: new Map(topics.map(([, { topicId }]) => [topicId, assignorTopic(cluster, topicId)])),
  });
}

function assignorTopic(cluster: ClusterImage, topicId: TopicId): AssignorTopic {
  const topic = cluster.topics.get(topicId);
  return {
    partitions: topic?.partitions.size ?? 0,
    racksOf: (partition) => {
      const replicas = topic?.partitions.get(partition)?.replicas ?? [];
      return replicas.flatMap((brokerId) => cluster.brokers.get(brokerId)?.rack ?? []);
    },
  };
}

/**
 * Returns the assignor that most members request, breaking ties by name. Unknown names, which a
 * newer version may have stored, are ignored.
 */
export function selectAssignor(members: Iterable<ConsumerMember>, defaultAssignor: string): string {
  const votes = new Map<string, number>();
  for (const { serverAssignor: name } of members) {
    if (name !== null) votes.set(name, (votes.get(name) ?? 0) + 1);
  }
  const inOrder = [...votes].sort(([a, x], [b, y]) => y - x || compareText(a, b));
  return inOrder.find(([name]) => assignors.has(name))?.[0] ?? defaultAssignor;
}
