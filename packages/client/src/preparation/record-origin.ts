// A spread of a consumed record copies its `partition`, although the application has not chosen it.
// The spread also copies the record's origin, by which a producer tells that from a choice
// (docs/design/sdk.md#forwarded-records).

import { utf8Encode } from "@sordini/base";
import type { Bytes } from "../types/serde.ts";

/** The key of a consumed record's origin. It is registered, because a process may have two SDKs. */
export const originKey = Symbol.for("sordini.origin");

/** Where a record was consumed. */
export interface RecordOrigin {
  readonly partition: number;
  /** The size of its topic when it was fetched, if that is known. */
  readonly partitionCount: number | undefined;
  readonly key: Uint8Array | null;
  /** Whether a queue has delivered it. */
  readonly isJob?: boolean | undefined;
}

/** A consumed record has its headers under the key, and those have the origin. */
interface HasOrigin {
  readonly [originKey]?: RecordOrigin;
}

/** Returns the origin of a consumed record, of a spread of one, or of its headers. */
export function consumedOriginOf(value: object): RecordOrigin | undefined {
  const held = (value as HasOrigin)[originKey];
  return (held as HasOrigin | undefined)?.[originKey] ?? held;
}

/** Returns a record's origin if it has the `partition` from which it was consumed. */
export function partitionOriginOf(record: {
  readonly partition?: number | undefined;
}): RecordOrigin | undefined {
  // `contentOf` has refused any other number.
  return record.partition === undefined ? undefined : consumedOriginOf(record);
}

/** Copies the origin of a record that must wait, so that it does not keep its batch in memory. */
export function copyOfOrigin(origin: RecordOrigin | undefined): RecordOrigin | undefined {
  if (origin === undefined) return undefined;
  const { partition, partitionCount, key } = origin;
  return { partition, partitionCount, key: key && new Uint8Array(key) };
}

/**
 * Returns the partition of a forwarded record, or undefined if the partitioner must choose. It
 * stays only with the same key in a topic of the same size, where that keeps the key's records
 * together whichever partitioner has placed them.
 */
export function forwardedPartitionOf(
  origin: RecordOrigin,
  target: { readonly key: Bytes | null | undefined; readonly partitionCount: number | undefined },
): number | undefined {
  const { partitionCount, key = null } = target;
  if (partitionCount === undefined || partitionCount !== origin.partitionCount) return undefined;
  return hasSameKey(origin, key) ? origin.partition : undefined;
}

/** Returns whether a serialized key, with its schema id, is the one that was consumed. */
export function hasSameKey({ key: consumed }: RecordOrigin, key: Bytes | null): boolean {
  if (consumed === null || key === null) return consumed === key;
  return Buffer.compare(consumed, typeof key === "string" ? utf8Encode(key) : key) === 0;
}
