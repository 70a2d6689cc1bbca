import { MalformedError, type Millis, type Offset, type TopicId, utf8Encode } from "@sordini/base";
import { jobTickHeader } from "@sordini/model";
import { array, bytes, data, int8, int16, int32, int64, string, uuid } from "@sordini/wire/data";

// The records of `__scheduled_records`. A null value is a tombstone.

/** What is appended to the topic when a job is due. */
export interface JobContent {
  /** With -1, the partition is chosen at delivery. */
  readonly partition: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

export interface Repeat {
  /** In a `StoredJob`, it is empty unless the job repeats. */
  readonly cron: string;
  readonly timeZone: string;
}

export interface StoredJob extends JobContent, Repeat {
  readonly dueMs: Millis;
  /** How long the id is remembered after the scheduler has begun to append the job. */
  readonly deduplicateMs: Millis;
}

/** Overrides the due time of a job that has been promoted, or that repeats. */
export interface Timing {
  readonly dueMs: Millis;
  /**
   * The next tick of a repeating job whose current tick is being appended. It is -1 at other times,
   * and if the job is cancelled.
   */
  readonly nextDueMs: Millis;
}

/**
 * An intent is a note that the scheduler stores before it appends a batch of due jobs to their
 * topic, and removes once that batch has committed. After a failover, it lets the next scheduler
 * send the same batch again, so that the jobs are appended exactly once. A partition has at most
 * one intent at a time.
 */
export interface AppendIntent {
  readonly partition: number;
  /** The id and the epoch identify the batch, whose base sequence is always 0. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The partition's high watermark before the first attempt. The batch cannot lie below it. */
  readonly fromOffset: Offset;
  readonly jobs: readonly DuePosition[];
}

/** A position in the order of delivery. The offset is that of the job in the scheduler's log. */
export interface DuePosition {
  readonly dueMs: Millis;
  readonly offset: Offset;
}

/** The latest request of one client for one topic. */
export interface LastRequest {
  readonly sequence: number;
  /** One character for the result of each change. See `outcome` in alter.ts. */
  readonly outcomes: string;
}

interface RecordOf<Kind, Value> {
  readonly kind: Kind;
  readonly topicId: TopicId;
  /** The id of the job or of the writer. For an intent, it is the partition. */
  readonly id: string;
  /**
   * The offset of the job, or -1 for the other kinds. It is part of the key, so that compaction
   * keeps a job that is still being appended when a later job takes its id.
   */
  readonly offset: Offset;
  readonly value: Value | null;
}

export type SchedulerRecord =
  | RecordOf<"job", StoredJob>
  | RecordOf<"timing", Timing>
  | RecordOf<"intent", AppendIntent>
  | RecordOf<"remembered", { readonly untilMs: Millis }>
  | RecordOf<"writer", LastRequest>;

interface EncodedRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** The index of a kind is stored in the key. */
const kinds = ["job", "intent", "writer", "timing", "remembered"] as const;
const format = { versions: [1, 1], flexibleSince: 0 } as const;

const keyData = data({
  ...format,
  name: "SchedulerKey",
  fields: { kind: int8(), topicId: uuid(), id: string(), offset: int64() },
});

const valueData = {
  job: data({
    ...format,
    name: "ScheduledJob",
    fields: {
      dueMs: int64(),
      deduplicateMs: int64(),
      cron: string(),
      timeZone: string(),
      partition: int32(),
      key: bytes({ nullable: true }),
      value: bytes({ nullable: true }),
      headers: array({ key: string(), value: bytes({ nullable: true }) }),
    },
  }),
  timing: data({ ...format, name: "JobTiming", fields: { dueMs: int64(), nextDueMs: int64() } }),
  intent: data({
    ...format,
    name: "SchedulerIntent",
    fields: {
      partition: int32(),
      producerId: int64(),
      producerEpoch: int16(),
      fromOffset: int64(),
      jobs: array({ dueMs: int64(), offset: int64() }),
    },
  }),
  remembered: data({ ...format, name: "RememberedId", fields: { untilMs: int64() } }),
  writer: data({
    ...format,
    name: "SchedulerWriter",
    fields: { sequence: int64(), outcomes: string() },
  }),
};

/** Returns the record of one tick of a repeating job. */
export function withTick(content: JobContent, tickMs: Millis): JobContent {
  const header = { key: jobTickHeader, value: utf8Encode(`${tickMs}`) };
  return { ...content, headers: [...content.headers, header] };
}

/** Encodes the key and the value of a record. */
export function encodeRecord({ kind, topicId, id, offset, value }: SchedulerRecord): EncodedRecord {
  return {
    key: keyData.encode({ kind: kinds.indexOf(kind), topicId, id, offset }),
    value: value && valueData[kind].encode(value as never),
  };
}

/** Decodes a record, or throws MalformedError. The bytes of a job are views of `value`. */
export function decodeRecord({ key, value }: EncodedRecord): SchedulerRecord {
  const { kind: index, topicId, id, offset } = keyData.decode(key);
  const kind = kinds[index];
  if (kind === undefined) throw new MalformedError(`Unknown kind of scheduler record: ${index}`);
  const decoded = value && valueData[kind].decode(value, { isOwn: true });
  return { kind, topicId, id, offset, value: decoded } as SchedulerRecord;
}
