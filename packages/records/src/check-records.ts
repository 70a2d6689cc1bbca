import {
  ByteReader,
  type Failure,
  failure,
  isFailure,
  MalformedError,
  type Millis,
} from "@sordini/base";
import type { BatchHeader } from "./header.ts";
import { recordErrorsMax } from "./limits.ts";
import { type RecordCursor, skipSimpleRecords } from "./simple-records.ts";

/** A topic's requirements on records, in addition to a valid format. */
export interface RecordRules {
  /** True for a compacted topic. */
  readonly requiresKey: boolean;
  /**
   * The bounds are inclusive. As in Kafka, a record without a timestamp (-1) is always accepted.
   */
  readonly timestampMin: Millis;
  readonly timestampMax: Millis;
}

/** The number of record headers that may still be parsed. It limits work on the event loop. */
export interface HeaderAllowance {
  left: number;
}

interface CheckRules extends RecordRules {
  /** A batch that exhausts the allowance fails with MESSAGE_TOO_LARGE, even if it is valid. */
  readonly headers?: HeaderAllowance | undefined;
}

export const permissiveRecordRules: RecordRules = {
  requiresKey: false,
  timestampMin: Number.MIN_SAFE_INTEGER,
  timestampMax: Number.MAX_SAFE_INTEGER,
};

/** The error of one record. `index` is the record's zero-based index in its batch. */
export interface RecordError {
  readonly index: number;
  readonly message: string;
}

/** The reason why a batch was rejected, with the offending records if they are known. */
export interface RecordsFailure extends Failure {
  readonly recordErrors?: readonly RecordError[];
}

export interface CheckedRecords {
  /** The largest timestamp among the records, which may differ from the header's. */
  readonly maxTimestamp: Millis;
  /** The recompressed records, if the query specified a codec that differs from the batch's. */
  readonly block?: Uint8Array;
}

/** The header fields that the records must agree with. */
export type CheckedHeader = Pick<BatchHeader, "recordCount" | "lastOffsetDelta" | "baseTimestamp">;

/**
 * Validates every record of a produced batch, so that the broker never stores a batch that a
 * consumer cannot parse. The record count must match the header, the offset deltas must run from 0
 * to n - 1, all lengths must be consistent, and no bytes may be left over. A compacted batch has
 * offset gaps, so it fails by design. Nothing is allocated for a valid record.
 */
export function checkRecords(
  recordBytes: Uint8Array,
  header: CheckedHeader,
  rules: CheckRules,
): CheckedRecords | RecordsFailure {
  const { recordCount, lastOffsetDelta } = header;
  if (lastOffsetDelta !== recordCount - 1) {
    return failure(
      "INVALID_RECORD",
      `The batch has ${recordCount} records, but its last offset delta is ${lastOffsetDelta}`,
    );
  }
  const check = new RecordCheck(recordBytes, header, rules);
  check.run();
  return check.result;
}

class RecordCheck {
  readonly #reader: ByteReader;
  readonly #header: CheckedHeader;
  readonly #rules: CheckRules;
  readonly #recordErrors: RecordError[] = [];
  readonly #cursor: RecordCursor = { index: 0, position: 0, maxTimestamp: -1 };
  #error: "INVALID_RECORD" | "INVALID_TIMESTAMP" = "INVALID_RECORD";
  #malformed: string | null = null;
  #hasTooManyHeaders = false;

  constructor(recordBytes: Uint8Array, header: CheckedHeader, rules: CheckRules) {
    this.#reader = new ByteReader(recordBytes);
    this.#header = header;
    this.#rules = withSafeBounds(rules);
  }

  run(): void {
    const cursor = this.#cursor;
    const { recordCount: end, baseTimestamp } = this.#header;
    const { requiresKey, timestampMin, timestampMax } = this.#rules;
    const rules = { end, baseTimestamp, requiresKey, timestampMin, timestampMax };
    const { bytes } = this.#reader;
    try {
      while (cursor.index < end) {
        skipSimpleRecords(bytes, cursor, rules);
        if (cursor.index < end) this.#next();
      }
      const rest = bytes.length - cursor.position;
      if (rest > 0) throwMalformed(`${rest} bytes follow the last of ${end} records`);
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#malformed = error.message;
      this.#hasTooManyHeaders = error instanceof TooManyHeadersError;
    }
  }

  get result(): CheckedRecords | RecordsFailure {
    const { index, maxTimestamp } = this.#cursor;
    const { recordCount } = this.#header;
    if (this.#malformed !== null) {
      if (this.#hasTooManyHeaders) return failure("MESSAGE_TOO_LARGE", this.#malformed);
      const message = `Invalid record ${index} of ${recordCount}: ${this.#malformed}`;
      if (index >= recordCount) return failure("INVALID_RECORD", this.#malformed);
      const recordErrors = [{ index, message: this.#malformed }];
      return { ...failure("INVALID_RECORD", message), recordErrors };
    }
    const [first] = this.#recordErrors;
    if (first === undefined) return { maxTimestamp };
    const message = `Invalid record ${first.index} of ${recordCount}: ${first.message}`;
    return { ...failure(this.#error, message), recordErrors: this.#recordErrors };
  }

  /** Validates one record of any form. This is the slow path. */
  #next(): void {
    const cursor = this.#cursor;
    const reader = this.#reader;
    reader.position = cursor.position;
    const length = reader.varint();
    const end = reader.position + length;
    if (length > reader.remaining)
      throwMalformed(`needs ${length} bytes, only ${reader.remaining} are left`);
    reader.skip(1); // attributes
    const timestamp = this.#header.baseTimestamp + reader.varlong();
    const offsetDelta = reader.varint();
    if (offsetDelta !== cursor.index) {
      throwMalformed(`expected offset delta ${cursor.index}, found ${offsetDelta}`);
    }
    const keyLength = skipBytes(reader);
    skipBytes(reader);
    const headerCount = reader.varint();
    if (headerCount !== 0) skipHeaders(reader, headerCount, this.#rules.headers);
    if (reader.position !== end) {
      const [actual, declared] = [reader.position - cursor.position, end - cursor.position];
      throwMalformed(`the record has ${actual} bytes, but its length field implies ${declared}`);
    }
    this.#checkRules(keyLength, timestamp);
    cursor.maxTimestamp = Math.max(cursor.maxTimestamp, timestamp);
    cursor.position = end;
    cursor.index++;
  }

  /** Checks a well-formed record against the topic's rules. */
  #checkRules(keyLength: number, timestamp: Millis): void {
    const { requiresKey, timestampMin, timestampMax } = this.#rules;
    const isEarly = timestamp < timestampMin && timestamp !== -1;
    if (isEarly || timestamp > timestampMax) {
      this.#error = "INVALID_TIMESTAMP";
      const limit = isEarly
        ? `in the past; message.timestamp.before.max.ms allows ${timestampMin} or later`
        : `in the future; message.timestamp.after.max.ms allows ${timestampMax} or earlier`;
      this.#addError(`timestamp ${timestamp} (Unix milliseconds) is too far ${limit}`);
    } else if (requiresKey && keyLength < 0) {
      this.#addError("a compacted topic cannot accept a record without a key");
    }
  }

  #addError(message: string): void {
    if (this.#recordErrors.length === recordErrorsMax) return;
    this.#recordErrors.push({ index: this.#cursor.index, message });
  }
}

class TooManyHeadersError extends MalformedError {}

/**
 * Clamps the timestamp bounds to safe integers. A topic may allow up to Long.MAX_VALUE, and a base
 * timestamp plus a delta may exceed 2^53 - 1, which no header could then store.
 */
function withSafeBounds(rules: CheckRules): CheckRules {
  return {
    ...rules,
    timestampMin: Math.max(rules.timestampMin, permissiveRecordRules.timestampMin),
    timestampMax: Math.min(rules.timestampMax, permissiveRecordRules.timestampMax),
  };
}

/** Skips a key or a value and returns its length, which is -1 for null. */
function skipBytes(reader: ByteReader): number {
  const length = reader.varint();
  if (length < -1) throwMalformed(`a key or value of ${length} bytes`);
  if (length > 0) reader.skip(length);
  return length;
}

function skipHeaders(reader: ByteReader, count: number, allowance?: HeaderAllowance): void {
  if (count < 0 || count > reader.remaining / 2) {
    throwMalformed(`${count} headers in ${reader.remaining} bytes`);
  }
  if (allowance !== undefined) {
    if (count > allowance.left) throw new TooManyHeadersError(`${count} headers`);
    allowance.left -= count;
  }
  for (let i = 0; i < count; i++) {
    reader.skip(reader.varint()); // A header's key is never null.
    skipBytes(reader);
  }
}

function throwMalformed(message: string): never {
  throw new MalformedError(message);
}

/** Returns the reason why the records are invalid, if they are. It is meant for tests and tools. */
export function validateRecords(
  recordBytes: Uint8Array,
  header: CheckedHeader,
): RecordsFailure | undefined {
  const checked = checkRecords(recordBytes, header, permissiveRecordRules);
  return isFailure<CheckedRecords>(checked) ? checked : undefined;
}
