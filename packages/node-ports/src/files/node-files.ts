import fs from "node:fs";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { retryWhileBusy, supports } from "@sordini/platform";
import {
  type DirectoryEntry,
  type File,
  FileError,
  type FileLock,
  type Files,
  type LockRefusal,
  type OpenMode,
} from "@sordini/storage";
import { lockDirectory } from "./directory-lock.ts";
import { codeOf, fileErrorOf, withFileErrors } from "./file-errors.ts";
import { type FileObserver, NodeFile } from "./node-file.ts";
import { shortCalls } from "./short-calls.ts";
import { spareDescriptors } from "./spare-descriptors.ts";
import { withBulkThread } from "./thread-pool.ts";

const fsync = promisify(fs.fsync);

const { O_RDONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC } = fs.constants;
const openFlags = {
  read: O_RDONLY,
  write: O_RDWR,
  create: O_RDWR | O_CREAT | O_EXCL,
  replace: O_RDWR | O_CREAT | O_TRUNC,
} as const;

/** Other accounts must not read records or credentials. The usual umask leaves 640 and 750. */
const modes = { file: 0o660, directory: 0o770 };

/** Implements the `Files` port with the operating system's file system. */
export class NodeFiles implements Files {
  readonly #observer: FileObserver | undefined;

  constructor(observer?: FileObserver) {
    this.#observer = observer;
  }

  async open(path: string, mode: OpenMode): Promise<File> {
    const descriptor = await withFileErrors(path, () => openFile(path, openFlags[mode]));
    return new NodeFile({
      path,
      descriptor,
      isWritable: mode !== "read",
      observer: this.#observer,
    });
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

/**
 * Returns the sizes that `df` reports. Blocks are counted in units of `frsize`, which Node has
 * since 26.1. `bsize` is the best size of a transfer, and is 256 times as large on virtiofs.
 */
async function spaceOf(
  directory: string,
): Promise<Record<"totalBytes" | "freeBytes" | "reservedBytes", number>> {
  const stats = await withFileErrors(directory, () => fs.promises.statfs(directory));
  // A file system without a capacity, such as ramfs, reports zeros, although it is not full.
  const unlimited = 2 ** 50;
  if (stats.blocks === 0) return { totalBytes: unlimited, freeBytes: unlimited, reservedBytes: 0 };
  const blockBytes = stats.frsize || stats.bsize;
  return {
    totalBytes: stats.blocks * blockBytes,
    freeBytes: stats.bavail * blockBytes,
    reservedBytes: Math.max(0, stats.bfree - stats.bavail) * blockBytes,
  };
}
