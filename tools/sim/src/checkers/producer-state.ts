import type { Offset } from "@sordini/base";
import type { ReplicaView } from "@sordini/broker";
import { type BatchHeader, iterateBatches } from "@sordini/records";
import { decodeProducers, type ProducerSnapshot } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import { type ClusterView, InvariantViolation } from "./cluster-view.ts";
import { readRecordSets } from "./read-log.ts";

/**
 * Checks that the producer state of each replica, in memory and in its newest snapshot, matches its
 * log (I28). A batch in the state must be in the log, or a retry would be acknowledged for records
 * that are missing. The last batch of each producer in the log must be in the state, or a retry
 * would be stored twice. A snapshot must cover what was deleted. With `expiresProducers`, a
 * producer may be missing, and producer-expiry.ts checks that it did not expire early.
 *
 * Call it after the cluster has converged. Throws `InvariantViolation`, or the error of a failed
 * read.
 */
export async function checkProducerState(
  cluster: ClusterView,
  { expiresProducers } = { expiresProducers: false },
): Promise<void> {
  for (const { nodeId, broker } of cluster.nodes()) {
    for (const replica of broker?.replicas ?? [])
      await checkReplica(replica, nodeId, expiresProducers);
  }
}

async function checkReplica(
  replica: ReplicaView,
  nodeId: number,
  expiresProducers: boolean,
): Promise<void> {
  const { log, producers } = replica;
  if (log?.online !== true || replica.isBusy) return;
  const { logStart } = log;
  const live = producers?.table?.snapshot() ?? null;
  const stored = await log.loadSnapshot();
  const fail = (mismatch: string): never => {
    const message = `the producer state of ${replica.name} on ${nodeId} ${mismatch}`;
    throw new InvariantViolation("I28", message);
  };
  const hasDeleted = [...(live?.entries() ?? [])].some(({ end }) => end <= logStart);
  if (hasDeleted && stored === null && log.logStart === logStart) {
    fail("has producers whose batches were deleted, and no snapshot holds them");
  }
  // The cleaner removes the batches of an expired producer, which an older snapshot may still hold.
  if (expiresProducers && log.config.compaction !== null) return;
  for (const state of [live, stored && decodeProducers(stored, 0)]) {
    const batches = state && (await batchesOf(log, state.end));
    if (state === null || batches === null || replica.isBusy) continue;
    const dropped = expiresProducers ? null : findDropped(state, batches);
    const mismatch = findInvented(state, batches, log.logStart) ?? dropped;
    if (mismatch !== null) fail(mismatch);
  }
}

function findInvented(
  state: ProducerSnapshot,
  batches: readonly BatchHeader[],
  logStart: Offset,
): string | null {
  const inLog = new Set(batches.map(describe));
  for (const batch of batchesIn(state)) {
    if (batch.baseOffset < logStart || inLog.has(describe(batch))) continue;
    return `has ${describe(batch)}, which is not in the log`;
  }
  return null;
}

function findDropped(state: ProducerSnapshot, batches: readonly BatchHeader[]): string | null {
  const inState = new Set(batchesIn(state).map(describe));
  const lastBatches = new Map<number, BatchHeader>();
  for (const batch of batches) {
    const { producerId, producerEpoch, baseSequence } = batch;
    // Markers and offset commits have no sequence. After a new epoch, no batch is retried.
    if (baseSequence !== -1) lastBatches.set(producerId, batch);
    else if (lastBatches.get(producerId)?.producerEpoch !== producerEpoch)
      lastBatches.delete(producerId);
  }
  for (const batch of lastBatches.values()) {
    if (batch.producerId !== -1 && !inState.has(describe(batch))) return `lacks ${describe(batch)}`;
  }
  return null;
}

/**
 * Returns the batch headers below `end`, or null if retention or a truncation removed some of them
 * during the read.
 */
async function batchesOf(log: PartitionLog, end: Offset): Promise<BatchHeader[] | null> {
  const recordSets = await readRecordSets(log, { from: log.logStart, to: end });
  return recordSets?.flatMap((it) => [...iterateBatches(it)].map(({ header }) => header)) ?? null;
}

type BatchIdentity = Pick<BatchHeader, "producerId" | "baseSequence" | "baseOffset">;

function batchesIn(state: ProducerSnapshot): BatchIdentity[] {
  return [...state.entries()].flatMap(({ producerId, batches }) =>
    batches.map(({ firstSequence, baseOffset }) => ({
      producerId,
      baseSequence: firstSequence,
      baseOffset,
    })),
  );
}

function describe({ producerId, baseSequence, baseOffset }: BatchIdentity): string {
  return `sequence ${baseSequence} of producer ${producerId} at ${baseOffset}`;
}
