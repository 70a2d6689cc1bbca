import { errorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { baseTimeMs, batch } from "./batches.ts";
import type { Request, Session } from "./session.ts";

// Helpers that prepare state for a scenario, and valid requests for scenarios to start from.

export interface Topic {
  readonly name: string;
  readonly topicId: string;
}

export interface TopicOptions {
  readonly alias?: string;
  readonly partitions?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

export interface Member {
  readonly groupId: string;
  readonly memberId: string;
  readonly generationId: number;
}

export const timeoutMs = 30_000;
export const unknownId = "dW5rbm93bi10b3BpYy1pZA";
export const initProducerRequest = { transactionalId: null, transactionTimeoutMs: 1000 };
export const resourceTypes = { topic: 2, broker: 4, brokerLogger: 8, clientMetrics: 16, group: 32 };

/** Returns the name and id of a topic that does not exist. */
export function missingTopic(session: Session): Topic {
  return { name: session.names.create("missing"), topicId: unknownId };
}

/** Creates a topic and waits until all of its partitions are served. */
export async function createTopic(session: Session, options: TopicOptions = {}): Promise<Topic> {
  const { alias = "topic", partitions = 1, configs = {} } = options;
  const name = session.names.create(alias);
  const request = { ...newTopic(name), numPartitions: partitions, configs: configList(configs) };
  const [created] = (await session.send(apis.createTopics, { topics: [request] })).topics;
  if (created?.errorCode !== 0) throw new Error(`Cannot create ${name}: ${created?.errorMessage}`);
  const topic = { name, topicId: created.topicId };
  session.normalizer.addTopic(topic);
  await untilServed(session, name, partitions);
  return topic;
}

/** Creates a topic whose partition 0 has offsets 0 to 5 in three batches, 10 ms per record. */
export async function createFilledTopic(session: Session, options?: TopicOptions): Promise<Topic> {
  const topic = await createTopic(session, options);
  for (const first of [0, 2, 4]) {
    const records = [first, first + 1].map((offset) => {
      return { key: `k${offset}`, value: `v${offset}`, timestamp: baseTimeMs + 10 * offset };
    });
    await session.send(apis.produce, produceRequest(topic, batch(records)));
  }
  return topic;
}

/** Waits until the node leads the given number of partitions of a topic. */
export async function untilServed(session: Session, name: string, count: number): Promise<void> {
  const partitions = Array.from({ length: count }, (_, partitionIndex) => {
    return { partitionIndex, timestamp: -1 };
  });
  await session.until(`${name} is served`, async () => {
    const request = { replicaId: -1, topics: [{ name, partitions }] };
    const { topics } = await session.send(apis.listOffsets, request);
    return topics[0]?.partitions.every(({ errorCode }) => errorCode === 0) ?? false;
  });
}

const probes = new WeakMap<Session, { readonly topic: Topic; value: number }>();

/**
 * Waits until the broker has applied every metadata change that was acknowledged so far. It changes
 * a config of a probe topic and waits to see the new value. Kafka shows a change before it has
 * finished applying it, so only a second change proves that the first is complete.
 */
export async function awaitMetadata(session: Session): Promise<void> {
  const probe = probes.get(session) ?? {
    topic: await createTopic(session, { alias: "marker" }),
    value: 0,
  };
  probes.set(session, probe);
  for (let round = 0; round < 2; round++) {
    probe.value += 1;
    const value = String(probe.value);
    const configs = [{ name: "retention.bytes", configOperation: 0, value }];
    const resources = [{ ...topicResource(probe.topic), configs }];
    await session.send(apis.incrementalAlterConfigs, { resources, validateOnly: false });
    await session.until("the broker has applied the metadata", async () => {
      const request = describeConfigsRequest(probe.topic, ["retention.bytes"]);
      const { results } = await session.send(apis.describeConfigs, request);
      return results[0]?.configs[0]?.value === value;
    });
  }
}

/** Waits until the offsets topic exists and all of its partitions are loaded. */
export async function awaitCoordinator(session: Session): Promise<void> {
  await session.until("the offsets topic exists", async () => {
    const { coordinators } = await session.send(apis.findCoordinator, { coordinatorKeys: ["g"] });
    return coordinators[0]?.errorCode === 0;
  });
  // These ids hash to every partition of the offsets topic.
  const groups = Array.from({ length: 20 }, (_, index) => ({ groupId: `g${index}`, topics: [] }));
  await session.until("the group coordinator has loaded", async () => {
    const response = await session.send(apis.offsetFetch, { groups });
    return response.groups.every(({ errorCode }) => errorCode === 0);
  });
}

/** Returns a new producer id. Kafka has none to give until it has fetched its first block. */
export async function createProducerId(session: Session): Promise<number> {
  let producerId = -1;
  await session.until("the node assigns a producer id", async () => {
    ({ producerId } = await session.send(apis.initProducerId, initProducerRequest));
    return producerId >= 0;
  });
  return producerId;
}

/** Creates a classic group with one member that has joined but not yet sent SyncGroup. */
export async function joinGroup(session: Session, topic: Topic): Promise<Member> {
  const request = joinRequest(session.names.create("group"), topic);
  // Version 3 is the last one that joins in a single round trip.
  const joined = await session.send(apis.joinGroup, request, { version: 3 });
  if (joined.errorCode !== 0) throw new Error(`Cannot join: ${errorName(joined.errorCode)}`);
  return { groupId: request.groupId, memberId: joined.memberId, generationId: joined.generationId };
}

/** Creates a stable classic group with one member. */
export async function createStableGroup(session: Session, topic: Topic): Promise<Member> {
  const member = await joinGroup(session, topic);
  await session.send(apis.syncGroup, syncRequest(member));
  return member;
}

/** Creates a group without members that has committed offset 3 of partition 0. */
export async function createEmptyGroup(session: Session, topic: Topic): Promise<string> {
  const groupId = session.names.create("group");
  await session.send(apis.offsetCommit, commitRequest(nonMember(groupId), topic));
  return groupId;
}

/** The identity with which a client commits offsets without joining the group. */
export function nonMember(groupId: string): Member {
  return { groupId, memberId: "", generationId: -1 };
}

/** One entry of a CreateTopics request. */
export function newTopic(name: string) {
  return { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
}

/** Converts configs to the list of names and values that requests carry. */
export function configList(configs: Readonly<Record<string, string | null>>) {
  return Object.entries(configs).map(([name, value]) => ({ name, value }));
}

/** Identifies a topic in the config APIs. */
export function topicResource({ name }: Pick<Topic, "name">) {
  return { resourceType: resourceTypes.topic, resourceName: name };
}

/** Describes the given configs of a topic, or all of them if `keys` is null. */
export function describeConfigsRequest(topic: Pick<Topic, "name">, keys: readonly string[] | null) {
  return { resources: [{ ...topicResource(topic), configurationKeys: keys }] };
}

/** Writes `records` to partition 0. */
export function produceRequest(topic: Topic, records: Uint8Array): Request<typeof apis.produce> {
  return { acks: -1, timeoutMs, topicData: [{ ...topic, partitionData: [{ index: 0, records }] }] };
}

/** Reads partition 0 from `fetchOffset`. */
export function fetchRequest({ name, topicId }: Topic, fetchOffset = 0) {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }];
  const topics = [{ topic: name, topicId, partitions }];
  return { maxWaitMs: 0, minBytes: 0, maxBytes: 1 << 20, topics };
}

/** Looks up `timestamp` in partition 0. The default, -1, means the latest offset. */
export function listOffsetsRequest({ name }: Topic, timestamp = -1) {
  return { replicaId: -1, topics: [{ name, partitions: [{ partitionIndex: 0, timestamp }] }] };
}

/** Deletes the records of partition 0 below `offset`. */
export function deleteRecordsRequest({ name }: Topic, offset: number) {
  return { topics: [{ name, partitions: [{ partitionIndex: 0, offset }] }], timeoutMs };
}

/** Commits an offset of partition 0 as `member`. */
export function commitRequest(member: Member, topic: Topic, committedOffset = 3) {
  const { groupId, memberId, generationId: generationIdOrMemberEpoch } = member;
  const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "note" }];
  return { groupId, memberId, generationIdOrMemberEpoch, topics: [{ ...topic, partitions }] };
}

/**
 * Requests the offset of partition 0 of `topic`, or all offsets if `topic` is null. The request is
 * valid in every version.
 */
export function offsetFetchRequest(groupId: string, topic: Topic | null) {
  const topics = topic === null ? null : [{ ...topic, partitionIndexes: [0] }];
  return { groupId, topics, groups: [{ groupId, topics }] };
}

/** The first JoinGroup request of a classic member that subscribes to `topic`. */
export function joinRequest(groupId: string, topic: Topic) {
  return {
    groupId,
    sessionTimeoutMs: 300_000,
    rebalanceTimeoutMs: 300_000,
    memberId: "",
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: subscription(topic) }],
  };
}

/** The SyncGroup request of a leader that assigns no partitions to itself. */
export function syncRequest(member: Member) {
  const assignment = Buffer.from("000000000000ffffffff", "hex");
  const assignments = [{ memberId: member.memberId, assignment }];
  return { ...member, protocolType: "consumer", protocolName: "range", assignments };
}

/** The first heartbeat of a KIP-848 member. */
export function consumerJoinRequest(groupId: string, topic: Topic) {
  return {
    groupId,
    memberId: "member-a",
    memberEpoch: 0,
    rebalanceTimeoutMs: 300_000,
    subscribedTopicNames: [topic.name],
    topicPartitions: [],
  };
}

/** Encodes version 0 of the consumer protocol's subscription to one topic. */
function subscription({ name }: Topic): Uint8Array {
  const header = Buffer.from([0, 0, 0, 0, 0, 1, 0, name.length]);
  return Buffer.concat([header, Buffer.from(name), Buffer.from("ffffffff", "hex")]);
}
