import {
  bounded,
  isHex,
  isUuid,
  MalformedError,
  quoted,
  utf8Decode,
  utf8Encode,
} from "@sordini/base";
import {
  aclOperations,
  aclPatternTypes,
  aclPermissions,
  aclResourceTypes,
  brokerModes,
  scramMechanisms,
} from "@sordini/model";
import type { MetadataRecord, RecordKind } from "./records.ts";

// Records have the same encoding in the Raft log, in snapshots and on the stream to brokers: a
// batch is one JSON array in UTF-8 (docs/adr/0011). Metadata changes are rare and small, so a log
// that any tool can read matters more than its size. This module validates every field that comes
// from a disk or a peer, and the rest of the code trusts the types.

/** Encodes the records as one batch. */
export function encodeRecords(records: readonly MetadataRecord[]): Uint8Array {
  return utf8Encode(JSON.stringify(records));
}

/** Concatenates batches. The result equals the encoding of all their records as one batch. */
export function joinBatches(batches: readonly Uint8Array[]): Uint8Array {
  const nonEmpty = batches.filter((batch) => batch.length > emptyBatch.length);
  if (nonEmpty.length === 0) return emptyBatch;
  const joined = new Uint8Array(nonEmpty.reduce((sum, batch) => sum + batch.length - 1, 1));
  let position = 0;
  for (const batch of nonEmpty) {
    joined.set(batch, position);
    // This batch's "[" overwrote the previous batch's "]". A comma joins the two arrays.
    if (position > 0) joined[position] = comma;
    position += batch.length - 1;
  }
  return joined;
}

const emptyBatch = encodeRecords([]);
const comma = 0x2c;

/**
 * Decodes and validates a batch. Throws NewerRecordError for a record kind or version that this
 * release does not know, and MalformedError for any other invalid input. No record is ever skipped,
 * because that would silently lose metadata.
 */
export function decodeRecords(bytes: Uint8Array): readonly MetadataRecord[] {
  const batch = parse(utf8Decode(bytes));
  if (!Array.isArray(batch)) throw new MalformedError("Metadata batch is not a JSON array");
  for (let index = 0; index < batch.length; index++) {
    const value: unknown = batch[index];
    const kind = kindOf(value, index);
    const problem = checkFields(layouts[kind], value as Fields);
    if (problem !== null) {
      throw new MalformedError(`Invalid metadata record ${index} (${kind}): ${problem}`);
    }
  }
  return batch as MetadataRecord[];
}

/** Returns the reason why `decodeRecords` would reject the record, or null if it is valid. */
export function checkRecord(record: MetadataRecord): string | null {
  const problem = checkFields(layouts[record.kind], record as unknown as Fields);
  return problem === null ? null : `${record.kind}: ${problem}`;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new MalformedError(`Metadata batch is not valid JSON: ${String(error)}`);
  }
}

/** The record was written by a newer release. It is not corrupt and must not be discarded. */
export class NewerRecordError extends MalformedError {}

const currentVersion = 1;

type Fields = Readonly<Record<string, unknown>>;

function kindOf(value: unknown, index: number): RecordKind {
  if (!isObject(value)) throw new MalformedError(`Metadata record ${index} is not an object`);
  const { kind, v } = value;
  if (typeof kind !== "string" || !isInteger(v) || v < 1) {
    throw new MalformedError(`Metadata record ${index} has no kind and version`);
  }
  if (!Object.hasOwn(layouts, kind) || v > currentVersion) {
    throw new NewerRecordError(
      `Metadata record ${index} (${bounded(kind)}, version ${v}) was written by a newer Sordini: ` +
        "upgrade this node",
    );
  }
  return kind as RecordKind;
}

/** Describes the first invalid field, or returns null if all fields are valid. */
function checkFields(layout: Layout, fields: Fields): string | null {
  for (const field in layout) {
    const check = layout[field] as Check;
    if (!check.holds(fields[field])) {
      const found = check.isSecret === true ? "invalid" : describeValue(fields[field]);
      return `${field} is ${found}, expected ${check.expected}`;
    }
  }
  return null;
}

/** The value is untrusted, so the description is short and omits nested values. */
function describeValue(value: unknown): string {
  if (value === undefined) return "missing";
  if (Array.isArray(value)) return `a list of ${value.length}`;
  if (isObject(value)) return "an invalid object";
  return typeof value === "string" ? quoted(value) : JSON.stringify(value);
}

// Never tighten these validation rules: every later release must be able to read what an earlier
// one accepted and stored in its snapshots. Stricter rules for new records belong in `plan`.

interface Check {
  readonly expected: string;
  readonly holds: (value: unknown) => boolean;
  /** If true, an error does not show the value. */
  readonly isSecret?: boolean;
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
const positive: Check = {
  expected: "a number > 0",
  holds: (v) => typeof v === "number" && Number.isFinite(v) && v > 0,
};
const quotaEntity: Check = {
  expected: "an entity with a name or null for each of its types",
  holds: (v) => isObject(v) && Object.values(v).every((name) => name === null || text.holds(name)),
};
const secretBytes: Check = {
  expected: "hexadecimal digits",
  holds: (v) => typeof v === "string" && isHex(v),
  isSecret: true,
};
const scramMechanism: Check = {
  expected: scramMechanisms.join(" or "),
  holds: (v) => scramMechanisms.some((mechanism) => mechanism === v),
};
const endpoint: Check = {
  expected: "an endpoint with listener, host and port",
  holds: (v) => isObject(v) && text.holds(v.listener) && text.holds(v.host) && count.holds(v.port),
};
const resource: Check = {
  expected: "a resource with a name and the type topic, group, broker or cluster",
  holds: (v) =>
    isObject(v) &&
    ["topic", "group", "broker", "cluster"].includes(v.type as string) &&
    text.holds(v.name),
};
const acl: Check = {
  expected: "an ACL with a resource pattern, principal, host, operation and permission",
  holds: (v) =>
    isObject(v) &&
    [v.resourceName, v.principal, v.host].every(text.holds) &&
    aclResourceTypes.some((each) => each === v.resourceType) &&
    aclPatternTypes.some((each) => each === v.patternType) &&
    aclOperations.some((each) => each === v.operation) &&
    aclPermissions.some((each) => each === v.permission),
};
const brokerMode: Check = {
  expected: brokerModes.join(" or "),
  holds: (v) => brokerModes.some((mode) => mode === v),
};
const reassignment: Check = {
  expected: "a reassignment with the adding, removing and original replicas",
  holds: (v) =>
    isObject(v) &&
    [v.adding, v.removing, v.original].every(list(count).holds) &&
    optional(text).holds(v.reason),
};
const removal: Check = {
  expected: "a broker id with a leader epoch",
  holds: (v) => isObject(v) && count.holds(v.brokerId) && count.holds(v.leaderEpoch),
};
const replicaDefaults: Check = {
  expected: "a minimum ISR with a durability",
  holds: (v) => isObject(v) && count.holds(v.minInsyncReplicas) && flag.holds(v.isSynced),
};

const brokerFields = { brokerId: count, brokerEpoch: count };
const partitionFields = { topicId: uuid, partition: count };
const replicaFields = { replicas: list(count), reassignment: optional(reassignment) };
const leaderFields = {
  isr: list(count),
  elr: optional(list(count)),
  lastKnownElr: optional(list(count)),
  recoveryEpoch: optional(count),
  recoveryLogStart: optional(count),
  leader: leaderId,
  leaderEpoch: count,
  partitionEpoch: count,
};

/** The check for each field of each record kind. A missing field is a compile error. */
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
    hostId: optional(text),
    replicaDefaults: optional(replicaDefaults),
    fenced: flag,
    inControlledShutdown: flag,
    supportedLevel: optional(count),
    mode: optional(brokerMode),
    degraded: optional(text),
  },
  brokerChanged: {
    ...brokerFields,
    fenced: optional(flag),
    inControlledShutdown: optional(flag),
    supportedLevel: optional(count),
    hostId: optional(text),
    replicaDefaults: optional(replicaDefaults),
  },
  brokerModeSet: { brokerId: count, mode: brokerMode },
  brokerDegraded: { ...brokerFields, reason: nullable(text) },
  brokerUnregistered: brokerFields,
  brokerEpochGiven: { lastBrokerEpoch: count },
  topic: { topicId: uuid, name: text, internal: flag },
  partition: {
    ...partitionFields,
    ...replicaFields,
    ...leaderFields,
    removals: optional(list(removal)),
  },
  partitionChanged: { ...partitionFields, ...leaderFields },
  partitionReassigned: { ...partitionFields, ...replicaFields, ...leaderFields },
  topicRemoved: { topicId: uuid },
  configSet: { resource, key: text, value: nullable(text) },
  quotaSet: { entity: quotaEntity, key: text, value: nullable(positive) },
  scramCredentialSet: {
    user: text,
    mechanism: scramMechanism,
    credentialId: count,
    isSuperseded: optional(flag),
    salt: secretBytes,
    iterations: count,
    storedKey: secretBytes,
    serverKey: secretBytes,
  },
  scramCredentialRemoved: { user: text, mechanism: scramMechanism },
  scramCredentialIdGiven: { lastCredentialId: count },
  aclCreated: { acl },
  aclDeleted: { acl },
  balancingSet: { enabled: flag },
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
