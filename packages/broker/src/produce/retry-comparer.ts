import { Budget, type Failure, failure, isFailure, type Offset } from "@sordini/base";
import {
  type BatchHeader,
  type OpaqueBatch,
  opaqueBatch,
  type ContentCrc,
  iterateBatches,
} from "@sordini/records";
import { type ReadResult, type RecordInspector, runWithin } from "@sordini/storage";
import type { CallerId } from "../admission/caller.ts";
import { type ColdBlock, downloading } from "../replicas/cold-log.ts";
import { coldWaitMs } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

/** A batch whose sequence numbers the log already has. */
export interface Retry {
  readonly sent: OpaqueBatch;
  /** The offset of the stored copy. */
  readonly baseOffset: Offset;
  readonly caller: CallerId;
}

export interface ComparisonSource {
  readonly log: LeaderReplica;
  /** False once the leadership has ended. The log is then not read, and the result is ignored. */
  isWanted(): boolean;
}

/**
 * Compares a retry with its stored copy when their CRCs differ. sarama rebuilds a retry with new
 * timestamps, but it is still a duplicate. kafkajs can reuse a sequence number for different
 * records, which must not be acknowledged. (Kafka acknowledges them, and so loses them.)
 */
export class RetryComparer {
  readonly #inspector: RecordInspector;
  /** A small request can name a large stored batch, so only one is in memory at a time. */
  readonly #limiter = new Budget<null>({ total: 1 });

  constructor(inspector: RecordInspector) {
    this.#inspector = inspector;
  }

  /**
   * Resolves to null if the keys, values and headers are the same. OUT_OF_ORDER_SEQUENCE_NUMBER
   * means that they differ, or that the stored records are gone and cannot be compared. Other
   * errors are retriable, except for malformed records.
   */
  async compare(retry: Retry, source: ComparisonSource): Promise<Failure | null> {
    const { log } = source;
    // A slow store must not occupy the limiter, which the retries of local batches need too.
    if (hasLeftDisk(log, retry.baseOffset)) {
      await log.cold.prefetch(log, { offset: retry.baseOffset, timeoutMs: coldWaitMs });
    }
    return runWithin(this.#limiter, () => this.#compareBatch(retry, source));
  }

  async #compareBatch(retry: Retry, source: ComparisonSource): Promise<Failure | null> {
    const { sent, baseOffset, caller } = retry;
    const stored = source.isWanted() ? await readBatch(source.log, baseOffset) : null;
    if (stored !== null && isFailure<OpaqueBatch>(stored)) return stored;
    if (stored?.header.recordCount !== sent.header.recordCount) {
      return cannotCompare(sent.header, baseOffset);
    }
    const crcs: number[] = [];
    for (const batch of [sent, stored]) {
      const content = await this.#inspector.inspect(batch, { kind: "content" }, caller);
      if (isFailure<ContentCrc>(content)) return asProduceError(content);
      crcs.push(content.contentCrc);
    }
    return crcs[0] === crcs[1] ? null : reusedSequence(sent.header, baseOffset);
  }
}

/** Resolves to null if the batch has been deleted or compacted away. */
async function readBatch(
  log: LeaderReplica,
  offset: Offset,
): Promise<OpaqueBatch | Failure | null> {
  const request = { offset, bytesMax: 1, end: offset + 1 };
  if (offset >= log.localStart && offset < log.logEnd) {
    try {
      const batch = batchAt(await log.read(request), offset);
      if (batch !== null) return batch;
    } catch (error) {
      return log.toReadError(error);
    }
  }
  // Local retention may also have removed the batch during the read.
  if (!hasLeftDisk(log, offset)) return null;
  const block = log.cold.read(log, offset);
  if (block === downloading) return notReadInTime;
  if (typeof block === "number") return null;
  return isFailure<ColdBlock>(block) ? notReadInTime : batchAt(block.read(request), offset);
}

function hasLeftDisk({ logStart, localStart }: LeaderReplica, offset: Offset): boolean {
  return offset >= logStart && offset < localStart;
}

function batchAt({ recordSets: [bytes] }: ReadResult, offset: Offset): OpaqueBatch | null {
  if (bytes === undefined) return null;
  const [batch] = iterateBatches(bytes);
  return batch?.header.baseOffset === offset ? opaqueBatch(bytes, batch) : null;
}

const notReadInTime = failure(
  "REQUEST_TIMED_OUT",
  "The first copy of this batch could not be read from the object store in time. Try again.",
);

/** THROTTLING_QUOTA_EXCEEDED would wrongly promise that the batch is not stored (I23). */
function asProduceError(error: Failure): Failure {
  if (error.error !== "THROTTLING_QUOTA_EXCEEDED") return error;
  return failure("REQUEST_TIMED_OUT", "The broker is too busy to compare this retry. Try again.");
}

function reusedSequence(sent: BatchHeader, baseOffset: Offset): Failure {
  return failure(
    "OUT_OF_ORDER_SEQUENCE_NUMBER",
    `Producer ${sent.producerId} with epoch ${sent.producerEpoch} reused sequence ` +
      `${sent.baseSequence} for records that differ from those at offset ${baseOffset}. ` +
      "Nothing was stored.",
  );
}

function cannotCompare(sent: BatchHeader, baseOffset: Offset): Failure {
  return failure(
    "OUT_OF_ORDER_SEQUENCE_NUMBER",
    `Producer ${sent.producerId} with epoch ${sent.producerEpoch} resent sequence ` +
      `${sent.baseSequence} with a different CRC. The records at offset ${baseOffset} have been ` +
      "deleted or compacted, so they cannot be compared. Nothing was stored.",
  );
}
