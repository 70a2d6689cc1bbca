import type { Millis } from "@sordini/base";
import { shellQuote } from "@sordini/base/commands";
import { isInternalTopic } from "@sordini/model/internal-topics";
import { affectsTopic, type Backup, type BackupTopic } from "../format/backup.ts";
import { type BackupEntry, getBackup, listBackupEntries } from "../format/backup-store.ts";
import { listClusterIds } from "../format/cluster-ids.ts";
import { type LossReport, withLosses } from "../format/loss-report.ts";
import { withRetries } from "../format/retries.ts";
import { readAhead } from "./concurrency.ts";
import { isLoss, RestoreError, type SourcePorts } from "./ports.ts";

export interface BackupChoice {
  readonly backupId?: string | undefined;
  /** The cluster that created the backup. It is needed only if the choice is ambiguous. */
  readonly clusterId?: string | undefined;
  /** Excludes the backups that were created later. */
  readonly atMs?: Millis | undefined;
  /** Excludes the backups that lack this topic. */
  readonly topic?: string | undefined;
  /** Excludes the backups of all clusters but the target, unless an id above names one. */
  readonly isOwnOnly?: boolean | undefined;
}

/** How many backups from before a topic's creation are searched for an earlier topic. */
const earlierBackupsMax = 100;

/**
 * Returns the newest backup that matches, or throws a RestoreError. It never decides between
 * clusters, except that a target which uses this store gets its own topic or none.
 * @param targetId The cluster into which the backup will be restored, if any.
 */
export async function chooseBackup(
  ports: SourcePorts,
  choice: BackupChoice,
  targetId?: string,
): Promise<Backup> {
  const { backupId, clusterId, topic } = choice;
  const all = clusterId ? [clusterId] : await withRetries(ports, () => listClusterIds(ports));
  const isNamed = (backupId ?? clusterId) !== undefined;
  const wantsOwnTopic = topic !== undefined && all.some((id) => id === targetId);
  const isOwnOnly = !isNamed && (choice.isOwnOnly === true || wantsOwnTopic);
  const found = new Map<string, Backup | RestoreError>();
  for (const id of all.filter((each) => !isOwnOnly || each === targetId)) {
    const backup = await findNewest(ports, id, choice);
    if (backup === null) continue;
    // A new cluster backs itself up at once, and that backup must not pass for the one to restore.
    const isUnwanted = !isNamed && topic === undefined && id === targetId && isEmpty(backup);
    if (!isUnwanted) found.set(id, backup);
  }
  if (found.size > 1) {
    const clusters = [...found.keys()].join(", ");
    throw new RestoreError(
      `The store has backups of the clusters ${clusters}. Choose with --cluster or --backup.`,
    );
  }
  const [chosen] = found.values();
  if (chosen instanceof RestoreError) throw chosen;
  return chosen ?? throwNotFound(choice, isOwnOnly ? all.filter((id) => id !== targetId) : []);
}

/**
 * Throws a RestoreError that shows both backups if `newest` is incomplete and an earlier one is
 * complete. Only the operator knows whether recent records matter more than a consistent state.
 * @param scope The store's lost objects, and the name of the only topic to restore, if any.
 */
export async function checkNewest(
  ports: SourcePorts,
  newest: Backup,
  scope: { readonly report: LossReport; readonly topic: string | undefined },
): Promise<void> {
  const topic = newest.topics.find(({ name }) => name === scope.topic);
  const [problem] = problemsOf(newest, scope.report, topic);
  if (problem === undefined) return;
  const entries = await listMatching(ports, newest.clusterId, { atMs: newest.createdAtMs - 1 });
  let lackingCount = 0;
  for await (const earlier of readBackups(ports, entries)) {
    if (earlier instanceof RestoreError) continue;
    const hasTopic = earlier.topics.some(({ topicId }) => topicId === topic?.topicId);
    if (isPartial(earlier) && !hasTopic) continue;
    // A backup that began before the topic's deletion also lacks it if its cut came afterwards.
    if (topic !== undefined && !hasTopic) {
      if (++lackingCount < earlierBackupsMax) continue;
      return;
    }
    if (problemsOf(earlier, scope.report, topic).length > 0) continue;
    throw new RestoreError(
      `The newest backup, from ${timeOf(newest)}, is incomplete (${problem}). ` +
        `The newest complete one is from ${timeOf(earlier)}. Add --backup ${earlier.id} for the ` +
        `complete one, or --backup ${newest.id} --accept-gaps for the newer one.`,
    );
  }
}

/** Returns what a backup is known to lack, either of one topic or of the whole cluster. */
function problemsOf(backup: Backup, report: LossReport, topic: BackupTopic | undefined): string[] {
  if (topic === undefined) return withLosses(backup, report).problems;
  const gaps = (backup.gaps ?? []).filter((gap) => affectsTopic(gap, topic.name));
  const problems = gaps.map(({ problem }) => problem);
  const backups = report.backups.filter(({ topicId }) => topicId === topic.topicId);
  return withLosses({ ...backup, problems }, { ...report, backups }).problems;
}

function timeOf({ createdAtMs }: Backup): string {
  // oxlint-disable-next-line no-restricted-globals -- This reads no clock.
  return new Date(createdAtMs).toISOString();
}

/**
 * Returns the id of the last backup in which a topic's name belonged to an earlier topic, which was
 * then deleted. Returns null if no such backup shortly precedes the topic's creation.
 */
export async function findPredecessor(
  ports: SourcePorts,
  backup: Backup,
  { name, topicId }: BackupTopic,
): Promise<string | null> {
  const entries = await listMatching(ports, backup.clusterId, { atMs: backup.createdAtMs });
  const idIn = (each: Backup | RestoreError) =>
    each instanceof RestoreError ? undefined : each.topics.find((it) => it.name === name)?.topicId;
  // The backups that have this topic are the newest ones, so a bisection finds the last other one.
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const each = await readBackup(ports, entries[middle] as BackupEntry);
    if (idIn(each) === topicId) low = middle + 1;
    else if (idIn(each) !== undefined || !isPartial(each)) high = middle;
    // The partial backup of another topic says nothing about this one.
    else high -= entries.splice(middle, 1).length;
  }
  for await (const each of readBackups(ports, entries.slice(low, low + earlierBackupsMax))) {
    if (!(each instanceof RestoreError) && (idIn(each) ?? topicId) !== topicId) return each.id;
  }
  return null;
}

/**
 * Returns a cluster's newest matching backup, or null. The error of an unreadable document is
 * returned instead of thrown, because it matters only if this cluster is chosen.
 */
async function findNewest(ports: SourcePorts, clusterId: string, choice: BackupChoice) {
  const { topic, backupId } = choice;
  for await (const backup of readBackups(ports, await listMatching(ports, clusterId, choice))) {
    if (backup instanceof RestoreError) return backup;
    if (isPartial(backup) && (topic ?? backupId) === undefined) continue;
    if (topic === undefined || backup.topics.some(({ name }) => name === topic)) return backup;
  }
  return null;
}

/** Lists the finished backups with the chosen id or time, newest first. */
async function listMatching(ports: SourcePorts, clusterId: string, choice: BackupChoice) {
  const { backupId, atMs = Infinity } = choice;
  const matches = ({ id, hasSummary, createdAtMs }: BackupEntry) =>
    hasSummary && (backupId === undefined ? createdAtMs <= atMs : id === backupId);
  // An expired backup that an operator has recovered from the bucket's versions is found by its id.
  const [time] = /^\d{13,16}(?=-)/.exec(backupId ?? "") ?? [];
  const fromMs = time === undefined ? undefined : Number(time);
  const entries = await withRetries(ports, () => listBackupEntries(ports, clusterId, { fromMs }));
  return entries.filter(matches).reverse();
}

/** Reads ahead only after the first document, which is usually the wanted one. */
async function* readBackups(ports: SourcePorts, [first, ...rest]: readonly BackupEntry[]) {
  const read = (entry: BackupEntry) => readBackup(ports, entry);
  if (first !== undefined) yield await read(first);
  yield* readAhead(rest, read, ({ documentBytes = 0 }) => documentBytes);
}

async function readBackup(ports: SourcePorts, entry: BackupEntry): Promise<Backup | RestoreError> {
  try {
    return await withRetries(ports, () => getBackup(ports, entry));
  } catch (cause) {
    if (!isLoss(cause)) throw cause;
    const advice = "Choose an earlier backup with --backup or --at.";
    return new RestoreError(`${cause.message}. ${advice}`, { cause });
  }
}

function isPartial(backup: Backup | RestoreError): boolean {
  return !(backup instanceof RestoreError) && backup.isPartial === true;
}

function isEmpty(backup: Backup | RestoreError): boolean {
  if (backup instanceof RestoreError) return false;
  return backup.topics.every(({ name }) => isInternalTopic(name));
}

function throwNotFound(choice: BackupChoice, excludedClusters: readonly string[]): never {
  const { backupId, clusterId, atMs, topic } = choice;
  const words = [
    "The store has no backup",
    backupId ?? (atMs === undefined ? "" : "from that time or earlier"),
    topic === undefined ? "" : `with topic "${topic}"`,
    clusterId === undefined ? "" : `of cluster "${clusterId}"`,
  ];
  const problem = words.filter((each) => each !== "").join(" ");
  if (excludedClusters.length === 0) {
    throw new RestoreError(`${problem}. See \`sordini backup list --from URL\`.`);
  }
  const options = excludedClusters.map((id) => `--cluster=${shellQuote(id)}`).join(" or ");
  throw new RestoreError(`${problem} of this cluster's data. To use another's, add ${options}`);
}
