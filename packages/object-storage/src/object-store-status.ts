import type { Clock } from "@sordini/base";
import type { ClusterView } from "@sordini/broker/feature";
import type { BackupProgress, ObjectStoreStatus } from "@sordini/model";
import type { RemoteStorage } from "./remote-storage.ts";
import { missingUrlError } from "./ownership/refusals.ts";
import { isFirstBroker } from "./ownership/store-state.ts";

export interface ObjectStoreParts {
  readonly view: ClusterView;
  readonly clock: Clock;
  readonly remote: RemoteStorage | undefined;
  readonly backups: { readonly error: string | null } | undefined;
}

/** Returns the state of uploads and backups, or null if the broker has and needs no store. */
export function objectStoreStatusOf(parts: ObjectStoreParts): ObjectStoreStatus | null {
  const { state } = parts.view.image.remote;
  if (parts.remote === undefined) {
    if (state === null) return null;
    const error = missingUrlError(state);
    const isScheduler =
      isFirstBroker(parts.view) && parts.view.setting("sordini.backup.interval.ms") > 0;
    const backups = backupProgressOf(
      parts,
      isScheduler ? "sordini.object.store.url is not set" : null,
    );
    return { url: state.url, error, partitionsBehind: 0, bytesBehind: 0, behindMs: 0, backups };
  }
  const status = parts.remote.status();
  const { error, collectorError, lostRecords, partitionsBehind, bytesBehind, behindMs } = status;
  const [example] = lostRecords;
  return {
    url: state?.url ?? null,
    error: error ?? (collectorError && `Unused objects cannot be deleted: ${collectorError}`),
    partitionsBehind,
    bytesBehind: Math.round(bytesBehind),
    behindMs: Math.round(behindMs),
    ...(example !== undefined && { losses: { partitionCount: lostRecords.length, example } }),
    backups: backupProgressOf(parts, parts.backups?.error ?? null),
  };
}

/** Matches what may be the name of a partition, such as `orders-0`, and captures its topic. */
const partitionPattern = /(?<![\w.-])([\w.-]+)-\d+(?![\w-]|\.\w)/g;

/** Returns the status for a client, without the names of the topics that it may not describe. */
export function visibleStatusOf(
  parts: ObjectStoreParts,
  mayName: (topic: string) => boolean,
): ObjectStoreStatus | null {
  const status = objectStoreStatusOf(parts);
  if (status === null) return null;
  const hide = (text: string, isVisible: typeof mayName) =>
    text.replace(partitionPattern, (name, topic: string) =>
      isVisible(topic) ? name : "a partition",
    );
  // An error of the store may have other words of that form, such as `us-east-1`.
  const hideInError = (text: string | null) =>
    text && hide(text, (topic) => !parts.view.image.topicIds.has(topic) || mayName(topic));
  const { error, losses, backups } = status;
  return {
    ...status,
    error: hideInError(error),
    ...(losses && { losses: { ...losses, example: hide(losses.example, mayName) } }),
    backups: { ...backups, error: hideInError(backups.error) },
  };
}

/**
 * Summarizes the backups. The problems are only counted, because they name topics that a
 * caller may not be able to see.
 */
function backupProgressOf({ view, clock }: ObjectStoreParts, error: string | null): BackupProgress {
  const { completeAtMs = null, problemCount = 0 } = view.image.remote.state ?? {};
  return {
    intervalMs: view.setting("sordini.backup.interval.ms"),
    completeAgeMs: completeAtMs === null ? null : Math.max(0, clock.wallMs() - completeAtMs),
    problemCount,
    error,
  };
}
