import { utf8Decode } from "@sordini/base";
import { coordinatorPartitionOf } from "@sordini/broker";
import type { NewTopic } from "@sordini/client";
import { scheduledRecordsTopic, topicByName } from "@sordini/metadata";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import { keepsAll, type Shape } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

export const single = { brokers: 1, replicationFactor: 1, combined: true };
export const tomorrow = { delayMs: 86_400_000 };

/** Starts brokers in memory, in virtual time, and connects the real SDK to their listener. */
export async function start(shape: Partial<Shape>, topic: Partial<NewTopic> = {}) {
  const small = await SmallCluster.started({
    controllers: 1,
    retention: keepsAll,
    messageBytesMax: 1 << 20,
    segmentBytes: 1 << 20,
    compression: "producer",
    timestampType: "CreateTime",
    ...shape,
  });
  const { cluster } = small;
  const process = cluster.newClient();
  const sdk = createSdk(cluster, process, { worksWithKafka: true });
  const run = async <T>(promise: Promise<T>): Promise<T> => {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await small.until(() => isSettled);
    return promise;
  };
  const admin = sdk.admin();
  await run(admin.createTopics([{ name: "jobs", ...topic }]));
  const topicOf = (name: string) => topicByName(cluster.image, name);
  const coordinator = () => {
    const shard = coordinatorPartitionOf(topicOf("jobs")?.topicId ?? "", 2);
    return cluster.node(topicOf(scheduledRecordsTopic)?.partitions.get(shard)?.leader ?? -1);
  };
  const read = async (partition = 0) => {
    const leader = topicOf("jobs")?.partitions.get(partition)?.leader ?? -1;
    const replicas = [...(cluster.brokerAt(leader)?.replicas ?? [])];
    const log = replicas.find(({ name }) => name === `jobs-${partition}`)?.log;
    const records: ReturnType<typeof parse> = [];
    if (!log) throw new Error(`jobs-${partition} has no leader`);
    for (let offset = 0; offset < log.logEnd;) {
      const request = { offset, bytesMax: 1 << 20, end: log.logEnd };
      const { recordSets, nextOffset } = await run(Promise.resolve(log.read(request)));
      records.push(...recordSets.flatMap(parse));
      offset = nextOffset;
    }
    return records;
  };
  const values = async (partition = 0) => (await read(partition)).map(({ value }) => value);
  const queue = sdk.queue("jobs", { group: "g" });
  return { small, process, sdk, admin, queue, run, topicOf, coordinator, read, values };
}

function parse(bytes: Uint8Array) {
  return [...iterateBatches(bytes)]
    .flatMap((batch) => [...iterateRecords(recordBytesOf(bytes, batch), batch.header)])
    .map((record) => ({
      value: record.value && utf8Decode(record.value),
      timestamp: record.timestamp,
      headers: record.readHeaders().map(({ key }) => key),
    }));
}
