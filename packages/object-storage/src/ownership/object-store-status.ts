import type { Clock } from "@sordini/base";
import type { ClusterView } from "@sordini/broker/feature";
import { hasTieredPartitions } from "@sordini/metadata";
import type { BackupProgress, BackupStatus, ObjectStoreStatus } from "@sordini/model";
import type { RemoteStorage } from "../remote-storage.ts";

export interface ObjectStoreParts {
  readonly view: ClusterView;
  readonly clock: Clock;
  readonly remote: RemoteStorage | undefined;
  readonly backups: { status(): BackupStatus | null } | undefined;
}

/** Returns the state of uploads and backups, or null if the broker has and needs no store. */
export function objectStoreStatusOf(parts: ObjectStoreParts): ObjectStoreStatus | null {
  if (parts.remote === undefined) {
    if (!hasTieredPartitions(parts.view.image)) return null;
    const error = "Topics are tiered, but sordini.object.store.url is not set";
    return { error, partitionsBehind: 0, bytesBehind: 0, behindMs: 0, backups: null };
  }
  const { error, collectorError, partitionsBehind, bytesBehind, behindMs } = parts.remote.status();
  return {
    error: error ?? (collectorError && `Unused objects cannot be deleted: ${collectorError}`),
    partitionsBehind,
    bytesBehind: Math.round(bytesBehind),
    behindMs: Math.round(behindMs),
    backups: backupProgressOf(parts),
  };
}

/**
 * Summarizes the periodic backups. The problems are only counted, because they name topics that a
 * caller may not be able to see.
 */
function backupProgressOf({ backups, clock }: ObjectStoreParts): BackupProgress | null {
  const status = backups?.status();
  if (!status) return null;
  const { intervalMs, latest, completeAtMs, error } = status;
  const completeAgeMs = completeAtMs === null ? null : Math.max(0, clock.wallMs() - completeAtMs);
  return { intervalMs, completeAgeMs, problemCount: latest?.problems.length ?? 0, error };
}
