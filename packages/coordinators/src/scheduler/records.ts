import { MalformedError, type Millis, type Offset, type TopicId } from "@sordini/base";
import { array, bytes, data, int8, int32, int64, string, uuid } from "@sordini/wire/data";

// The records of `__scheduled_records`. A null value is a tombstone.

/** What is appended to the topic when a job is due. */
export interface JobContent {
  /** With -1, the partition is chosen at delivery. */
  readonly partition: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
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
  /** The id of the job or of the writer. It is empty for a claim. */
  readonly id: string;
  readonly value: Value | null;
}

export type SchedulerRecord =
  | RecordOf<"job", JobContent & { readonly dueMs: Millis }>
  | RecordOf<"claim", DuePosition>
  | RecordOf<"writer", LastRequest>;

interface EncodedRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** The index of a kind is stored in the key. */
const kinds = ["job", "claim", "writer"] as const;
const format = { versions: [0, 0], flexibleSince: 0 } as const;

const keyData = data({
  ...format,
  name: "SchedulerKey",
  fields: { kind: int8(), topicId: uuid(), id: string() },
});

const valueData = {
  job: data({
    ...format,
    name: "ScheduledJob",
    fields: {
      dueMs: int64(),
      partition: int32(),
      key: bytes({ nullable: true }),
      value: bytes({ nullable: true }),
      headers: array({ key: string(), value: bytes({ nullable: true }) }),
    },
  }),
  claim: data({ ...format, name: "SchedulerClaim", fields: { dueMs: int64(), offset: int64() } }),
  writer: data({
    ...format,
    name: "SchedulerWriter",
    fields: { sequence: int64(), outcomes: string() },
  }),
};

/** Encodes the key and the value of a record. */
export function encodeRecord({ kind, topicId, id, value }: SchedulerRecord): EncodedRecord {
  return {
    key: keyData.encode({ kind: kinds.indexOf(kind), topicId, id }),
    value: value && valueData[kind].encode(value as never),
  };
}

/** Decodes a record, or throws MalformedError. The bytes of a job are views of `value`. */
export function decodeRecord({ key, value }: EncodedRecord): SchedulerRecord {
  const { kind: index, topicId, id } = keyData.decode(key);
  const kind = kinds[index];
  if (kind === undefined) throw new MalformedError(`Unknown kind of scheduler record: ${index}`);
  const decoded = value && valueData[kind].decode(value, { isOwn: true });
  return { kind, topicId, id, value: decoded } as SchedulerRecord;
}
