// In a bucket with versioning, a directory whose oldest objects are deleted begins with ever more
// delete markers. So that a listing can begin after them, the cluster sometimes notes the number
// with which the remaining names begin. A note is all in its name, and is never deleted, because
// that would leave a marker too. Without any note, a listing is slower but has the same result.

import type { Uuid } from "@sordini/base";
import { putDocument, type ReadPorts, type WritePorts } from "./documents.ts";
import { listAll } from "./object-store.ts";

export interface NotedDirectory {
  readonly clusterId: Uuid;
  readonly directory: "backups" | "losses";
}

/** Returns the highest noted number, or 0 without a note. Rejects with an ObjectStoreError. */
export async function getListingStart({ store }: ReadPorts, of: NotedDirectory): Promise<number> {
  for await (const { name } of listAll(store, prefixOf(of), { limit: 1 })) {
    const [, digits] = /\/(\d{16})$/.exec(name) ?? [];
    if (digits !== undefined) return Number.MAX_SAFE_INTEGER - Number(digits);
  }
  return 0;
}

/** Notes a number. Rejects with an ObjectStoreError. */
export function putListingStart(
  ports: WritePorts,
  of: NotedDirectory,
  start: number,
): Promise<void> {
  // The name falls as the number rises, so that the newest note is listed first.
  const digits = String(Number.MAX_SAFE_INTEGER - start).padStart(16, "0");
  return putDocument(ports, prefixOf(of) + digits, {});
}

function prefixOf({ clusterId, directory }: NotedDirectory): string {
  return `${clusterId}/starts/${directory}/`;
}
