import type { Millis } from "@sordini/base";
import { type DirectoryEntry, FileError, type Files } from "../ports/files.ts";
import type { QuarantineReason, LogId } from "../types.ts";
import { logDirectoryName, parseLogDirectoryName } from "./names.ts";

// Handles the directories of logs that leave service. Only an explicit deletion removes records. A
// stray or corrupt log is quarantined by renaming its directory, so that an operator can recover
// it.

const deletedSuffix = "-delete";

/** Returns the directory name that records a deletion until the files are gone. */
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

/** Returns the logs whose deletion is recorded by a directory name, and maybe nowhere else. */
export function deletedByName(entries: readonly DirectoryEntry[]): LogId[] {
  return entries.flatMap(({ name, isDirectory }) => {
    if (!isDirectory || !name.endsWith(deletedSuffix)) return [];
    return parseLogDirectoryName(name.slice(0, -deletedSuffix.length)) ?? [];
  });
}

interface DataDirectory {
  readonly files: Files;
  readonly directory: string;
}

interface Rename {
  readonly id: LogId;
  readonly name: string;
}

/**
 * Durably renames a log's directory. If that is missing, it creates an empty one with the new name.
 */
export async function renameLogDirectory(data: DataDirectory, rename: Rename): Promise<void> {
  await renameUnsynced(data, rename);
  await data.files.syncDirectory(data.directory);
}

/** Like `renameLogDirectory`, but the caller syncs the data directory. */
export async function renameUnsynced(
  { files, directory }: DataDirectory,
  { id, name }: Rename,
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
}

/** Removes the contents of a directory, but not the directory itself. */
export async function removeContent(files: Files, path: string): Promise<void> {
  for (const { name } of await files.list(path)) await files.remove(`${path}/${name}`);
}

/** A removal that the journal records. The log was deleted, or was quarantined for this reason. */
export interface JournaledRemoval {
  readonly id: LogId;
  readonly outcome: "deleted" | QuarantineReason;
}

/**
 * Finishes the removals that a crash has interrupted. It must run before the new checkpoint is
 * written, because that discards the journal's entries. The caller syncs the data directory.
 */
export async function finishRemovals(
  { files, directory }: DataDirectory,
  removals: readonly JournaledRemoval[],
  { wallMs, onQuarantined }: Leftovers,
): Promise<void> {
  for (const { id, outcome } of removals) {
    const path = `${directory}/${logDirectoryName(id)}`;
    if (outcome === "deleted" || (await files.list(path)).length === 0) await files.remove(path);
    else {
      const name = quarantineName(id, { reason: outcome, atMs: wallMs });
      await renameLogDirectory({ files, directory }, { id, name });
      onQuarantined(id, `${directory}/${name}`);
    }
  }
}

export interface Leftovers {
  readonly wallMs: Millis;
  /** Called for each log directory after it has been quarantined. */
  readonly onQuarantined: (id: LogId, path: string) => void;
}

/**
 * Cleans up the log directories that the checkpoint does not list. It removes those that are empty
 * or known to be deleted, and quarantines the others. It must run after the new checkpoint is
 * durable, because a directory name may be the only record of a deletion until then.
 */
export async function clearLeftovers(
  { files, directory }: DataDirectory,
  unknownLogs: readonly LogId[],
  leftovers: Leftovers,
): Promise<void> {
  for (const id of deletedByName(await files.list(directory))) {
    await files.remove(`${directory}/${deletedName(id)}`);
  }
  const strays = unknownLogs.map((id) => ({ id, outcome: "stray" as const }));
  await finishRemovals({ files, directory }, strays, leftovers);
  await files.syncDirectory(directory);
}
