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

/**
 * Limits the guesses of `crcsAfter`, because each has a chance of 1 in 2^32 to match by accident.
 */
const candidateCrcsMax = 64;

/**
 * Yields the batches and the corrupt ranges of a segment, from `start` on.
 *
 * A batch's own CRC cannot show that it belongs here: a faulty disk may have written another
 * partition's valid batch to this position. So where the segment is indexed, this also compares
 * each block with the CRC in the index (docs/design/storage.md#reads). If they match, the block's
 * batches are called confirmed. Bytes without an index get only the checks of `scanSegment`.
 */
export async function* scanBlocks(
  segment: ExpectedSegment,
  start: IndexPoint,
  blockOf: (offset: Offset) => Promise<Blocks | null>,
): AsyncGenerator<Found, void> {
  let unindexed: AsyncGenerator<Found, void> | undefined;
  for (let { offset, position } = start; position < segment.end.position;) {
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

/**
 * Returns the batches of a block and the corrupt ranges between them. If the block's CRC does not
 * confirm the batches that look valid, any of them may be wrong, so the whole block is returned as
 * one corrupt range.
 */
export async function scanBlock(segment: ExpectedSegment, block: Blocks): Promise<Found[]> {
  const { from, to } = block;
  const range = rangeOf(block);
  const bytes = await segment.file.read(range);
  const read: ScannedFile["read"] = async ({ position, length }) =>
    bytes.subarray(position - from.position, position - from.position + length);
  const known = { ...segment, file: { read }, end: to };
  // The first attempt accepts any leader epoch below the log start, where the log has forgotten the
  // epochs. A corrupt epoch there would make the whole block count as corrupt. The second attempt
  // tries to find that batch, by assuming that those batches had the epoch of the log start.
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
 * Takes the possible values of the running CRC before `found`, and returns those after it.
 *
 * Suppose that a block has the batches A, B and C, and B is corrupt. To confirm A and C, the scan
 * must know what the original B added to the block's CRC. That can be computed from B's first 21
 * bytes, which hold its offset, length, epoch, magic and own CRC. Those bytes may be the corrupt
 * ones, so this tries them both as they are and as rebuilt from the rest of B and from the log.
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

/**
 * Continues the running CRC `seed` over `bytes`, using only the headers of their batches. Returns
 * null if the length fields do not divide the bytes into whole batches.
 */
function crcFromHeaders(bytes: Uint8Array, seed: number): number | null {
  let crc = seed;
  for (let rest = bytes; rest.length > 0;) {
    const sizeBytes = declaredSize(rest);
    if (sizeBytes < batchOverheadBytes || sizeBytes > rest.length) return null;
    crc = expectedCrcAfter(rest, 0, crc);
    rest = rest.subarray(sizeBytes);
  }
  return crc;
}
