import type { Millis } from "@sordini/base";

/** The progress of a scan over the records of a batch. */
export interface RecordCursor {
  /** The index of the next record. */
  index: number;
  /** The byte position of the next record. */
  position: number;
  /** The largest timestamp seen so far. */
  maxTimestamp: Millis;
}

export interface SimpleRecordRules {
  readonly end: number;
  readonly baseTimestamp: Millis;
  readonly requiresKey: boolean;
  readonly timestampMin: Millis;
  readonly timestampMax: Millis;
}

/**
 * Advances `cursor` over valid records of the common form, which have no headers and no varint
 * longer than three bytes. It stops before any other record, valid or not, and leaves that one to
 * the caller's slow path.
 *
 * Every produced record passes through here on the broker's event loop, so the code is tuned for
 * speed (about 8 ns per record, mostly memory latency). Offset deltas are compared with their
 * expected encoding instead of being decoded, and timestamps stay deltas, which are small integers.
 */
export function skipSimpleRecords(
  bytes: Uint8Array,
  cursor: RecordCursor,
  rules: SimpleRecordRules,
): void {
  const size = bytes.length;
  const lastStart = size - endMarginBytes;
  const stop = Math.min(rules.end, indexEnd);
  const deltaMin = asDelta(rules.timestampMin - rules.baseTimestamp);
  const deltaMax = asDelta(rules.timestampMax - rules.baseTimestamp);
  const nullKey = rules.requiresKey ? -1 : 1;
  let { index, position } = cursor;
  let largest = -deltaEnd;
  for (; index < stop && position <= lastStart; index++) {
    let at = position;
    let length = bytes[at] as number;
    if (length >= 0x80) length += ((bytes[++at] as number) << 7) - 0x80;
    if (length >= twoByteEnd || (length & 1) === 1) break;
    const last = at + (length >> 1);
    if (last >= size) break;
    at += 2; // Skips the attributes, which are unused.
    let delta = bytes[at] as number;
    if (delta >= 0x80) delta += ((bytes[++at] as number) << 7) - 0x80;
    if (delta >= twoByteEnd) delta += ((bytes[++at] as number) << 14) - twoByteEnd;
    if (delta >= 2 * deltaEnd) break;
    delta = (delta >> 1) ^ -(delta & 1);
    if (delta < deltaMin || delta > deltaMax) break;
    const low = bytes[at + 1] as number;
    if (index < 1 << 6) {
      if (low !== index << 1) break;
      at += 2;
    } else {
      const middle = bytes[at + 2] as number;
      if (low !== (((index << 1) & 0x7f) | 0x80)) break;
      if (index < 1 << 13) {
        if (middle !== index >> 6) break;
        at += 3;
      } else {
        if (middle !== (((index >> 6) & 0x7f) | 0x80) || bytes[at + 3] !== index >> 13) break;
        at += 4;
      }
    }
    const key = bytes[at++] as number;
    if (key !== nullKey) {
      if ((key & 0x81) !== 0) break;
      at += key >> 1;
      if (at >= size - 2) break;
    }
    let value = bytes[at++] as number;
    if (value >= 0x80) value += ((bytes[at++] as number) << 7) - 0x80;
    if ((value & 1) === 0 && value < twoByteEnd) at += value >> 1;
    else if (value !== 1) break;
    if (at !== last || bytes[at] !== 0) break; // The record must end with a header count of 0.
    if (delta > largest) largest = delta;
    position = last + 1;
  }
  if (index === cursor.index) return;
  cursor.maxTimestamp = Math.max(cursor.maxTimestamp, rules.baseTimestamp + largest);
  cursor.index = index;
  cursor.position = position;
}

/** The caller handles the last bytes, so that this loop never reads beyond the end. */
const endMarginBytes = 24;
/** A value of this size or more indicates that the varint has a third byte. */
const twoByteEnd = 1 << 14;
/** The smallest timestamp delta (about 17 minutes) that does not fit into three bytes. */
const deltaEnd = 1 << 20;
/** The smallest offset delta that does not fit into three bytes. */
const indexEnd = 1 << 20;

/** Clamps a bound on timestamp deltas to the range of three-byte varints. */
function asDelta(difference: number): number {
  return Math.min(Math.max(difference, -deltaEnd - 1), deltaEnd) | 0;
}
