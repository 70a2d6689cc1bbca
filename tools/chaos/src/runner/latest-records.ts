import { crc32c, MalformedError } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  isBatchIntact,
  iterateBatches,
  iterateRecords,
  readMarker,
  recordBytesOf,
  wholeBatchesEnd,
} from "@sordini/records";

/** The contents of a replica's segments, in offset order. */
type Segments = readonly Uint8Array[];

const decompression = { compression: nodeCompression, bytesMax: 128 << 20 };

/**
 * Describes how two replicas of a compacted log differ in what the cleaner must preserve, which is
 * the offset and value of each key's latest record. Returns null if they agree.
 */
export function compareLatestRecords([a, b]: readonly [Segments, Segments]): string | null {
  try {
    const [left, right] = [latestRecordsOf(a), latestRecordsOf(b)];
    for (const key of new Set([...left.keys(), ...right.keys()])) {
      const [first, second] = [left.get(key) ?? "none", right.get(key) ?? "none"];
      if (first !== second) return `differ in the latest record of key ${key}: ${first}, ${second}`;
    }
    return null;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return `cannot be compared: ${error.message}`;
  }
}

/** Describes the latest record of each key that was not aborted. A tombstone yields null. */
function latestRecordsOf(segments: Segments): Map<string, string | null> {
  const latest = new Map<string, string | null>();
  // The log is read backwards, so a transaction's marker comes before its records.
  const outcomes = new Map<number, string>();
  for (const bytes of segments.toReversed()) {
    if (wholeBatchesEnd(bytes) < bytes.length) throw new MalformedError("a segment is truncated");
    for (const batch of [...iterateBatches(bytes)].toReversed()) {
      const { header, position } = batch;
      if (!isBatchIntact(bytes, position, crc32c)) {
        throw new MalformedError(`the batch at offset ${header.baseOffset} is corrupt`);
      }
      const marker = readMarker(bytes, batch);
      if (marker !== null) outcomes.set(marker.producerId, marker.result);
      const isAborted = header.isTransactional && outcomes.get(header.producerId) === "abort";
      if (header.isControl || isAborted || header.recordCount === 0) continue;
      const records = [...iterateRecords(recordBytesOf(bytes, batch, decompression), header)];
      for (const { key, value, offset } of records.toReversed()) {
        const name = key?.toHex() ?? "";
        if (latest.has(name)) continue;
        latest.set(name, value === null ? null : `CRC ${crc32c(value)} at offset ${offset}`);
      }
    }
  }
  return latest;
}
