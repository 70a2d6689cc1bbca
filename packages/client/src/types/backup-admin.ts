import type { BackupSummary } from "@sordini/model";

export type { BackupSummary };

/** The backups of a Sordini cluster. Without an object store, calls reject with INVALID_CONFIG. */
export interface BackupAdmin {
  /**
   * Creates a backup of everything that was committed before the call, which may take up to five
   * minutes. Check its `problems`. It needs Alter on the cluster. `reupload` names a topic whose
   * objects are corrupt or missing, and which is not tiered. All its records are uploaded again.
   */
  createBackup(options?: { readonly reupload?: string | undefined }): Promise<BackupSummary>;
  /** Lists backups, newest first. `limit` is 100 by default. It needs Describe on the cluster. */
  listBackups(options?: { readonly limit?: number }): Promise<readonly BackupSummary[]>;
}
