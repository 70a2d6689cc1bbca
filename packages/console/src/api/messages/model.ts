// The types that the Messages page, its endpoints and their worker thread share.
import type { Conditions as Search } from "@sordini/search";
import type { CsvRow } from "@sordini/search/csv";

/** How to read a key or value. "auto" tries the registry, JSON, text, an integer key, and hex. */
export const decoderNames = ["auto", "schema", "json", "text", "hex", "integer"] as const;
export type Decoder = (typeof decoderNames)[number];

export type Side = "key" | "value";
export type Decoders = Readonly<Record<Side, Decoder>>;

/** How a key or value was decoded. The three schema formats are decoded to JSON text. */
export type Format = "text" | "hex" | "integer" | "json" | "avro" | "protobuf" | "json-schema";

/** A decoded key, value or header value. An absent one is null instead. */
export interface Field {
  readonly format: Format;
  /**
   * The decoded text. The page never parses it, so no number is rounded. A byte that is not valid
   * UTF-8 appears as the lone surrogate U+DC00 plus that byte, which valid text cannot contain.
   */
  readonly text: string;
  readonly isTruncated: boolean;
  readonly sizeBytes: number;
  /** The registry's id of the schema that decoded it. */
  readonly schemaId?: number;
  /** The full name of its Protobuf message type. */
  readonly messageName?: string | undefined;
  /** True if the bytes or a header name a schema, even one that did not decode them. */
  readonly hasSchemaId?: boolean;
  /** Why the chosen decoder or the record's schema could not be used. */
  readonly problem?: string | undefined;
}

export interface RecordAddress {
  readonly partition: number;
  readonly offset: number;
}

/** The decoded parts of a record or a job. */
export interface RecordContent {
  readonly key: Field | null;
  /** Null for a tombstone. */
  readonly value: Field | null;
  /** The first headers, in their order and with any duplicates. */
  readonly headers: readonly { readonly name: string; readonly value: Field | null }[];
  readonly headerCount: number;
}

export interface Message extends RecordAddress, RecordContent {
  readonly timestampMs: number;
  /** In a preview of a value that is an object: its first fields, by paths such as `user.name`. */
  readonly cells?: readonly (readonly [path: string, text: string])[] | undefined;
  /** True if the value has more fields than `cells`. */
  readonly hasMoreCells?: boolean | undefined;
  /** Present if the record is a dead letter. */
  readonly failure?: Failure | undefined;
}

/** What the headers of a dead letter say. Each part is empty if its header is missing. */
export interface Failure {
  /** The name of the error's class. */
  readonly error: string;
  readonly message: string;
  /** The operator of a Streams app, or the stage of a connector. */
  readonly step: string;
  /** The topic from which the record was consumed. */
  readonly topic: string;
  readonly group: string;
  readonly attempts: string;
  /** The stack trace with its causes. A preview omits it. */
  readonly stack: string;
}

/** Takes the place of a batch that is corrupt or too large, or of a record that is too large. */
export interface UnreadableBatch extends RecordAddress {
  readonly problem: string;
}

export type Row = Message | UnreadableBatch;

/** A record's exact bytes. */
export interface RawRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly (readonly [name: string, value: Uint8Array | null])[];
  /** The timestamp with which to produce it. Default: the current time. */
  readonly timestampMs?: number | undefined;
}

/** The forms in which the worker returns a record. A `Row` is truncated at one of three lengths. */
export interface Renderings {
  readonly preview: Row;
  readonly detail: Row;
  readonly whole: Row;
  readonly raw: RawRecord;
  readonly jsonl: string;
  readonly csv: CsvRow;
}

export type Rendering = keyof Renderings;

/** Leaves out the records with a lower offset, or with an earlier timestamp. */
export type LowerBound = number | { readonly timestampMs: number };

export type Conditions = Search & { readonly from?: LowerBound | undefined };

/** The offsets of one partition. Reading backward, `to` is below `from`. */
export interface Range {
  readonly partition: number;
  readonly from: number;
  readonly to: number;
}

/** "forward" reads towards higher offsets. */
export type Direction = "forward" | "backward";

export interface UnavailablePartition {
  readonly partition: number;
  readonly reason: string;
}

/** What the user must know to interpret the rows. */
export interface Notices {
  readonly unavailable: readonly UnavailablePartition[];
  /** The number of offsets that are hidden until an open transaction ends. */
  readonly heldBackOffsets: number;
  /** The first error of the filter. A record for which it fails does not match. */
  readonly filterError: string | null;
}

/** One event of a page that is being read. Only `rows` adds to the earlier events. */
export interface PageUpdate<R = Row> extends Notices {
  readonly topicId: string;
  /** The next rows, in the direction of reading. */
  readonly rows: readonly R[];
  readonly direction: Direction;
  /** The cursors on both sides of all rows so far. Null if no offset lies on that side. */
  readonly older: string | null;
  readonly newer: string | null;
  /** The cursor at the view's lower bound, if there are offsets below that. */
  readonly beforeStart: string | null;
  /** The offsets that were deleted before the scan reached them, in ascending ranges. */
  readonly deleted: readonly Range[];
  readonly scannedOffsets: number;
  /** The number of offsets from the page's start to the end of the topic, in its direction. */
  readonly totalOffsets: number;
  /** Why some records could not be decoded. The conditions have then seen only their bytes. */
  readonly schemaProblem: string | null;
  /** "timeLimit" means that the scan stopped early, and can be continued from its cursor. */
  readonly status: "scanning" | "full" | "end" | "timeLimit";
}

/** One event of a live tail. */
export interface TailUpdate extends Notices, Pick<PageUpdate, "topicId" | "deleted"> {
  /** The newest rows since the previous event, newest first. */
  readonly rows: readonly Row[];
  /** The number of offsets that were appended since the previous event. */
  readonly newOffsets: number;
  /** The time in which they were appended, or null in the first event of a stream. */
  readonly periodMs: number | null;
  /** How many of the new offsets were passed over without being examined. */
  readonly skippedOffsets: number;
  /** How many of the offsets that existed when the tail started it has not examined. */
  readonly olderOffsets: number;
  /** True if the topic was deleted and created again, so that the earlier rows are not its own. */
  readonly isRecreated: boolean;
  /** Resumes the tail after this event. */
  readonly cursor: string;
}

/** How the user has written a key or value. "none" is null, which as a value is a tombstone. */
export const encodingNames = ["text", "json", "schema", "hex", "int32", "int64", "none"] as const;
export type Encoding = (typeof encodingNames)[number];
