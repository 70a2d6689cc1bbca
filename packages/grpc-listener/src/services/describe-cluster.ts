import type { BrokerApi, TopicState } from "@sordini/broker";
import type { adminService, UnaryHandler } from "@sordini/rpc";
import { needsMetadata } from "./needs-metadata.ts";
import { inTurns } from "./wide-answers.ts";

/** What one broker holds of a topic, or of all. */
interface Held {
  partitions: number;
  leaders: number;
}

type HeldByBroker = ReadonlyMap<number, Held>;

/**
 * `sordini cluster info`: brokers with what they hold, as this broker knows it. What they hold of a
 * topic is counted once for as long as the topic stands.
 */
export function describeClusterHandler(
  broker: Pick<BrokerApi, "metadata" | "wide">,
  listener: string,
): UnaryHandler<typeof adminService.describeCluster> {
  const { metadata } = broker;
  const known = new WeakMap<TopicState, HeldByBroker>();

  return async (_, origin) => {
    needsMetadata(broker);
    const caller = origin.getPeer();
    const topics = metadata.topics();
    const entries = topics.reduce(
      (sum, topic) => sum + (known.has(topic) ? 1 : topic.partitions.size),
      0,
    );
    const held = await inTurns({ wide: broker.wide, caller, entries }, async (pause) => {
      const total = new Map<number, Held>();
      for (const topic of topics) {
        const ofTopic = known.get(topic) ?? countHeld(broker, topic);
        known.set(topic, ofTopic);
        for (const [nodeId, counts] of ofTopic) add(total, nodeId, counts);
        await pause();
      }
      return total;
    });
    return {
      clusterId: metadata.clusterId,
      controllerId: metadata.controllerId,
      metadataVersion: metadata.metadataVersion,
      brokers: metadata.brokers().map(({ nodeId, rack, fenced, endpoints }) => {
        const endpoint = endpoints.find((candidate) => candidate.listener === listener);
        const { host, port } = endpoint ?? { host: "", port: 0 };
        const counts = held.get(nodeId) ?? { partitions: 0, leaders: 0 };
        return { nodeId, host, port, rack: rack ?? "", fenced, ...counts };
      }),
    };
  };
}

function countHeld({ metadata }: Pick<BrokerApi, "metadata">, topic: TopicState): HeldByBroker {
  const held = new Map<number, Held>();
  for (const { leader, replicas } of metadata.partitionsOf(topic)) {
    for (const nodeId of replicas) add(held, nodeId, { partitions: 1, leaders: 0 });
    add(held, leader, { partitions: 0, leaders: 1 });
  }
  return held;
}

function add(to: Map<number, Held>, nodeId: number, { partitions, leaders }: Held): void {
  const counts = to.get(nodeId) ?? { partitions: 0, leaders: 0 };
  to.set(nodeId, counts);
  counts.partitions += partitions;
  counts.leaders += leaders;
}
