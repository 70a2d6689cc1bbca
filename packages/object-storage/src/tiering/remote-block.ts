import { copyIfSmallView, type Offset } from "@sordini/base";
import { abortedTransactionOf, groupByProducer } from "@sordini/broker/feature";
import type { AbortedTransaction } from "@sordini/model";
import { type BatchHeader, baseOffsetAt, batchSizeAt, nextOffsetAt } from "@sordini/records";
import type { ReadRequest, ReadResult } from "@sordini/storage";

/** The position of a block in the cache and in its partition. */
export interface BlockSpan {
  readonly key: string;
  readonly from: Offset;
  readonly to: Offset;
}

/** A downloaded block. It can be read like a short log, and knows its aborted batches. */
export class RemoteBlock {
  readonly key: string;
  /** A read at this offset or a later one starts in this block. A gap may precede its batches. */
  localStart: Offset;
  readonly logEnd: Offset;
  /** How many further blocks the next fetch from this one downloads. */
  readAhead = 1;
  readonly #bytes: Uint8Array;
  readonly #aborted: ReadonlyMap<number, readonly AbortedTransaction[]>;

  constructor(span: BlockSpan, bytes: Uint8Array, aborted: readonly AbortedTransaction[]) {
    this.key = span.key;
    this.localStart = span.from;
    this.logEnd = span.to;
    this.#bytes = bytes;
    this.#aborted = groupByProducer(aborted);
  }

  /** True if no batch is aborted. */
  get isEmpty(): boolean {
    return this.#aborted.size === 0;
  }

  transactionOf(
    header: Pick<BatchHeader, "producerId" | "baseOffset">,
  ): AbortedTransaction | undefined {
    return abortedTransactionOf(this.#aborted, header);
  }

  /** See `PartitionLog.read`. */
  read({ offset, bytesMax, isStrict = false, end }: ReadRequest): ReadResult {
    const bytes = this.#bytes;
    let start = 0;
    while (start < bytes.length && nextOffsetAt(bytes, start) <= offset) {
      start += batchSizeAt(bytes, start);
    }
    let nextOffset = offset;
    let sizeBytes = 0;
    let isLimited = false;
    for (let at = start; at < bytes.length && baseOffsetAt(bytes, at) < end;) {
      const batchBytes = batchSizeAt(bytes, at);
      isLimited = sizeBytes + batchBytes > bytesMax && (isStrict || sizeBytes > 0);
      if (isLimited) break;
      nextOffset = nextOffsetAt(bytes, at);
      sizeBytes += batchBytes;
      at += batchBytes;
    }
    // A small response must not keep a whole block in memory after its eviction.
    const batches = copyIfSmallView(bytes.subarray(start, start + sizeBytes));
    const read = { recordSets: sizeBytes === 0 ? [] : [batches], sizeBytes, nextOffset };
    return isLimited ? { ...read, isLimited } : read;
  }
}
