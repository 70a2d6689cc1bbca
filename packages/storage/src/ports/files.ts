// The port to the file system. Paths are absolute and use "/". Every operation reports its errors
// as FileError.

import { chunkBytesMax, joinBytes, snapshotBytesMax } from "@sordini/base";

/**
 * The errors that callers or operators handle differently. Most are POSIX codes. NOT_A_FILE means a
 * special file, or one too large to be Sordini's. None of them proves that data is corrupt.
 */
export type FileErrorCode =
  | "ENOSPC"
  | "EMFILE"
  | "EACCES"
  | "EROFS"
  | "ENOENT"
  | "ENOTDIR"
  | "EISDIR"
  | "ELOOP"
  | "ENAMETOOLONG"
  | "NOT_A_FILE"
  | "EIO"
  | "OTHER";

export class FileError extends Error {
  override readonly name = "FileError";
  readonly code: FileErrorCode;

  constructor(code: FileErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export interface DirectoryEntry {
  readonly name: string;
  readonly isDirectory: boolean;
  /** The size of a file, or 0 for a directory. */
  readonly sizeBytes: number;
}

/**
 * The unit of the page cache, and a multiple of every disk's sector. A write that changes only part
 * of a page makes the system read the rest of it, unless the page is cached.
 */
export const pageBytes = 4096;

/** An open file. Calls may overlap, and the caller must order those that depend on each other. */
export interface File {
  /**
   * Writes all `buffers` consecutively from `position`, and fills any gap before it with zeros. A
   * small write completes synchronously, which is cheaper than using another thread. Otherwise it
   * returns a promise, and the buffers must not change until that has settled.
   */
  write(buffers: readonly Uint8Array[], position: number): void | Promise<void>;
  /**
   * Like `write`, for bytes that nothing will read soon. They may bypass the page cache, in which
   * case the write waits for the disk. They are still not durable before the next `sync`.
   */
  writeUncached(buffers: readonly Uint8Array[], position: number): void | Promise<void>;
  /**
   * Like `writeUncached`, but resolves only when these bytes are durable. Other writes may remain
   * unsynced. It reads nothing from the disk if it covers whole pages (`pageBytes`).
   */
  writeDurably(buffers: readonly Uint8Array[], position: number): Promise<void>;
  /** Reads `length` bytes into a new buffer, or fewer if the file ends earlier. */
  read(range: { readonly position: number; readonly length: number }): Promise<Uint8Array>;
  /** Makes everything that was written before the call durable (fdatasync). */
  sync(): Promise<void>;
  truncate(sizeBytes: number): Promise<void>;
  close(): Promise<void>;
}

/**
 * `read` and `write` (which can also read) require an existing file. `create` makes an empty file
 * and fails if one exists, so that no data is overwritten by mistake. `replace` creates the file or
 * empties an existing one.
 */
export type OpenMode = "read" | "write" | "create" | "replace";

export interface Files {
  open(path: string, mode: OpenMode): Promise<File>;
  /**
   * Returns the entries in no particular order, or an empty list if the directory does not exist.
   */
  list(directory: string): Promise<readonly DirectoryEntry[]>;
  /** Creates a directory and its parents, unless they exist. */
  makeDirectory(path: string): Promise<void>;
  /**
   * Renames a file or directory, and atomically replaces the file `to` if it exists. Windows waits
   * until `to` and all files below `from` are closed, and fails if they stay open.
   */
  rename(paths: { readonly from: string; readonly to: string }): Promise<void>;
  /** Removes a file or a directory tree, if it exists. */
  remove(path: string): Promise<void>;
  /** Returns the space that is available in the directory's file system, ignoring quotas. */
  freeBytes(directory: string): Promise<number>;
  /** Returns the size of the file system that holds `directory`. */
  totalBytes(directory: string): Promise<number>;
  /** Returns the unused space that `freeBytes` omits, such as root's reserve. */
  reservedBytes(directory: string): Promise<number>;
  /** Makes the earlier creations, renames and removals in `directory` survive a power loss. */
  syncDirectory(directory: string): Promise<void>;
  /** Locks `directory` against other processes until the lock is released or this process exits. */
  lock(directory: string): Promise<FileLock | LockRefusal>;
}

export interface FileLock {
  release(): Promise<void>;
}

export interface LockRefusal {
  /** Describes the lock's holder for an error message, for example "process 4711". */
  readonly heldBy: string;
}

/**
 * Returns true if disk space or descriptors ran out. That may be temporary, unlike a disk failure.
 */
export function isExhaustion({ code }: FileError): boolean {
  return code === "ENOSPC" || code === "EMFILE";
}

/** Opens the file, runs `action` on it, and closes it even if `action` fails. */
export async function withFile<T>(
  files: Files,
  { path, mode }: { readonly path: string; readonly mode: OpenMode },
  action: (file: File) => Promise<T>,
): Promise<T> {
  const file = await files.open(path, mode);
  try {
    return await action(file);
  } finally {
    await file.close();
  }
}

/**
 * A read allocates its whole length, and most files are tiny. With 1 MiB for each, loading 10,000
 * indexes took more than 20 s of CPU time.
 */
const firstReadBytes = 4096;

/**
 * Reads a whole file. Fails with ENOENT if it is missing, and with NOT_A_FILE if it is too large to
 * be one of Sordini's, because a sparse file could otherwise exhaust memory.
 */
export async function readWhole(files: Files, path: string): Promise<Uint8Array> {
  return withFile(files, { path, mode: "read" }, async (file) => {
    const chunks: Uint8Array[] = [];
    let position = 0;
    for (let length = firstReadBytes; ; length = Math.min(16 * length, chunkBytesMax)) {
      const chunk = await file.read({ position, length });
      chunks.push(chunk);
      position += chunk.length;
      if (chunk.length < length) return joinBytes(chunks);
      if (position < snapshotBytesMax) continue;
      throw new FileError(
        "NOT_A_FILE",
        `${path} is too large: it exceeds ${snapshotBytesMax} bytes`,
      );
    }
  });
}

/**
 * Replaces a file atomically and durably. It writes and syncs a temporary file, renames it, and
 * syncs the directory, so that a crash leaves either the old or the new content (B32).
 */
export async function replaceFile(
  files: Files,
  { directory, name, bytes }: { directory: string; name: string; bytes: Uint8Array },
): Promise<void> {
  const temporary = `${directory}/${name}.tmp`;
  try {
    await withFile(files, { path: temporary, mode: "replace" }, async (file) => {
      await file.write([bytes], 0);
      await file.sync();
    });
  } catch (error) {
    const isFull = error instanceof FileError && isExhaustion(error);
    if (isFull) await files.remove(temporary).catch(() => undefined); // This frees scarce space.
    throw error;
  }
  await files.rename({ from: temporary, to: `${directory}/${name}` });
  await files.syncDirectory(directory);
}

/** Returns the parent of an absolute path. Only a Windows path can lack a forward slash. */
export function parentOf(path: string): string {
  const end = path.lastIndexOf(path.includes("/") ? "/" : "\\");
  return path.slice(0, Math.max(end, 1));
}
