import type { ReadPorts } from "./documents.ts";
import { callOptionsFor } from "./object-store.ts";

/**
 * Lists the clusters that have backups in a store. It reads at most one page for each top-level
 * directory, and relies on no index object that could be lost. Rejects with an ObjectStoreError.
 */
export async function listClusterIds({ store }: ReadPorts): Promise<string[]> {
  const ids = new Set<string>();
  for (let after = ""; ;) {
    const { objects, hasMore } = await store.list("", { ...callOptionsFor(), after });
    for (const { name } of objects) {
      // A cluster's backups sort before its other objects.
      const [, id] = /^([^/]+)\/backups\//.exec(name) ?? [];
      if (id !== undefined) ids.add(id);
    }
    if (!hasMore) return [...ids];
    const last = objects.at(-1)?.name ?? after;
    const directoryEnd = last.replace(/\/.*/s, "/~");
    after = directoryEnd > last ? directoryEnd : last;
  }
}
