import type { Millis } from "@sordini/base";
import type { Backup } from "../backup.ts";
import { type BackupEntry, getBackup, listBackupEntries } from "../backup-store.ts";
import type { ReadPorts } from "../documents.ts";
import { markersPrefix } from "../names.ts";
import { listAll } from "../object-store.ts";
import { RestoreError, type SourcePorts, withRetries } from "./ports.ts";

export interface BackupChoice {
  readonly backupId?: string | undefined;
  /** The cluster that created the backup. It is needed only if the choice is ambiguous. */
  readonly clusterId?: string | undefined;
  /** Excludes the backups that were created later. */
  readonly atMs?: Millis | undefined;
  /** Excludes the backups that lack this topic. */
  readonly topic?: string | undefined;
}

/** Lists the clusters that have used a store. */
export async function listClusterIds({ store }: ReadPorts): Promise<string[]> {
  const ids: string[] = [];
  for await (const { name } of listAll(store, markersPrefix)) {
    ids.push(name.slice(markersPrefix.length));
  }
  return ids;
}

/**
 * Returns the newest backup that matches. If several clusters have one, a topic comes from the
 * target cluster itself, and a whole cluster from the only other one. Throws a RestoreError.
 */
export async function chooseBackup(
  ports: SourcePorts,
  choice: BackupChoice,
  targetId?: string,
): Promise<Backup> {
  const { backupId, clusterId, atMs = Infinity, topic } = choice;
  const matches = ({ id, isMarked, createdAtMs }: BackupEntry) =>
    isMarked && (backupId === undefined ? createdAtMs <= atMs : id === backupId);
  const ids = clusterId ? [clusterId] : await withRetries(ports, () => listClusterIds(ports));
  const found: Backup[] = [];
  for (const id of ids) {
    const entries = await withRetries(ports, () => listBackupEntries(ports, id));
    for (const entry of entries.filter(matches).toReversed()) {
      const backup = await withRetries(ports, () => getBackup(ports, entry));
      if (topic !== undefined && !backup.topics.some(({ name }) => name === topic)) continue;
      found.push(backup);
      break;
    }
  }
  const preferred = found.filter((each) => (each.clusterId === targetId) === (topic !== undefined));
  // A new cluster backs itself up at once, and that backup must not pass for the one to restore.
  const isExplicit = (backupId ?? clusterId ?? topic) !== undefined;
  const [backup, other] = preferred.length === 0 && isExplicit ? found : preferred;
  if (backup === undefined) {
    const wanted = [
      backupId ?? (atMs === Infinity ? "" : "from that time or earlier"),
      topic === undefined ? "" : `with topic "${topic}"`,
      clusterId === undefined ? "" : `of cluster "${clusterId}"`,
      found.length > 0 ? "of another cluster" : "",
    ];
    const words = ["The store has no backup", ...wanted.filter((each) => each !== "")];
    throw new RestoreError(`${words.join(" ")}. See \`sordini backup list --from URL\`.`);
  }
  if (other === undefined) return backup;
  const clusters = found.map((each) => each.clusterId).join(", ");
  throw new RestoreError(
    `The store has backups of the clusters ${clusters}. Choose with --cluster or --backup.`,
  );
}
