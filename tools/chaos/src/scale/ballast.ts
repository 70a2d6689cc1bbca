// The producers of a run write so little that their partitions move within milliseconds. The
// ballast is a topic that takes long enough to copy for a broker to be killed in the middle.

import { randomBytes } from "node:crypto";
import type { Client, PartitionMove } from "@sordini/client";

const topic = "chaos-ballast";
/** With five partitions, each of five brokers gets three replicas. */
const partitions = 5;
const recordBytes = 64 << 10;

/** The rate at which each broker may send, and receive, the replicas that are being moved. */
export const throttleBytesPerSecond = 2 << 20;
const partitionBytes = 5 * throttleBytesPerSecond;
const bytesLeftMin = 3 * throttleBytesPerSecond;

/** Creates the topic and fills it. */
export async function createBallast(client: Client): Promise<void> {
  const config = { "min.insync.replicas": "2" };
  await client.admin().createTopics([{ name: topic, partitions, replicationFactor: 3, config }]);
  await using producer = client.producer();
  for (let partition = 0; partition < partitions; partition++) {
    const record = () => ({ partition, value: randomBytes(recordBytes) });
    await producer.sendMany(topic, Array.from({ length: partitionBytes / recordBytes }, record));
  }
}

/** Returns true if a move has begun to copy, and the throttle will keep it busy for seconds. */
export function isPartlyCopied({ bytesLeft, bytesTotal }: PartitionMove): boolean {
  if (bytesLeft === null || bytesTotal === null) return false;
  return bytesLeft >= bytesLeftMin && bytesLeft < bytesTotal;
}
