// Fills and reads the logs of the big node, with raw requests that cost the client little.
import { randomBytes } from "node:crypto";
import { errorName } from "@sordini/base";
import { ExactConnection, type ExactConnectionOptions as Address } from "@sordini/client/internal";
import { BatchBuilder, iterateBatches } from "@sordini/records";
import { systemCrc32c as crc32c } from "@sordini/server";
import { apis } from "@sordini/wire";
import { isSuccess } from "../bench-groups.ts";
import { until } from "../until.ts";

/** At the full size, each partition has one nearly full active segment: the worst for a restart. */
export const history = { name: "history", partitions: 32 };
export const keysTopic = "keys";
const batchBytes = 256 << 10;

interface Position {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Writes at least `bytes` to the history, and returns the number of records in each partition. */
export async function fillHistory(address: Address, bytes: number): Promise<number> {
  const builder = new BatchBuilder({ bytesMax: batchBytes });
  while (builder.append({ value: randomBytes(1024) }, Date.now()));
  const records = builder.build({ crc32c });
  const batchCount = Math.ceil(bytes / history.partitions / records.length);
  for (let index = 0; index < history.partitions; index++) {
    const batches = Array<Uint8Array>(batchCount).fill(records).values();
    await produce(address, { name: history.name, index }, batches);
  }
  return batchCount * builder.count;
}

/** Writes `count` keys to one partition, and then the first third of them again. */
export function fillKeys(address: Address, count: number): Promise<void> {
  return produce(address, { name: keysTopic, index: 0 }, keyedBatches(count));
}

function* keyedBatches(count: number): Generator<Uint8Array> {
  const builder = new BatchBuilder({ bytesMax: batchBytes / 4 });
  const value = randomBytes(50);
  for (let sent = 0; sent < (count * 4) / 3; builder.reset()) {
    const nowMs = Date.now();
    while (builder.append({ key: `customer-${sent % count}`, value }, nowMs)) sent++;
    yield builder.build({ crc32c });
  }
}

async function produce(
  address: Address,
  { name, index }: { readonly name: string; readonly index: number },
  batches: IterableIterator<Uint8Array>,
): Promise<void> {
  using connection = new ExactConnection(address);
  const send = async (): Promise<void> => {
    for (const records of batches) {
      const topicData = [{ name, partitionData: [{ index, records }] }];
      const request = { acks: -1, timeoutMs: 120_000, topicData };
      const { responses } = await connection.request(apis.produce, 12, request);
      const errorCode = responses[0]?.partitionResponses[0]?.errorCode ?? -1;
      if (errorCode !== 0)
        throw new Error(`Cannot write ${name}-${index}: ${errorName(errorCode)}`);
    }
  };
  await Promise.all(Array.from({ length: 16 }, send));
}

/** Returns true if the batch at the position still has records. Waits for the partition to load. */
export async function hasRecordsAt(address: Address, position: Position): Promise<boolean> {
  const { topic, partition, offset } = position;
  const topics = [
    { topic, partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: 1 }] },
  ];
  using connection = new ExactConnection(address);
  let hasRecords = false;
  await until(`${topic}-${partition} serves offset ${offset}`, async () => {
    const request = { maxWaitMs: 500, minBytes: 1, topics };
    const answer = (await connection.request(apis.fetch, 12, request)).responses[0]?.partitions[0];
    if (answer === undefined || !isSuccess(answer)) return false;
    const [first] = iterateBatches(answer.records ?? new Uint8Array(0));
    if (first === undefined) return false;
    hasRecords = first.header.baseOffset <= offset && first.header.recordCount > 0;
    return true;
  });
  return hasRecords;
}
