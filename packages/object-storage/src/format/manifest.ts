import type { Millis, Offset } from "@sordini/base";
import * as v from "valibot";
import {
  decodeDocument,
  getDocument,
  putDocument,
  quantity,
  type ReadPorts,
  type WritePorts,
} from "./documents.ts";
import { filePattern, hasManifest, parseFileName, placeOf } from "./names.ts";
import { callOptionsFor, listAll, scanOptions } from "./object-store.ts";
import { nullIfLost } from "./retries.ts";

export const extentSchema = v.object({
  /** The name of the object, below the partition's prefix. */
  file: v.pipe(v.string(), v.regex(filePattern)),
  /** 0 for a data object. A page lists extents of the level below its own. */
  level: quantity,
  from: quantity,
  to: quantity,
  /** The size of the record batches. */
  bytes: quantity,
  /** The size of the footer that follows the batches of a data object. */
  footerBytes: quantity,
  /** The largest timestamp of a batch, or -1. */
  maxTimestampMs: v.number(),
  /** When the newest batch was uploaded. Retention uses it if no other time is known. */
  uploadedAtMs: v.number(),
  /** When the last batch reached the cluster. It is absent or -1 if that was not stored. */
  arrivalMs: v.optional(v.number()),
});

const pageSchema = v.object({ extents: v.array(extentSchema) });

const manifestSchema = v.object({
  topic: v.string(),
  /** The pointer's values when the manifest was written, from which a lost pointer is rebuilt. */
  logStart: quantity,
  end: quantity,
  isTiered: v.boolean(),
  /** The leader epochs of the offsets from `logStart` to `end`. */
  epochs: v.array(v.object({ epoch: quantity, start: quantity })),
  /** The extents are in offset order, and each begins where the previous one ends. */
  extents: v.array(extentSchema),
});

/**
 * Refers to a data object, or to a page, which is a stored list of further extents. It covers the
 * offsets from `from` up to, but excluding, `to`. Compaction may have left gaps in them.
 */
export type Extent = Readonly<v.InferOutput<typeof extentSchema>>;

/** Lists the objects of a partition. Its size is logarithmic in their number. */
export type Manifest = Readonly<v.InferOutput<typeof manifestSchema>>;

/** The ports, and the prefix of the partition that they access. */
export type PartitionSource = ReadPorts & { readonly prefix: string };
export type PartitionTarget = WritePorts & { readonly prefix: string };

/** Downloads and verifies the manifest that a file has. Rejects with an ObjectStoreError. */
export async function getManifest(source: PartitionSource, file: string): Promise<Manifest> {
  const name = source.prefix + file;
  const range = parseFileName(file)?.manifestRange;
  if (range === undefined) return getDocument(source, name, manifestSchema);
  const bytes = await source.store.get(name, { ...callOptionsFor(range.length), range });
  return decodeDocument(bytes, manifestSchema, { name, crc32c: source.crc32c });
}

/**
 * Returns the newest readable manifest that precedes a lost one, or null. It usually lists all the
 * records except those of the lost object. Rejects if the store is unavailable.
 */
export async function findEarlierManifest(
  source: PartitionSource,
  lostFile: string,
): Promise<Manifest | null> {
  const lost = parseFileName(lostFile);
  if (lost === null) return null;
  const earlier = [];
  for await (const { name } of listAll(source.store, source.prefix, scanOptions)) {
    const file = name.slice(source.prefix.length);
    const origin = parseFileName(file);
    if (origin === null || !hasManifest(file)) continue;
    if (origin.sequence >= lost.sequence) break;
    earlier.push({ ...origin, file });
  }
  earlier.sort((a, b) => b.sequence - a.sequence || b.leaderEpoch - a.leaderEpoch);
  for (const { file } of earlier) {
    const manifest = await nullIfLost(() => getManifest(source, file));
    if (manifest === null) continue;
    // A copy that was replaced may have records that an unclean election has truncated.
    const isReplaced = placeOf(file).copyId !== placeOf(lostFile).copyId;
    return isReplaced && !manifest.isTiered ? null : manifest;
  }
  return null;
}

/** Stores a manifest as an object of its own. Rejects with an ObjectStoreError. */
export function putManifest(
  target: PartitionTarget,
  file: string,
  manifest: Manifest,
): Promise<void> {
  return putDocument(target, target.prefix + file, manifest);
}

/** Returns the extents that a page lists. */
export async function getPage(
  source: PartitionSource,
  page: Pick<Extent, "file">,
): Promise<readonly Extent[]> {
  return (await getDocument(source, source.prefix + page.file, pageSchema)).extents;
}

export interface FoldOptions {
  readonly target: PartitionTarget;
  readonly newPageName: () => string;
  /** The number of extents in a page. */
  readonly pageLength: number;
}

/** Moves the last extents into pages, if they fill any. Call it before adding a data object. */
export async function foldExtents(
  before: readonly Extent[],
  { target, newPageName, pageLength }: FoldOptions,
): Promise<Extent[]> {
  const all = [...before];
  for (let level = 0; ; level++) {
    const extents = all.slice(-pageLength);
    if (extents.filter((each) => each.level === level).length < pageLength) return all;
    const last = extents.at(-1) as Extent;
    const file = newPageName();
    await putDocument(target, target.prefix + file, { extents });
    all.splice(-pageLength, pageLength, {
      file,
      level: level + 1,
      from: (extents[0] as Extent).from,
      to: last.to,
      bytes: extents.reduce((sum, { bytes }) => sum + bytes, 0),
      footerBytes: 0,
      maxTimestampMs: Math.max(...extents.map(({ maxTimestampMs }) => maxTimestampMs)),
      uploadedAtMs: last.uploadedAtMs,
      arrivalMs: Math.max(...extents.map(({ arrivalMs = -1 }) => arrivalMs)),
    });
  }
}

/**
 * Removes the extents below a log start. Afterwards the first extent is a data object, so that
 * retention can see its size and age.
 */
export async function trimExtents(
  source: PartitionSource,
  extents: readonly Extent[],
  logStart: Offset,
): Promise<Extent[]> {
  const kept = extents.filter(({ to }) => to > logStart);
  const [first, ...rest] = kept;
  if (first === undefined || first.level === 0) return kept;
  return trimExtents(source, [...(await getPage(source, first)), ...rest], logStart);
}

export interface WalkOptions {
  /** Skips the extents that end at or below this offset. */
  readonly from?: Offset;
  /** Skips the extents whose records are all older. */
  readonly timestampMs?: Millis;
  /** Reads a page, usually with `getPage` or from a cache. */
  readonly readPage: (page: Extent) => Promise<readonly Extent[]>;
}

/** Yields pages and data objects in offset order. A page precedes the extents that it lists. */
export async function* walkExtents(
  extents: readonly Extent[],
  options: WalkOptions,
): AsyncGenerator<Extent> {
  const { from = 0, timestampMs = -Infinity, readPage } = options;
  for (const extent of extents) {
    if (extent.to <= from || extent.maxTimestampMs < timestampMs) continue;
    yield extent;
    if (extent.level > 0) yield* walkExtents(await readPage(extent), options);
  }
}
