import {
  type Crc32c,
  type Failure,
  failure,
  int32At,
  isFailure,
  MalformedError,
  recordBatchBytesMax,
} from "@sordini/base";
import { isBatchIntact } from "./batches.ts";
import { codecFromNumber } from "./compression.ts";
import { recordBytesMin } from "./limits.ts";
import {
  type BatchHeader,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  codecNumberAt,
  type LocatedBatch,
  magicAt,
  readBatchHeader,
  producerAttributeBits,
} from "./header.ts";

export interface ProduceLimits {
  /** The topic's `max.message.bytes`, which applies to the batch as it was received. */
  readonly batchBytesMax: number;
  /** Kafka's protocol allows one batch per partition in a request. The SDK may send several. */
  readonly batchCountMax: number;
}

/**
 * Validates the headers and CRCs of the batches that a producer sent for one partition. The records
 * are validated separately, by inspect.ts. Returns the batches, or a Failure if any of them is
 * invalid, in which case none may be appended.
 */
export function validateProduced(
  bytes: Uint8Array,
  crc32c: Crc32c,
  limits: ProduceLimits,
): readonly LocatedBatch[] | Failure {
  if (bytes.length === 0) return failure("INVALID_RECORD", "The request contains no record batch");
  const batches: LocatedBatch[] = [];
  for (let position = 0; position < bytes.length;) {
    const rest = position === 0 ? bytes : bytes.subarray(position);
    if (batches.length === limits.batchCountMax) {
      return failure(
        "INVALID_RECORD",
        `Too many batches: ${rest.length} bytes follow the ${limits.batchCountMax} allowed`,
      );
    }
    const header = validateBatch(rest, crc32c, limits.batchBytesMax);
    if (isFailure(header)) return header;
    batches.push({ position, header });
    position += header.sizeBytes;
  }
  return batches;
}

/** Validates the batch at the start of `bytes`. */
function validateBatch(
  bytes: Uint8Array,
  crc32c: Crc32c,
  batchBytesMax: number,
): BatchHeader | Failure {
  if (bytes.length < batchOverheadBytes) {
    const message = `The batch has ${bytes.length} bytes, but a header needs ${batchOverheadBytes}`;
    return failure("CORRUPT_MESSAGE", message);
  }
  const magic = magicAt(bytes, 0);
  if (magic !== 2) {
    return failure("INVALID_RECORD", `Unsupported record format v${magic}: only v2 is accepted`);
  }
  const sizeBytes = batchLengthEndsAtByte + int32At(bytes, batchLengthAtByte);
  if (sizeBytes < batchOverheadBytes || sizeBytes > bytes.length) {
    const message = `The batch declares ${sizeBytes} bytes, but ${bytes.length} were sent`;
    return failure("CORRUPT_MESSAGE", message);
  }
  if (sizeBytes > batchBytesMax) {
    const message = `The batch has ${sizeBytes} bytes, but max.message.bytes is ${batchBytesMax}`;
    return failure("MESSAGE_TOO_LARGE", message);
  }
  if (!isBatchIntact(bytes, 0, crc32c)) {
    return failure("CORRUPT_MESSAGE", "The CRC-32C of the batch does not match its bytes");
  }
  return validateHeader(bytes);
}

/** The CRC is valid at this point, so any remaining error is the producer's, not corruption. */
function validateHeader(bytes: Uint8Array): BatchHeader | Failure {
  const codec = codecNumberAt(bytes, 0);
  if (codecFromNumber(codec) === undefined) {
    return failure("UNSUPPORTED_COMPRESSION_TYPE", `Unknown compression codec ${codec}`);
  }
  try {
    const header = readBatchHeader(bytes, 0);
    return checkHeaderFields(header) ?? header;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return failure("INVALID_RECORD", error.message);
  }
}

function checkHeaderFields(header: BatchHeader): Failure | undefined {
  const { recordCount, lastOffsetDelta, attributes, producerId } = header;
  const invalid = (message: string) => failure("INVALID_RECORD", message);
  if (recordCount <= 0) return invalid(`The batch declares ${recordCount} records`);
  if (lastOffsetDelta !== recordCount - 1) {
    return invalid(`Invalid last offset delta ${lastOffsetDelta} for ${recordCount} records`);
  }
  const heldBytes = header.compression === "none" ? header.sizeBytes : recordBatchBytesMax;
  if (recordCount > heldBytes / recordBytesMin) {
    return invalid(`${recordCount} records do not fit in a batch of ${header.sizeBytes} bytes`);
  }
  if (header.isControl) return invalid("Only brokers may write control batches");
  if (header.timestampType === "logAppendTime") {
    return failure("INVALID_TIMESTAMP", "Only brokers may set LogAppendTime");
  }
  if ((attributes & ~producerAttributeBits) !== 0) {
    return invalid(`Reserved attribute bits are set: 0x${(attributes & 0xffff).toString(16)}`);
  }
  if (producerId < -1) return invalid(`Invalid producer id ${producerId}`);
  if (producerId === -1) {
    return header.isTransactional
      ? invalid("A transactional batch needs a producer id")
      : undefined;
  }
  if (header.producerEpoch < 0) {
    return invalid(`Invalid producer epoch ${header.producerEpoch} for producer id ${producerId}`);
  }
  if (header.baseSequence < 0) {
    return invalid(`Invalid base sequence ${header.baseSequence} for producer id ${producerId}`);
  }
  return undefined;
}
