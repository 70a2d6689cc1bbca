import type { TransactionResult } from "@sordini/model";
import { PersistentMap, type TopicPartition } from "@sordini/metadata";
import type { CommittedOffset } from "./committed-offset.ts";
import { addBytes, type BytesByGroup, footprintOf } from "./footprint.ts";

/** A partition for which a group stores an offset. */
export interface OffsetKey extends TopicPartition {
  readonly group: string;
}

/** An offset that an open transaction has written. */
export interface PendingOffset extends OffsetKey {
  readonly producerId: number;
  /** The committed offset that it becomes if the transaction commits. */
  readonly committed: CommittedOffset;
}

/**
 * The offsets of open transactions that can still take effect. If two records have the same key,
 * the later one wins regardless of the order of their markers, because compaction keeps that one. A
 * pending offset is therefore dropped as soon as a later record for its key takes effect. The
 * result does not depend on whether the cleaner has already turned a committed transaction into
 * plain records.
 */
export interface PendingOffsets {
  /** By group id and key, in log order, with at most one offset for each producer. */
  readonly byGroup: Index<string, readonly PendingOffset[]>;
  /** Index: the same offsets by producer id and key. */
  readonly byProducer: Index<number, PendingOffset>;
  /** Index: the sum of the offsets' footprints. */
  readonly bytes: BytesByGroup;
}

type Index<K extends string | number, V> = PersistentMap<K, PersistentMap<string, V>>;

export const noPendingOffsets: PendingOffsets = {
  byGroup: PersistentMap.empty(),
  byProducer: PersistentMap.empty(),
  bytes: PersistentMap.empty(),
};

/** Returns the pending offsets of one key, in log order. */
export function pendingAt({ byGroup }: PendingOffsets, key: OffsetKey): readonly PendingOffset[] {
  return byGroup.get(key.group)?.get(encodeKey(key)) ?? [];
}

/** Returns the last pending offset of each of the group's partitions, in no particular order. */
export function lastPendingOf({ byGroup }: PendingOffsets, groupId: string): PendingOffset[] {
  return (byGroup.get(groupId)?.values() ?? []).flatMap((offsets) => offsets.slice(-1));
}

/** Adds an offset. It replaces any that the same producer has written for the key. */
export function addPending(before: PendingOffsets, offset: PendingOffset): PendingOffsets {
  const { producerId } = offset;
  const pending = remove(before, offset, (each) => each.producerId === producerId);
  const encodedKey = encodeKey(offset);
  return {
    byGroup: update(
      pending.byGroup,
      [offset.group, encodedKey],
      [...pendingAt(pending, offset), offset],
    ),
    byProducer: update(pending.byProducer, [producerId, encodedKey], offset),
    bytes: addBytes(pending.bytes, offset.group, footprintOf(offset)),
  };
}

/** Drops the key's pending offsets, because a plain commit or a tombstone has superseded them. */
export function supersedePending(pending: PendingOffsets, key: OffsetKey): PendingOffsets {
  return pending.byGroup.has(key.group) ? remove(pending, key, () => true) : pending;
}

/** Ends a producer's transaction. Returns what stays pending, and the offsets that take effect. */
export function endPending(
  before: PendingOffsets,
  { producerId, result }: { readonly producerId: number; readonly result: TransactionResult },
): { readonly pending: PendingOffsets; readonly effective: readonly PendingOffset[] } {
  const own = before.byProducer.get(producerId)?.values() ?? [];
  let pending = before;
  for (const offset of own) {
    const index = pendingAt(pending, offset).indexOf(offset);
    // A commit also supersedes the earlier offsets of other transactions.
    pending = remove(pending, offset, (_, i) => (result === "commit" ? i <= index : i === index));
  }
  return { pending, effective: result === "commit" ? own : [] };
}

function remove(
  pending: PendingOffsets,
  key: OffsetKey,
  isRemoved: (offset: PendingOffset, index: number) => boolean,
): PendingOffsets {
  const encodedKey = encodeKey(key);
  const kept: PendingOffset[] = [];
  let { byProducer, bytes } = pending;
  for (const [index, offset] of pendingAt(pending, key).entries()) {
    if (isRemoved(offset, index)) {
      byProducer = update(byProducer, [offset.producerId, encodedKey], undefined);
      bytes = addBytes(bytes, key.group, -footprintOf(offset));
    } else {
      kept.push(offset);
    }
  }
  const byGroup = update(
    pending.byGroup,
    [key.group, encodedKey],
    kept.length > 0 ? kept : undefined,
  );
  return { byGroup, byProducer, bytes };
}

/** Sets an entry, or deletes it if `value` is undefined. No inner map is ever empty. */
function update<K extends string | number, V>(
  index: Index<K, V>,
  [outerKey, innerKey]: readonly [K, string],
  value: V | undefined,
): Index<K, V> {
  const before = index.get(outerKey) ?? PersistentMap.empty<string, V>();
  const inner = value === undefined ? before.delete(innerKey) : before.set(innerKey, value);
  return inner.size > 0 ? index.set(outerKey, inner) : index.delete(outerKey);
}

/** The result is unambiguous, because a topic name cannot contain a space. */
function encodeKey({ group, topic, partition }: OffsetKey): string {
  return `${partition} ${topic} ${group}`;
}
