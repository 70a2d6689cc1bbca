import {
  assert,
  chunkBytesMax,
  type Clock,
  itemsPerTickMax,
  type Offset,
  type Timers,
} from "@sordini/base";
import {
  type BatchHeader,
  batchSizeAt,
  codecNumber,
  isCompacted,
  type LocatedBatch,
  nextOffsetAt,
  readMarker,
  recordsCrcOf,
} from "@sordini/records";
import {
  decodeProducers,
  encodeProducers,
  type LoggedBatch,
  type ProducerBatch,
  ProducerTable,
  type TransactionEffect,
} from "@sordini/replication";
import { type LogSnapshot, type PartitionLog, yieldToEventLoop } from "@sordini/storage";
import { producerReplayOverheadBytes } from "../limits.ts";
import { dropExcessAborted } from "./aborted-eviction.ts";
import { ProducerBatchSelector } from "./producer-batches.ts";

/** The producer state that results from a snapshot and the batches after it. */
export interface Replay {
  readonly table: ProducerTable;
  /** The offset at which the replay of batches began. */
  readonly snapshotEnd: Offset;
  /** The bytes that were replayed, including an overhead for each parsed batch. */
  replayedBytes: number;
}

export interface ReplayJob {
  readonly clock: Clock;
  readonly timers: Timers;
  /** A leader's log is complete, so it ignores a snapshot that is ahead of the log. */
  readonly asLeader: boolean;
  /** The offset up to which to replay. It may grow while the job runs. */
  end(): Offset;
  isCancelled(): boolean;
  /** Called synchronously when the replay reaches `end()`, so that no append can come between. */
  onReplayed(replay: Replay): void;
  /** Called instead if the newest snapshot ends at `snapshotEnd`, beyond the end of the log. */
  onLogTooShort(snapshotEnd: Offset): void;
}

/**
 * Rebuilds the producer state of a log. The log does not record when a batch was appended, so a
 * replayed batch counts as appended now: a producer may expire late, but never early. Rejects on a
 * storage error.
 */
export async function replayProducers(log: PartitionLog, job: ReplayJob): Promise<void> {
  let replay: Replay | null = null;
  while (!job.isCancelled()) {
    if (replay === null || replay.table.end < log.logStart) {
      // If a deletion has overtaken the replay, a newer snapshot covers the deleted batches.
      const stored = await log.loadSnapshot({ ahead: !job.asLeader });
      if (job.isCancelled()) return;
      if (stored !== null && stored.end > log.logEnd) return job.onLogTooShort(stored.end);
      const table = (await loadTable(stored, log, job)) ?? new ProducerTable(log.logStart);
      replay = { table, snapshotEnd: table.end, replayedBytes: 0 };
    } else if (replay.table.end >= job.end()) {
      return job.onReplayed(replay);
    } else {
      await replayNextBatches(log, replay, job);
      dropExcessAborted(replay.table.transactions);
    }
  }
}

/**
 * Encodes what `stored` knows about the batches below `logStart`, for a truncation that removes it.
 * For example, a producer with batches at 70, 90 and 110 keeps the first if the log starts at 80.
 * After a truncation to 100, the replay adds the second, and rebuilds the log's transactions.
 *
 * A batch that five later ones or a newer epoch have displaced does not return. Its producer had
 * stopped retrying it before it sent those.
 */
export async function rewindProducers(
  stored: LogSnapshot,
  logStart: Offset,
  { clock, timers }: Pick<ReplayJob, "clock" | "timers">,
): Promise<Iterable<Uint8Array>> {
  const nowMs = clock.monotonicMs();
  const table = new ProducerTable(logStart);
  let count = 0;
  for (const entry of decodeProducers(stored, nowMs)?.entries() ?? []) {
    const batches = entry.batches.filter(({ nextOffset }) => nextOffset <= logStart);
    const end = entry.end <= logStart ? entry.end : batches.at(-1)?.nextOffset;
    if (end !== undefined) table.load({ ...entry, end, batches });
    count += 1;
    if (count % itemsPerTickMax === 0) await yieldToEventLoop(timers);
  }
  return encodeProducers(table.snapshot(), nowMs);
}

/** Extracts the fields of a batch header that identify the batch in its producer's sequence. */
export function producerBatchOf(header: BatchHeader): ProducerBatch {
  const { producerId, producerEpoch, baseSequence, lastOffsetDelta } = header;
  return {
    producerId,
    producerEpoch,
    baseSequence,
    lastOffsetDelta,
    codec: codecOf(header),
    recordsCrc: recordsCrcOf(header),
  };
}

/** Extracts what the producer state needs from a batch that the log has at `baseOffset`. */
export function loggedBatchOf(
  bytes: Uint8Array,
  batch: LocatedBatch,
  baseOffset: Offset,
): LoggedBatch {
  const { header } = batch;
  const { producerId, producerEpoch, baseSequence, lastOffsetDelta, maxTimestamp } = header;
  return {
    producerId,
    producerEpoch,
    baseSequence,
    lastOffsetDelta,
    baseOffset,
    maxTimestamp,
    codec: codecOf(header),
    recordsCrc: producerId === -1 ? 0 : recordsCrcOf(header),
    transaction: transactionEffectOf(bytes, batch),
  };
}

function transactionEffectOf(
  bytes: Uint8Array,
  batch: LocatedBatch,
): TransactionEffect | undefined {
  const { isControl, isTransactional, recordCount } = batch.header;
  if (isControl) return { kind: "marker", marker: readMarker(bytes, batch) };
  // An empty batch has no records to hold back, and may have outlived its marker. A transaction
  // that it opened would then never end.
  return isTransactional && recordCount > 0 ? transactionalRecords : undefined;
}

const transactionalRecords: TransactionEffect = { kind: "records" };

function codecOf(header: BatchHeader): number {
  return isCompacted(header) ? compactedCodec : codecNumber(header.compression);
}

/** No produced batch has this codec, so the CRC of a compacted batch is never compared. */
const compactedCodec = -1;

async function loadTable(
  stored: LogSnapshot | null,
  log: PartitionLog,
  job: ReplayJob,
): Promise<ProducerTable | null> {
  const snapshot = stored && decodeProducers(stored, job.clock.monotonicMs());
  if (snapshot === null) return null;
  const { open, abortedRows, evictedEnd } = snapshot.transactions();
  // If the newest snapshot is corrupt, the cleaner may have passed this older one. It has then
  // resolved the batches of the open transactions, and may have removed their markers.
  const isCleaned = snapshot.end < log.cleanedEnd;
  const table = new ProducerTable(snapshot.end, {
    open: isCleaned ? new Map() : open,
    evictedEnd,
    abortedRows,
  });
  let count = 0;
  for (const entry of snapshot.entries()) {
    table.load(entry);
    count += 1;
    if (count % itemsPerTickMax === 0) await yieldToEventLoop(job.timers);
  }
  return table;
}

async function replayNextBatches(log: PartitionLog, replay: Replay, job: ReplayJob): Promise<void> {
  const { table } = replay;
  const offset = table.end;
  // `job.end()` may lie in a gap that compaction left. The batch after the gap is committed too.
  const read = await log.read({ offset, bytesMax: chunkBytesMax, end: log.logEnd });
  if (job.isCancelled() || offset < log.logStart) return;
  assert(
    read.nextOffset > offset,
    `the log has no batch at ${offset}, although that is below its end`,
  );
  const nowMs = job.clock.monotonicMs();
  const end = job.end();
  for (const bytes of read.recordSets) {
    const selector = new ProducerBatchSelector(bytes);
    let position = 0;
    for (let next = table.end; position < bytes.length && next < end;) {
      selector.add(position);
      next = nextOffsetAt(bytes, position);
      position += batchSizeAt(bytes, position);
    }
    replay.replayedBytes += position;
    for (const batch of selector.batches()) {
      table.replay(loggedBatchOf(bytes, batch, batch.header.baseOffset), nowMs);
      replay.replayedBytes += producerReplayOverheadBytes;
    }
  }
}
