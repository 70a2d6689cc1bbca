// In a bucket with versioning, a directory whose oldest objects are deleted begins with ever more
// delete markers. So that a listing can begin after them, the cluster sometimes notes the number
// with which the remaining names begin. A note is all in its name. It is deleted only if it proves
// wrong, because that leaves a marker too. Without any note, a listing is only slower.

import type { Uuid } from "@sordini/base";
import { putDocument, type ReadPorts, type WritePorts } from "./documents.ts";
import { callOptionsFor, listAll } from "./object-store.ts";

export interface NotedDirectory {
  readonly clusterId: Uuid;
  readonly directory: "backups" | "losses";
}

/** Returns the highest noted number, or 0 without a note. Rejects with an ObjectStoreError. */
export async function getListingStart(ports: ReadPorts, of: NotedDirectory): Promise<number> {
  for await (const { start } of listNotes(ports, of)) return start;
  return 0;
}

/** Deletes the notes of numbers above `startMax`. Rejects with an ObjectStoreError. */
export async function deleteListingStarts(
  ports: WritePorts,
  of: NotedDirectory,
  startMax: number,
): Promise<void> {
  for await (const { name, start } of listNotes(ports, of)) {
    if (start <= startMax) return;
    await ports.store.delete(name, callOptionsFor());
  }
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

/** Yields the notes, highest first. */
async function* listNotes({ store }: ReadPorts, of: NotedDirectory) {
  for await (const { name } of listAll(store, prefixOf(of), { limit: 1 })) {
    const [, digits] = /\/(\d{16})$/.exec(name) ?? [];
    if (digits !== undefined) yield { name, start: Number.MAX_SAFE_INTEGER - Number(digits) };
  }
}

function prefixOf({ clusterId, directory }: NotedDirectory): string {
  return `${clusterId}/starts/${directory}/`;
}
