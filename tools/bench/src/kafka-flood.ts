import { assert, errorName } from "@sordini/base";
import type { Client } from "@sordini/client";
import { BatchBuilder } from "@sordini/records";
import { systemCrc32c as crc32c } from "@sordini/server";
import { apis } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";
import { type Flood, floodBatchBytes, makeRecords } from "./flood.ts";

/** The default of Kafka's producer and of the SDK. */
const requestsInFlightMax = 5;
/** The last version that identifies a topic by name. */
const produceVersion = 12;

interface PartitionLeader {
  readonly partition: number;
  readonly connection: ExactConnection;
}

/**
 * Like `flood`, but over the Kafka protocol, with the same records and batch size. Every batch is
 * encoded separately. There is no idempotence and there are no retries. `latency` receives the time
 * of each request, because records do not wait in a buffer here.
 */
export async function floodWithKafkaProtocol(
  client: Client,
  acks: -1 | 1,
  flood: Flood,
): Promise<void> {
  const { topic: name, recordBytes, count, latency } = flood;
  using connections = new DisposableStack();
  const leaders = await connectToLeaders(client, name, connections);
  const batches = batchesOf(recordBytes, count);
  const sendBatches = async ({ partition: index, connection }: PartitionLeader): Promise<void> => {
    for (const records of batches) {
      const sentMs = performance.now();
      const topicData = [{ name, partitionData: [{ index, records }] }];
      const request = { acks, timeoutMs: 30_000, topicData };
      const { responses } = await connection.request(apis.produce, produceVersion, request);
      const errorCode = responses[0]?.partitionResponses[0]?.errorCode ?? -1;
      if (errorCode !== 0) throw new Error(`${name}-${index}: ${errorName(errorCode)}`);
      latency?.record(performance.now() - sentMs);
    }
  };
  const lanes = leaders.flatMap((leader) =>
    Array<PartitionLeader>(requestsInFlightMax).fill(leader),
  );
  await Promise.all(lanes.map(sendBatches));
}

/** Opens a connection to the leader of each partition, and adds it to `connections`. */
async function connectToLeaders(
  client: Client,
  topic: string,
  connections: DisposableStack,
): Promise<readonly PartitionLeader[]> {
  const admin = client.admin();
  const { brokers } = await admin.describeCluster();
  const described = await admin.describeTopics([topic]);
  const partitions = described.flatMap((each) => each.partitions);
  return partitions.map(({ partition, leader }) => {
    const broker = brokers.find(({ nodeId }) => nodeId === leader);
    assert(broker !== undefined, "every partition of a new topic has a leader");
    return { partition, connection: connections.use(new ExactConnection(broker)) };
  });
}

function* batchesOf(recordBytes: number, count: number): Generator<Uint8Array> {
  const records = makeRecords(recordBytes);
  const builder = new BatchBuilder({ bytesMax: floodBatchBytes });
  for (let built = 0; built < count; builder.reset()) {
    const now = Date.now();
    while (built < count && builder.append(records(built), now)) built++;
    yield builder.build({ crc32c });
  }
}
