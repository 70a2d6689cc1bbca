import { bounded, isUuid, MalformedError, quoted, utf8Decode, utf8Encode } from "@sordini/base";
import { shownFieldsMax } from "./limits.ts";
import type { MetadataRecord, RecordKind } from "./records.ts";

// The form of records in the Raft log, in snapshots and on the stream to brokers: one batch is one
// JSON array in UTF-8 (docs/adr/0011). Metadata changes are rare and small, so that being able to
// read a log with any tool is worth more than the bytes. What comes from a disk or a peer is
// checked field by field here; behind this door everything trusts the types.

export function encodeRecords(records: readonly MetadataRecord[]): Uint8Array {
  return utf8Encode(JSON.stringify(records));
}

/** One batch of the records of all, with the bytes that encoding them at once would have given. */
export function joinBatches(batches: readonly Uint8Array[]): Uint8Array {
  const filled = batches.filter((batch) => batch.length > emptyBatch.length);
  if (filled.length === 0) return emptyBatch;
  const joined = new Uint8Array(filled.reduce((sum, batch) => sum + batch.length - 1, 1));
  let position = 0;
  for (const batch of filled) {
    joined.set(batch, position);
    // Its "[" has taken the place of the "]" before: there, one list goes on.
    if (position > 0) joined[position] = comma;
    position += batch.length - 1;
  }
  return joined;
}

const emptyBatch = encodeRecords([]);
const comma = 0x2c;

/** A batch of the committed log as every node reads it. */
export interface DecodedBatch {
  readonly records: readonly MetadataRecord[];
  /** Why records are passed over that no reader takes, each a sentence: to be told loudly. */
  readonly unreadable: readonly string[];
}

/**
 * Reads a committed batch. Version 0.1 committed records that it could not read itself, such as a
 * setting of a resource of no known type: such a record never took effect anywhere, so it is passed
 * over. By its bytes alone, hence alike on every node (I7). Throws MalformedError for what is no
 * batch, and for kinds and versions that came later: to pass those over would be to lose them.
 */
export function decodeBatch(bytes: Uint8Array): DecodedBatch {
  const batch = parse(utf8Decode(bytes));
  if (!Array.isArray(batch))
    throw new MalformedError("a batch of metadata records is a JSON array");
  const records: MetadataRecord[] = [];
  const unreadable: string[] = [];
  for (let index = 0; index < batch.length; index++) {
    const value: unknown = batch[index];
    const kind = kindOf(value, index);
    const wrong = wrongField(layouts[kind], value as Fields);
    if (wrong === null) records.push(value as MetadataRecord);
    else unreadable.push(`metadata record ${index} (${kind}): ${wrong}`);
  }
  return { records, unreadable };
}

/** As decodeBatch, for snapshots, which hold what was read before: here any fault is damage. */
export function decodeRecords(bytes: Uint8Array): readonly MetadataRecord[] {
  const { records, unreadable } = decodeBatch(bytes);
  const [fault] = unreadable;
  if (fault !== undefined) throw new MalformedError(fault);
  return records;
}

/** Why no reader would take `record`, by the reader's own rules; null for a good one. */
export function whyUnreadable(record: MetadataRecord): string | null {
  const wrong = wrongField(layouts[record.kind], record as unknown as Fields);
  return wrong === null ? null : `${record.kind}: ${wrong}`;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new MalformedError(`a batch of metadata records is not JSON: ${String(error)}`);
  }
}

/** A record of a kind or version that came later: no damage, and nothing to pass over. */
export class NewerRecordError extends MalformedError {}

const currentVersion = 1;

type Fields = Readonly<Record<string, unknown>>;

function kindOf(value: unknown, index: number): RecordKind {
  if (!isObject(value)) throw new MalformedError(`metadata record ${index} is not an object`);
  const { kind, v } = value;
  if (typeof kind !== "string" || !isInteger(v) || v < 1) {
    throw new MalformedError(`metadata record ${index} has no kind and version`);
  }
  if (!Object.hasOwn(layouts, kind) || v > currentVersion) {
    const what = `metadata record ${index} (${bounded(kind)}, version ${v})`;
    throw new NewerRecordError(`${what} was written by a newer Sordini: upgrade this node`);
  }
  return kind as RecordKind;
}

/** What is wrong with the first field that is; null when all are as they must be. */
function wrongField(layout: Layout, fields: Fields): string | null {
  for (const field in layout) {
    const check = layout[field] as Check;
    if (!check.holds(fields[field]))
      return `${field} is ${shown(fields[field])}, not ${check.expected}`;
  }
  return null;
}

/** Bounded, and safe for any depth: whoever wrote the value is not to be trusted. */
function shown(value: unknown): string {
  if (value === undefined) return "nothing";
  if (Array.isArray(value)) return `a list of ${value.length}`;
  if (isObject(value)) {
    const fields = Object.entries(value).slice(0, shownFieldsMax);
    return `{ ${fields.map(([name, each]) => `${shown(name)}: ${shownLeaf(each)}`).join(", ")} }`;
  }
  return shownLeaf(value);
}

function shownLeaf(value: unknown): string {
  if (typeof value === "string") return quoted(value);
  return typeof value === "object" && value !== null ? "..." : String(value);
}

// The rules of the reader. They are never tightened: what one release reads, has applied and keeps
// in its snapshots must be readable to all later ones. What may be *written* is up to `plan`.

interface Check {
  readonly expected: string;
  readonly holds: (value: unknown) => boolean;
}

type Layout = Readonly<Record<string, Check>>;

const count: Check = { expected: "an integer >= 0", holds: (v) => isInteger(v) && v >= 0 };
const leaderId: Check = { expected: "a broker id or -1", holds: (v) => isInteger(v) && v >= -1 };
const text: Check = { expected: "text", holds: (v) => typeof v === "string" };
const flag: Check = { expected: "true or false", holds: (v) => typeof v === "boolean" };
const uuid: Check = {
  expected: "a uuid of 22 base64url characters",
  holds: (v) => typeof v === "string" && isUuid(v),
};
const endpoint: Check = {
  expected: "an endpoint with listener, host and port",
  holds: (v) => isObject(v) && text.holds(v.listener) && text.holds(v.host) && count.holds(v.port),
};
const resource: Check = {
  expected: "a resource: type topic, group, broker or cluster, and a name",
  holds: (v) =>
    isObject(v) &&
    ["topic", "group", "broker", "cluster"].includes(v.type as string) &&
    text.holds(v.name),
};

const brokerFields = { brokerId: count, brokerEpoch: count };
const partitionFields = { topicId: uuid, partition: count };
const leaderFields = {
  isr: list(count),
  leader: leaderId,
  leaderEpoch: count,
  partitionEpoch: count,
};

/** Every field of every kind: the compiler finds one that is missing. */
const layouts: {
  readonly [K in RecordKind]: {
    readonly [F in Exclude<keyof Extract<MetadataRecord, { kind: K }>, "kind" | "v">]-?: Check;
  };
} = {
  brokerRegistered: {
    ...brokerFields,
    incarnationId: uuid,
    directoryIds: list(uuid),
    endpoints: list(endpoint),
    rack: nullable(text),
    fenced: flag,
    inControlledShutdown: flag,
    supportedLevel: optional(count),
  },
  brokerChanged: {
    ...brokerFields,
    fenced: optional(flag),
    inControlledShutdown: optional(flag),
    supportedLevel: optional(count),
  },
  brokerUnregistered: brokerFields,
  brokerEpochGiven: { lastBrokerEpoch: count },
  topic: { topicId: uuid, name: text, internal: flag },
  partition: { ...partitionFields, replicas: list(count), ...leaderFields },
  partitionChanged: { ...partitionFields, ...leaderFields },
  topicRemoved: { topicId: uuid },
  configSet: { resource, key: text, value: nullable(text) },
  producerIdsGiven: { nextProducerId: count },
  featureLevel: { feature: text, level: count },
};

function list(item: Check): Check {
  return {
    expected: `a list, each ${item.expected}`,
    holds: (value) => Array.isArray(value) && value.every((each) => item.holds(each)),
  };
}

function nullable(check: Check): Check {
  return {
    expected: `${check.expected} or null`,
    holds: (value) => value === null || check.holds(value),
  };
}

function optional(check: Check): Check {
  return {
    expected: `${check.expected} or absent`,
    holds: (value) => value === undefined || check.holds(value),
  };
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isInteger(value: unknown): value is number {
  return Number.isSafeInteger(value);
}
