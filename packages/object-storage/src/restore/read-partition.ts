import type { Offset } from "@sordini/base";
import { type BatchHeader, iterateBatches } from "@sordini/records";
import type { Backup, BackupPartition, BackupTopic } from "../format/backup.ts";
import { getBlock, getFooter } from "../format/data-object.ts";
import { corruptObject } from "../format/documents.ts";
import { type Extent, getManifest, getPage, walkExtents } from "../format/manifest.ts";
import { partitionPrefixOf } from "../format/names.ts";
import { withRetries } from "../format/retries.ts";
import type { SourcePorts } from "./ports.ts";

/** One partition of a backup, with the ports to read it. */
export interface StoredPartition extends SourcePorts, BackupPartition {
  readonly partition: number;
  readonly prefix: string;
  readonly producers: Backup["producers"];
}

export interface StoredBatch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** Returns the partitions of one topic of a backup. */
export function storedPartitionsOf(
  ports: SourcePorts,
  { clusterId, producers }: Backup,
  { topicId, partitions }: BackupTopic,
): StoredPartition[] {
  return partitions.map((each, partition) => {
    const prefix = partitionPrefixOf({ clusterId, topicId, partition });
    return { ...ports, ...each, partition, prefix, producers };
  });
}

/**
 * Yields the data objects from an offset to the end of the backup. It rejects if they leave out an
 * offset, or if a page is unreadable and `onBadPage` is absent or rethrows.
 */
export async function* dataObjectsOf(
  source: StoredPartition,
  start: Offset,
  onBadPage?: (error: unknown) => void,
): AsyncGenerator<Extent> {
  const { manifest, prefix, end } = source;
  const from = Math.max(start, source.logStart);
  if (from >= end) return;
  let next = from;
  const gap = () => corruptObject(prefix + manifest, `it lists no object for offset ${next}`);
  if (manifest === null) throw gap();
  const { extents } = await withRetries(source, () => getManifest(source, manifest));
  const readPage = (page: Extent) =>
    withRetries(source, () => getPage(source, page)).catch((error: unknown) => {
      if (onBadPage === undefined) throw error;
      onBadPage(error);
      next = page.to;
      return [];
    });
  for await (const extent of walkExtents(extents, { from, readPage })) {
    if (extent.from > next) throw gap();
    if (extent.level > 0) continue;
    yield extent;
    next = extent.to;
  }
  if (next < end) throw gap();
}

/** Yields the batches that a `read_committed` consumer would get, one block at a time. */
export async function* committedBlocksOf(
  source: StoredPartition,
  extent: Extent,
  from: Offset,
): AsyncGenerator<StoredBatch[]> {
  const footer = await withRetries(source, () => getFooter(source, extent));
  const aborted = Map.groupBy(footer.aborted, ({ producerId }) => producerId);
  for (const each of aborted.values()) each.sort((a, b) => b.markerOffset - a.markerOffset);
  const isAborted = ({ producerId, baseOffset }: BatchHeader): boolean => {
    const later = aborted.get(producerId) ?? [];
    while ((later.at(-1)?.markerOffset ?? Infinity) < baseOffset) later.pop();
    return (later.at(-1)?.firstOffset ?? Infinity) <= baseOffset;
  };
  const start = Math.max(from, extent.from, source.logStart);
  for (const block of footer.blocks.filter(({ to }) => to > start)) {
    const bytes = await withRetries(source, () => getBlock(source, extent, block));
    const batches: StoredBatch[] = [];
    for (const { header, position } of iterateBatches(bytes)) {
      if (header.nextOffset <= start || header.isControl || header.recordCount === 0) continue;
      if (header.isTransactional && isAborted(header)) continue;
      batches.push({ header, bytes: bytes.subarray(position, position + header.sizeBytes) });
    }
    yield batches;
  }
}

/**
 * Yields the committed batches that end after `from`, except those that a Streams app wrote after
 * its offsets were captured. Rejects with an ObjectStoreError.
 */
export async function* committedBatchesOf(
  source: StoredPartition,
  from: Offset,
): AsyncGenerator<StoredBatch> {
  const { cutStart = Infinity, producers = [] } = source;
  const endEpochs = new Map<number, number>();
  for (const { producerId, endEpoch } of cutStart < source.end ? producers : []) {
    endEpochs.set(producerId, Math.max(endEpoch, endEpochs.get(producerId) ?? 0));
  }
  const isIncluded = ({ header }: StoredBatch): boolean =>
    !header.isTransactional ||
    header.baseOffset < cutStart ||
    header.producerEpoch < (endEpochs.get(header.producerId) ?? 0);
  for await (const extent of dataObjectsOf(source, from)) {
    for await (const batches of committedBlocksOf(source, extent, from)) {
      yield* batches.filter(isIncluded);
    }
  }
}
