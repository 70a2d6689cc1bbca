import { assert, type NodeId, type TopicId, unreachable } from "@sordini/base";
import { withAcl, withoutAcl } from "./acls/acl-index.ts";
import {
  type BrokerImage,
  compareText,
  configResourceKey,
  configsOf,
  type Image,
  type ReplicaIndex,
  type TopicImage,
} from "./image.ts";
import { PersistentList } from "./persistent-list.ts";
import { PersistentMap } from "./persistent-map.ts";
import { replayQuotaSet } from "./quotas/entities.ts";
import { replayScram } from "./scram.ts";
import { collisionName, hasCollisionCharacters } from "./topic-names.ts";
import type {
  BrokerChanged,
  BrokerRegistered,
  ConfigSet,
  MetadataRecord,
  PartitionChanged,
  PartitionRecord,
  PartitionState,
  TopicRecord,
} from "./records.ts";

/**
 * Returns the image after `record`. Replay cannot reject a record. An inconsistent record means a
 * planning bug or a corrupt log, so an assertion stops the process before the error spreads (B25).
 */
export function replay(image: Image, record: MetadataRecord): Image {
  switch (record.kind) {
    case "brokerRegistered":
      return replayBrokerRegistered(image, record);
    case "brokerChanged":
      return replayBrokerChanged(image, record);
    case "brokerUnregistered":
      brokerWithEpoch(image, record);
      return { ...image, brokers: image.brokers.delete(record.brokerId) };
    case "brokerEpochGiven":
      assert(record.lastBrokerEpoch >= image.lastBrokerEpoch, "the last broker epoch decreased");
      return { ...image, lastBrokerEpoch: record.lastBrokerEpoch };
    case "topic":
      return replayTopic(image, record);
    case "partition":
      return replayPartitions(image, [record]);
    case "partitionChanged":
      return replayPartitionChanges(image, [record]);
    case "topicRemoved":
      return replayTopicRemoved(image, record.topicId);
    case "configSet":
      return replayConfigSet(image, record);
    case "quotaSet":
      return { ...image, quotas: replayQuotaSet(image.quotas, record) };
    case "scramCredentialSet":
    case "scramCredentialRemoved":
    case "scramCredentialIdGiven":
      return { ...image, scram: replayScram(image.scram, record) };
    case "aclCreated":
      return { ...image, acls: withAcl(image.acls, record.acl) };
    case "aclDeleted":
      return { ...image, acls: withoutAcl(image.acls, record.acl) };
    case "producerIdsGiven":
      assert(
        record.nextProducerId > image.nextProducerId,
        "producer ids were allocated twice (I29)",
      );
      return { ...image, nextProducerId: record.nextProducerId };
    case "featureLevel":
      return { ...image, features: withFeature(image, record) };
    default:
      return unreachable(record);
  }
}

/** Replays the records in order. It is faster than calling `replay` for each one. */
export function replayAll(image: Image, records: readonly MetadataRecord[]): Image {
  let after = image;
  for (const group of groupRecords(records)) after = replayGroup(after, group);
  return after;
}

/** Replays one group returned by `groupRecords`. */
export function replayGroup(image: Image, group: readonly MetadataRecord[]): Image {
  const first = group[0] as MetadataRecord;
  if (first.kind === "partition") return replayPartitions(image, group as PartitionRecord[]);
  if (first.kind !== "partitionChanged") return replay(image, first);
  return replayPartitionChanges(image, group as PartitionChanged[]);
}

/**
 * Groups consecutive partition records of one kind and topic. Any other record is its own group.
 */
export function* groupRecords(
  records: readonly MetadataRecord[],
): Generator<readonly MetadataRecord[], void> {
  for (let from = 0; from < records.length; ) {
    const first = records[from] as MetadataRecord;
    let to = from + 1;
    while (isSibling(records[to], first)) to++;
    yield records.slice(from, to);
    from = to;
  }
}

function isSibling(record: MetadataRecord | undefined, first: MetadataRecord): boolean {
  if (first.kind !== "partition" && first.kind !== "partitionChanged") return false;
  return record?.kind === first.kind && record.topicId === first.topicId;
}

function replayBrokerRegistered(image: Image, record: BrokerRegistered): Image {
  const { kind: _, v: __, ...fields } = record;
  const known = image.brokers.get(record.brokerId);
  assert(
    known === undefined || record.brokerEpoch > known.brokerEpoch,
    `broker ${record.brokerId} registered again with epoch ${record.brokerEpoch}`,
  );
  return {
    ...image,
    brokers: image.brokers.set(record.brokerId, fields),
    lastBrokerEpoch: Math.max(image.lastBrokerEpoch, record.brokerEpoch),
  };
}

function replayBrokerChanged(image: Image, record: BrokerChanged): Image {
  const before = brokerWithEpoch(image, record);
  const broker: BrokerImage = {
    ...before,
    fenced: record.fenced ?? before.fenced,
    inControlledShutdown: record.inControlledShutdown ?? before.inControlledShutdown,
    ...(record.supportedLevel === undefined ? {} : { supportedLevel: record.supportedLevel }),
  };
  return { ...image, brokers: image.brokers.set(record.brokerId, broker) };
}

function brokerWithEpoch(
  image: Image,
  { brokerId, brokerEpoch }: { brokerId: NodeId; brokerEpoch: number },
): BrokerImage {
  const broker = image.brokers.get(brokerId);
  assert(broker !== undefined, `broker ${brokerId} is not registered`);
  assert(broker.brokerEpoch === brokerEpoch, `broker ${brokerId} has a different epoch`);
  return broker;
}

function replayTopic(image: Image, { topicId, name, internal }: TopicRecord): Image {
  assert(!image.topics.has(topicId), `topic id ${topicId} is already in use (I46)`);
  assert(!image.topicIds.has(name), `topic name ${name} is already in use`);
  const topic: TopicImage = { topicId, name, internal, partitions: PersistentList.empty() };
  return {
    ...image,
    topics: image.topics.set(topicId, topic),
    topicIds: image.topicIds.set(name, topicId),
    collidingNames: withColliding(image, name, (names) => [...names, name].sort(compareText)),
  };
}

function withColliding(
  { collidingNames }: Image,
  name: string,
  change: (names: readonly string[]) => readonly string[],
): Image["collidingNames"] {
  if (!hasCollisionCharacters(name)) return collidingNames;
  const key = collisionName(name);
  const names = change(collidingNames.get(key) ?? []);
  return names.length > 0 ? collidingNames.set(key, names) : collidingNames.delete(key);
}

/** Adds new partitions of one topic in bulk, because a topic may have thousands. */
function replayPartitions(image: Image, records: readonly PartitionRecord[]): Image {
  const { topicId } = records[0] as PartitionRecord;
  const topic = topicWithId(image, topicId);
  const added: PartitionState[] = [];
  const addedTo = new Map<NodeId, number[]>();
  for (const record of records) {
    const state = stateOf(record, topic.topicId);
    const { partition, replicas } = state;
    const next = topic.partitions.size + added.length;
    if (partition !== next) {
      assert(false, `partition ${partition} of ${topic.name} does not follow ${next - 1}`);
    }
    assertConsistent(state);
    added.push(state);
    for (const brokerId of replicas) {
      const numbers = addedTo.get(brokerId);
      if (numbers === undefined) addedTo.set(brokerId, [partition]);
      else numbers.push(partition);
    }
  }
  const { replicasByBroker } = image;
  const replicas = [...addedTo].map(([brokerId, numbers]): [NodeId, ReplicaIndex] => {
    const held: ReplicaIndex = replicasByBroker.get(brokerId) ?? PersistentMap.empty();
    return [brokerId, held.set(topicId, [...(held.get(topicId) ?? []), ...numbers])];
  });
  const partitions = topic.partitions.append(added);
  return {
    ...image,
    topics: image.topics.set(topicId, { ...topic, partitions }),
    replicasByBroker: replicasByBroker.setAll(replicas),
  };
}

/**
 * Copies the fields explicitly, which is faster than a spread, and shares the topic's id string.
 */
function stateOf(record: PartitionRecord, topicId: TopicId): PartitionState {
  const { partition, replicas, isr, leader, leaderEpoch, partitionEpoch } = record;
  return { topicId, partition, replicas, isr, leader, leaderEpoch, partitionEpoch };
}

/**
 * Applies changes to one topic with a single copy, because a broker failure can cause thousands.
 */
function replayPartitionChanges(image: Image, records: readonly PartitionChanged[]): Image {
  const topic = topicWithId(image, (records[0] as PartitionChanged).topicId);
  const changed = new Map<number, PartitionState>();
  for (const record of records) {
    const { partition } = record;
    const before = changed.get(partition) ?? topic.partitions.get(partition);
    if (before === undefined) assert(false, `partition ${partition} of ${topic.name} is unknown`);
    changed.set(partition, stateAfter(before, record));
  }
  const partitions = topic.partitions.setAll(changed);
  return { ...image, topics: image.topics.set(topic.topicId, { ...topic, partitions }) };
}

function stateAfter(before: PartitionState, record: PartitionChanged): PartitionState {
  const { topicId, partition, replicas } = before;
  const { isr, leader, leaderEpoch, partitionEpoch } = record;
  if (partitionEpoch !== before.partitionEpoch + 1) {
    assert(false, `partition epoch ${partitionEpoch} after ${before.partitionEpoch} (I19)`);
  }
  if (leaderEpoch !== before.leaderEpoch + (leader === before.leader ? 0 : 1)) {
    assert(false, `leader epoch ${leaderEpoch} after ${before.leaderEpoch}`);
  }
  const state = { topicId, partition, replicas, isr, leader, leaderEpoch, partitionEpoch };
  assertConsistent(state);
  return state;
}

function topicWithId(image: Image, topicId: TopicId): TopicImage {
  const topic = image.topics.get(topicId);
  assert(topic !== undefined, `topic id ${topicId} is unknown`);
  return topic;
}

function assertConsistent(state: PartitionState): void {
  const problem = findInconsistency(state);
  assert(problem === null, problem ?? "");
}

function findInconsistency({ replicas, isr, leader }: PartitionState): string | null {
  if (!replicas.every(isFirstOccurrence)) return `replicas ${replicas.join()} contain a duplicate`;
  if (isr.length === 0) return "the last in-sync replica was removed (I16)";
  let before = -1;
  for (const member of isr) {
    if (!replicas.includes(member)) return `ISR member ${member} is not a replica`;
    if (before >= member) return `ISR ${isr.join()} is not sorted`;
    before = member;
  }
  if (leader === -1 || isr.includes(leader)) return null;
  return `leader ${leader} is not in sync (I16)`;
}

function isFirstOccurrence(replica: NodeId, index: number, replicas: readonly NodeId[]): boolean {
  return replicas.indexOf(replica) === index;
}

function replayTopicRemoved(image: Image, topicId: TopicId): Image {
  const topic = topicWithId(image, topicId);
  const holders = new Set<NodeId>();
  for (const { replicas } of topic.partitions.values()) {
    for (const brokerId of replicas) holders.add(brokerId);
  }
  let { replicasByBroker } = image;
  for (const brokerId of holders) {
    const held = replicasByBroker.get(brokerId);
    assert(held !== undefined, `broker ${brokerId} has no index of its replicas`);
    const left = held.delete(topicId);
    replicasByBroker =
      left.size > 0 ? replicasByBroker.set(brokerId, left) : replicasByBroker.delete(brokerId);
  }
  return {
    ...image,
    replicasByBroker,
    topics: image.topics.delete(topicId),
    topicIds: image.topicIds.delete(topic.name),
    collidingNames: withColliding(image, topic.name, (names) =>
      names.filter((name) => name !== topic.name),
    ),
    configs: image.configs.delete(configResourceKey({ type: "topic", name: topic.name })),
  };
}

function replayConfigSet(image: Image, { resource, key, value }: ConfigSet): Image {
  const before = configsOf(image, resource);
  const values = value === null ? before.delete(key) : before.set(key, value);
  const name = configResourceKey(resource);
  const configs =
    values.size > 0 ? image.configs.set(name, { resource, values }) : image.configs.delete(name);
  return { ...image, configs };
}

function withFeature(
  image: Image,
  { feature, level }: { feature: string; level: number },
): Image["features"] {
  return level === 0 ? image.features.delete(feature) : image.features.set(feature, level);
}
