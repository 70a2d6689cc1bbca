// `sordini quorum recover` may bring back an old pointer, or none, while the replicas have already
// deleted records that only newer manifests list.

import type { Epoch, Rng } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import {
  type FileOrigin,
  getManifest,
  hasManifest,
  listAll,
  type Manifest,
  newFileName,
  parseFileName,
  type PartitionSource,
  type PartitionTarget,
  placeOf,
  scanOptions,
} from "../format/index.ts";
import { emptyManifest, type StoredManifest, storeManifest } from "./copy-draft.ts";

interface FoundManifest extends FileOrigin {
  readonly file: string;
  readonly manifest: Manifest;
}

interface RebuildOptions {
  readonly topic: string;
  readonly salvaged: RemotePointer | undefined;
  readonly leaderEpoch: Epoch;
  readonly rng: Rng;
}

/**
 * Copies the newest manifest, or an empty one, to a name with this leader epoch, so that
 * `mayBeOutdated` is false for the returned pointer. Returns null if the store has lost the
 * manifests. Rejects with an ObjectStoreError.
 */
export async function rebuildManifest(
  target: PartitionTarget,
  { topic, salvaged, leaderEpoch, rng }: RebuildOptions,
): Promise<StoredManifest | null> {
  const newest = await findNewestManifest(target);
  if (newest === null && salvaged !== undefined) return null;
  const base = newest?.manifest ?? emptyManifest(topic);
  const sequence = Math.max(newest?.sequence ?? 0, salvaged?.sequence ?? 0) + 1;
  const isTiered = base.isTiered || salvaged?.isTiered === true;
  const copyId = newest === null ? sequence : placeOf(newest.file).copyId;
  const file = newFileName("manifest", { sequence, leaderEpoch, ordinal: 1, copyId }, rng);
  const { manifest, pointer } = await storeManifest(
    target,
    { ...base, isTiered },
    { file, sequence },
  );
  const logStart = Math.max(pointer.logStart, salvaged?.logStart ?? 0);
  return { manifest, pointer: { ...pointer, logStart } };
}

/**
 * Returns the newest manifest whose objects exist. It need not have been committed: it is based on
 * one that was, and adds only committed records. Rejects with an ObjectStoreError.
 */
async function findNewestManifest(source: PartitionSource): Promise<FoundManifest | null> {
  const files = new Set<string>();
  for await (const { name } of listAll(source.store, source.prefix, scanOptions)) {
    files.add(name.slice(source.prefix.length));
  }
  const candidates = [...files].flatMap((file) => {
    const origin = parseFileName(file);
    return origin !== null && hasManifest(file) ? [{ ...origin, file }] : [];
  });
  let best: FoundManifest | null = null;
  for (const candidate of candidates.toSorted(newestFirst)) {
    if (best !== null && newestFirst(best, candidate) !== 0) break;
    const manifest = await getManifest(source, candidate.file);
    // The reconciler may have begun to delete the objects of a manifest that was never committed.
    const added = manifest.extents.filter(
      ({ file }) => parseFileName(file)?.sequence === candidate.sequence,
    );
    if (!added.every(({ file }) => files.has(file))) continue;
    if (best === null || supersedes(manifest, best.manifest)) best = { ...candidate, manifest };
  }
  return best;
}

/**
 * Compares two attempts to store one manifest. A put that has timed out may still have succeeded,
 * and the partition may have become tiered or raised its log start before the retry.
 */
function supersedes(a: Manifest, b: Manifest): boolean {
  if (a.isTiered !== b.isTiered) return a.isTiered;
  return a.end === b.end ? a.logStart > b.logStart : a.end > b.end;
}

function newestFirst(a: FileOrigin, b: FileOrigin): number {
  return b.leaderEpoch - a.leaderEpoch || b.sequence - a.sequence;
}
