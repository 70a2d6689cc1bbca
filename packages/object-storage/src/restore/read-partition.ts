// Reads a partition of a backup in three stages, each of which runs ahead of the next: its list of
// objects, their footers, and their blocks. What cannot be read passes through them as a gap.

import type { Offset } from "@sordini/base";
import { type BatchHeader, isBatchIntact, iterateBatches } from "@sordini/records";
import type { Backup, BackupPartition, BackupTopic } from "../format/backup.ts";
import {
  type Block,
  type Footer,
  getBlock,
  getFooter,
  getWholeObject,
} from "../format/data-object.ts";
import { corruptObject } from "../format/documents.ts";
import { type Extent, findEarlierManifest, getManifest, getPage } from "../format/manifest.ts";
import { partitionPrefixOf } from "../format/names.ts";
import type { ObjectStore, ObjectStoreError } from "../format/object-store.ts";
import { withRetries } from "../format/retries.ts";
import { limiterOf, readAhead, weightOf } from "./concurrency.ts";
import { isLoss, type SourcePorts } from "./ports.ts";

/** One partition of a backup, with the ports to read it. */
export interface StoredPartition extends SourcePorts, BackupPartition {
  readonly partition: number;
  readonly prefix: string;
}

export interface StoredBatch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** The offsets from `from` to just below `to`, whose object is missing or corrupt. */
export interface LostRange {
  readonly from: Offset;
  readonly to: Offset;
  readonly error: ObjectStoreError;
}

/** The content of one block. */
export interface ReadBlock {
  readonly extent: Extent;
  /** The batches that a `read_committed` consumer gets. */
  readonly batches: readonly StoredBatch[];
}

interface LocatedBlock {
  readonly extent: Extent;
  readonly footer: Footer;
  readonly block: Block;
  readonly from: Offset;
  /** Present if the block was downloaded together with the footer. */
  readonly bytes?: Uint8Array;
}

/** An object of up to this size is downloaded in one request. */
const smallObjectBytes = 1024 * 1024;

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

/** Limits the downloads of all partitions that share the result to 128 requests or 16 MiB. */
export function withDownloadLimit({ store, ...ports }: SourcePorts): SourcePorts {
  const limit = limiterOf(128);
  const get: ObjectStore["get"] = (name, options) =>
    limit(weightOf(options.range?.length ?? 0), () => store.get(name, options));
  return { ...ports, store: { get, list: (prefix, options) => store.list(prefix, options) } };
}

/**
 * Yields the verified blocks and the lost ranges from `start` to the end of the backup, in offset
 * order. Rejects with an ObjectStoreError if the store is unavailable or refuses the credentials.
 */
export async function* readPartition(
  source: StoredPartition,
  start: Offset,
): AsyncGenerator<ReadBlock | LostRange> {
  const from = Math.max(start, source.logStart);
  if (from >= source.end) return;
  const blocks = readAhead(
    blocksOf(source, from),
    async (each) => (isLost(each) ? each : readBlock(source, each)),
    (each) => (isLost(each) ? 0 : each.block.length),
  );
  for await (const each of blocks) {
    yield isLost(each) ? { ...each, to: Math.min(each.to, source.end) } : each;
  }
}

export function isLost(value: object): value is LostRange {
  return "error" in value;
}

/** Returns a sentence that names a lost range of a partition such as `orders-0`. */
export function describeLoss(partitionName: string, { from, to, error }: LostRange): string {
  return `${partitionName}: offsets ${from} to ${to - 1} are lost. ${error.message}`;
}

/** Yields the data objects. The `from` of each is the first offset that no earlier one has. */
async function* dataObjectsOf(source: StoredPartition, start: Offset) {
  const { manifest, prefix, end, tail = [] } = source;
  const listed = await readManifest(source);
  let next = start;
  const unlisted = (to: Offset): LostRange => {
    const reason = `it lists no object for offset ${next}`;
    return { from: next, to, error: listed.error ?? corruptObject(prefix + manifest, reason) };
  };
  const stack = [...listed.extents, ...tail].reverse();
  for (let extent = stack.pop(); extent !== undefined; extent = stack.pop()) {
    if (next >= end || extent.from >= end) break;
    if (extent.to <= next) continue;
    if (extent.from > next) yield unlisted(extent.from);
    next = Math.max(next, extent.from);
    const rest = { ...extent, from: next };
    const page = rest.level > 0 ? await orLost(source, rest, () => getPage(source, rest)) : null;
    if (page === null || isLost(page)) {
      yield page ?? rest;
      next = extent.to;
    } else stack.push(...page.toReversed());
  }
  if (next < end) yield unlisted(end);
}

/** Returns the manifest's extents. If it is lost, an earlier one still lists most of them. */
async function readManifest(source: StoredPartition) {
  const { manifest: file, logStart: from, end: to } = source;
  if (file === null) return { extents: [], error: null };
  const manifest = await orLost(source, { from, to }, () => getManifest(source, file));
  if (!isLost(manifest)) return { extents: manifest.extents, error: null };
  const earlier = await withRetries(source, () => findEarlierManifest(source, file));
  return { extents: earlier?.extents ?? [], error: manifest.error };
}

async function* blocksOf(source: StoredPartition, start: Offset) {
  const objects = readAhead(
    dataObjectsOf(source, start),
    async (each) => (isLost(each) ? each : orLost(source, each, () => openObject(source, each))),
    (each) => (isLost(each) ? 0 : Math.min(each.bytes, smallObjectBytes)),
  );
  for await (const each of objects) yield* isLost(each) ? [each] : each;
}

/** Reads an object's footer, and returns the blocks that have wanted offsets. */
async function openObject(source: StoredPartition, extent: Extent): Promise<LocatedBlock[]> {
  const isSmall = extent.bytes <= smallObjectBytes;
  const object = isSmall ? await getWholeObject(source, extent) : source;
  const footer = await getFooter(object, extent);
  const blocks: LocatedBlock[] = [];
  let { from } = extent;
  for (const block of footer.blocks) {
    if (block.to <= from || from >= Math.min(extent.to, source.end)) continue;
    const content = isSmall ? { bytes: await getBlock(object, extent, block) } : {};
    blocks.push({ extent, footer, block, from, ...content });
    from = block.to;
  }
  return blocks;
}

function readBlock(source: StoredPartition, located: LocatedBlock): Promise<ReadBlock | LostRange> {
  const { extent, footer, block, from } = located;
  return orLost(source, { from, to: Math.min(block.to, extent.to) }, async () => {
    const bytes = located.bytes ?? (await getBlock(source, extent, block));
    const isAborted = abortFilterOf(source, footer);
    const batches: StoredBatch[] = [];
    let next = 0;
    for (const { header, position } of iterateBatches(bytes)) {
      // A repair may have shortened the extent, and a later upload may reach beyond the cut.
      if (next >= Math.min(extent.to, source.end)) break;
      const corrupt = (field: string) => {
        const reason = `the batch at offset ${header.baseOffset} has a wrong ${field}`;
        return corruptObject(source.prefix + extent.file, reason);
      };
      if (header.baseOffset < next || header.baseOffset >= extent.to) throw corrupt("offset");
      next = header.nextOffset;
      if (header.baseOffset >= source.end) continue;
      const hasRecords = header.nextOffset > from && !header.isControl && header.recordCount > 0;
      if (!hasRecords || (header.isTransactional && isAborted(header))) continue;
      // A restored batch gets a new CRC, which would hide that it was corrupt before its upload.
      if (!isBatchIntact(bytes, position, source.crc32c)) throw corrupt("CRC");
      batches.push({ header, bytes: bytes.subarray(position, position + header.sizeBytes) });
    }
    return { extent, batches };
  });
}

/** Returns a test for the transactional batches of an object. Call it in offset order. */
function abortFilterOf({ omitted = [] }: StoredPartition, footer: Footer) {
  const aborted = footer.aborted.map(({ producerId, firstOffset, markerOffset }) => {
    return { producerId, from: firstOffset, to: markerOffset };
  });
  const latestFirst = [...aborted, ...omitted].sort((a, b) => b.from - a.from);
  const byProducer = Map.groupBy(latestFirst, ({ producerId }) => producerId);
  return ({ producerId, baseOffset }: BatchHeader): boolean => {
    const ranges = byProducer.get(producerId) ?? [];
    while ((ranges.at(-1)?.to ?? Infinity) <= baseOffset) ranges.pop();
    return (ranges.at(-1)?.from ?? Infinity) <= baseOffset;
  };
}

/** Reads with retries, and returns the range as lost if its object is missing or stays corrupt. */
async function orLost<T>(
  source: StoredPartition,
  { from, to }: Pick<LostRange, "from" | "to">,
  read: () => Promise<T>,
): Promise<T | LostRange> {
  try {
    return await withRetries(source, read);
  } catch (error) {
    if (!isLoss(error)) throw error;
    return { from, to, error };
  }
}
