// This file creates and observes topics in the same way for Kafka and for Sordini.

import { randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { errorName, isRetriable } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { until } from "@sordini/toolkit/until";
import { systemCrc32c as crc32c } from "@sordini/compression/crc";
import { apis, zeroUuid } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";
import type { Cluster, Node } from "./clusters.ts";
import { waitLimits } from "./timing.ts";

export interface Topic {
  readonly name: string;
  readonly partitions: number;
}

export interface Layout {
  readonly partitions: number;
  /** The replication factor, or the ids of the brokers that hold every partition. */
  readonly replicas: number | readonly number[];
  readonly config?: Readonly<Record<string, string>> | undefined;
  /** True to leave out the records that check whether each partition is ready. */
  readonly staysEmpty?: boolean;
}

export type Condition = (partition: PartitionState) => boolean;

interface PartitionState {
  readonly partitionIndex: number;
  /** It is -1 if the partition has no leader. */
  readonly leaderId: number;
  readonly isrNodes: readonly number[];
}

/** These API versions identify a topic by its name. Later Produce versions require its id. */
const metadataVersion = 12;
const produceVersion = 12;
const timeoutMs = 60_000;
const removalMsMax = 120_000;

/**
 * Creates a topic, and resolves once it accepts records. Disposing of it resolves only when the
 * brokers have removed its files, so that rows neither fill the disk nor disturb each other.
 */
export async function createTopic(
  cluster: Cluster,
  { partitions, replicas, config = {}, staysEmpty = false }: Layout,
): Promise<Topic & AsyncDisposable> {
  const name = `bench-${randomUUID()}`;
  const configs = Object.entries(config).map(([key, value]) => ({ name: key, value }));
  const placement =
    typeof replicas === "number"
      ? { numPartitions: partitions, replicationFactor: replicas, assignments: [] }
      : {
          numPartitions: -1,
          replicationFactor: -1,
          assignments: Array.from({ length: partitions }, (_, partitionIndex) => {
            return { partitionIndex, brokerIds: replicas };
          }),
        };
  using connection = new ExactConnection(cluster.nodes[0].address);
  const request = { topics: [{ name, ...placement, configs }], timeoutMs };
  const { topics } = await connection.request(apis.createTopics, 7, request);
  throwOnError(`create ${name}`, topics);
  if (!staysEmpty) await untilWritable(cluster, { name, partitions });
  const topicId = topics[0]?.topicId as string;
  return { name, partitions, [Symbol.asyncDispose]: () => remove(cluster, { name, topicId }) };
}

async function remove({ nodes }: Cluster, topic: { name: string; topicId: string }): Promise<void> {
  using connection = new ExactConnection(nodes[0].address);
  const request = { topicNames: [topic.name], timeoutMs };
  const { responses } = await connection.request(apis.deleteTopics, 5, request);
  throwOnError(`delete ${topic.name}`, responses);
  // Kafka names a log's directory after the topic, and Sordini after the topic's id.
  const isRemoved = (): boolean =>
    nodes
      .flatMap(({ dataDirectory }) => readdirSync(dataDirectory))
      .every((entry) => !entry.startsWith(topic.name) && !entry.startsWith(topic.topicId));
  await until(
    { ...waitLimits, what: `the files of ${topic.name} are removed`, maxMs: removalMsMax },
    isRemoved,
  );
}

function throwOnError(action: string, responses: readonly { readonly errorCode: number }[]): void {
  const failed = responses.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined) throw new Error(`Cannot ${action}: ${errorName(failed.errorCode)}`);
}

/** Waits until the metadata of a node shows that all partitions satisfy `condition`. */
export async function untilPartitions(
  { node, topic }: { readonly node: Node; readonly topic: Topic },
  description: string,
  condition: Condition,
): Promise<void> {
  using connection = new ExactConnection(node.address);
  await poll(description, async () => {
    const partitions = await describe(connection, topic);
    return partitions.length === topic.partitions && partitions.every(condition);
  });
}

/**
 * Waits until every partition of a topic has acknowledged a one-byte record with acks=all,
 * which proves that its leader and its followers are ready. Throws for an error that is permanent.
 */
export async function untilWritable(
  { nodes }: { readonly nodes: readonly Node[] },
  topic: Topic,
): Promise<void> {
  const pending = new Set(Array.from({ length: topic.partitions }, (_, index) => index));
  const writeOnNode = async ({ nodeId, address }: Node): Promise<void> => {
    using connection = new ExactConnection(address);
    await poll(`all partitions of ${topic.name} accept records`, async () => {
      const partitions = await describe(connection, topic);
      if (partitions.length < topic.partitions) return false;
      const unwritten = partitions.filter(({ partitionIndex }) => pending.has(partitionIndex));
      const own = unwritten.filter(({ leaderId }) => leaderId === nodeId);
      for (const index of await writeTo(connection, topic, own)) pending.delete(index);
      return pending.size === 0;
    });
  };
  await Promise.all(nodes.map(writeOnNode));
}

/**
 * Works like `until`, but pauses for 5 % of the elapsed time between polls. Constant polling would
 * take CPU time from the brokers, whereas the pauses add at most 5 % to a measured duration.
 */
async function poll(description: string, condition: () => Promise<boolean>): Promise<void> {
  const startedMs = performance.now();
  await until({ ...waitLimits, what: description }, async () => {
    if (await condition()) return true;
    await sleep((performance.now() - startedMs) / 20);
    return false;
  });
}

/** Returns the topic's partitions, or an empty list if the node does not know the topic yet. */
async function describe(
  connection: ExactConnection,
  { name }: Topic,
): Promise<readonly PartitionState[]> {
  const topics = [{ name, topicId: zeroUuid }];
  const request = { topics, allowAutoTopicCreation: false };
  const response = await connection.request(apis.metadata, metadataVersion, request);
  return response.topics.flatMap(({ partitions }) => partitions);
}

/** Sends a record to each partition, and returns the indexes of those that acknowledged it. */
async function writeTo(
  connection: ExactConnection,
  { name }: Topic,
  partitions: readonly PartitionState[],
): Promise<readonly number[]> {
  if (partitions.length === 0) return [];
  const builder = new BatchBuilder({ bytesMax: 1024 });
  // The record has a key, because the topic may be compacted later.
  builder.append({ key: new Uint8Array(1), value: new Uint8Array(1), headers: [] }, Date.now());
  const records = builder.build({ crc32c });
  const partitionData = partitions.map(({ partitionIndex }) => ({
    index: partitionIndex,
    records,
  }));
  const request = { acks: -1, timeoutMs, topicData: [{ name, partitionData }] };
  const { responses } = await connection.request(apis.produce, produceVersion, request);
  return responses
    .flatMap(({ partitionResponses }) => partitionResponses)
    .flatMap(({ index, errorCode }) => {
      if (errorCode === 0) return [index];
      if (isRetriable(errorName(errorCode))) return [];
      throw new Error(`Cannot write to ${name}-${index}: ${errorName(errorCode)}`);
    });
}
