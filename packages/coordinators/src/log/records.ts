import { MalformedError } from "@sordini/base";
import { type Data, type DataOf, versionOfData, zeroUuid } from "@sordini/wire/data";
import * as consumer from "./consumer-schemas.ts";
import {
  groupMetadataKey,
  groupMetadataValue,
  offsetCommitKey,
  offsetCommitValue,
} from "./schemas.ts";

// What a coordinator's log says: facts by key, of which only the last one counts, so that the topic
// can be compacted.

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
} as const satisfies Record<string, Format>;

type Kind = keyof typeof formats;

/** A null value takes back what was said under the key. */
export type RecordOf<K extends Kind> = {
  readonly kind: K;
  readonly key: DataOf<(typeof formats)[K]["key"]>;
  readonly value: DataOf<(typeof formats)[K]["value"]> | null;
};

export type CoordinatorRecord = { [K in Kind]: RecordOf<K> }[Kind];

/** As a record of a batch has it. */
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

export function encodeRecord(record: CoordinatorRecord): KeyAndValue {
  const { kind, key, value } = record;
  const format: Format = formats[kind];
  return {
    key: format.key.encode(key),
    value: value === null ? null : format.value.encode(value, versionOf(record)),
  };
}

/** In which version a value is written: the oldest that says all of it. */
function versionOf({ kind, value }: CoordinatorRecord): number {
  if (kind === "groupMetadata") return 3;
  if (kind !== "offsetCommit" || value === null) return 0;
  if (value.expireTimestamp !== -1) return 1;
  return value.topicId === zeroUuid && value.taggedExpireTimestamp === -1 ? 3 : 4;
}

/**
 * Reads what `encodeRecord`, or Kafka, has written. Throws MalformedError for damage, and for kinds
 * and versions that are newer than this program: without them the state would be another one than
 * was committed. The record keeps no bytes of `value`, which may be a view of a large batch.
 */
export function decodeRecord({ key, value }: KeyAndValue): CoordinatorRecord {
  const type = versionOfData(key);
  const kind = kindsByType.get(type);
  if (kind === undefined) {
    const known = [...kindsByType.keys()].join();
    throw new MalformedError(`a coordinator's record of kind ${type}: this program reads ${known}`);
  }
  const format: Format = formats[kind];
  // Offsets are most of what is loaded, and have no bytes: a copy would be a third of the cost.
  const kept = kind === "offsetCommit" || value === null ? value : new Uint8Array(value);
  return {
    kind,
    key: format.key.decode(key),
    value: kept === null ? null : format.value.decode(kept, { isOwn: true }),
  } as CoordinatorRecord;
}
