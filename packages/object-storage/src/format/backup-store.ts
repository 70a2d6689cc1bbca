// A backup has two objects. Its document keeps the manifests that it names from being deleted. Its
// summary says that the document was stored before the reconciler could have deleted any of them.

import { type Millis, type Rng, type Uuid, startInParallel } from "@sordini/base";
import type { BackupSummary } from "@sordini/model";
import { type Backup, backupSchema, backupSummarySchema } from "./backup.ts";
import { type BackupListOptions, backupTimeOf, listBackupObjects } from "./backup-listing.ts";
import { getDocument, type ReadPorts } from "./documents.ts";
import { getLossReport, withLosses } from "./loss-report.ts";
import { backupsPrefixOf } from "./names.ts";
import { ObjectStoreError } from "./object-store.ts";

export interface BackupRef extends Pick<Backup, "clusterId" | "id"> {
  /** The listed size of the document, which decides how long its download may take. */
  readonly documentBytes?: number;
}

/** What the names in the store say about a backup. */
export interface BackupEntry extends BackupRef {
  readonly createdAtMs: Millis;
  readonly hasSummary: boolean;
  readonly hasDocument: boolean;
}

const namePattern = /^(\d{13,16}-[\da-f]{8})\.(backup|done)$/;
const unreadableProblem = "Its summary and its document are corrupt, so it cannot be restored";
const noDocumentProblem = "Its document is missing, so it cannot be restored";
const summaryProblemsMax = 10;
const concurrentReadsMax = 16;

/** Returns an unused id. Ids sort by time. */
export function newBackupId(createdAtMs: Millis, rng: Rng): string {
  return `${backupTimeOf(createdAtMs)}-${rng.uint32().toString(16).padStart(8, "0")}`;
}

/** Returns the full names of a backup's two objects. */
export function backupNamesOf({ clusterId, id }: BackupRef) {
  const stem = backupsPrefixOf(clusterId) + id;
  return { document: `${stem}.backup`, summary: `${stem}.done` };
}

/** Lists a cluster's backups, oldest first, including unfinished ones. It downloads nothing. */
export async function listBackupEntries(
  ports: ReadPorts,
  clusterId: Uuid,
  options: BackupListOptions = {},
): Promise<BackupEntry[]> {
  const entries: BackupEntry[] = [];
  for await (const entry of iterateBackupEntries(ports, clusterId, options)) entries.push(entry);
  return entries;
}

/**
 * Finds the newest backup, including partial and unfinished ones, and passes as few delete markers
 * as possible. `recordedAtMs` only says where to look first. Rejects with an ObjectStoreError.
 */
export async function findNewestEntry(
  ports: ReadPorts,
  clusterId: Uuid,
  recordedAtMs: Millis | null,
): Promise<BackupEntry | undefined> {
  const recent =
    recordedAtMs === null
      ? []
      : await listBackupEntries(ports, clusterId, { fromMs: recordedAtMs });
  return recent.at(-1) ?? (await listBackupEntries(ports, clusterId)).at(-1);
}

/**
 * Rejects with an ObjectStoreError if `listed` lacks the backup from `createdAtMs` although the
 * store has it. That backup must be older than the listing. Some stores end a listing early after
 * delete markers, and claim that it is complete.
 */
export async function checkIsListed(
  ports: ReadPorts,
  { clusterId, createdAtMs }: Pick<BackupEntry, "clusterId" | "createdAtMs">,
  listed: readonly BackupEntry[],
): Promise<void> {
  const isWanted = (entry: BackupEntry) => entry.createdAtMs === createdAtMs;
  if (listed.some(isWanted)) return;
  const found = (await listBackupEntries(ports, clusterId, { fromMs: createdAtMs })).find(isWanted);
  if (found === undefined) return;
  throw new ObjectStoreError(
    "misconfigured",
    `The store's listing lacks backup ${found.id}, which exists. Remove the bucket's delete ` +
      "markers and turn off its versioning, or use a store that lists all objects.",
  );
}

/** Like `listBackupEntries`, but lists only as far as the caller reads. */
export async function* iterateBackupEntries(
  ports: ReadPorts,
  clusterId: Uuid,
  options: BackupListOptions = {},
): AsyncGenerator<BackupEntry> {
  const prefix = backupsPrefixOf(clusterId);
  let entry: BackupEntry | undefined;
  const objects = listBackupObjects(ports, clusterId, options);
  for await (const { name, sizeBytes: documentBytes } of objects) {
    const [, id, kind] = namePattern.exec(name.slice(prefix.length)) ?? [];
    if (id === undefined) continue;
    const hasSummary = kind === "done";
    // The summary's name sorts after that of the document.
    if (entry?.id === id) {
      entry = { ...entry, hasSummary };
      continue;
    }
    if (entry !== undefined) yield entry;
    const createdAtMs = Number.parseInt(id, 10);
    entry = { clusterId, id, createdAtMs, documentBytes, hasSummary, hasDocument: !hasSummary };
  }
  if (entry !== undefined) yield entry;
}

/** Lists a cluster's finished backups, newest first. Rejects with an ObjectStoreError. */
export async function listBackups(
  ports: ReadPorts,
  clusterId: Uuid,
  limit = Infinity,
): Promise<BackupSummary[]> {
  const entries = await listBackupEntries(ports, clusterId);
  const finished = entries.filter(({ hasSummary }) => hasSummary);
  const unread = finished.toReversed().slice(0, limit);
  const summaries: (BackupSummary | null)[] = [];
  const reads = startInParallel(unread.entries(), concurrentReadsMax, async ([index, entry]) => {
    summaries[index] = await getBackupSummary(ports, entry);
  });
  await Promise.all(reads);
  const report = await getLossReport(ports, clusterId);
  return summaries.filter((each) => each !== null).map((each) => withLosses(each, report));
}

/**
 * Reads a backup's summary, or computes it from its document if the stored one is corrupt. Returns
 * null if the backup has been deleted.
 */
export function getBackupSummary(
  ports: ReadPorts,
  ref: BackupEntry,
): Promise<BackupSummary | null> {
  return getDocument<BackupSummary>(ports, backupNamesOf(ref).summary, backupSummarySchema)
    .then((summary) => (ref.hasDocument ? summary : { ...summary, problems: [noDocumentProblem] }))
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

/** Returns the summary that completes a backup. */
export function summaryOf(backup: Backup): BackupSummary {
  const { id, clusterId, createdAtMs, retentionMs, isPartial, topics, groups } = backup;
  const problems = backup.problems.slice(0, summaryProblemsMax);
  const omitted = backup.problems.length - problems.length;
  if (omitted > 0) problems.push(`"sordini backup verify" lists ${omitted} more problems`);
  const bytes = topics.flatMap((each) => each.partitions).reduce((sum, p) => sum + p.bytes, 0);
  const counts = { topicCount: topics.length, groupCount: groups.length, bytes };
  return { id, clusterId, createdAtMs, retentionMs, isPartial, problems, ...counts };
}

function isCorruption(error: unknown): boolean {
  return error instanceof ObjectStoreError && error.kind === "corrupt";
}

/** Returns null for the error of a missing object, and throws any other. */
export function nullIfMissing(error: unknown): null {
  if (error instanceof ObjectStoreError && error.kind === "missing") return null;
  throw error;
}
