import type { Offset } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import type { ReplicaView } from "@sordini/broker";
import { LogClosedError } from "@sordini/storage";
import { type ClusterView, InvariantViolation } from "../cluster-view.ts";
import { readRecordSets } from "../read-log.ts";
import { type LoggedTransactions, resolveTransactions } from "./logged-transactions.ts";

/** A replica's own record of the transactions in its log. */
export interface IndexedTransactions {
  readonly aborted: readonly AbortedTransaction[];
  /** The first offset of each producer's open transaction. */
  readonly open: ReadonlyMap<number, Offset>;
  /** Retention and compaction have removed nothing from this offset on. */
  readonly intactFrom: Offset;
}

/**
 * Checks that each replica's open and aborted transactions equal those that a scan of its log finds
 * (I38, I79). Call it after the cluster has converged. Throws `InvariantViolation`, or the error
 * of a failed read.
 */
export async function checkAbortedIndexes(cluster: ClusterView): Promise<void> {
  for (const { nodeId, broker } of cluster.nodes()) {
    for (const replica of broker?.replicas ?? []) {
      const mismatch = await checkReplica(replica).catch((error: unknown) => {
        if (error instanceof LogClosedError) return null; // A move has removed the replica.
        throw error;
      });
      if (mismatch === null) continue;
      throw new InvariantViolation("I38", `${replica.name} on ${nodeId}: the index ${mismatch}`);
    }
  }
}

async function checkReplica(replica: ReplicaView): Promise<string | null> {
  const { log, producers } = replica;
  const state = producers?.table?.snapshot();
  if (log?.online !== true || replica.isBusy || state === undefined) return null;
  const { logStart, cleanedEnd } = log;
  const range = { from: logStart, to: state.end };
  const aborted = await (producers?.abortedBatches()?.overlapping(range) ?? []);
  if (aborted === null) return checkReplica(replica);
  const { open } = state.transactions();
  const recordSets = await readRecordSets(log, range);
  if (recordSets === null || replica.isBusy) return null;
  if (log.cleanedEnd !== cleanedEnd) return checkReplica(replica);
  // A pass removes batches before it raises the cleaned end.
  const intactFrom = log.config.compaction === null ? logStart : Infinity;
  return findIndexMismatch({ aborted, open, intactFrom }, resolveTransactions(recordSets));
}

/**
 * Describes how the index differs from the log, or returns null. The index may remember batches
 * that retention or compaction has removed.
 */
export function findIndexMismatch(
  { aborted, open, intactFrom }: IndexedTransactions,
  logged: LoggedTransactions,
): string | null {
  for (const { header, result } of logged.batches) {
    const { producerId, baseOffset, lastOffset, isTransactional } = header;
    if (!isTransactional) continue;
    const isAborted = aborted.some(
      (it) =>
        it.producerId === producerId &&
        it.firstOffset <= lastOffset &&
        baseOffset < it.markerOffset,
    );
    const isOpen = (open.get(producerId) ?? Infinity) <= lastOffset;
    const indexed = isAborted ? "abort" : isOpen ? "open" : "commit";
    if (indexed !== result) return `says "${indexed}" for ${baseOffset}, but the log "${result}"`;
  }
  // An index file that was rebuilt from the middle of a transaction lacks its earlier batches.
  const byMarker = new Map(logged.aborted.map((it) => [it.markerOffset, it]));
  const isInLog = ({ producerId, firstOffset, markerOffset }: AbortedTransaction) => {
    const found = byMarker.get(markerOffset);
    return found?.producerId === producerId && found.firstOffset <= firstOffset;
  };
  const invented = aborted.find((it) => it.firstOffset >= intactFrom && !isInLog(it));
  return invented === undefined ? null : `has ${describe(invented)}, which is not in the log`;
}

function describe({ producerId, firstOffset, markerOffset }: AbortedTransaction): string {
  return `an abort of producer ${producerId} from ${firstOffset} to ${markerOffset}`;
}
