import type { Socket } from "node:net";
import { apis } from "@sordini/wire";
import type { FakeBroker } from "./fake-broker.ts";
import type { FakeCluster, ProduceVerdict, SeenProduce } from "./fake-cluster.ts";
import type { FakeLog } from "./fake-log.ts";

/** Serves producer ids, transactions, and Produce up to `maxVersion`. */
export function serveProducers(cluster: FakeCluster, broker: FakeBroker, maxVersion = 13): void {
  const { listener, nodeId: brokerId } = broker;
  cluster.coordinator.serve(listener);
  listener.serve(apis.initProducerId, (request) => {
    if (request.transactionalId !== null) return cluster.coordinator.init(request);
    const { producersRefused } = cluster;
    if (producersRefused) return { ...broker.errorFields(producersRefused), producerEpoch: -1 };
    return { errorCode: 0, producerId: cluster.nextProducerId++, producerEpoch: 0 };
  });
  listener.serve(
    apis.produce,
    async ({ acks, timeoutMs, topicData }, { socket }) => {
      const request = { brokerId, timeoutMs, requestNumber: ++broker.requestCount };
      const topics = topicData.map(async ({ name, topicId, partitionData }) => {
        const results = partitionData.map(async ({ index, records }) => {
          const log = cluster.find(cluster.topics.get(name)?.topicId ?? topicId, index);
          const seen = { ...request, partition: index, batch: new Uint8Array(records ?? []) };
          return { index, baseOffset: -1, ...(await append(log, seen, socket)) };
        });
        return { name, topicId, partitionResponses: await Promise.all(results) };
      });
      const responses = await Promise.all(topics);
      const nodeEndpoints = cluster.brokers.map(({ nodeId, port }) => ({
        nodeId,
        host: "127.0.0.1",
        port,
        rack: null,
      }));
      return acks === 0
        ? null
        : { responses, nodeEndpoints, throttleTimeMs: cluster.produceThrottleMs };
    },
    maxVersion,
  );

  async function append(log: FakeLog | undefined, seen: SeenProduce, socket: Socket) {
    if (log === undefined) return broker.errorFields("UNKNOWN_TOPIC_ID");
    const verdict = log.leaderId === brokerId ? await cluster.onProduce(seen) : notLeader;
    if (typeof verdict === "object") {
      const hint = verdict.withLeader ? { currentLeader: log } : {};
      return { ...broker.errorFields(verdict.error), ...hint };
    }
    const baseOffset = verdict === "ignore" || verdict === "drop" ? -1 : log.produce(seen.batch);
    if (typeof baseOffset === "string") return broker.errorFields(baseOffset);
    cluster.pumpAll();
    if (verdict === "append") return { errorCode: 0, baseOffset };
    // The responses to earlier requests are written first.
    if (verdict === "drop" || verdict === "appendAndDrop") setImmediate(() => socket.destroy());
    return new Promise<never>(() => {});
  }
}

const notLeader: ProduceVerdict = { error: "NOT_LEADER_OR_FOLLOWER", withLeader: true };
