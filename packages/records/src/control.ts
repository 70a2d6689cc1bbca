import {
  ByteReader,
  ByteWriter,
  type Crc32c,
  MalformedError,
  type Millis,
  viewOf,
} from "@sordini/base";
import type { TransactionMarker } from "@sordini/model";
import { BatchBuilder, sealBatch } from "./build.ts";
import { attributesAtByte, controlBit, type LocatedBatch } from "./header.ts";
import { iterateRecords, recordBytesOf, type RecordView } from "./records.ts";

// A marker is a control batch with one record (KIP-98). The record's key holds a version and the
// type, and its value holds a version and the coordinator epoch.

/**
 * The type of a control record. `other` covers the types in Kafka's own Raft log and any future
 * ones, which a consumer must skip silently.
 */
export type ControlType = "abort" | "commit" | "other";

/** The size of the batch that `buildMarkerBatch` returns. */
export const markerBatchBytes = 78;

/** Builds the control batch that ends a transaction. The leader stamps its offset. */
export function buildMarkerBatch(
  { producerId, producerEpoch, result, coordinatorEpoch }: TransactionMarker,
  { timestamp, crc32c }: { readonly timestamp: Millis; readonly crc32c: Crc32c },
): Uint8Array {
  const key = new ByteWriter(4).int16(0).int16(result === "commit" ? 1 : 0).written;
  const value = new ByteWriter(6).int16(0).int32(coordinatorEpoch).written;
  const builder = new BatchBuilder({ bytesMax: markerBatchBytes });
  builder.append({ key, value }, timestamp);
  const bytes = builder.build({ crc32c });
  viewOf(bytes).setInt16(attributesAtByte, controlBit);
  const stamp = { id: producerId, epoch: producerEpoch, baseSequence: -1, isTransactional: true };
  sealBatch(bytes, { stamp, crc32c });
  return bytes;
}

/**
 * Returns the marker in a batch. Returns null for a data batch, and for a control batch that is
 * empty or has another type. Throws MalformedError if the marker is malformed.
 */
export function readMarker(bytes: Uint8Array, batch: LocatedBatch): TransactionMarker | null {
  const { header } = batch;
  if (!header.isControl) return null;
  if (header.compression !== "none") {
    throw new MalformedError(`The control batch at offset ${header.baseOffset} is compressed`);
  }
  const [record] = iterateRecords(recordBytesOf(bytes, batch), header);
  if (record === undefined) return null;
  const result = controlTypeOf(record);
  if (result === "other") return null;
  const { value, offset } = record;
  if (value === null) throw new MalformedError(`The marker at offset ${offset} has no value`);
  const reader = new ByteReader(value);
  reader.int16(); // Skips the version.
  const { producerId, producerEpoch } = header;
  return { producerId, producerEpoch, result, coordinatorEpoch: reader.int32() };
}

/** Reads the type from a control record's key. Throws MalformedError when the key is too short. */
export function controlTypeOf(record: RecordView): ControlType {
  const key = record.key;
  if (key === null) throw new MalformedError(`control record ${record.offset} has no key`);
  const reader = new ByteReader(key);
  reader.int16(); // Skips the version. Later versions may only append fields.
  const type = reader.int16();
  if (type === 0) return "abort";
  return type === 1 ? "commit" : "other";
}
