// Authorization costs the same for a small request as for a large one, so these loads send the
// smallest requests that they can: each has one record of 100 bytes.

import { errorName } from "@sordini/base";
import { Client } from "@sordini/client";
import { BatchBuilder } from "@sordini/records";
import { systemCrc32c as crc32c } from "@sordini/server";
import type { ClusterUser } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";

export interface LoadOptions {
  readonly user: ClusterUser;
  /** Each topic has one partition. */
  readonly topics: readonly string[];
  /** The load ends when this signal is aborted. */
  readonly signal: AbortSignal;
}

/** Produces and fetches records in all topics at once, and returns how many it has produced. */
export type Load = (options: LoadOptions) => Promise<number>;

export const loads: Readonly<Record<string, Load>> = {
  "Kafka protocol": overKafkaProtocol,
  SDK: withSdk,
};

const value = new Uint8Array(100);
const connectionCount = 10;
/** The last version of Produce and of Fetch that identifies a topic by name. */
const version = 12;

async function overKafkaProtocol({ user, topics, signal }: LoadOptions): Promise<number> {
  const { bootstrap, tls } = user.clientOptions;
  const [host = "", port] = bootstrap.split(":");
  const builder = new BatchBuilder({ bytesMax: 1024 });
  builder.append({ value }, Date.now());
  const records = builder.build({ crc32c });
  let produced = 0;
  const runConnection = async (): Promise<void> => {
    using connection = new ExactConnection({ host, port: Number(port), tls });
    while (!signal.aborted) {
      await produceAndFetch(connection, topics[produced++ % topics.length] as string, records);
    }
  };
  await Promise.all(Array.from({ length: connectionCount }, runConnection));
  return produced;
}

async function produceAndFetch(
  connection: ExactConnection,
  topic: string,
  records: Uint8Array,
): Promise<void> {
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const produce = { acks: -1, timeoutMs: 30_000, topicData };
  const produced = await connection.request(apis.produce, version, produce);
  const stored = produced.responses[0]?.partitionResponses[0];
  if (stored?.errorCode !== 0) {
    throw new Error(`Cannot produce to ${topic}: ${errorName(stored?.errorCode ?? -1)}`);
  }
  const partitions = [{ partition: 0, fetchOffset: stored.baseOffset, partitionMaxBytes: 1024 }];
  const fetch = { maxWaitMs: 0, minBytes: 1, topics: [{ topic, partitions }] };
  const fetched = await connection.request(apis.fetch, version, fetch);
  const errorCode = fetched.responses[0]?.partitions[0]?.errorCode ?? -1;
  if (errorCode !== 0) throw new Error(`Cannot fetch from ${topic}: ${errorName(errorCode)}`);
}

/** One consumer follows all topics, so every round of its stream checks all of them. */
async function withSdk({ user, topics, signal }: LoadOptions): Promise<number> {
  await using client = new Client(user.clientOptions);
  const producer = client.producer({ lingerMs: 0 });
  const consumer = client.consumer({ from: "latest" });
  let produced = 0;
  let consumed = 0;
  const produce = async (): Promise<void> => {
    while (!signal.aborted)
      await producer.send(topics[produced++ % topics.length] as string, { value });
    await consumer.close();
  };
  const consume = async (): Promise<void> => {
    for await (const _record of consumer.subscribe([...topics])) consumed++;
  };
  await Promise.all([produce(), consume()]);
  if (consumed === 0) throw new Error(`The consumer received none of ${produced} records`);
  return produced;
}
