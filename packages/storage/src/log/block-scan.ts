import { type Offset, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  crcAtByte,
  expectedCrcAfter,
  leaderEpochAt,
  magicAtByte,
} from "@sordini/records";
import { type Blocks, type IndexPoint, rangeOf } from "../indexes/block-index.ts";
import { declaredSize, type ScannedBatch, type ScannedFile } from "./batch-scan.ts";
import { type CorruptBytes, type ExpectedSegment, scanSegment } from "./segment-scan.ts";

type Found = ScannedBatch | CorruptBytes;

/** Each candidate has a chance of 1 in 2^32 to confirm a block wrongly. */
const candidateCrcsMax = 64;

/**
 * Like `scanSegment`, but yields an indexed batch only if the CRC of its block confirms it. A block
 * that is not confirmed is corrupt as a whole (docs/design/storage.md#reads).
 */
export async function* scanBlocks(
  segment: ExpectedSegment,
  start: IndexPoint,
  blockOf: (offset: Offset) => Promise<Blocks | null>,
): AsyncGenerator<Found, void> {
  let unindexed: AsyncGenerator<Found, void> | undefined;
  for (let { offset, position } = start; position < segment.end.position; ) {
    const block = await blockOf(offset);
    if (block !== null && position < block.to.position) {
      for (const found of await scanBlock(segment, block)) {
        if (found.position + found.sizeBytes > position) yield found;
      }
      ({ offset, position } = block.to);
      unindexed = undefined;
      continue;
    }
    unindexed ??= scanSegment(segment, { offset, position });
    const { value: found } = await unindexed.next();
    if (found === undefined) return;
    yield found;
    offset = "bytes" in found ? found.nextOffset : found.to;
    position = found.position + found.sizeBytes;
  }
}

/** Returns the confirmed batches of a block and the corrupt ranges between them. */
export async function scanBlock(segment: ExpectedSegment, block: Blocks): Promise<Found[]> {
  const { from, to } = block;
  const range = rangeOf(block);
  const bytes = await segment.file.read(range);
  const read: ScannedFile["read"] = async ({ position, length }) =>
    bytes.subarray(position - from.position, position - from.position + length);
  const known = { ...segment, file: { read }, end: to };
  // The epochs of deleted batches are unknown, so a second attempt assumes that of the log start.
  const epochOf = (offset: Offset) => segment.epochs.epochOf(Math.max(offset, segment.logStart));
  let hasValidBatches = false;
  for (const expected of [known, { ...known, epochs: { epochOf }, logStart: 0 }]) {
    const all: Found[] = [];
    let crcs = [from.crc];
    for await (const found of scanSegment(expected, from)) {
      all.push(found);
      hasValidBatches ||= "bytes" in found;
      crcs = await crcsAfter(expected, found, crcs);
    }
    if (crcs.includes(to.crc) || !hasValidBatches) return all;
  }
  const { position, length: sizeBytes } = range;
  return [{ from: from.offset, to: to.offset, position, sizeBytes, hasValidBatches: true }];
}

/**
 * Extends the candidates for a block's running CRC. What a corrupt batch once added to it follows
 * from its first 21 bytes if the rest is damaged, and from the rest if those bytes are damaged.
 */
async function crcsAfter(
  { file, crc32c, epochs }: ExpectedSegment,
  found: Found,
  seeds: readonly number[],
): Promise<number[]> {
  if ("bytes" in found) return seeds.map((seed) => expectedCrcAfter(found.bytes, 0, seed));
  const bytes = await file.read({ position: found.position, length: found.sizeBytes });
  if (bytes.length < batchOverheadBytes) return [];
  const crcs = seeds.flatMap((seed) => crcFromHeaders(bytes, seed) ?? []);
  const rebuilt = new Uint8Array(bytes);
  const view = viewOf(rebuilt);
  view.setBigInt64(0, BigInt(found.from));
  view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
  view.setInt8(magicAtByte, 2);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  for (const epoch of [epochs.epochOf(found.to - 1), leaderEpochAt(bytes, 0)]) {
    view.setInt32(batchLengthEndsAtByte, epoch);
    crcs.push(...seeds.map((seed) => expectedCrcAfter(rebuilt, 0, seed)));
  }
  return [...new Set(crcs)].slice(0, candidateCrcsMax);
}

/** Returns null unless the length fields divide the bytes into whole batches. */
function crcFromHeaders(bytes: Uint8Array, seed: number): number | null {
  let crc = seed;
  for (let rest = bytes; rest.length > 0; ) {
    const sizeBytes = declaredSize(rest);
    if (sizeBytes < batchOverheadBytes || sizeBytes > rest.length) return null;
    crc = expectedCrcAfter(rest, 0, crc);
    rest = rest.subarray(sizeBytes);
  }
  return crc;
}
