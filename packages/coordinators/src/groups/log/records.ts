import { MalformedError } from "@sordini/base";
import { type Data, type DataOf, versionOfData, zeroUuid } from "@sordini/wire/data";
import * as consumer from "./consumer-schemas.ts";
import {
  groupMetadataKey,
  groupMetadataValue,
  offsetCommitKey,
  offsetCommitValue,
} from "./schemas.ts";
import { shareFormats } from "./share-schemas.ts";

// The records of `__consumer_offsets`. Only the latest value of each key matters, so the topic can
// be compacted.

interface Format<Key extends Data = Data, Value extends Data = Data> {
  readonly key: Key;
  readonly value: Value;
}

const formats = {
  offsetCommit: { key: offsetCommitKey, value: offsetCommitValue },
  groupMetadata: { key: groupMetadataKey, value: groupMetadataValue },
  consumerGroupMetadata: {
    key: consumer.consumerGroupMetadataKey,
    value: consumer.consumerGroupMetadataValue,
  },
  consumerGroupPartitionMetadata: {
    key: consumer.consumerGroupPartitionMetadataKey,
    value: consumer.consumerGroupPartitionMetadataValue,
  },
  consumerGroupMemberMetadata: {
    key: consumer.consumerGroupMemberMetadataKey,
    value: consumer.consumerGroupMemberMetadataValue,
  },
  consumerGroupTargetAssignmentMetadata: {
    key: consumer.consumerGroupTargetAssignmentMetadataKey,
    value: consumer.consumerGroupTargetAssignmentMetadataValue,
  },
  consumerGroupTargetAssignmentMember: {
    key: consumer.consumerGroupTargetAssignmentMemberKey,
    value: consumer.consumerGroupTargetAssignmentMemberValue,
  },
  consumerGroupCurrentMemberAssignment: {
    key: consumer.consumerGroupCurrentMemberAssignmentKey,
    value: consumer.consumerGroupCurrentMemberAssignmentValue,
  },
  ...shareFormats,
} as const satisfies Record<string, Format>;

type Kind = keyof typeof formats;

/** A decoded record. A null value is a tombstone. */
export type RecordOf<K extends Kind> = {
  readonly kind: K;
  readonly key: DataOf<(typeof formats)[K]["key"]>;
  readonly value: DataOf<(typeof formats)[K]["value"]> | null;
};

export type CoordinatorRecord = { [K in Kind]: RecordOf<K> }[Kind];

/** An encoded record. */
export interface KeyAndValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

const kindsByType = new Map<number, Kind>(
  Object.entries(formats).flatMap(([kind, { key }]) => {
    const [first, last] = key.versions;
    return Array.from({ length: last - first + 1 }, (_, i) => [first + i, kind as Kind] as const);
  }),
);

/** Encodes a record. All but those of share groups have Kafka's format. */
export function encodeRecord(record: CoordinatorRecord): KeyAndValue {
  const { kind, key, value } = record;
  const format: Format = formats[kind];
  return {
    key: format.key.encode(key),
    value: value === null ? null : format.value.encode(value, versionOf(record)),
  };
}

/** Returns the oldest version that can represent the value. */
function versionOf({ kind, value }: CoordinatorRecord): number {
  if (kind === "groupMetadata") return 3;
  if (kind !== "offsetCommit" || value === null) return 0;
  if (value.expireTimestamp !== -1) return 1;
  return value.topicId === zeroUuid && value.taggedExpireTimestamp === -1 ? 3 : 4;
}

/**
 * Decodes a record that `encodeRecord` or Kafka wrote. The result does not reference `value`, which
 * may be a view of a large batch.
 *
 * Throws MalformedError for corrupt data and for unknown record types and versions, because
 * skipping a record would produce a state that differs from the committed one.
 */
export function decodeRecord({ key, value }: KeyAndValue): CoordinatorRecord {
  const type = versionOfData(key);
  const kind = kindsByType.get(type);
  if (kind === undefined) {
    const known = [...kindsByType.keys()].join();
    throw new MalformedError(`Unknown group record type ${type}; this version supports ${known}`);
  }
  const format: Format = formats[kind];
  // Offset records are not copied, because they have no byte fields. They dominate loading, and
  // copying would make it 50% slower.
  const kept = kind === "offsetCommit" || value === null ? value : new Uint8Array(value);
  return {
    kind,
    key: format.key.decode(key),
    value: kept === null ? null : format.value.decode(kept, { isOwn: true }),
  } as CoordinatorRecord;
}
