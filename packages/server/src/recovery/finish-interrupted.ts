import { ServerError } from "@sordini/server-config/server-error";
import { FileError, type FileLock } from "@sordini/storage";
import { lockOrThrowInUse } from "./examined-directory.ts";
import { finishMoves, type RecoveryMoves } from "./moves.ts";

/**
 * Finishes an interrupted recovery. Returns false, and discards the recovery, if it had not been
 * committed and so had not moved any files. Throws ServerError.
 */
export async function finishInterrupted(moves: RecoveryMoves): Promise<boolean> {
  const locks: FileLock[] = [];
  try {
    for (const directory of moves.directories) locks.push(await lockOrThrowInUse(directory));
    return await finishMoves(moves);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ServerError(`${error.message}. Fix the problem and run the same command again.`);
  } finally {
    for (const lock of locks.toReversed()) await lock.release();
  }
}
