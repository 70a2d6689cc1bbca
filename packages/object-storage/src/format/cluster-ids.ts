import { listBackupObjects } from "./backup-listing.ts";
import type { ReadPorts } from "./documents.ts";
import { listAll } from "./object-store.ts";

/**
 * Lists the clusters that have backups in a store. It relies on no index object that could be lost.
 * Rejects with an ObjectStoreError.
 */
export async function listClusterIds(ports: ReadPorts): Promise<string[]> {
  const ids: string[] = [];
  for await (const { name } of listAll(ports.store, "", { isShallow: true })) {
    // The store may also have directories of other programs, whose names the port refuses.
    const [, id] = /^([^.\\/][^\\/]*)\/$/.exec(name) ?? [];
    if (id === undefined) continue;
    const { done } = await listBackupObjects(ports, id).next();
    if (done !== true) ids.push(id);
  }
  return ids;
}
