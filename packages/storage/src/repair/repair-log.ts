import type { Clock, Crc32c, Failure } from "@sordini/base";
import { DirectoryOfflineError, storageFailure } from "../errors.ts";
import { type LogState } from "../journal/log-state.ts";
import { logDirectoryName } from "../log/names.ts";
import {
  quarantineName,
  isQuarantinedCopyOf,
  repairDirectoryName,
  renameLogDirectory,
} from "../log/removed-logs.ts";
import { adviceFor } from "../ports/advice.ts";
import { FileError, type Files } from "../ports/files.ts";
import type { LogId } from "../types.ts";
import type { RepairReport } from "../directory-types.ts";
import { salvageLog } from "./salvage-log.ts";

// Implements `sordini log repair` for one log.

/** The data directory that contains the log, and the ports that a repair needs. */
export interface RepairContext {
  readonly files: Files;
  readonly crc32c: Crc32c;
  readonly clock: Clock;
  readonly directory: string;
}

/** Reports what a repair would keep, without changing anything. `state` is the last known state. */
export function previewLogRepair(
  context: RepairContext,
  state: LogState,
): Promise<RepairReport | Failure> {
  const options = { ...context, from: logPathOf(context, state.id), to: null, state };
  return repairOrFailure(
    state.id,
    async () => (await findMissingFiles(context, state)) ?? (await salvageLog(options)).report,
  );
}

/** The callbacks through which the log directory takes part in a repair. */
export interface RepairSteps {
  /** Closes the log, so that its old files are no longer in use. */
  readonly closeLog: () => Promise<void>;
  /** Durably records the state of the closed log, and opens the log unless it is corrupt. */
  readonly adopt: (state: LogState) => Promise<void>;
}

/**
 * Rebuilds a log from its readable batches. It syncs the new files, quarantines the old ones, moves
 * the new ones into place, and only then records the new state. The log is marked as corrupt
 * in between, so that after a crash its holes are not trusted, and it can be repaired again.
 */
export function repairLog(
  context: RepairContext,
  state: LogState,
  steps: RepairSteps,
): Promise<{ readonly report: RepairReport; readonly quarantinePath: string } | Failure> {
  return repairOrFailure(state.id, () => repair(context, state, steps));
}

async function repair(
  context: RepairContext,
  known: LogState,
  { closeLog, adopt }: RepairSteps,
): Promise<{ report: RepairReport; quarantinePath: string } | Failure> {
  const { files, directory, clock } = context;
  const { id } = known;
  const from = logPathOf(context, id);
  const missing = await findMissingFiles(context, known);
  if (missing !== null) return missing;
  const repairPath = `${directory}/${repairDirectoryName(id)}`;
  await files.remove(repairPath); // An interrupted repair leaves only copies here.
  const options = { ...context, from, to: repairPath, state: known };
  const { report, state } = await salvageLog(options).catch(async (error: unknown) => {
    await files.remove(repairPath).catch(() => undefined); // The original error is more useful.
    throw error;
  });
  await closeLog();
  const corruption = known.corruption ?? "`sordini log repair` was interrupted";
  // Without a cleaned end, another repair does not mistake the holes for the result of compaction.
  await adopt({ ...known, corruption, cleanedEnd: 0 });
  const name = quarantineName(id, { reason: "damaged", atMs: clock.wallMs() });
  await renameLogDirectory(context, { id, name });
  await files.rename({ from: repairPath, to: from });
  await files.syncDirectory(directory);
  await adopt(state);
  return { report, quarantinePath: `${directory}/${name}` };
}

/**
 * Returns an error if an operator or an interrupted repair has removed all files of a log. A log
 * without records has a directory, but needs no files.
 */
async function findMissingFiles(context: RepairContext, known: LogState): Promise<Failure | null> {
  const { files, directory } = context;
  const { id, logStart, endOffset } = known;
  const path = logPathOf(context, id);
  if ((await files.list(path)).length > 0) return null;
  const names = (await files.list(directory)).map(({ name }) => name);
  const newest = names.toSorted().findLast((name) => isQuarantinedCopyOf(id, name));
  const hasCopy = newest !== undefined && (await files.list(`${directory}/${newest}`)).length > 0;
  if (!hasCopy && logStart === endOffset && names.includes(logDirectoryName(id))) return null;
  const advice =
    newest === undefined
      ? "nothing can be recovered, so restore the directory or delete the topic"
      : `rename ${directory}/${newest} to ${path}`;
  return storageFailure(`${path} contains no files: ${advice}`);
}

function logPathOf({ directory }: RepairContext, id: LogId): string {
  return `${directory}/${logDirectoryName(id)}`;
}

/** Runs `action`, and converts a disk error into a Failure with advice. */
async function repairOrFailure<T>(id: LogId, action: () => Promise<T>): Promise<T | Failure> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof FileError || error instanceof DirectoryOfflineError)) throw error;
    const advice = error instanceof FileError ? adviceFor(error) : "";
    return storageFailure(`Cannot repair ${logDirectoryName(id)}: ${error.message}${advice}`);
  }
}
