import { assert, errorName } from "@sordini/base";
import type { Client } from "@sordini/client";
import { BatchBuilder } from "@sordini/records";
import { systemCrc32c as crc32c } from "@sordini/server";
import { apis } from "@sordini/wire";
import { type Flood, floodBatchBytes, makeRecords } from "./flood.ts";
import { KafkaConnection } from "@sordini/compat/kafka-connection";

/** As Kafka's producers and the SDK have it. */
const requestsInFlightMax = 5;
/** The last that names a topic by its name. */
const produceVersion = 12;

interface Target {
  readonly partition: number;
  readonly connection: KafkaConnection;
}

/**
 * `flood` by Kafka's protocol: the same records in batches of the same size, each encoded anew.
 * It is not idempotent and never asks twice. Resolves once all are acknowledged, rejects when one
 * was not. `latency` gets the times of requests: there is no buffer in which records would wait.
 */
export async function floodByKafka(client: Client, acks: -1 | 1, flood: Flood): Promise<void> {
  const { topic: name, recordBytes, count, latency } = flood;
  using connections = new DisposableStack();
  const targets = await connectToLeaders(client, name, connections);
  const batches = batchesOf(recordBytes, count);
  const sendInTurn = async ({ partition: index, connection }: Target): Promise<void> => {
    for (const records of batches) {
      const sentMs = performance.now();
      const topicData = [{ name, partitionData: [{ index, records }] }];
      const request = { acks, timeoutMs: 30_000, topicData };
      const { responses } = await connection.ask(apis.produce, produceVersion, request);
      const errorCode = responses[0]?.partitionResponses[0]?.errorCode ?? -1;
      if (errorCode !== 0) throw new Error(`${name}-${index}: ${errorName(errorCode)}`);
      latency?.record(performance.now() - sentMs);
    }
  };
  const lanes = targets.flatMap((target) => Array<Target>(requestsInFlightMax).fill(target));
  await Promise.all(lanes.map(sendInTurn));
}

/** A connection for each partition; they end with `connections`. */
async function connectToLeaders(
  client: Client,
  topic: string,
  connections: DisposableStack,
): Promise<readonly Target[]> {
  const admin = client.admin();
  const { brokers } = await admin.describeCluster();
  const described = await admin.describeTopics([topic]);
  const partitions = described.flatMap((each) => each.partitions);
  return partitions.map(({ partition, leader }) => {
    const broker = brokers.find(({ nodeId }) => nodeId === leader);
    assert(broker !== undefined, "a new topic has leaders");
    return { partition, connection: connections.use(new KafkaConnection(broker)) };
  });
}

function* batchesOf(recordBytes: number, count: number): Generator<Uint8Array> {
  const records = makeRecords(recordBytes);
  const builder = new BatchBuilder({ bytesMax: floodBatchBytes });
  for (let made = 0; made < count; builder.reset()) {
    const now = Date.now();
    while (made < count && builder.append(records(made), now)) made++;
    yield builder.build({ crc32c });
  }
}
