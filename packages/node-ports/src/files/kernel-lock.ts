import type * as Sqlite from "node:sqlite";

/**
 * An exclusive file lock that the kernel holds (fcntl on Linux and macOS, LockFileEx on Windows)
 * and releases when the process exits for any reason. It is visible across namespaces. Node has no
 * API for such locks, but its built-in SQLite takes one for a transaction. SQLite treats an empty
 * file as an empty database and, with its journal in memory, writes nothing.
 *
 * The alternatives are worse. LevelDB writes five files and renames one before it checks its LOCK,
 * a listening socket in the directory breaks copy tools, and a lock based on file age delays every
 * restart after a crash.
 */
export interface KernelLock {
  release(): void;
}

/** SQLITE_BUSY: another process has the lock. */
const busy = 5;
/** SQLITE_IOERR_LOCK, _RDLOCK and _CHECKRESERVEDLOCK: the file system does not support locks. */
const withoutLocks: ReadonlySet<unknown> = new Set([3850, 2314, 3594]);

/**
 * Locks an existing, empty file. Returns "held" if another process holds the lock, and null if the
 * file system does not support locks. Throws if the file cannot be opened.
 */
export function takeKernelLock(path: string): KernelLock | "held" | null {
  const sqlite = process.getBuiltinModule("node:sqlite");
  let database: Sqlite.DatabaseSync | undefined;
  try {
    database = new sqlite.DatabaseSync(path, { timeout: 0 });
    database.exec("PRAGMA journal_mode=MEMORY; BEGIN EXCLUSIVE");
    const held = database;
    return { release: () => held.close() };
  } catch (error) {
    database?.close();
    const code = error instanceof Error && "errcode" in error ? error.errcode : undefined;
    if (code === busy) return "held";
    if (withoutLocks.has(code)) return null;
    throw new Error(`cannot be locked: ${String(error)}`, { cause: error });
  }
}
