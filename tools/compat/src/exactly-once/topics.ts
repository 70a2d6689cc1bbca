import { setTimeout as sleep } from "node:timers/promises";
import { type Client, type Isolation, string } from "@sordini/client";
import type { ReadRecord } from "@sordini/toolkit/history";

export const partitions = [0, 1, 2, 3] as const;

const recordsPerPartition = 5;
const inputIntervalMs = 100;
/** This is above the workers' transaction timeouts. */
const readMsMax = 90_000;
const endValue = "end";

export async function createTopics(client: Client): Promise<void> {
  const config = { "min.insync.replicas": "2" };
  const layout = { partitions: partitions.length, replicationFactor: 3, config };
  await client.admin().createTopics(["input", "output"].map((name) => ({ name, ...layout })));
}

/** Produces up to 200 numbered records a second until `signal` aborts, and returns the count. */
export async function produceInput(client: Client, signal: AbortSignal): Promise<number> {
  await using producer = client.producer();
  let sent = 0;
  while (!signal.aborted) {
    const records = partitions.flatMap((partition) =>
      Array.from({ length: recordsPerPartition }, () => ({ partition, value: String(sent++) })),
    );
    await Promise.all([producer.sendMany("input", records), sleep(inputIntervalMs)]);
  }
  return sent;
}

/** Returns the group's committed offset for each input partition, or 0 if it has none. */
export async function committedOffsets(client: Client): Promise<number[]> {
  const found = await client.admin().listGroupOffsets("copy");
  return partitions.map((number) => found.find((each) => each.partition === number)?.offset ?? 0);
}

/** Appends a last record to each partition. Readers get it only once no transaction is open. */
export async function markEnd(client: Client, topic: string): Promise<void> {
  await using producer = client.producer();
  const records = partitions.map((partition) => ({ partition, value: endValue }));
  await producer.sendMany(topic, records);
}

/** Returns each partition's records before `markEnd`. Throws if a transaction hangs. */
export async function readToEnd(
  client: Client,
  { topic, isolation }: { readonly topic: string; readonly isolation: Isolation },
): Promise<ReadRecord[][]> {
  await using consumer = client.consumer({ from: "earliest", isolation });
  const records = partitions.map((): ReadRecord[] => []);
  const unfinished = new Set<number>(partitions);
  const signal = AbortSignal.timeout(readMsMax);
  try {
    for await (const record of consumer.subscribe({ name: topic, value: string }, { signal })) {
      const { partition, offset, value } = record;
      if (value === endValue) unfinished.delete(partition);
      else records[partition]?.push({ offset, value: value ?? "" });
      if (unfinished.size === 0) break;
    }
    return records;
  } catch (error) {
    if (!signal.aborted) throw error;
    const where = `partitions ${[...unfinished].join(", ")} of "${topic}"`;
    throw new Error(`A transaction hangs in ${where} after ${readMsMax} ms`, { cause: error });
  }
}
