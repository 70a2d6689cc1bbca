// Creates the topics and groups of the share workload. Each function retries until it succeeds.

import type { Offset } from "@sordini/base";
import { configsOf } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { jobPartitions, jobsTopic } from "../../checkers/share/history.ts";
import { anyTimestampConfigs } from "../../cluster/shape.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { groupKeyType, KafkaClient } from "../transactions/kafka-client.ts";
import type { ObservedGroup } from "./observed-group.ts";

const submitMs = 1_000;
const retryMs = 50;

/** Sets the group's configs. Call it before `createJobsTopic`, so that every leader has them. */
export async function configureGroup(client: ClusterClient, group: ObservedGroup): Promise<void> {
  const { settings, deadLetterTopic } = group;
  await setGroupConfigs(client, settings.groupId, {
    "share.record.lock.duration.ms": "1000",
    "share.delivery.count.limit": `${settings.deliveryCountLimit}`,
    "share.auto.offset.reset": settings.offsetReset,
    "share.isolation.level": settings.readsCommitted ? "read_committed" : "read_uncommitted",
    "sordini.share.queue.topics": settings.delaysRetention ? jobsTopic : null,
    "sordini.share.retry.backoff.ms": `${settings.backoffMs}`,
    "sordini.share.retry.backoff.max.ms": "1000",
    "errors.deadletterqueue.topic.name": settings.hasDeadLetters ? deadLetterTopic : null,
    "errors.deadletterqueue.copy.record.enable": "true",
  });
}

/** Sets the configs of a group that has none yet. */
export async function setGroupConfigs(
  client: ClusterClient,
  name: string,
  configs: Record<string, string | null>,
): Promise<void> {
  const resource = { type: "group", name } as const;
  const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
  while (new Map(configsOf(client.cluster.image, resource)).size === 0) {
    await client.submit({ kind: "alterConfigs", changes, validateOnly: false }, submitMs);
    await client.process.sleep(retryMs);
  }
}

/** Creates the jobs topic with the run's retention. It is compacted if the run uses compaction. */
export function createJobsTopic(
  client: ClusterClient,
  configs: Record<string, string> = {},
): Promise<void> {
  const isCompacted = client.cluster.shape.cleanerBackoffMs > 0;
  const compaction = {
    "cleanup.policy": "compact,delete",
    "segment.ms": "100",
    "min.cleanable.dirty.ratio": "0.01",
  };
  return createTopic(client, jobsTopic, { ...(isCompacted ? compaction : {}), ...configs });
}

export function createDeadLetterTopic(client: ClusterClient, group: ObservedGroup): Promise<void> {
  return createTopic(client, group.deadLetterTopic, {
    "errors.deadletterqueue.group.enable": "true",
  });
}

/** Makes a group that has no members yet start at this offset of partition 0. */
export async function resetGroup(
  client: ClusterClient,
  group: ObservedGroup,
  startOffset: Offset,
): Promise<void> {
  const { groupId } = group.settings;
  const kafka = new KafkaClient(client);
  const topics = [{ topicName: jobsTopic, partitions: [{ partitionIndex: 0, startOffset }] }];
  group.initialOffsets.set(0, startOffset);
  for (;;) {
    const result = await kafka.sendToCoordinator(
      { keyType: groupKeyType, key: groupId },
      { api: apis.alterShareGroupOffsets, version: 0, body: { groupId, topics } },
      ({ errorCode, responses }) => errorCode || responses[0]?.partitions[0]?.errorCode,
    );
    if (result?.error === "NONE") return kafka.close();
    await client.process.sleep(retryMs);
  }
}

async function createTopic(
  client: ClusterClient,
  name: string,
  own: Record<string, string>,
): Promise<void> {
  const { cluster, process } = client;
  const configs = { "max.message.bytes": "100000", ...anyTimestampConfigs, ...own };
  const topic = {
    name,
    partitions: name === jobsTopic ? jobPartitions.length : 1,
    replicationFactor: cluster.shape.replicationFactor,
    assignments: [],
    configs: Object.entries(configs).map(([key, value]) => ({ key, value })),
  };
  while (!cluster.image.topicIds.has(name)) {
    await client.submit({ kind: "createTopics", validateOnly: false, topics: [topic] }, submitMs);
    await process.sleep(retryMs);
  }
}
