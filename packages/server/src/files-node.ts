import fs from "node:fs";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { retryWhileBusy, supports } from "@sordini/platform";
import {
  type DirectoryEntry,
  type File,
  FileError,
  type FileErrorCode,
  type FileLock,
  type Files,
  type LockRefusal,
  type OpenMode,
} from "@sordini/storage";
import { lockDirectory } from "./ports/directory-lock.ts";
import { shortCalls } from "./ports/short-calls.ts";
import { spareDescriptors } from "./ports/spare-descriptors.ts";
import { withBulkThread } from "./ports/thread-pool.ts";

const fsync = promisify(fs.fsync);
const ftruncate = promisify(fs.ftruncate);
const read = promisify(fs.read);
const writev = promisify(fs.writev);

/**
 * Writes up to this size are synchronous. With a warm page cache they take about 16 us, while a
 * round trip to the thread pool takes 20 us.
 */
const syncWriteBytesMax = 64 * 1024;

/** All files share this buffer, which is safe because only synchronous writes use it. */
const scratch = Buffer.allocUnsafeSlow(syncWriteBytesMax);

const { O_RDONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC } = fs.constants;
const openFlags = {
  read: O_RDONLY,
  write: O_RDWR,
  create: O_RDWR | O_CREAT | O_EXCL,
  replace: O_RDWR | O_CREAT | O_TRUNC,
} as const;

/** Other accounts must not read records or credentials. The usual umask leaves 640 and 750. */
const modes = { file: 0o660, directory: 0o770 };

export interface FsyncObserver {
  /** The duration includes the wait for a thread of Node's pool. */
  onFsync(durationMs: number): void;
}

/** Implements the `Files` port with the operating system's file system. */
export class NodeFiles implements Files {
  readonly #observer: FsyncObserver | undefined;

  constructor(observer?: FsyncObserver) {
    this.#observer = observer;
  }

  async open(path: string, mode: OpenMode): Promise<File> {
    const descriptor = await withFileErrors(path, () => openFile(path, openFlags[mode]));
    return new NodeFile(path, descriptor, this.#observer);
  }

  // Directory entries are usually cached, so synchronous calls are cheaper than the thread pool.
  async list(directory: string): Promise<readonly DirectoryEntry[]> {
    try {
      const entries = await shortCalls.make(() =>
        spareDescriptors.useSync(() => fs.readdirSync(directory, { withFileTypes: true })),
      );
      return entries.flatMap((entry): DirectoryEntry[] => {
        const { name } = entry;
        if (entry.isDirectory()) return [{ name, isDirectory: true, sizeBytes: 0 }];
        const stat = statOf(`${directory}/${name}`, entry.isSymbolicLink());
        if (stat === undefined) return [];
        const isDirectory = stat.isDirectory();
        return [{ name, isDirectory, sizeBytes: isDirectory ? 0 : stat.size }];
      });
    } catch (error) {
      const fileError = fileErrorOf(directory, error);
      if (fileError.code === "ENOENT") return [];
      throw fileError;
    }
  }

  async makeDirectory(path: string): Promise<void> {
    await withFileErrors(path, () => shortCalls.make(() => makeDirectorySync(path)));
  }

  async rename({ from, to }: { readonly from: string; readonly to: string }): Promise<void> {
    await withFileErrors(from, () => retryWhileBusy(() => fs.promises.rename(from, to)));
  }

  async remove(path: string): Promise<void> {
    const remove = () => fs.promises.rm(path, { recursive: true, force: true });
    await withFileErrors(path, () => retryWhileBusy(() => withBulkThread(remove)));
  }

  async freeBytes(directory: string): Promise<number> {
    return (await spaceOf(directory)).freeBytes;
  }

  async totalBytes(directory: string): Promise<number> {
    return (await spaceOf(directory)).totalBytes;
  }

  async reservedBytes(directory: string): Promise<number> {
    return (await spaceOf(directory)).reservedBytes;
  }

  async syncDirectory(directory: string): Promise<void> {
    if (!supports.directorySync) {
      return withFileErrors(directory, () => fs.promises.access(directory));
    }
    await withFileErrors(directory, async () => {
      const descriptor = await descriptorOf(directory, fs.constants.O_DIRECTORY);
      try {
        await fsync(descriptor);
      } finally {
        fs.closeSync(descriptor);
      }
    });
  }

  /** See `lockDirectory`. */
  async lock(directory: string): Promise<FileLock | LockRefusal> {
    return withFileErrors(directory, async () => {
      const locked = lockDirectory(directory);
      if ("heldBy" in locked) return locked;
      return { release: () => withFileErrors(directory, async () => locked.release()) };
    });
  }
}

class NodeFile implements File {
  readonly #path: string;
  readonly #descriptor: number;
  readonly #observer: FsyncObserver | undefined;

  constructor(path: string, descriptor: number, observer: FsyncObserver | undefined) {
    this.#observer = observer;
    this.#path = path;
    this.#descriptor = descriptor;
  }

  write(buffers: readonly Uint8Array[], position: number): void | Promise<void> {
    let sizeBytes = 0;
    for (const buffer of buffers) sizeBytes += buffer.length;
    if (sizeBytes > syncWriteBytesMax) return this.#writeAsync({ buffers, position, sizeBytes });
    // Node spends more time on each buffer of a vectored write than copying a small one takes.
    const bytes = buffers.length === 1 ? (buffers[0] as Uint8Array) : joinedInScratch(buffers);
    try {
      for (let done = 0; done < sizeBytes;) {
        done += fs.writeSync(this.#descriptor, bytes, done, sizeBytes - done, position + done);
      }
    } catch (error) {
      throw fileErrorOf(this.#path, error);
    }
  }

  read(range: { position: number; length: number }): Promise<Uint8Array> {
    return withBulkThread(() => this.#read(range));
  }

  async #read({ position, length }: { position: number; length: number }): Promise<Uint8Array> {
    const buffer = Buffer.allocUnsafeSlow(length);
    let filled = 0;
    while (filled < length) {
      const { bytesRead } = await withFileErrors(this.#path, () =>
        read(this.#descriptor, buffer, filled, length - filled, position + filled),
      );
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return new Uint8Array(buffer.buffer, buffer.byteOffset, filled);
  }

  sync(): Promise<void> {
    const startMs = this.#observer === undefined ? 0 : performance.now();
    return new Promise((resolve, reject) => {
      fs.fdatasync(this.#descriptor, (error) => {
        if (error !== null) return reject(fileErrorOf(this.#path, error));
        this.#observer?.onFsync(performance.now() - startMs);
        resolve();
      });
    });
  }

  async truncate(sizeBytes: number): Promise<void> {
    await withFileErrors(this.#path, () => ftruncate(this.#descriptor, sizeBytes));
  }

  // Closing does not flush the page cache, so a synchronous call is faster than the thread pool.
  async close(): Promise<void> {
    await withFileErrors(this.#path, async () => fs.closeSync(this.#descriptor));
  }

  async #writeAsync(write: {
    buffers: readonly Uint8Array[];
    position: number;
    sizeBytes: number;
  }): Promise<void> {
    let rest = write.buffers;
    let nextPosition = write.position;
    while (rest.length > 0) {
      const { bytesWritten } = await withFileErrors(this.#path, () =>
        writev(this.#descriptor, rest, nextPosition),
      );
      rest = withoutFirst(rest, bytesWritten);
      nextPosition += bytesWritten;
    }
  }
}

/**
 * Creates a directory and its parents. The `recursive` option of mkdir is not used because it loops
 * forever where nothing can be created, such as in /proc.
 */
function makeDirectorySync(path: string): void {
  try {
    fs.mkdirSync(path, modes.directory);
  } catch (error) {
    const found = fs.statSync(path, { throwIfNoEntry: false });
    if (found?.isDirectory() === true) return;
    if (found !== undefined) throw new FileError("ENOTDIR", `${path}: not a directory`);
    if (codeOf(error) === "EEXIST") {
      throw new FileError("ENOENT", `${path}: broken symbolic link to ${fs.readlinkSync(path)}`);
    }
    const parent = dirname(path);
    if (codeOf(error) !== "ENOENT" || fs.existsSync(parent)) throw error;
    makeDirectorySync(parent);
    makeDirectorySync(path);
  }
}

/**
 * Opens a regular file. Other file types are rejected because reading a pipe, for example, would
 * block until another process writes to it.
 */
async function openFile(path: string, flags: number): Promise<number> {
  const descriptor = await descriptorOf(path, flags | fs.constants.O_NONBLOCK);
  try {
    const found = fs.fstatSync(descriptor);
    if (found.isFile()) return descriptor;
    if (found.isDirectory()) throw new FileError("EISDIR", `${path}: is a directory`);
    throw new FileError("NOT_A_FILE", `${path}: not a regular file or directory`);
  } catch (error) {
    fs.closeSync(descriptor);
    throw error;
  }
}

function descriptorOf(path: string, flags: number): Promise<number> {
  const open = (): number => fs.openSync(path, flags, modes.file);
  return shortCalls.make(() => spareDescriptors.use(open));
}

/** Returns the stats of a file or of a link's target, or undefined if it does not exist. */
function statOf(path: string, isLink: boolean): fs.Stats | undefined {
  try {
    return fs.statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    if (isLink) return undefined;
    throw error;
  }
}

/** Returns a buffer that starts with the given bytes, and is valid until the next call. */
function joinedInScratch(buffers: readonly Uint8Array[]): Uint8Array {
  let position = 0;
  for (const buffer of buffers) {
    scratch.set(buffer, position);
    position += buffer.length;
  }
  return scratch;
}

/** Returns `buffers` without their first `count` bytes, for continuing after a partial write. */
function withoutFirst(buffers: readonly Uint8Array[], count: number): readonly Uint8Array[] {
  let skipped = 0;
  for (const [index, buffer] of buffers.entries()) {
    if (skipped + buffer.length > count) {
      return [buffer.subarray(count - skipped), ...buffers.slice(index + 1)];
    }
    skipped += buffer.length;
  }
  return [];
}

/** Runs `action` and converts any error to a FileError that names `path`. */
export async function withFileErrors<T>(path: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw fileErrorOf(path, error);
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

function fileErrorOf(path: string, error: unknown): FileError {
  if (error instanceof FileError) return error;
  const code = codeOf(error);
  const message = error instanceof Error ? error.message : String(error);
  return new FileError(codes[code] ?? "OTHER", `${path}: ${message}`);
}

const codes: Readonly<Record<string, FileErrorCode>> = {
  ENOSPC: "ENOSPC",
  EDQUOT: "ENOSPC",
  EMFILE: "EMFILE",
  ENFILE: "EMFILE",
  EACCES: "EACCES",
  EPERM: "EACCES",
  EROFS: "EROFS",
  ENOENT: "ENOENT",
  ENOTDIR: "ENOTDIR",
  EISDIR: "EISDIR",
  ELOOP: "ELOOP",
  ENAMETOOLONG: "ENAMETOOLONG",
  EIO: "EIO",
};

/**
 * Returns the sizes that `df` reports. Blocks are counted in units of `frsize`, which Node has
 * since 26.1. `bsize` is the best size of a transfer, and is 256 times as large on virtiofs.
 */
async function spaceOf(
  directory: string,
): Promise<Record<"totalBytes" | "freeBytes" | "reservedBytes", number>> {
  const stats = await withFileErrors(directory, () => fs.promises.statfs(directory));
  const blockBytes = stats.frsize || stats.bsize;
  return {
    totalBytes: stats.blocks * blockBytes,
    freeBytes: stats.bavail * blockBytes,
    reservedBytes: Math.max(0, stats.bfree - stats.bavail) * blockBytes,
  };
}
