import type { StoreStatistics } from "@sordini/object-storage/feature";
import { type Lines, single } from "./text.ts";

/** Writes the state of this broker's uploads, and of the backups. */
export function* objectStoreLines(status: StoreStatistics | null): Lines {
  if (status === null) return;
  yield* single("sordini_object_store_failing", status.error !== null);
  yield* single("sordini_upload_lag_seconds", status.behindMs / 1000);
  yield* single("sordini_upload_lag_bytes", status.bytesBehind);
  yield* single("sordini_upload_bytes_total", status.uploadedBytes);
  yield* single("sordini_upload_failures_total", status.failedUploads);
  yield* single("sordini_object_store_deleted_objects_total", status.deletedObjects);
  const ageMs = status.backups.completeAgeMs;
  if (ageMs !== null) yield* single("sordini_backup_age_seconds", ageMs / 1000);
}
