import { type Failure, FairScheduler, isFailure, recordBatchBytesMax } from "@sordini/base";
import {
  type Compression,
  inspectRecords,
  type OpaqueBatch,
  recordBytesMin,
  type RecordsQuery,
  type RecordsQueryResult,
  requiresCompression,
} from "@sordini/records";
import {
  inlineCleanedRecordsMax,
  inlineCleanerCompressionBytesMax,
  inlineCompressionBytesMax,
  inlineCostPerTickMax,
  inlineInspectedBytesMax,
  quickDecompressedBytesMax,
  zstdFramesMin,
} from "./limits.ts";
import { nodeCompression } from "./node-compression.ts";
import { ThreadQueue } from "./thread-queue.ts";
import { hasFewZstdFrames } from "./zstd.ts";

/**
 * Inspects small batches on the event loop and all others on worker threads. The decompressed size
 * is not known in advance, and 2 kB can expand to 64 MiB. A batch is therefore tried with a small
 * size limit first, and moves to a second thread if it exceeds that limit, so that normal batches
 * never wait behind huge ones.
 */
export class ThreadedInspector {
  /** Work is counted rather than timed, because elapsed time includes other processes' work. */
  readonly #inline = new FairScheduler({
    timers: { soon: (callback) => void setImmediate(callback) },
    costPerTick: inlineCostPerTickMax,
  });
  readonly #quick = new ThreadQueue(quickDecompressedBytesMax);
  readonly #slow = new ThreadQueue(recordBatchBytesMax);
  /** The output of the current inline inspection. A failure counts as the whole size limit. */
  #decompressedBytes = 0;
  readonly #countingCompression: Compression = {
    ...nodeCompression,
    decompress: (codec, bytes, limits) => {
      this.#decompressedBytes = limits.bytesMax;
      const output = nodeCompression.decompress(codec, bytes, limits);
      this.#decompressedBytes = output.length;
      return output;
    },
  };

  /** Returns the result synchronously if it is cheap to compute. Never rejects. */
  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    query: Q,
    caller: string,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const inlineResult = this.#inspectInline(batch, query, caller);
    if (inlineResult !== null) return inlineResult;
    const pending = this.#quick.submit(batch, query, caller);
    if (!(pending instanceof Promise)) return pending;
    return pending.then((result) =>
      isTooLarge(result) ? this.#slow.submit(batch, query, caller) : result,
    );
  }

  /** Stops the threads. */
  async close(): Promise<void> {
    await Promise.all([this.#quick.close(), this.#slow.close()]);
  }

  /**
   * Returns null if the batch is too expensive for the event loop, or for what is left of this
   * tick.
   */
  #inspectInline<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    query: Q,
    caller: string,
  ): RecordsQueryResult<Q> | null {
    const isCompressing = requiresCompression(batch, query);
    const isCleaning = query.kind === "keys" || query.kind === "keep";
    const bytesMax = isCompressing ? compressionBytesMaxOf(batch, query) : inlineInspectedBytesMax;
    if ((isCompressing || isCleaning) && batch.block.length > bytesMax) return null;
    if (isCleaning && batch.header.recordCount > inlineCleanedRecordsMax) return null;
    const cost = Math.max(readCostOf(batch), isCompressing ? compressionCost : 0);
    // Headers and decompressed bytes are known only after reading, so they are charged afterwards.
    const headersMax = this.#inline.remainingCost;
    if (cost > inlineCostPerTickMax / 8 || !this.#inline.tryStart(caller, cost)) return null;
    const isZstd = batch.header.compression === "zstd";
    if (isZstd && !hasFewZstdFrames(batch.block, zstdFramesMin)) return null;
    const headers = { left: headersMax };
    const compression = this.#countingCompression;
    this.#decompressedBytes = 0;
    const result = inspectRecords(batch, query, { compression, bytesMax, headers });
    const outputCost = this.#decompressedBytes * costPerDecompressedByte;
    this.#inline.charge(headersMax - headers.left + Math.max(0, outputCost - cost));
    return isTooLarge(result) ? null : result;
  }
}

// Costs in units of one record. They allow 64 decompressions or 16 compressions per tick.
const decompressionCostMin = 4 << 10;
const costPerCompressedByte = { gzip: 2, zstd: 1, snappy: 1 / 2, lz4: 1 / 2 };
const costPerDecompressedByte = 1 / 16;
const compressionCost = 16 << 10;

/** A header can declare any record count, but reading stops at the end of the bytes. */
function readCostOf({ header, block }: OpaqueBatch): number {
  const { compression: codec, recordCount } = header;
  if (codec === "none") return Math.min(recordCount, block.length / recordBytesMin);
  const records = Math.min(recordCount, inlineInspectedBytesMax / recordBytesMin);
  return Math.max(records, decompressionCostMin, costPerCompressedByte[codec] * block.length);
}

function compressionBytesMaxOf({ header }: OpaqueBatch, query: RecordsQuery): number {
  const isFast = query.kind === "keep" && header.compression !== "gzip";
  return isFast ? inlineCleanerCompressionBytesMax : inlineCompressionBytesMax;
}

function isTooLarge(result: RecordsQueryResult<RecordsQuery>): result is Failure {
  return isFailure(result) && result.error === "MESSAGE_TOO_LARGE";
}
