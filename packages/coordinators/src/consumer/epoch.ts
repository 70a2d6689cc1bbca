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
 * Members, subscriptions or topics have changed: a new epoch begins, with new targets. Kafka begins
 * it first and shares out at the next heartbeat; here the targets are always those of the epoch.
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
  const targets = shareOut(draft, group, subscriptions);
  for (const memberId of subscriptions.keys()) {
    const target = targets.get(memberId) ?? noPartitions;
    if (!isSame(target, group.targets.get(memberId) ?? noPartitions)) {
      writeTarget(draft, memberId, target);
    }
  }
  const value = { assignmentEpoch: epoch, assignmentTimestamp: draft.context.wallMs };
  draft.add({ kind: "consumerGroupTargetAssignmentMetadata", key, value });
}

/** Topics were created, deleted or have grown: what members subscribe to is not what it was. */
export function hasOtherTopics(draft: Draft, group: ConsumerGroup): boolean {
  const topics = topicsOf(draft.context.cluster, subscriptionsOf(draft, group));
  return !isSameTopics(group.topics, topics);
}

/** By member, in order of id: the names of topics that exist, also by its pattern. */
type Subscriptions = ReadonlyMap<string, readonly string[]>;

function subscriptionsOf({ context, groupId }: Draft, group: ConsumerGroup): Subscriptions {
  const { cluster, patterns } = context;
  const matchedTopics = (memberId: string, pattern: string): readonly string[] => {
    const resolved = patterns.topicsOf(groupId, pattern);
    if (resolved !== null) return resolved;
    // The member keeps its topics meanwhile, so that a coordinator failover revokes nothing.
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

function shareOut(draft: Draft, { members, targets }: ConsumerGroup, subscriptions: Subscriptions) {
  const { cluster } = draft.context;
  const topics = [...(draft.consumerGroup ?? emptyConsumerGroup).topics];
  const idsByName = new Map(topics.map(([name, { topicId }]) => [name, topicId]));
  const inLine = [...subscriptions].map(([memberId, names]): AssignorMember => {
    const { instanceId, rackId } = members.get(memberId) as ConsumerMember;
    const target: Assignment = targets.get(memberId) ?? noPartitions;
    const wanted = new Set(names.flatMap((name) => idsByName.get(name) ?? []));
    return { memberId, instanceId, rack: rackId, topics: wanted, target };
  });
  const assign = assignors.get(electedAssignor(members.values())) ?? uniform;
  return assign({
    members: inLine,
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

/** The one that most members name; of two the first by name. A later version may know others. */
export function electedAssignor(members: Iterable<ConsumerMember>): string {
  const votes = new Map<string, number>();
  for (const { serverAssignor: name } of members) {
    if (name !== null) votes.set(name, (votes.get(name) ?? 0) + 1);
  }
  const inOrder = [...votes].sort(([a, x], [b, y]) => y - x || compareText(a, b));
  return inOrder.find(([name]) => assignors.has(name))?.[0] ?? "uniform";
}
