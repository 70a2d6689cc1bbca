import { viewOf } from "@sordini/base";
import type { OffsetRange } from "../types.ts";

const rangeBytes = 16;

/** Returns the contents of a log's `salvaged` file: the offsets that the salvage has dropped. */
export function encodeLostRanges(ranges: readonly OffsetRange[]): Uint8Array {
  const bytes = new Uint8Array(ranges.length * rangeBytes);
  const view = viewOf(bytes);
  for (const [index, { from, to }] of ranges.entries()) {
    view.setBigInt64(index * rangeBytes, BigInt(from));
    view.setBigInt64(index * rangeBytes + 8, BigInt(to));
  }
  return bytes;
}

/** Reverses `encodeLostRanges`. The file of an earlier version is empty, and yields no range. */
export function decodeLostRanges(bytes: Uint8Array): OffsetRange[] {
  const view = viewOf(bytes);
  return Array.from({ length: Math.floor(bytes.length / rangeBytes) }, (_, index) => ({
    from: Number(view.getBigInt64(index * rangeBytes)),
    to: Number(view.getBigInt64(index * rangeBytes + 8)),
  }));
}
