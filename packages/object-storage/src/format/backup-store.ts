// A backup has two objects. Its document pins manifests from the moment at which it exists, and its
// marker says that the document was stored before the collector could have deleted any of them.

import { type Millis, type Rng, type Uuid } from "@sordini/base";
import type { BackupSummary } from "@sordini/model";
import { type Backup, backupSchema, backupSummarySchema } from "./backup.ts";
import { getDocument, type ReadPorts } from "./documents.ts";
import { backupsPrefixOf, type RemotePartition } from "./names.ts";
import { listAll, ObjectStoreError } from "./object-store.ts";

export interface BackupRef extends Pick<Backup, "clusterId" | "id"> {
  /** The listed size of the document, which decides how long its download may take. */
  readonly documentBytes?: number;
}

/** What the names in the store say about a backup. */
export interface BackupEntry extends BackupRef {
  readonly createdAtMs: Millis;
  readonly isMarked: boolean;
}

const namePattern = /^(\d{13,16}-[\da-f]{8})\.(backup|done)$/;
const unreadableProblem = "Its marker and its document are corrupt, so it cannot be restored";
const summaryProblemsMax = 10;
const concurrentReadsMax = 16;

/** Returns an unused id. Ids sort by time. */
export function newBackupId(createdAtMs: Millis, rng: Rng): string {
  const time = String(createdAtMs).padStart(13, "0");
  return `${time}-${rng.uint32().toString(16).padStart(8, "0")}`;
}

/** Returns the full names of a backup's two objects. */
export function backupNamesOf({ clusterId, id }: BackupRef) {
  const stem = backupsPrefixOf(clusterId) + id;
  return { document: `${stem}.backup`, marker: `${stem}.done` };
}

/** Lists a cluster's backups, oldest first, including unfinished ones. It downloads nothing. */
export async function listBackupEntries(ports: ReadPorts, clusterId: Uuid): Promise<BackupEntry[]> {
  const prefix = backupsPrefixOf(clusterId);
  const entries = new Map<string, BackupEntry>();
  for await (const { name, sizeBytes } of listAll(ports.store, prefix)) {
    const [, id, kind] = namePattern.exec(name.slice(prefix.length)) ?? [];
    if (id === undefined) continue;
    const createdAtMs = Number.parseInt(id, 10);
    // The marker's name sorts after that of the document.
    const documentBytes = entries.get(id)?.documentBytes ?? sizeBytes;
    entries.set(id, { clusterId, id, createdAtMs, documentBytes, isMarked: kind === "done" });
  }
  return [...entries.values()];
}

/** Lists a cluster's finished backups, newest first. Rejects with an ObjectStoreError. */
export async function listBackups(
  ports: ReadPorts,
  clusterId: Uuid,
  limit = Infinity,
): Promise<BackupSummary[]> {
  const entries = await listBackupEntries(ports, clusterId);
  const marked = entries.filter(({ isMarked }) => isMarked);
  const unread = marked.toReversed().slice(0, limit);
  const summaries: (BackupSummary | null)[] = [];
  while (unread.length > 0) {
    const reads = unread.splice(0, concurrentReadsMax).map((each) => getBackupSummary(ports, each));
    summaries.push(...(await Promise.all(reads)));
  }
  return summaries.filter((each) => each !== null);
}

/**
 * Reads a backup's summary from its marker, or from its document if the marker is corrupt. Returns
 * null if the backup has been deleted.
 */
export function getBackupSummary(
  ports: ReadPorts,
  ref: BackupEntry,
): Promise<BackupSummary | null> {
  return getDocument<BackupSummary>(ports, backupNamesOf(ref).marker, backupSummarySchema)
    .catch(async (error: unknown) => {
      if (!isCorruption(error)) throw error;
      return summaryOf(await getBackup(ports, ref));
    })
    .catch((error: unknown) => {
      if (!isCorruption(error)) return nullIfMissing(error);
      const { id, clusterId, createdAtMs } = ref;
      const counts = { topicCount: 0, groupCount: 0, bytes: 0 };
      return { id, clusterId, createdAtMs, problems: [unreadableProblem], ...counts };
    });
}

/** Returns true if the summary stands for a backup of which both objects were corrupt. */
export function isUnreadable({ problems }: BackupSummary): boolean {
  return problems[0] === unreadableProblem;
}

/** Downloads a backup's document. Rejects with an ObjectStoreError. */
export function getBackup(ports: ReadPorts, ref: BackupRef): Promise<Backup> {
  const object = { name: backupNamesOf(ref).document, sizeBytes: ref.documentBytes ?? 0 };
  return getDocument(ports, object, backupSchema);
}

/** Returns the content of a backup's marker. */
export function summaryOf(backup: Backup): BackupSummary {
  const { id, clusterId, createdAtMs, topics, groups } = backup;
  const problems = backup.problems.slice(0, summaryProblemsMax);
  const omitted = backup.problems.length - problems.length;
  if (omitted > 0) problems.push(`"sordini backup verify" lists ${omitted} more problems`);
  const bytes = topics.flatMap((each) => each.partitions).reduce((sum, p) => sum + p.bytes, 0);
  const counts = { topicCount: topics.length, groupCount: groups.length, bytes };
  return { id, clusterId, createdAtMs, problems, ...counts };
}

/**
 * Yields the manifests that a cluster's backups pin, finished or not. A manifest may repeat. If
 * this rejects with an ObjectStoreError, the pins are unknown and nothing may be collected.
 */
export async function* pinnedManifests(
  ports: ReadPorts,
  clusterId: Uuid,
): AsyncGenerator<RemotePartition & { readonly manifest: string }> {
  for (const entry of await listBackupEntries(ports, clusterId)) {
    const backup = await getBackup(ports, entry).catch(nullIfMissing);
    for (const { topicId, partitions } of backup?.topics ?? []) {
      for (const [partition, { manifest }] of partitions.entries()) {
        if (manifest !== null) yield { clusterId, topicId, partition, manifest };
      }
    }
  }
}

function isCorruption(error: unknown): boolean {
  return error instanceof ObjectStoreError && error.kind === "corrupt";
}

function nullIfMissing(error: unknown): null {
  if (error instanceof ObjectStoreError && error.kind === "missing") return null;
  throw error;
}
