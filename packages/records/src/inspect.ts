import {
  ByteReader,
  type Failure,
  failure,
  isFailure,
  MalformedError,
  type Millis,
  type Offset,
} from "@sordini/base";
import {
  type CheckedRecords,
  checkRecords,
  type HeaderAllowance,
  type RecordRules,
  type RecordsFailure,
} from "./check-records.ts";
import { type Compression, DecompressedTooLargeError } from "./compression.ts";
import { type ContentCrc, contentCrcOf, type ContentCrcQuery } from "./content-crc.ts";
import { type ExtractedRecords, type ExtractQuery, extractRecords } from "./extract-records.ts";
import { type BatchHeader, batchOverheadBytes, type LocatedBatch } from "./header.ts";
import { type KeepQuery, keepRecords, type KeptRecords } from "./keep-records.ts";
import { needsRecompression, type TargetCompression, recompressRecords } from "./recompression.ts";
import { producedDecompressedBytesDefault } from "./limits.ts";
import { type KeysQuery, keysOf, type RecordKeys } from "./record-keys.ts";
import { iterateRecords } from "./records.ts";

// A broker stores batches as they are, but it must read their records to validate, search, compare
// or compact them. That may mean decompressing 128 MiB, so each request is a plain value that can
// be sent to a worker thread (RecordInspector in packages/storage).

/** One batch with a parsed header, whose records have not been read. */
export interface OpaqueBatch {
  readonly header: BatchHeader;
  /** The bytes after the header: the records, possibly compressed. */
  readonly block: Uint8Array;
}

export type RecordsQuery =
  CheckQuery | FindQuery | KeysQuery | KeepQuery | ContentCrcQuery | ExtractQuery;

/** Validates the records against the batch header and the topic's rules. */
export interface CheckQuery {
  readonly kind: "check";
  readonly rules: RecordRules;
  /** The limit on the decompressed size. The default is `producedDecompressedBytesDefault`. */
  readonly decompressedBytesMax?: number;
  /** The limit on each record of a compressed batch. By default there is none. */
  readonly decompressedRecordBytesMax?: number;
  /** If the batch uses another codec, its records are recompressed with this one. */
  readonly targetCompression?: TargetCompression;
}

/** Finds the first record that is at or after both `timestampMs` and `offsetMin`. */
export interface FindQuery {
  readonly kind: "find";
  readonly timestampMs: Millis;
  readonly offsetMin: Offset;
  /** If true, the result is the first of the matching records with the largest timestamp. */
  readonly findsLargest?: boolean;
  /** If true, malformed headers in a visited record fail the query. */
  readonly parsesHeaders?: boolean;
}

export type RecordsQueryResult<Q extends RecordsQuery> = QueryResults[Q["kind"]];

interface QueryResults {
  readonly check: CheckedRecords | RecordsFailure;
  readonly find: FoundRecord | Failure;
  readonly keys: RecordKeys | Failure;
  readonly keep: KeptRecords | Failure;
  readonly extract: ExtractedRecords | Failure;
  readonly content: ContentCrc | Failure;
}

/** The result of a FindQuery. `offset` is -1 if no record matches. */
export interface FoundRecord {
  readonly offset: Offset;
  readonly timestampMs: Millis;
}

export interface Decompression {
  readonly compression: Compression;
  readonly bytesMax: number;
}

/** The codecs for an inspection, and the limits on its work. */
export interface InspectionOptions extends Decompression {
  /** Limits the record headers that a check may parse. By default there is no limit. */
  readonly headers?: HeaderAllowance;
}

/** The `Decompression` for logs that never contain compressed batches. It rejects every codec. */
export const noDecompression: Decompression = {
  compression: {
    compress: (_, bytes) => bytes,
    decompress: (codec) => {
      throw new MalformedError(`Cannot decompress ${codec}: compression is not available here`);
    },
  },
  bytesMax: 0,
};

/** Returns the batch at `position` as a view of `bytes`, without copying it. */
export function opaqueBatch(bytes: Uint8Array, { position, header }: LocatedBatch): OpaqueBatch {
  const block = bytes.subarray(position + batchOverheadBytes, position + header.sizeBytes);
  return { header, block };
}

/** Runs `query` synchronously, which may be slow. Returns a Failure for malformed records. */
export function inspectRecords<Q extends RecordsQuery>(
  batch: OpaqueBatch,
  query: Q,
  inspection: InspectionOptions,
): RecordsQueryResult<Q> {
  const recordBytes = decompressRecords(batch, {
    compression: inspection.compression,
    bytesMax: Math.min(inspection.bytesMax, decompressedBytesMaxOf(query)),
  });
  if (!(recordBytes instanceof Uint8Array)) return recordBytes;
  if (query.kind !== "check") {
    return queryRecords(recordBytes, batch.header, {
      query,
      ...inspection,
    }) as RecordsQueryResult<Q>;
  }
  const { targetCompression } = query;
  const rules = { ...query.rules, headers: inspection.headers };
  const checked = checkRecords(recordBytes, batch.header, rules);
  if (isFailure<CheckedRecords>(checked)) return checked;
  const tooLarge =
    batch.header.compression === "none" ? null : checkRecordSizes(recordBytes, query);
  if (tooLarge !== null) return tooLarge;
  if (!needsRecompression(batch.header, targetCompression)) {
    return checked as RecordsQueryResult<Q>;
  }
  const block = recompressRecords(recordBytes, targetCompression, inspection.compression);
  return (isFailure<Uint8Array>(block) ? block : { ...checked, block }) as RecordsQueryResult<Q>;
}

/** The records must be well-formed. A batch within the limit is not read again. */
function checkRecordSizes(recordBytes: Uint8Array, query: CheckQuery): Failure | null {
  const bytesMax = query.decompressedRecordBytesMax ?? recordBytes.length;
  if (recordBytes.length <= bytesMax) return null;
  const reader = new ByteReader(recordBytes);
  while (reader.remaining > 0) {
    const length = reader.varint();
    if (length > bytesMax) {
      const limit = `max.decompressed.message.bytes=${bytesMax}`;
      const message = `A record of ${length} bytes exceeds ${limit}`;
      return failure("INVALID_RECORD", message);
    }
    reader.skip(length);
  }
  return null;
}

function decompressedBytesMaxOf(query: RecordsQuery): number {
  if (query.kind !== "check") return Number.POSITIVE_INFINITY;
  return query.decompressedBytesMax ?? producedDecompressedBytesDefault;
}

function decompressRecords(
  { header, block }: OpaqueBatch,
  { compression, bytesMax }: Decompression,
): Uint8Array | Failure {
  if (header.compression === "none") return block;
  try {
    return compression.decompress(header.compression, block, { bytesMax });
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    if (error instanceof DecompressedTooLargeError) {
      const message = `The records of the batch exceed ${bytesMax} bytes when decompressed`;
      return failure("MESSAGE_TOO_LARGE", message);
    }
    const message = `Cannot decompress the ${header.compression} records: ${error.message}`;
    return failure("INVALID_RECORD", message);
  }
}

/** Runs a query on a stored batch, and converts a parse error into a Failure. */
function queryRecords(
  recordBytes: Uint8Array,
  header: BatchHeader,
  { query, compression }: Decompression & { readonly query: Exclude<RecordsQuery, CheckQuery> },
): FoundRecord | RecordKeys | KeptRecords | ContentCrc | ExtractedRecords | Failure {
  try {
    if (query.kind === "keys") return keysOf(recordBytes, header, query.secret);
    if (query.kind === "content") return contentCrcOf(recordBytes, header);
    if (query.kind === "find") return find(recordBytes, header, query);
    if (query.kind === "extract") {
      // A view would carry all records of the batch to the thread of the caller.
      const found = extractRecords(recordBytes, header, query);
      return { ...found, block: new Uint8Array(found.block) };
    }
    return keepRecords(recordBytes, header, { query, compression });
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return failure("INVALID_RECORD", error.message);
  }
}

function find(
  recordBytes: Uint8Array,
  header: BatchHeader,
  { timestampMs, offsetMin, findsLargest, parsesHeaders }: FindQuery,
): FoundRecord {
  let found = { offset: -1, timestampMs: -1 };
  for (const record of iterateRecords(recordBytes, header)) {
    const { offset, timestamp } = record;
    if (parsesHeaders === true) record.readHeaders();
    if (offset < offsetMin || timestamp < timestampMs) continue;
    if (findsLargest !== true) return { offset, timestampMs: timestamp };
    if (timestamp > found.timestampMs) found = { offset, timestampMs: timestamp };
  }
  return found;
}

/** Returns true if the query has to compress, which costs several times more than decompressing. */
export function requiresCompression({ header }: OpaqueBatch, query: RecordsQuery): boolean {
  if (query.kind === "keep") return header.compression !== "none";
  return query.kind === "check" && needsRecompression(header, query.targetCompression);
}
