import { iterateBatches, iterateRecords, readMarker, recordBytesOf } from "@sordini/records";
import { apis } from "@sordini/wire";
import { fetchRequest, type Topic } from "./fixtures.ts";
import type { Response, Session } from "./session.ts";

type Fetched = Response<typeof apis.fetch>["responses"][number]["partitions"][number];

export interface ReadPosition {
  readonly offset: number;
  readonly lastFetchedEpoch?: number;
}

export interface DeliveredRecord {
  readonly offset: number;
  readonly key: string;
  readonly leaderEpoch: number;
}

/**
 * Reads the uncompressed partition 0 as a `read_committed` consumer does. Returns the first
 * response and all delivered records. Unlike the batches, these do not depend on where a broker has
 * rolled its segments, or on which empty batches and markers its cleaner keeps.
 */
export async function readToEnd(
  session: Session,
  topic: Topic,
  position: ReadPosition,
): Promise<{ readonly first: Fetched; readonly records: readonly DeliveredRecord[] }> {
  const { offset, lastFetchedEpoch = -1 } = position;
  const partitions = [
    { partition: 0, fetchOffset: offset, lastFetchedEpoch, partitionMaxBytes: 1 << 20 },
  ];
  const topics = [{ topicId: topic.topicId, partitions }];
  const request = { ...fetchRequest(topic), isolationLevel: 1, topics };
  const first = (await session.send(apis.fetch, request)).responses[0]?.partitions[0];
  if (first === undefined) throw new Error(`The Fetch response lacks ${topic.name}`);
  const { records, nextOffset } = deliveredBy(first, offset);
  if (nextOffset === offset) return { first, records };
  const rest = await readToEnd(session, topic, { offset: nextOffset });
  return { first, records: [...records, ...rest.records] };
}

/** A producer's batches are aborted from a listed offset to its next abort marker (KIP-98). */
function deliveredBy(fetched: Fetched, from: number) {
  const bytes = fetched.records ?? new Uint8Array(0);
  const listed = new Set(fetched.abortedTransactions);
  const abortedProducers = new Set<number>();
  const records: DeliveredRecord[] = [];
  let nextOffset = from;
  for (const located of iterateBatches(bytes)) {
    const { header } = located;
    const { producerId, leaderEpoch } = header;
    nextOffset = header.nextOffset;
    for (const each of listed) {
      if (each.firstOffset > header.lastOffset) continue;
      abortedProducers.add(each.producerId);
      listed.delete(each);
    }
    if (readMarker(bytes, located)?.result === "abort") abortedProducers.delete(producerId);
    if (header.isControl || (header.isTransactional && abortedProducers.has(producerId))) continue;
    for (const { offset, key } of iterateRecords(recordBytesOf(bytes, located), header)) {
      if (offset >= from)
        records.push({ offset, key: Buffer.from(key ?? []).toString(), leaderEpoch });
    }
  }
  return { records, nextOffset };
}
