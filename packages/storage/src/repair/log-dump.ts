import { chunkBytesMax, type Crc32c, type Epoch, type Millis, type Offset } from "@sordini/base";
import type { TransactionMarker } from "@sordini/model";
import {
  batchOverheadBytes,
  type CompressionCodec,
  isBatchIntact,
  readBatchHeader,
  readMarker,
} from "@sordini/records";
import type { Files } from "../ports/files.ts";

/** The summary of one batch in a log dump. */
export interface DumpedBatch {
  readonly position: number;
  readonly baseOffset: Offset;
  readonly lastOffset: Offset;
  readonly leaderEpoch: Epoch;
  readonly recordCount: number;
  readonly compression: CompressionCodec;
  readonly crcValid: boolean;
  readonly maxTimestamp: Millis;
  readonly sizeBytes: number;
  /** The producer id and epoch are -1 if the producer is not idempotent. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly isTransactional: boolean;
  /** Null unless the batch is intact and ends a transaction. */
  readonly marker: Pick<TransactionMarker, "result" | "coordinatorEpoch"> | null;
}

/**
 * Yields the batches of a segment file, including those with a wrong CRC. It stops before an
 * incomplete batch. Throws MalformedError at an invalid header, which hides the next batch.
 */
export async function* dumpLogFile(
  { files, crc32c }: { readonly files: Files; readonly crc32c: Crc32c },
  path: string,
): AsyncGenerator<DumpedBatch, void> {
  const file = await files.open(path, "read");
  try {
    let position = 0;
    for (;;) {
      let bytes = await file.read({ position, length: chunkBytesMax });
      let at = 0;
      while (bytes.length - at >= batchOverheadBytes) {
        const header = readBatchHeader(bytes, at);
        if (at + header.sizeBytes > bytes.length) break;
        yield dumped(bytes, { at, position: position + at, crc32c });
        at += header.sizeBytes;
      }
      if (at === 0 && bytes.length >= batchOverheadBytes) {
        const { sizeBytes } = readBatchHeader(bytes, 0); // The batch is larger than one read.
        bytes = await file.read({ position, length: sizeBytes });
        if (bytes.length < sizeBytes) return;
        yield dumped(bytes, { at, position, crc32c });
        at = sizeBytes;
      }
      if (at === 0) return;
      position += at;
    }
  } finally {
    await file.close();
  }
}

function dumped(
  bytes: Uint8Array,
  { at, position, crc32c }: { at: number; position: number; crc32c: Crc32c },
): DumpedBatch {
  const header = readBatchHeader(bytes, at);
  const { baseOffset, lastOffset, leaderEpoch, recordCount, compression } = header;
  const crcValid = isBatchIntact(bytes, at, crc32c);
  const marker = crcValid ? readMarker(bytes, { position: at, header }) : null;
  return {
    position,
    baseOffset,
    lastOffset,
    leaderEpoch,
    recordCount,
    compression,
    crcValid,
    maxTimestamp: header.maxTimestamp,
    sizeBytes: header.sizeBytes,
    producerId: header.producerId,
    producerEpoch: header.producerEpoch,
    isTransactional: header.isTransactional,
    marker: marker && { result: marker.result, coordinatorEpoch: marker.coordinatorEpoch },
  };
}
