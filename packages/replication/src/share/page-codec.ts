// A stored page is a sequence of ranges. Each has four unsigned varints: its first offset within
// the page, its length, its delivery count and its state. A retrying range then has its remaining
// delay as an unsigned varint, and the wall-clock time of the write, or -1, as a varlong. Locks are
// not stored, so a new leader finds active records ready, and their last delivery does not count.

import { ByteReader, ByteWriter, MalformedError, type Millis } from "@sordini/base";
import { offsetsPerSharePage, type SharePage } from "@sordini/model";
import { type RecordRange, type RecordState, unlocked } from "./unfinished-ranges.ts";

/** One reading of the monotonic clock and of the wall clock. */
export interface Instant {
  readonly now: Millis;
  /** Null if the nodes do not agree on the time. */
  readonly wallMs: Millis | null;
}

const unknownTime = -1;
const storedStates: readonly RecordState[] = ["ready", "retrying", "deadLettering"];

/** Encodes the ranges of one page, which must be in offset order. */
export function encodePage(ranges: readonly RecordRange[], { now, wallMs }: Instant): Uint8Array {
  const writer = new ByteWriter(32);
  for (const { from, to, delivery } of ranges) {
    const { state, deliveryCount, untilMs } = delivery;
    const isActive = state === "active";
    writer.uvarint(from % offsetsPerSharePage).uvarint(to - from);
    writer.uvarint(isActive ? deliveryCount - 1 : deliveryCount);
    writer.uvarint(storedStates.indexOf(isActive ? "ready" : state));
    if (state !== "retrying") continue;
    writer.uvarint(Math.max(0, Math.ceil(untilMs - now))).varlong(Math.ceil(wallMs ?? unknownTime));
  }
  return new Uint8Array(writer.written);
}

/** Decodes the ranges of one page. Throws MalformedError if the page is invalid. */
export function decodePage({ index, content }: SharePage, { now, wallMs }: Instant): RecordRange[] {
  const reader = new ByteReader(content);
  const base = index * offsetsPerSharePage;
  const ranges: RecordRange[] = [];
  while (reader.remaining > 0) {
    const from = base + reader.uvarint();
    const to = from + reader.uvarint();
    const deliveryCount = reader.uvarint();
    const state = storedStates[reader.uvarint()];
    const isInOrder = from >= (ranges.at(-1)?.to ?? base) && from < to;
    if (state === undefined || !isInOrder || to > base + offsetsPerSharePage) {
      throw new MalformedError(`The stored share state has an invalid range at offset ${from}`);
    }
    const delayMs = state === "retrying" ? readDelayMs(reader, wallMs) : Infinity;
    ranges.push({ from, to, delivery: unlocked(state, deliveryCount, now + delayMs) });
  }
  return ranges;
}

/**
 * Reads the remaining delay of a retrying range. It subtracts the time since the page was written
 * only if the nodes agreed on the time both then and now.
 */
function readDelayMs(reader: ByteReader, wallMs: Millis | null): Millis {
  const remainingMs = reader.uvarint();
  const writtenAtMs = reader.varlong();
  if (wallMs === null || writtenAtMs === unknownTime) return remainingMs;
  return remainingMs - Math.max(0, wallMs - writtenAtMs);
}
