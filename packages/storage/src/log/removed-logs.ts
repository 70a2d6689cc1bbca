import { type Millis, type PartitionKey, partitionKey } from "@sordini/base";
import { type DirectoryEntry, FileError, type Files } from "../ports/files.ts";
import type { QuarantineReason, LogId } from "../types.ts";
import { logDirectoryName, parseLogDirectoryName } from "./names.ts";

// Handles the directories of logs that leave service. Only an explicit deletion removes records. A
// stray or corrupt log is quarantined by renaming its directory, so that an operator can recover
// it.

const deletedSuffix = "-delete";

/** Returns the directory name that records a deletion while the journal cannot be written. */
export function deletedName(id: LogId): string {
  return `${logDirectoryName(id)}${deletedSuffix}`;
}

/** Returns a timestamped directory name for a quarantined log, which is never parsed as a log. */
export function quarantineName(
  id: LogId,
  { reason, atMs }: { reason: QuarantineReason; atMs: Millis },
): string {
  return `${logDirectoryName(id)}.${atMs}-${reason}`;
}

/** Returns true if `name` is a directory in which this log was quarantined as corrupt. */
export function isQuarantinedCopyOf(id: LogId, name: string): boolean {
  const prefix = `${logDirectoryName(id)}.`;
  return name.startsWith(prefix) && /^\d+-damaged$/.test(name.slice(prefix.length));
}

/** Returns the directory in which a repair builds a log's new files from copies of its batches. */
export function repairDirectoryName(id: LogId): string {
  return `${logDirectoryName(id)}.mended`;
}

/** Returns the logs whose deletion is recorded only by a directory name, and not in the journal. */
export function deletedWhileExhausted(entries: readonly DirectoryEntry[]): LogId[] {
  return entries.flatMap(({ name, isDirectory }) => {
    if (!isDirectory || !name.endsWith(deletedSuffix)) return [];
    return parseLogDirectoryName(name.slice(0, -deletedSuffix.length)) ?? [];
  });
}

/**
 * Durably renames a log's directory. If that is missing, it creates an empty one with the new name.
 */
export async function renameLogDirectory(
  { files, directory }: { readonly files: Files; readonly directory: string },
  { id, name }: { readonly id: LogId; readonly name: string },
): Promise<void> {
  const from = `${directory}/${logDirectoryName(id)}`;
  const to = `${directory}/${name}`;
  try {
    await files.rename({ from, to });
  } catch (error) {
    const isGone = error instanceof FileError && error.code === "ENOENT";
    if (!isGone) throw error;
    await files.makeDirectory(to); // A missing directory may be the very reason for the quarantine.
  }
  await files.syncDirectory(directory);
}

/** Removes the contents of a directory, but not the directory itself. */
export async function removeContent(files: Files, path: string): Promise<void> {
  for (const { name } of await files.list(path)) await files.remove(`${path}/${name}`);
}

export interface Leftovers {
  /** The logs that the journal records as deleted. */
  readonly deleted: readonly LogId[];
  readonly wallMs: Millis;
  /** Called for each unknown log directory after it has been quarantined. */
  readonly onQuarantined: (id: LogId, path: string) => void;
}

/**
 * Cleans up the log directories that the checkpoint does not list. It removes those that are empty
 * or known to be deleted, and quarantines the others. It must run after the new checkpoint is
 * durable, because a directory name may be the only record of a deletion until then.
 */
export async function clearLeftovers(
  { files, directory }: { readonly files: Files; readonly directory: string },
  unknownLogs: readonly LogId[],
  { deleted, wallMs, onQuarantined }: Leftovers,
): Promise<void> {
  const deletedKeys = new Set<PartitionKey>(deleted.map(partitionKey));
  for (const id of deletedWhileExhausted(await files.list(directory))) {
    await files.remove(`${directory}/${deletedName(id)}`);
  }
  for (const id of unknownLogs) {
    const path = `${directory}/${logDirectoryName(id)}`;
    const isEmpty = (await files.list(path)).length === 0;
    if (isEmpty || deletedKeys.has(partitionKey(id))) await files.remove(path);
    else {
      const name = quarantineName(id, { reason: "stray", atMs: wallMs });
      await renameLogDirectory({ files, directory }, { id, name });
      onQuarantined(id, `${directory}/${name}`);
    }
  }
  await files.syncDirectory(directory);
}
