// These lookups cover both tiers of a partition. They need the store only if the result may lie
// below the local start, and then fail with OFFSET_NOT_AVAILABLE while it cannot be read.

import {
  type Epoch,
  type EpochEnd,
  type EpochHistory,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Offset,
} from "@sordini/base";
import {
  type ColdLeader,
  coldWaitMs,
  downloading,
  type FetchedEpoch,
} from "@sordini/broker/feature";
import type { RemotePointer } from "@sordini/model";
import { type FoundRecord, iterateBatches, opaqueBatch } from "@sordini/records";
import type { Extent } from "../format/index.ts";
import type { RecordInspector, TimedOffset } from "@sordini/storage";
import { RemoteBlock } from "./remote-block.ts";
import type { CachedObjects } from "./cached-objects.ts";
import { noStoreError, type RemoteReader } from "./remote-reader.ts";

type Found = TimedOffset | null | Failure;

interface Tiers {
  readonly leader: ColdLeader;
  /** It is undefined on a broker without a store. */
  readonly reader: RemoteReader | undefined;
}

interface Search {
  readonly log: CachedObjects;
  readonly pointer: RemotePointer;
  readonly inspector: RecordInspector;
  readonly end: Offset;
}

/** Downloads the block with offset `from`. Returns undefined if the store fails or is slow. */
export async function downloadBlockAt(
  { leader, reader }: Tiers,
  from: Offset,
): Promise<RemoteBlock | undefined> {
  const block = await reader?.run(
    leader,
    async (log, pointer) => {
      const { value: location } = await log.locate(pointer, { from }).next();
      return location && log.download(location);
    },
    coldWaitMs,
  );
  return block instanceof RemoteBlock ? block : undefined;
}

/**
 * For an epoch that has left the disk, the local start is only an upper bound of its end. If epoch
 * 0 ends at offset 36 and the local log starts at 62, that bound would skip offsets 36 to 61. A
 * follower has no `tiers`, and gets null if it would need them.
 */
export function endOfFetchedEpoch(
  tiers: Tiers | null,
  pointer: RemotePointer,
  { offset, epoch, local, localStart }: FetchedEpoch,
): EpochEnd | Failure | typeof downloading | null {
  if (Math.min(offset, localStart) <= pointer.logStart) return local;
  // A consumer that has caught up with an idle partition must not depend on the store.
  if (pointer.lastEpoch <= epoch && pointer.end >= localStart) {
    return { epoch: pointer.lastEpoch, end: local.end };
  }
  if (tiers === null) return null;
  if (pointer.lastEpoch <= epoch) return local;
  const epochs = tiers.reader?.epochsBeyond(tiers.leader, epoch) ?? noStoreError(tiers.leader);
  if (epochs === downloading || isFailure<EpochHistory>(epochs)) return epochs;
  const found = epochs.endOf({ epoch, logEnd: local.end });
  return found.epoch === -1 ? { epoch, end: pointer.logStart } : found;
}

/** Returns the end offset of a leader epoch, from the manifest if the epoch is no longer local. */
export function findEpochEnd(
  { leader, reader }: Tiers,
  epoch: Epoch,
): EpochEnd | Failure | Promise<EpochEnd | Failure> {
  const local = leader.endOf(epoch);
  if (leader.logStart >= leader.localStart || local.end < 0 || local.end > leader.localStart)
    return local;
  // A consumer that has caught up with an idle partition must not depend on the store.
  if (epoch === leader.cold.span?.lastEpoch) return local;
  const find = async (log: CachedObjects, pointer: RemotePointer): Promise<EpochEnd> => {
    const found = (await log.epochs(pointer)).endOf({ epoch, logEnd: local.end });
    return found.epoch === -1 ? { epoch, end: pointer.logStart } : found;
  };
  return reader?.run(leader, find, coldWaitMs) ?? noStoreError(leader);
}

/** Returns the epoch of an offset. It is -1, which clients accept, if the store is unavailable. */
export async function findEpochOf({ leader, reader }: Tiers, offset: Offset): Promise<Epoch> {
  if (offset >= leader.localStart) return leader.epochOf(offset);
  const find = async (log: CachedObjects, pointer: RemotePointer) =>
    (await log.epochs(pointer)).epochOf(offset);
  const found = await reader?.run(leader, find, coldWaitMs);
  return typeof found === "number" ? found : -1;
}

/** Like `LeaderReplica.offsetByTime`, for both tiers. Rejects on an error of the local disk. */
export async function findOffsetByTime(
  { leader, reader }: Tiers,
  timestampMs: Millis | "largest",
  { end, timeoutMs }: { readonly end: Offset; readonly timeoutMs: Millis },
): Promise<Found> {
  // The disk is searched first, so the store has whatever local retention deletes meanwhile.
  const local = await leader.offsetByTime(timestampMs, { end });
  if (leader.cold.span === null || (local !== null && "error" in local)) return local;
  if (leader.logStart >= leader.localStart) return checkRetained(leader, local);
  if (reader === undefined) return noStoreError(leader);
  const find = async (log: CachedObjects, pointer: RemotePointer): Promise<Found> => {
    const { inspector } = reader;
    const search = { log, pointer, inspector, end: Math.min(end, leader.localStart) };
    if (timestampMs !== "largest") return findFirst(search, timestampMs);
    const { extents } = await log.manifest(pointer);
    const atLeastMs = Math.max(0, local?.timestampMs ?? 0);
    const largestMs = await largestTimestampIn(extents, search, atLeastMs - 1);
    if (typeof largestMs !== "number") return largestMs;
    return largestMs < atLeastMs ? null : findFirst(search, largestMs);
  };
  return checkRetained(leader, (await reader.run(leader, find, timeoutMs)) ?? local);
}

function checkRetained({ logStart, name }: ColdLeader, found: Found): Found {
  if (found === null || "error" in found || found.offset >= logStart) return found;
  return failure("OFFSET_NOT_AVAILABLE", `Records of ${name} were deleted during the lookup`);
}

/** Finds the first remote record at or after a timestamp. */
async function findFirst(search: Search, timestampMs: Millis): Promise<Found> {
  const { log, pointer, inspector, end } = search;
  const from = pointer.logStart;
  const query = { kind: "find", timestampMs, offsetMin: from } as const;
  for await (const location of log.locate(pointer, { from, timestampMs })) {
    if (location.from >= end) break;
    for (const { bytes, batch } of batchesIn(await log.download(location), search)) {
      const { baseOffset, maxTimestamp } = batch.header;
      if (maxTimestamp < timestampMs) continue;
      const byHeader = { offset: Math.max(baseOffset, from), timestampMs: maxTimestamp };
      const found = await inspector.inspect(opaqueBatch(bytes, batch), query, "remote lookups");
      if (isFailure<FoundRecord>(found)) {
        return found.error === "THROTTLING_QUOTA_EXCEEDED" ? found : byHeader;
      }
      if (found.offset >= 0) return found;
      // Only the first batch can owe its timestamp to a deleted record.
      if (baseOffset >= from) return byHeader;
    }
  }
  return null;
}

/**
 * Returns the largest timestamp of the searched offsets, or `knownMs` if that is larger. Only the
 * extents that straddle an end of those offsets are downloaded.
 */
async function largestTimestampIn(
  extents: readonly Extent[],
  search: Search,
  knownMs: Millis,
): Promise<Millis | Failure> {
  const { log, pointer, end } = search;
  const start = pointer.logStart;
  let largestMs = knownMs;
  for (const extent of extents.toReversed()) {
    if (extent.to <= start || extent.from >= end || extent.maxTimestampMs <= largestMs) continue;
    if (extent.from >= start && extent.to <= end) largestMs = extent.maxTimestampMs;
    else if (extent.level > 0) {
      const found = await largestTimestampIn(await log.readPage(extent), search, largestMs);
      if (typeof found !== "number") return found;
      largestMs = found;
    } else {
      const wanted = { from: Math.max(start, extent.from), timestampMs: largestMs + 1 };
      for await (const location of log.locate(pointer, wanted)) {
        if (location.from >= Math.min(end, extent.to)) break;
        const found = await largestTimestampOf(await log.download(location), search);
        if (typeof found !== "number") return found;
        largestMs = Math.max(largestMs, found);
      }
    }
  }
  return largestMs;
}

/** If the log starts inside a batch, that batch's header may have a deleted record's timestamp. */
async function largestTimestampOf(block: RemoteBlock, search: Search): Promise<Millis | Failure> {
  const { inspector, pointer } = search;
  const offsetMin = pointer.logStart;
  const query = { kind: "find", timestampMs: 0, offsetMin, findsLargest: true } as const;
  let largestMs = -1;
  for (const { bytes, batch } of batchesIn(block, search)) {
    let timestampMs = batch.header.maxTimestamp;
    if (batch.header.baseOffset < offsetMin) {
      const kept = await inspector.inspect(opaqueBatch(bytes, batch), query, "remote lookups");
      if (!isFailure<FoundRecord>(kept)) timestampMs = kept.timestampMs;
      else if (kept.error === "THROTTLING_QUOTA_EXCEEDED") return kept;
    }
    largestMs = Math.max(largestMs, timestampMs);
  }
  return largestMs;
}

function* batchesIn(block: RemoteBlock, { pointer, end }: Search) {
  const { recordSets } = block.read({ offset: pointer.logStart, bytesMax: Infinity, end });
  for (const bytes of recordSets) for (const batch of iterateBatches(bytes)) yield { bytes, batch };
}
