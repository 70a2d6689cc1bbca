import {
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
import { type Compression, UnpackedTooLargeError } from "./compression.ts";
import { type ContentCrc, contentCrcOf, type ContentQuestion } from "./content-crc.ts";
import { type BatchHeader, batchOverheadBytes, type LocatedBatch } from "./header.ts";
import { type KeepQuestion, keepRecords, type KeptRecords } from "./keep-records.ts";
import { needsPacking, type Packing, packRecords } from "./packing.ts";
import { producedUnpackedBytesDefault } from "./limits.ts";
import { type KeysQuestion, keysOf, type RecordKeys } from "./record-keys.ts";
import { iterateRecords } from "./records.ts";

// A broker stores batches as they are, but it must read their records to validate, search, compare
// or compact them. That may mean decompressing 128 MiB, so each request is a plain value that can
// be sent to a worker thread (RecordInspector in packages/storage).

/** One batch, apart from the buffer around it. */
export interface ClosedBatch {
  readonly header: BatchHeader;
  /** What follows the header: the records, or what they were packed into. */
  readonly block: Uint8Array;
}

export type RecordsQuestion =
  | CheckQuestion
  | FindQuestion
  | KeysQuestion
  | KeepQuestion
  | ContentQuestion;

/** Are the records what the header says and the rules ask for? */
export interface CheckQuestion {
  readonly kind: "check";
  readonly rules: RecordRules;
  /** Bytes that the records may take decompressed. Default: `producedUnpackedBytesDefault`. */
  readonly unpackedBytesMax?: number;
  /** Pack them so, where they are packed in another way. */
  readonly packing?: Packing;
}

/** Which is the first record at or above both? */
export interface FindQuestion {
  readonly kind: "find";
  readonly timestampMs: Millis;
  readonly offsetMin: Offset;
}

export type AnswerTo<Q extends RecordsQuestion> = Answers[Q["kind"]];

interface Answers {
  readonly check: CheckedRecords | RecordsFailure;
  readonly find: FoundRecord | Failure;
  readonly keys: RecordKeys | Failure;
  readonly keep: KeptRecords | Failure;
  readonly content: ContentCrc | Failure;
}

/** `offset` is -1 when no record is asked for that is there. */
export interface FoundRecord {
  readonly offset: Offset;
  readonly timestampMs: Millis;
}

export interface Unpack {
  readonly compression: Compression;
  readonly bytesMax: number;
}

/** How a batch is looked into, and how much work that may be. */
export interface Inspection extends Unpack {
  /** What a check passes over; beyond it the answer is MESSAGE_TOO_LARGE. Default: any number. */
  readonly headers?: HeaderAllowance;
}

/** For what is never compressed. */
export const noUnpack: Unpack = {
  compression: {
    compress: (_, bytes) => bytes,
    decompress: (codec) => {
      throw new MalformedError(`nothing is compressed here, ${codec} is not known`);
    },
  },
  bytesMax: 0,
};

export function closedBatch(bytes: Uint8Array, { position, header }: LocatedBatch): ClosedBatch {
  const block = bytes.subarray(position + batchOverheadBytes, position + header.sizeBytes);
  return { header, block };
}

/** The answer itself, however long it takes. */
export function inspectRecords<Q extends RecordsQuestion>(
  batch: ClosedBatch,
  question: Q,
  inspection: Inspection,
): AnswerTo<Q> {
  const recordBytes = unpackRecords(batch, {
    compression: inspection.compression,
    bytesMax: Math.min(inspection.bytesMax, unpackedBytesMaxOf(question)),
  });
  if (!(recordBytes instanceof Uint8Array)) return recordBytes;
  if (question.kind !== "check") {
    return lookInto(recordBytes, batch.header, { question, ...inspection }) as AnswerTo<Q>;
  }
  const { packing } = question;
  const rules = { ...question.rules, headers: inspection.headers };
  const checked = checkRecords(recordBytes, batch.header, rules);
  if (isFailure<CheckedRecords>(checked) || !needsPacking(batch.header, packing)) {
    return checked as AnswerTo<Q>;
  }
  const block = packRecords(recordBytes, packing, inspection.compression);
  return (isFailure<Uint8Array>(block) ? block : { ...checked, block }) as AnswerTo<Q>;
}

function unpackedBytesMaxOf(question: RecordsQuestion): number {
  if (question.kind !== "check") return Number.POSITIVE_INFINITY;
  return question.unpackedBytesMax ?? producedUnpackedBytesDefault;
}

function unpackRecords(
  { header, block }: ClosedBatch,
  { compression, bytesMax }: Unpack,
): Uint8Array | Failure {
  if (header.compression === "none") return block;
  try {
    return compression.decompress(header.compression, block, { bytesMax });
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    if (error instanceof UnpackedTooLargeError) {
      const what = `the records of a batch may take ${bytesMax} bytes unpacked, these take more`;
      return failure("MESSAGE_TOO_LARGE", what);
    }
    return failure("INVALID_RECORD", `${header.compression} records: ${error.message}`);
  }
}

/** Records that a broker took before are sound, unless an earlier version took them. */
function lookInto(
  recordBytes: Uint8Array,
  header: BatchHeader,
  asked: Unpack & { readonly question: Exclude<RecordsQuestion, CheckQuestion> },
): FoundRecord | RecordKeys | KeptRecords | ContentCrc | Failure {
  const { question, compression } = asked;
  try {
    if (question.kind === "keys") return keysOf(recordBytes, header, question.secret);
    if (question.kind === "content") return contentCrcOf(recordBytes, header);
    if (question.kind === "find") return find(recordBytes, header, question);
    return keepRecords(recordBytes, header, { question, compression });
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return failure("INVALID_RECORD", error.message);
  }
}

function find(
  recordBytes: Uint8Array,
  header: BatchHeader,
  { timestampMs, offsetMin }: FindQuestion,
): FoundRecord {
  for (const { offset, timestamp } of iterateRecords(recordBytes, header)) {
    if (offset >= offsetMin && timestamp >= timestampMs) return { offset, timestampMs: timestamp };
  }
  return { offset: -1, timestampMs: -1 };
}

/** Whether the answer takes a packing, which costs several times of what unpacking does. */
export function isPackedAnew({ header }: ClosedBatch, question: RecordsQuestion): boolean {
  if (question.kind === "keep") return header.compression !== "none";
  return question.kind === "check" && needsPacking(header, question.packing);
}
