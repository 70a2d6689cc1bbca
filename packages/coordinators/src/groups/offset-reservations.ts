import { addBytes, entryBytes, footprintOfOffset } from "./footprint.ts";
import type { Image } from "./image.ts";
import { type OffsetKey, pendingAt } from "./pending-offsets.ts";

/** The images before and after a record or a command. */
export interface Change {
  readonly before: Image;
  readonly after: Image;
}

/** Returns `after` with updated reservations for `keys`, the distinct keys that have changed. */
export function updateReservations({ before, after }: Change, keys: readonly OffsetKey[]): Image {
  let { offsetBytes } = after;
  for (const key of keys) {
    const addedBytes = reservedBytesOf(after, key) - reservedBytesOf(before, key);
    offsetBytes = addBytes(offsetBytes, key.group, addedBytes);
  }
  return { ...after, offsetBytes };
}

/** Returns the most that the key's pending offsets can add. A new key may also add its topic. */
function reservedBytesOf({ offsets, pending }: Image, key: OffsetKey): number {
  const stored = offsets.get(key.group)?.get(key.topic)?.get(key.partition);
  const topicBytes = stored === undefined ? entryBytes : 0;
  let bytes = 0;
  for (const { committed } of pendingAt(pending, key)) {
    bytes = Math.max(bytes, topicBytes + footprintOfOffset(committed) - footprintOfOffset(stored));
  }
  return bytes;
}
