import type { PartitionRef } from "@sordini/metadata";
import type { ActiveProducer, PartitionFailure } from "../api.ts";
import type { ReplicaLookup } from "./find-leader.ts";

/**
 * Returns the idempotent producers in this broker's replica of a partition, the least recently
 * active first. Followers respond as well, so that an operator can compare the replicas (KIP-664).
 *
 * Fails with the log's error if the log is offline, and with NOT_LEADER_OR_FOLLOWER if this broker
 * has no replica or has not loaded its producer state yet.
 */
export function findActiveProducers(
  { partitions, view }: ReplicaLookup,
  ref: PartitionRef,
): readonly ActiveProducer[] | PartitionFailure {
  const partition = partitions.get(ref);
  const table = partition?.producers?.table ?? null;
  if (table === null) return partition?.logError ?? view.notLeaderError(ref);
  return Array.from(table.snapshot().entries(), (entry) => ({
    producerId: entry.producerId,
    producerEpoch: entry.epoch,
    lastSequence: entry.batches.at(-1)?.lastSequence ?? -1,
    lastTimestamp: entry.lastTimestamp,
    coordinatorEpoch: entry.coordinatorEpoch,
    transactionStart: table.transactionStateOf(entry.producerId)?.transactionStart ?? null,
  }));
}
