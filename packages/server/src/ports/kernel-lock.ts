import type * as Sqlite from "node:sqlite";

/**
 * An exclusive lock that the kernel holds on a file (fcntl on Linux and macOS, LockFileEx on
 * Windows) and lets go of when the process ends, however it ends. It is seen by every process that
 * reaches the same file of the same kernel, whatever namespaces it is in. Node offers no such lock;
 * SQLite, which is part of Node, takes one for a transaction, and an empty file is an empty
 * database to it: with its journal in memory it writes nothing at all.
 *
 * Rejected: LevelDB's LOCK, since opening a store writes five files and renames one before it looks
 * at the lock; a listening socket in the folder, which tools that copy folders stumble over; the
 * age of a file, which makes every restart after a kill wait.
 */
export interface KernelLock {
  release(): void;
}

/** SQLITE_BUSY: another process has the lock. */
const busy = 5;
/** SQLITE_IOERR_LOCK, _RDLOCK, _CHECKRESERVEDLOCK: the file system has no locks. */
const withoutLocks: ReadonlySet<unknown> = new Set([3850, 2314, 3594]);

/**
 * Locks an existing, empty file. "held" when somebody else has the lock; null when this Node has no
 * SQLite (before 22.13), or the file system has no locks. Throws when the file cannot be opened.
 */
export function takeKernelLock(path: string): KernelLock | "held" | null {
  const sqlite = loadSqlite();
  if (sqlite === undefined) return null;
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

/** Node 22 warns that SQLite is experimental: in the output of a user's tests, who uses none. */
function loadSqlite(): typeof Sqlite | undefined {
  const emitWarning: unknown = Reflect.get(process, "emitWarning");
  process.emitWarning = () => undefined;
  try {
    return process.getBuiltinModule("node:sqlite");
  } finally {
    Reflect.set(process, "emitWarning", emitWarning);
  }
}
