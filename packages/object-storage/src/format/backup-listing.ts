// A listing of the backups begins after the expired ones (see `listing-starts.ts`).

import type { Millis, Uuid } from "@sordini/base";
import type { ReadPorts, WritePorts } from "./documents.ts";
import { deleteListingStarts, getListingStart, putListingStart } from "./listing-starts.ts";
import { backupsPrefixOf } from "./names.ts";
import { listAll, type ListedObject, scanOptions } from "./object-store.ts";

export interface BackupListOptions {
  /** Skips the backups that were created earlier. The default trusts the note. */
  readonly fromMs?: Millis | undefined;
}

interface DatedBackup {
  readonly clusterId: Uuid;
  readonly createdAtMs: Millis;
}

/**
 * The least time between two notes. A listing also begins this much before the noted time, because
 * an earlier backup may have been unfinished then. No backup takes nearly as long.
 */
const noteIntervalMs = 86_400_000;

/** Yields the objects of a cluster's backups, oldest first. Rejects with an ObjectStoreError. */
export async function* listBackupObjects(
  ports: ReadPorts,
  clusterId: Uuid,
  { fromMs }: BackupListOptions = {},
): AsyncGenerator<ListedObject> {
  const prefix = backupsPrefixOf(clusterId);
  const startMs = fromMs ?? (await getOldestBackupMs(ports, clusterId)) - noteIntervalMs;
  const after = startMs > 0 ? prefix + backupTimeOf(startMs) : "";
  let isEmpty = true;
  for await (const object of listAll(ports.store, prefix, { ...scanOptions, after })) {
    isEmpty = false;
    yield object;
  }
  // The newest backup never expires, so the store has lost it, and may have recovered earlier ones.
  if (isEmpty && after !== "" && fromMs === undefined) {
    yield* listBackupObjects(ports, clusterId, { fromMs: 0 });
  }
}

/** Returns the beginning of the id of a backup from this time. */
export function backupTimeOf(createdAtMs: Millis): string {
  return String(createdAtMs).padStart(13, "0");
}

/** Returns the noted time of the oldest backup, or 0. Rejects with an ObjectStoreError. */
export function getOldestBackupMs(ports: ReadPorts, clusterId: Uuid): Promise<Millis> {
  return getListingStart(ports, { clusterId, directory: "backups" });
}

/** Notes the time of the oldest backup, if that is due. Rejects with an ObjectStoreError. */
export async function noteOldestBackup(
  ports: WritePorts,
  { clusterId, createdAtMs }: DatedBackup,
): Promise<void> {
  if (createdAtMs < (await getOldestBackupMs(ports, clusterId)) + noteIntervalMs) return;
  await putListingStart(ports, { clusterId, directory: "backups" }, createdAtMs);
}

/**
 * Deletes the notes that hide a backup from listings. They exist if an expired backup has been
 * recovered, or if a clock was wrong. Rejects with an ObjectStoreError.
 */
export function revealBackup(
  ports: WritePorts,
  { clusterId, createdAtMs }: DatedBackup,
): Promise<void> {
  const notes = { clusterId, directory: "backups" } as const;
  return deleteListingStarts(ports, notes, createdAtMs + noteIntervalMs);
}
