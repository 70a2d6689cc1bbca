// `sordini quorum recover` may bring back an old pointer, or none, while the replicas have already
// deleted records that only newer manifests list.

import {
  type FileOrigin,
  getManifest,
  listAll,
  type Manifest,
  parseFileName,
  type PartitionSource,
} from "@sordini/remote";

/**
 * Returns the newest manifest whose objects exist. It need not have been committed: it is based on
 * one that was, and adds only committed records. Rejects with an ObjectStoreError.
 */
export async function findNewestManifest(
  source: PartitionSource,
): Promise<(FileOrigin & { readonly manifest: Manifest }) | null> {
  const files = new Set<string>();
  for await (const { name } of listAll(source.store, source.prefix)) {
    files.add(name.slice(source.prefix.length));
  }
  const candidates = [...files].flatMap((file) => {
    const origin = parseFileName(file);
    return origin?.kind === "manifest" ? [{ ...origin, file }] : [];
  });
  let best: (FileOrigin & { readonly manifest: Manifest }) | null = null;
  for (const candidate of candidates.toSorted(newestFirst)) {
    if (best !== null && newestFirst(best, candidate) !== 0) break;
    const manifest = await getManifest(source, candidate.file);
    // The collector may have begun to delete the objects of a manifest that was never committed.
    const added = manifest.extents.filter(
      ({ file }) => parseFileName(file)?.sequence === candidate.sequence,
    );
    if (!added.every(({ file }) => files.has(file))) continue;
    if (best === null || manifest.end > best.manifest.end) best = { ...candidate, manifest };
  }
  return best;
}

function newestFirst(a: FileOrigin, b: FileOrigin): number {
  return b.leaderEpoch - a.leaderEpoch || b.sequence - a.sequence;
}
