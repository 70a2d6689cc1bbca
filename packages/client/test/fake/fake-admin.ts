import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import type { FakeBroker } from "./fake-broker.ts";
import type { FakeCluster } from "./fake-cluster.ts";

/** Serves the admin APIs that create and delete topics and records, and DescribeCluster. */
export function serveAdmins(cluster: FakeCluster, broker: FakeBroker): void {
  const { listener } = broker;
  listener.serve(apis.createTopics, ({ topics }) => ({
    // Like Kafka, the fake does not keep the order of the request.
    topics: cluster
      .count(topics)
      .map(({ name, numPartitions, replicationFactor }) => {
        if (cluster.topics.has(name)) {
          const code = errorCode("TOPIC_ALREADY_EXISTS");
          return { name, errorCode: code, errorMessage: `topic "${name}" exists` };
        }
        const { topicId } = cluster.createTopic(name, numPartitions);
        return { name, errorCode: 0, topicId, numPartitions, replicationFactor };
      })
      .reverse(),
  }));
  listener.serve(apis.deleteTopics, ({ topicNames }) => ({
    responses: cluster.count(topicNames).map((name) => ({
      name,
      errorCode: errorCode(cluster.deleteTopic(name) ? "NONE" : "UNKNOWN_TOPIC_OR_PARTITION"),
    })),
  }));
  listener.serve(apis.describeCluster, () => ({
    errorCode: 0,
    clusterId: "fake",
    brokers: cluster.brokers.map(({ nodeId, port }) => ({
      brokerId: nodeId,
      host: "127.0.0.1",
      port,
    })),
  }));
  listener.serve(apis.deleteRecords, async (request) => {
    const topics = request.topics.map(async ({ name, partitions }) => {
      const results = partitions.map(async ({ partitionIndex, topicId, offset }) => {
        const log = topicId
          ? cluster.find(topicId, partitionIndex)
          : cluster.log(name, partitionIndex);
        const error = log ? await cluster.onDeletion(broker.nodeId, log) : "UNKNOWN_TOPIC_ID";
        if (error !== null)
          return { partitionIndex, lowWatermark: -1, ...broker.errorFields(error) };
        return { partitionIndex, errorCode: 0, lowWatermark: log?.delete(offset) ?? -1 };
      });
      return { name, partitions: await Promise.all(results) };
    });
    return { topics: await Promise.all(topics) };
  });
}
