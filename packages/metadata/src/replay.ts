import { assert, type NodeId, type TopicId, unreachable } from "@sordini/base";
import { withAcl, withoutAcl } from "./acls/acl-index.ts";
import {
  type BrokerImage,
  compareText,
  configResourceKey,
  configsOf,
  type Image,
  type TopicImage,
} from "./image.ts";
import { PersistentList } from "./persistent-list.ts";
import { replayQuotaSet } from "./quotas/entities.ts";
import { withDeletedTopic } from "./deleted-topics.ts";
import { replayRemote, withoutPointers } from "./remote.ts";
import { replayPartitions, replayPartitionUpdates, topicWithId } from "./replay-partitions.ts";
import { replayScram } from "./scram.ts";
import { collisionName, hasCollisionCharacters } from "./topic-names.ts";
import type {
  BrokerChanged,
  BrokerDegraded,
  BrokerModeSet,
  BrokerRegistered,
  ConfigSet,
  MetadataRecord,
  PartitionRecord,
  PartitionUpdate,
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
    case "brokerModeSet":
      return replayBrokerModeSet(image, record);
    case "brokerDegraded":
      return replayBrokerDegraded(image, record);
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
    case "partitionReassigned":
      return replayPartitionUpdates(image, [record]);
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
    case "objectStoreSet":
    case "remotePointerSet":
      return { ...image, remote: replayRemote(image.remote, record) };
    case "deletedTopicsSet":
      return { ...image, deletedTopics: record.topicIds };
    case "aclCreated":
      return { ...image, acls: withAcl(image.acls, record.acl) };
    case "aclDeleted":
      return { ...image, acls: withoutAcl(image.acls, record.acl) };
    case "balancingSet":
      return { ...image, balancing: record.enabled };
    case "producerIdsGiven":
      assert(
        record.nextProducerId > image.nextProducerId,
        "producer ids were allocated twice (I29)",
      );
      return { ...image, nextProducerId: record.nextProducerId };
    case "featureLevel":
      return { ...image, features: image.features.set(record.feature, record.level) };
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
  if (!isPartitionUpdate(first)) return replay(image, first);
  return replayPartitionUpdates(image, group as PartitionUpdate[]);
}

/**
 * Groups consecutive records that create, or that update, partitions of one topic. Any other record
 * is its own group.
 */
export function* groupRecords(
  records: readonly MetadataRecord[],
): Generator<readonly MetadataRecord[], void> {
  for (let from = 0; from < records.length;) {
    const first = records[from] as MetadataRecord;
    let to = from + 1;
    while (isSibling(records[to], first)) to++;
    yield records.slice(from, to);
    from = to;
  }
}

function isSibling(record: MetadataRecord | undefined, first: MetadataRecord): boolean {
  if (first.kind === "partition") {
    return record?.kind === "partition" && record.topicId === first.topicId;
  }
  return isPartitionUpdate(first) && isPartitionUpdate(record) && record.topicId === first.topicId;
}

function isPartitionUpdate(record: MetadataRecord | undefined): record is PartitionUpdate {
  return record?.kind === "partitionChanged" || record?.kind === "partitionReassigned";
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
  };
  return { ...image, brokers: image.brokers.set(record.brokerId, broker) };
}

function replayBrokerModeSet(image: Image, { brokerId, mode }: BrokerModeSet): Image {
  const before = image.brokers.get(brokerId);
  assert(before !== undefined, `broker ${brokerId} is not registered`);
  const { mode: _, ...active } = before;
  const broker = mode === "active" ? active : { ...active, mode };
  return { ...image, brokers: image.brokers.set(brokerId, broker) };
}

function replayBrokerDegraded(image: Image, record: BrokerDegraded): Image {
  const { degraded: _, ...healthy } = brokerWithEpoch(image, record);
  const broker = record.reason === null ? healthy : { ...healthy, degraded: record.reason };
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

function replayTopic(image: Image, record: TopicRecord): Image {
  const { topicId, name, internal, hasAutomaticMinimum } = record;
  assert(!image.topics.has(topicId), `topic id ${topicId} is already in use (I46)`);
  assert(!image.topicIds.has(name), `topic name ${name} is already in use`);
  const topic: TopicImage = {
    topicId,
    name,
    internal,
    ...(hasAutomaticMinimum && { hasAutomaticMinimum }),
    partitions: PersistentList.empty(),
  };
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
    reassignments: image.reassignments.delete(topicId),
    imbalancedPartitions: image.imbalancedPartitions.delete(topicId),
    remote: withoutPointers(image.remote, topicId),
    deletedTopics: withDeletedTopic(image, topicId),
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
