import fs from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { cli } from "@sordini/base/commands";
import { withFileErrors } from "@sordini/node-ports/file-errors";
import { NodeFiles } from "@sordini/node-ports/files";
import { ServerError } from "@sordini/server-config/server-error";
import { replaceFile } from "@sordini/storage";

// This module moves the files of a quorum recovery in a crash-safe way. A moves file in each
// directory describes the moves. The moves file in the chosen directory is written last and removed
// last, and writing it commits the recovery: nothing is moved before, and any later run finishes
// the moves. A controller refuses to start in a directory that has a moves file. Paths in a moves
// file are relative, so finishing the recovery in a copy of the directories never touches the
// originals.

/** The name of the moves file in a metadata directory. */
export const movesFileName = "recovery-under-way";

/** The moves of a recovery and their progress. */
export interface RecoveryMoves {
  /** The metadata directory that receives the recovered log. */
  readonly chosen: string;
  /** All metadata directories in the recovery, including the chosen one. */
  readonly directories: readonly string[];
  /** The subdirectory of the chosen directory that holds the complete new metadata log. */
  readonly stagingName: string;
  /** The subdirectory of each directory that receives its old metadata log. */
  readonly backupName: string;
  /** The node that owns the chosen directory. */
  readonly nodeId: number;
  /** The old files are moved out first, and then the new files are moved in. */
  readonly step: "out" | "in";
}

/** The JSON in a moves file. Its keys are part of the on-disk format. */
interface StoredMoves extends Pick<RecoveryMoves, "chosen" | "nodeId" | "step"> {
  readonly folders: readonly string[];
  readonly made: string;
  readonly aside: string;
}

/** Whether a file with this name is part of a controller's Raft state. */
export function isRaftFile(name: string): boolean {
  return /^(raft-state-[01]|snapshot-\d{16}-\d{16}|log)$/.test(name);
}

/**
 * Returns the interrupted recovery that involves one of these directories, or null if there is
 * none. Throws ServerError if a directory of that recovery is missing.
 */
export function findInterrupted(paths: readonly string[]): RecoveryMoves | null {
  const candidates = paths.flatMap((path) => [join(path, "__cluster_metadata-0"), path]);
  for (const candidate of candidates) {
    const found = readMovesFile(candidate);
    if (found === null) continue;
    refuseIncomplete(candidate, found);
    return readMovesFile(found.chosen) ?? found;
  }
  return null;
}

/** Throws if a directory was moved, or the chosen one was replaced, since the interruption. */
function refuseIncomplete(
  candidate: string,
  { chosen, directories, stagingName, backupName }: RecoveryMoves,
): void {
  const missing = directories.filter((directory) => !fs.existsSync(directory));
  const hasMoved = directories.some((directory) => fs.existsSync(join(directory, backupName)));
  const wasReplaced = hasMoved && readMovesFile(chosen)?.stagingName !== stagingName;
  const absent = wasReplaced && missing.length === 0 ? [chosen] : missing;
  if (absent.length === 0) return;
  throw new ServerError(
    `${candidate} is part of an interrupted recovery, but ${absent.join(", ")} is missing or was ` +
      "replaced. Return the directories to their original layout, then finish the recovery.",
  );
}

/** Throws ServerError if the directory is part of an unfinished recovery. */
export function checkNoUnfinishedRecovery(metadata: string): void {
  if (readMovesFile(metadata) === null) return;
  throw new ServerError(
    `${metadata} is part of an interrupted recovery. Finish it with ` +
      `\`${cli("quorum recover", [metadata], { yes: true })}\``,
  );
}

/**
 * Writes the moves files and moves the files. After a FileError, a later run can finish the moves.
 */
export async function beginMoves(moves: RecoveryMoves): Promise<void> {
  const others = moves.directories.filter((directory) => directory !== moves.chosen);
  for (const directory of [...others, moves.chosen]) await writeMovesFile(directory, moves);
  await finishMoves(moves);
}

/**
 * Continues from the step recorded in `moves`, which must be the newest moves file. It is
 * idempotent. Returns false if the recovery had not been committed, in which case nothing was
 * moved.
 */
export async function finishMoves(moves: RecoveryMoves): Promise<boolean> {
  const files = new NodeFiles();
  const { chosen, directories, stagingName, backupName } = moves;
  const isCommitted = readMovesFile(chosen) !== null;
  if (isCommitted) {
    if (moves.step === "out") {
      for (const directory of directories) await moveAll(directory, join(directory, backupName));
      await writeMovesFile(chosen, { ...moves, step: "in" });
    }
    await moveAll(join(chosen, stagingName), chosen);
  }
  // The staging directory is empty by now, or belongs to an uncommitted recovery.
  await files.remove(join(chosen, stagingName));
  const others = directories.filter((directory) => directory !== chosen);
  for (const directory of [...others, chosen]) {
    await files.remove(join(directory, movesFileName));
    await files.syncDirectory(directory);
  }
  return isCommitted;
}

function readMovesFile(directory: string): RecoveryMoves | null {
  try {
    const text = fs.readFileSync(join(directory, movesFileName), "utf8");
    const { folders, made, aside, ...rest } = JSON.parse(text) as StoredMoves;
    const moves = { ...rest, directories: folders, stagingName: made, backupName: aside };
    const base = fs.realpathSync(directory);
    return withPaths(moves, (path) => resolve(base, path));
  } catch (error) {
    const code = error instanceof Error && "code" in error ? error.code : undefined;
    if (code === "ENOENT" || code === "ENOTDIR") return null;
    throw new ServerError(`Cannot read ${join(directory, movesFileName)}: ${String(error)}`);
  }
}

async function writeMovesFile(directory: string, moves: RecoveryMoves): Promise<void> {
  const { directories, stagingName, backupName, ...rest } = await withFileErrors(
    directory,
    async () => {
      const base = fs.realpathSync(directory);
      return withPaths(moves, (path) => relative(base, fs.realpathSync(path)));
    },
  );
  const stored: StoredMoves = {
    ...rest,
    folders: directories,
    made: stagingName,
    aside: backupName,
  };
  const bytes = new TextEncoder().encode(`${JSON.stringify(stored)}\n`);
  await replaceFile(new NodeFiles(), { directory, name: movesFileName, bytes });
}

function withPaths(moves: RecoveryMoves, change: (path: string) => string): RecoveryMoves {
  return { ...moves, chosen: change(moves.chosen), directories: moves.directories.map(change) };
}

async function moveAll(from: string, to: string): Promise<void> {
  const files = new NodeFiles();
  await files.makeDirectory(to);
  await files.syncDirectory(dirname(to));
  for (const { name } of await files.list(from)) {
    if (isRaftFile(name)) await files.rename({ from: `${from}/${name}`, to: `${to}/${name}` });
  }
  await files.syncDirectory(to);
  if (fs.existsSync(from)) await files.syncDirectory(from);
}
