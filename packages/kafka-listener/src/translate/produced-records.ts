import { type Failure, failure, int32At, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  baseOffsetAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  codecFromNumber,
  codecNumberAt,
  transactionalBit,
} from "@sordini/records";

/** The first version of Produce that may use zstd (KIP-110). */
const zstdSince = 7;

/**
 * Validates one partition's records in a Produce request of the given version. It checks only the
 * rules that the Kafka protocol adds to the broker's own. Returns null if they hold.
 */
export function checkProducedRecords(records: Uint8Array, version: number): Failure | null {
  if (records.length < batchOverheadBytes) return notOneBatch(records);
  const batchBytes = batchLengthEndsAtByte + int32At(records, batchLengthAtByte);
  if (batchBytes !== records.length) return notOneBatch(records);
  if (int32At(records, baseOffsetAtByte) !== 0 || int32At(records, baseOffsetAtByte + 4) !== 0) {
    return failure("INVALID_RECORD", "The base offset of a produced batch must be 0");
  }
  if (version < zstdSince && codecFromNumber(codecNumberAt(records, 0)) === "zstd") {
    return failure("UNSUPPORTED_COMPRESSION_TYPE", "zstd needs Produce v7 or newer");
  }
  return null;
}

/** Returns whether the first batch has the transactional flag. The records may be malformed. */
export function isTransactional(records: Uint8Array): boolean {
  if (records.length < batchOverheadBytes) return false;
  return (viewOf(records).getInt16(attributesAtByte) & transactionalBit) !== 0;
}

function notOneBatch({ length }: Uint8Array): Failure {
  return failure(
    "INVALID_RECORD",
    `The records of a partition (${length} bytes) must be exactly one batch of format 2`,
  );
}
