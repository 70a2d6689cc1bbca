import {
  type ErrorName,
  errorName,
  type NodeId,
  type Offset,
  recordBatchBytesMax,
} from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { iterateBatches, iterateRecords, readMarker, recordBytesOf } from "@sordini/records";
import type { CommittedRead } from "@sordini/toolkit/history";
import { apis } from "@sordini/wire";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { type PlainRecord, plainRecordOf } from "../../checkers/remote/records.ts";
import { rackOf } from "../../cluster/shape.ts";
import type { Response } from "../../network/kafka-socket.ts";
import type { PartitionName } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import type { KafkaClient } from "./kafka-client.ts";
import type { Ledger } from "./ledger.ts";
import { nameOf, stateOf, writtenPartitions } from "./transaction-topics.ts";

export interface CommittedFetch extends PartitionName {
  readonly from: Offset;
  readonly bytesMax: number;
  /** The replica to read from. By default it is the leader. */
  readonly brokerId?: NodeId;
  readonly onError?: (error: ErrorName) => void;
}

export interface FetchedRange extends CommittedRead {
  readonly to: Offset;
  readonly plainRecords: readonly PlainRecord[];
  readonly highWatermark: Offset;
}

export interface CommittedReaderOptions {
  readonly kafka: KafkaClient;
  readonly ledger: Ledger;
  /** Returns the highest log start offset that any replica of the partition has had. */
  readonly logStartOf: (partition: PartitionName) => Offset;
}

type PartitionData = Response<typeof apis.fetch>["responses"][number]["partitions"][number];

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/**
 * A `read_committed` consumer on leaders and followers. It often seeks back, so that its fetches
 * begin inside transactions and in the cleaned part of a log.
 */
export class CommittedReader extends LoadLoop {
  readonly #options: CommittedReaderOptions;
  readonly #positions = new Map<string, Offset>();

  constructor(options: CommittedReaderOptions) {
    super();
    this.#options = options;
  }

  protected override async next(): Promise<void> {
    const { kafka, ledger, logStartOf } = this.#options;
    const { chance, cluster, process } = kafka.client;
    await process.sleep(chance.within(5, 120));
    const partition = chance.pick(writtenPartitions(cluster.shape));
    const state = stateOf(cluster, partition);
    if (state === undefined) return;
    const position = this.#positions.get(nameOf(partition)) ?? 0;
    const wanted = chance.pick([position, position, chance.between(0, position), 0]);
    const from = Math.max(wanted, logStartOf(partition));
    const replica = cluster.shape.racks > 0 ? { brokerId: chance.pick(state.replicas) } : {};
    const bytesMax = chance.pick([1, 300, 100_000]);
    const read = await fetchCommitted(kafka, { ...partition, ...replica, from, bytesMax });
    if (read === null) return;
    ledger.reads.push(read);
    this.#positions.set(nameOf(partition), Math.max(position, read.to));
    const isFollower = (replica.brokerId ?? state.leader) !== state.leader;
    if (isFollower)
      cluster.counts.add("committed records read from followers", read.records.length);
  }
}

/** Fetches once with `read_committed`. Returns null after an error. */
export async function fetchCommitted(
  kafka: KafkaClient,
  fetch: CommittedFetch,
): Promise<FetchedRange | null> {
  const { client } = kafka;
  const { cluster } = client;
  const { topic, partition, from, bytesMax } = fetch;
  if (client.locate(fetch) === null) await client.refreshMetadata(topic);
  const location = client.locateMonotonic(fetch);
  if (location === null) return null;
  const { brokerId = location.leader } = fetch;
  const position = { partition, fetchOffset: from, currentLeaderEpoch: location.leaderEpoch };
  const body = {
    maxWaitMs: client.chance.pick([0, 0, 100]),
    minBytes: 1,
    isolationLevel: 1,
    rackId: rackOf(cluster.shape, brokerId) ?? "",
    topics: [{ topic, partitions: [{ ...position, partitionMaxBytes: bytesMax }] }],
  };
  const [response] = await kafka.send(brokerId, [{ api: apis.fetch, version: 11, body }]);
  const data = response?.responses[0]?.partitions[0];
  if (data?.errorCode !== 0 || data.preferredReadReplica >= 0) {
    client.invalidateMetadata(topic);
    if (data !== undefined) fetch.onError?.(errorName(data.errorCode));
    return null;
  }
  const { highWatermark, lastStableOffset } = data;
  const { records, to, abortedCount } = filterCommitted(data, from);
  const reader = `client ${client.process.nodeId} at broker ${brokerId}`;
  if (lastStableOffset > highWatermark || (to > from && to > lastStableOffset)) {
    const offsets = `last stable offset ${lastStableOffset} and high watermark ${highWatermark}`;
    const text = `${reader} received ${nameOf(fetch)} up to ${to}, with ${offsets}`;
    cluster.world.fail(new InvariantViolation("I33", text));
  }
  cluster.onOffsetExposed({ ...location, end: highWatermark });
  cluster.counts.add("aborted batches skipped", abortedCount);
  return {
    reader,
    partition: nameOf(fetch),
    atMs: cluster.nowMs,
    from,
    to,
    records: records.map(({ offset, value }) => ({ offset, value: value ?? "" })),
    plainRecords: records,
    highWatermark,
  };
}

/**
 * Drops markers and aborted batches as Kafka's clients do (KIP-98). A producer's transactional
 * batches are aborted from a listed first offset until its next abort marker.
 */
function filterCommitted({ records: bytes, abortedTransactions }: PartitionData, from: Offset) {
  const upcoming = (abortedTransactions ?? []).toSorted((a, b) => b.firstOffset - a.firstOffset);
  const abortedProducers = new Set<number>();
  const records: PlainRecord[] = [];
  let [to, abortedCount] = [from, 0];
  const recordSet = bytes ?? new Uint8Array(0);
  for (const batch of iterateBatches(recordSet)) {
    const { header } = batch;
    to = Math.max(to, header.nextOffset);
    while ((upcoming.at(-1)?.firstOffset ?? Infinity) <= header.lastOffset) {
      abortedProducers.add(upcoming.pop()?.producerId ?? -1);
    }
    if (header.isControl) {
      if (readMarker(recordSet, batch)?.result === "abort")
        abortedProducers.delete(header.producerId);
    } else if (header.isTransactional && abortedProducers.has(header.producerId)) abortedCount += 1;
    else {
      const recordBytes = recordBytesOf(recordSet, batch, decompression);
      for (const record of iterateRecords(recordBytes, header)) {
        if (record.offset >= from) records.push(plainRecordOf(record));
      }
    }
  }
  return { records, to, abortedCount };
}
