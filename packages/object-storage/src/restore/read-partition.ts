import type { Offset } from "@sordini/base";
import { type BatchHeader, iterateBatches } from "@sordini/records";
import type { Backup, BackupPartition, BackupTopic } from "../format/backup.ts";
import { getBlock, getFooter } from "../format/data-object.ts";
import { corruptObject } from "../format/documents.ts";
import {
  type Extent,
  findEarlierManifest,
  getManifest,
  getPage,
  walkExtents,
} from "../format/manifest.ts";
import { partitionPrefixOf } from "../format/names.ts";
import { withRetries } from "../format/retries.ts";
import type { SourcePorts } from "./ports.ts";

/** One partition of a backup, with the ports to read it. */
export interface StoredPartition extends SourcePorts, BackupPartition {
  readonly partition: number;
  readonly prefix: string;
}

export interface StoredBatch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** Returns the partitions of one topic of a backup. */
export function storedPartitionsOf(
  ports: SourcePorts,
  { clusterId }: Backup,
  { topicId, partitions }: BackupTopic,
): StoredPartition[] {
  return partitions.map((each, partition) => {
    const prefix = partitionPrefixOf({ clusterId, topicId, partition });
    return { ...ports, ...each, partition, prefix };
  });
}

/**
 * Yields the data objects from an offset to the end of the backup. It rejects if they leave out an
 * offset, or if a manifest or page is unreadable and `onBadPage` is absent or rethrows.
 */
export async function* dataObjectsOf(
  source: StoredPartition,
  start: Offset,
  onBadPage?: (error: unknown) => void,
): AsyncGenerator<Extent> {
  const { manifest, prefix, end, tail = [] } = source;
  const from = Math.max(start, source.logStart);
  if (from >= end) return;
  let next = from;
  const gap = () => corruptObject(prefix + manifest, `it lists no object for offset ${next}`);
  let extents: readonly Extent[] = [];
  let isManifestLost = false;
  if (manifest !== null) {
    try {
      ({ extents } = await withRetries(source, () => getManifest(source, manifest)));
    } catch (error) {
      if (onBadPage === undefined) throw error;
      onBadPage(error);
      isManifestLost = true;
      const earlier = await withRetries(source, () => findEarlierManifest(source, manifest));
      extents = earlier?.extents ?? [];
    }
  }
  const readPage = (page: Extent) =>
    withRetries(source, () => getPage(source, page)).catch((error: unknown) => {
      if (onBadPage === undefined) throw error;
      onBadPage(error);
      next = page.to;
      return [];
    });
  for await (const extent of walkExtents([...extents, ...tail], { from, readPage })) {
    if (next >= end) return;
    if (extent.from > next && !isManifestLost) throw gap();
    if (extent.level > 0) continue;
    yield extent;
    next = extent.to;
  }
  if (next < end && !isManifestLost) throw gap();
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
  const omitted = Map.groupBy(source.omitted ?? [], ({ producerId }) => producerId);
  const isOmitted = ({ producerId, baseOffset }: BatchHeader): boolean =>
    (omitted.get(producerId) ?? []).some((each) => each.from <= baseOffset && baseOffset < each.to);
  const start = Math.max(from, extent.from, source.logStart);
  for (const block of footer.blocks.filter(({ to }) => to > start)) {
    const bytes = await withRetries(source, () => getBlock(source, extent, block));
    const batches: StoredBatch[] = [];
    for (const { header, position } of iterateBatches(bytes)) {
      if (header.nextOffset <= start || header.isControl || header.recordCount === 0) continue;
      if (header.isTransactional && isAborted(header)) continue;
      if (header.baseOffset >= source.end || (header.isTransactional && isOmitted(header)))
        continue;
      batches.push({ header, bytes: bytes.subarray(position, position + header.sizeBytes) });
    }
    yield batches;
    if (block.to >= source.end) return;
  }
}

/** Yields the committed batches that end after `from`. Rejects with an ObjectStoreError. */
export async function* committedBatchesOf(
  source: StoredPartition,
  from: Offset,
): AsyncGenerator<StoredBatch> {
  for await (const extent of dataObjectsOf(source, from)) {
    for await (const batches of committedBlocksOf(source, extent, from)) {
      yield* batches;
    }
  }
}
