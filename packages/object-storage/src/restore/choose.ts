import type { Millis } from "@sordini/base";
import type { Backup } from "../format/backup.ts";
import { type BackupEntry, getBackup, listBackupEntries } from "../format/backup-store.ts";
import { listClusterIds } from "../format/cluster-ids.ts";
import { ObjectStoreError } from "../format/object-store.ts";
import { withRetries } from "../format/retries.ts";
import { RestoreError, type SourcePorts } from "./ports.ts";

export interface BackupChoice {
  readonly backupId?: string | undefined;
  /** The cluster that created the backup. It is needed only if the choice is ambiguous. */
  readonly clusterId?: string | undefined;
  /** Excludes the backups that were created later. */
  readonly atMs?: Millis | undefined;
  /** Excludes the backups that lack this topic. */
  readonly topic?: string | undefined;
}

/** The cluster into which the backup will be restored. */
interface ChoosingCluster {
  readonly clusterId: string;
  /** Returns the ids of the newest backups that it has created itself. */
  readonly listOwnIds: () => Promise<readonly string[]>;
}

/**
 * Returns the newest backup that matches. If several clusters have one, a topic comes from the
 * target cluster itself, and a whole cluster from the only other one. Throws a RestoreError.
 */
export async function chooseBackup(
  ports: SourcePorts,
  choice: BackupChoice,
  target?: ChoosingCluster,
): Promise<Backup> {
  const { backupId, clusterId, atMs = Infinity, topic } = choice;
  const matches = ({ id, isMarked, createdAtMs }: BackupEntry) =>
    isMarked && (backupId === undefined ? createdAtMs <= atMs : id === backupId);
  const ids = clusterId ? [clusterId] : await withRetries(ports, () => listClusterIds(ports));
  const isExplicit = (backupId ?? clusterId ?? topic) !== undefined;
  const found: { clusterId: string; isOwn: boolean; backup: Backup | ObjectStoreError }[] = [];
  for (const id of ids) {
    const entries = await withRetries(ports, () => listBackupEntries(ports, id));
    const backup = await findNewest(ports, entries.filter(matches), topic);
    if (backup === null) continue;
    // The target may have the id of the cluster that it replaces.
    const isOwn = id === target?.clusterId && (isExplicit || (await hasCreated(target, entries)));
    found.push({ clusterId: id, isOwn, backup });
  }
  // A new cluster backs itself up at once, and that backup must not pass for the one to restore.
  const preferred = found.filter(({ isOwn }) => isOwn === (topic !== undefined));
  const [chosen, other] = preferred.length === 0 && isExplicit ? found : preferred;
  if (chosen === undefined) {
    const wanted = [
      backupId ?? (atMs === Infinity ? "" : "from that time or earlier"),
      topic === undefined ? "" : `with topic "${topic}"`,
      clusterId === undefined ? "" : `of cluster "${clusterId}"`,
      found.length > 0 ? "of another cluster" : "",
    ];
    const words = ["The store has no backup", ...wanted.filter((each) => each !== "")];
    throw new RestoreError(`${words.join(" ")}. See \`sordini backup list --from URL\`.`);
  }
  if (other === undefined) {
    if (chosen.backup instanceof ObjectStoreError) throw chosen.backup;
    return chosen.backup;
  }
  const clusters = found.map((each) => each.clusterId).join(", ");
  throw new RestoreError(
    `The store has backups of the clusters ${clusters}. Choose with --cluster or --backup.`,
  );
}

/**
 * Returns the newest backup with the topic, or null. The error of an unreadable document is
 * returned instead of thrown, because it matters only if this cluster is chosen.
 */
async function findNewest(ports: SourcePorts, entries: readonly BackupEntry[], topic?: string) {
  for (const entry of entries.toReversed()) {
    try {
      const backup = await withRetries(ports, () => getBackup(ports, entry));
      if (topic === undefined || backup.topics.some(({ name }) => name === topic)) return backup;
    } catch (error) {
      if (error instanceof ObjectStoreError) return error;
      throw error;
    }
  }
  return null;
}

async function hasCreated(target: ChoosingCluster, entries: readonly BackupEntry[]) {
  const ownIds = await target.listOwnIds();
  return entries.some(({ id }) => ownIds.includes(id));
}
