import { assert, type Rng } from "@sordini/base";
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
import { MemoryDirectory, type MemoryNode } from "./memory-directory.ts";
import { MemoryInode, type PathFilter, type StateWriter } from "./memory-inode.ts";

export interface FileOperation {
  readonly kind: keyof Files | keyof File;
  readonly path: string;
}

/**
 * Injects faults. It is called before each operation, and may throw a FileError to fail it, return
 * a promise to delay it, or crash the file system.
 */
export type OperationHook = (operation: FileOperation) => void | Promise<void>;

/**
 * An in-memory file system that can simulate a power loss, in which each unsynced sector and
 * directory change may be lost. After a crash, operations on the old instance never settle, as if
 * its process had died.
 */
export class MemoryFiles implements Files {
  #root: MemoryDirectory;
  #isDead = false;
  readonly #locked = new Set<string>();
  readonly #unreadable = new Map<MemoryInode, readonly number[]>();
  onOperation: OperationHook | undefined;
  /** The value that `freeBytes` returns. It does not limit writes. */
  free = Number.MAX_SAFE_INTEGER;
  /** Gives the disk a size, in place of `free`. It does not limit writes either. */
  size: { readonly totalBytes: number; usedBytes(): number } | undefined;

  constructor(root: MemoryDirectory = new MemoryDirectory()) {
    this.#root = root;
  }

  /** Returns the disk after a power loss, with all synced data and a random subset of the rest. */
  losePower(rng: Rng): MemoryFiles {
    this.#isDead = true;
    return new MemoryFiles(this.#root.afterPowerLoss(rng));
  }

  /**
   * Returns the disk after the process was killed. Unsynced data survives, and remains unsynced.
   */
  kill(): MemoryFiles {
    this.#isDead = true;
    return new MemoryFiles(this.#root);
  }

  /** Returns an independent copy of what `kill` would leave. This instance keeps running. */
  clone(): MemoryFiles {
    return new MemoryFiles(this.#root.clone());
  }

  /**
   * Yields the disks that a power loss could leave now, in every combination of these cases. A
   * directory keeps any prefix of its unsynced changes. A file keeps nothing new, only its new
   * size, everything but the last changed sector, or everything. A path for which `isVaried` is
   * false keeps nothing new. This instance keeps running.
   */
  *powerLossOutcomes(isVaried: PathFilter): Generator<MemoryFiles> {
    for (const root of this.#root.powerLossOutcomes("", isVaried)) {
      yield new MemoryFiles(root.copy());
    }
  }

  /** Writes the synced and unsynced state of the included paths, so that disks can be compared. */
  serialize(write: StateWriter, isIncluded: PathFilter): void {
    this.#root.serialize(write, "", isIncluded);
  }

  /** Returns a copy of the current contents, from which another instance can be created. */
  image(): MemoryDirectory {
    return this.#root.copy();
  }

  /** Returns a copy of a file's bytes. */
  bytesOf(path: string): Uint8Array {
    const inode = this.#inode(path);
    return inode.read({ position: 0, length: inode.sizeBytes });
  }

  /** Durably creates or replaces a file, bypassing the hook. */
  plant(path: string, bytes: Uint8Array): void {
    const inode = new MemoryInode();
    inode.write([bytes], 0);
    const { parent, name } = this.#parentOf(path);
    parent.change({ name, node: inode.copy() });
    parent.sync();
  }

  /** Changes one byte of a file in place, so that open handles see the change too. */
  corrupt(path: string, byte: { readonly position: number; readonly value: number }): void {
    this.#inode(path).corrupt(byte.position, byte.value);
  }

  /** Makes this instance's reads of a byte's page fail with EIO, until the byte is truncated. */
  makeUnreadable(path: string, position: number): void {
    const inode = this.#inode(path);
    this.#unreadable.set(inode, [...(this.#unreadable.get(inode) ?? []), position]);
  }

  /** Durably removes a file, bypassing the hook. */
  unlink(path: string): void {
    const { parent, name } = this.#parentOf(path);
    parent.change({ name, node: undefined });
    parent.sync();
  }

  /** Returns the sorted paths of all files, or of those below a directory such as `/logs`. */
  paths(directory = ""): string[] {
    const found: string[] = [];
    const node = this.#lookup(directory);
    if (node instanceof MemoryDirectory) walk(directory, node, found);
    return found.toSorted();
  }

  async open(path: string, mode: OpenMode): Promise<File> {
    return this.#perform({ kind: "open", path }, () => {
      const isNew = mode === "create" || mode === "replace";
      if (!isNew) return this.#fileOf({ path, mode, inode: this.#inode(path) });
      const { parent, name } = this.#parentOf(path);
      const exists = parent.entries.has(name);
      if (exists && mode === "create") throw new FileError("OTHER", `${path}: already exists`);
      if (!exists) parent.change({ name, node: new MemoryInode() });
      const inode = this.#inode(path);
      this.#truncate(inode, 0);
      return this.#fileOf({ path, mode, inode });
    });
  }

  async list(directory: string): Promise<readonly DirectoryEntry[]> {
    return this.#perform({ kind: "list", path: directory }, () => {
      if (this.#lookup(directory) === undefined) return [];
      return [...this.#directory(directory).entries].map(([name, entry]) => ({
        name,
        isDirectory: entry instanceof MemoryDirectory,
        sizeBytes: entry instanceof MemoryInode ? entry.sizeBytes : 0,
      }));
    });
  }

  async makeDirectory(path: string): Promise<void> {
    return this.#perform({ kind: "makeDirectory", path }, () => {
      let directory = this.#root;
      for (const name of namesOf(path)) {
        let next = directory.entries.get(name);
        if (next === undefined) {
          next = new MemoryDirectory();
          directory.change({ name, node: next });
        }
        if (!(next instanceof MemoryDirectory)) throw notDirectory(path);
        directory = next;
      }
    });
  }

  async rename({ from, to }: { readonly from: string; readonly to: string }): Promise<void> {
    return this.#perform({ kind: "rename", path: to }, () => {
      const source = this.#parentOf(from);
      const target = this.#parentOf(to);
      const node = source.parent.entries.get(source.name);
      const replaced = target.parent.entries.get(target.name);
      if (node === undefined) throw missing(from);
      if (node === replaced) return;
      const isInItself = node instanceof MemoryDirectory && to.startsWith(`${from}/`);
      const isNested = isInItself || from.startsWith(`${to}/`);
      const obstacle = isNested ? "OTHER" : obstacleTo(node, replaced);
      if (obstacle !== null) throw new FileError(obstacle, `cannot rename ${from} to ${to}`);
      target.parent.change({ name: target.name, node });
      source.parent.change({ name: source.name, node: undefined });
    });
  }

  async remove(path: string): Promise<void> {
    return this.#perform({ kind: "remove", path }, () => {
      if (this.#lookup(path) === undefined) return;
      const { parent, name } = this.#parentOf(path);
      parent.change({ name, node: undefined });
    });
  }

  async freeBytes(directory: string): Promise<number> {
    return this.#perform({ kind: "freeBytes", path: directory }, () => {
      this.#directory(directory);
      return this.size ? this.size.totalBytes - this.size.usedBytes() : this.free;
    });
  }

  /** Without a `size`, it reports the largest value that `free` can have. */
  async totalBytes(directory: string): Promise<number> {
    await this.freeBytes(directory);
    return this.size?.totalBytes ?? Number.MAX_SAFE_INTEGER;
  }

  async reservedBytes(): Promise<number> {
    return 0;
  }

  async syncDirectory(directory: string): Promise<void> {
    return this.#perform({ kind: "syncDirectory", path: directory }, () => {
      this.#directory(directory).sync();
    });
  }

  async lock(directory: string): Promise<FileLock | LockRefusal> {
    return this.#perform({ kind: "lock", path: directory }, () => {
      if (this.#locked.has(directory)) return { heldBy: "this process" };
      this.#directory(directory);
      this.#locked.add(directory);
      return { release: async () => void this.#locked.delete(directory) };
    });
  }

  #fileOf(opened: { path: string; mode: OpenMode; inode: MemoryInode }): File {
    const { path, mode, inode } = opened;
    let isClosed = false;
    // On a real system, the descriptor of a closed file may already belong to another file.
    const mustBeOpen = (kind: keyof File): void =>
      assert(!isClosed, `${kind} of ${path}, which was closed`);
    const perform = <T>(kind: keyof File, action: () => T) => {
      mustBeOpen(kind);
      return this.#perform({ kind, path }, action);
    };
    const mustBeWritable = (): void => {
      if (mode === "read") throw new FileError("OTHER", `${path}: is open for reading only`);
    };
    const file: File = {
      write: (buffers, position) => {
        // NodeFiles makes no system call for an empty write, which therefore cannot fail.
        if (buffers.some(({ length }) => length > 0)) mustBeWritable();
        mustBeOpen("write");
        const gated = this.#gate({ kind: "write", path });
        if (gated === undefined) return inode.write(buffers, position);
        return gated.then(() => (this.#isDead ? never() : inode.write(buffers, position)));
      },
      writeUncached: (buffers, position) => file.write(buffers, position),
      // Two steps allow every outcome of one: a crash or an error can strike between them.
      writeDurably: async (buffers, position) => {
        const writing = file.write(buffers, position);
        if (writing instanceof Promise) await writing;
        await file.sync();
      },
      read: async (range) => perform("read", () => this.#read(inode, range)),
      sync: async () => {
        const begun = inode.beginSync();
        try {
          await perform("sync", () => inode.endSync(begun));
        } catch (error) {
          inode.failSync(begun);
          throw error;
        }
      },
      truncate: async (sizeBytes) => {
        mustBeWritable();
        return perform("truncate", () => this.#truncate(inode, sizeBytes));
      },
      close: async () => {
        const closing = perform("close", () => undefined);
        isClosed = true;
        return closing;
      },
    };
    return file;
  }

  #read(inode: MemoryInode, range: Parameters<File["read"]>[0]): Uint8Array {
    const [first, last] = [pageOf(range.position), pageOf(range.position + range.length - 1)];
    const isInRange = (at: number) => first <= pageOf(at) && pageOf(at) <= last;
    if (this.#unreadable.get(inode)?.some(isInRange)) throw new FileError("EIO", "bad sector");
    return inode.read(range);
  }

  #truncate(inode: MemoryInode, sizeBytes: number): void {
    const remaining = this.#unreadable.get(inode)?.filter((at) => at < sizeBytes);
    if (remaining !== undefined) this.#unreadable.set(inode, remaining);
    inode.truncate(sizeBytes);
  }

  /** Runs `action` atomically, after any delay from the hook, unless a crash occurs first. */
  #perform<T>(operation: FileOperation, action: () => T): Promise<T> {
    const gated = this.#gate(operation);
    if (gated === undefined) return Promise.resolve(action());
    return gated.then(() => (this.#isDead ? never<T>() : action()));
  }

  #gate(operation: FileOperation): void | Promise<void> {
    if (this.#isDead) return never();
    const hooked = this.onOperation?.(operation);
    return this.#isDead ? never() : hooked;
  }

  #inode(path: string): MemoryInode {
    const node = this.#lookup(path);
    if (node instanceof MemoryInode) return node;
    if (node === undefined) throw missing(path);
    throw new FileError("EISDIR", `${path}: is a directory`);
  }

  #directory(path: string): MemoryDirectory {
    const node = this.#lookup(path);
    if (node instanceof MemoryDirectory) return node;
    throw node === undefined ? missing(path) : notDirectory(path);
  }

  #parentOf(path: string): { readonly parent: MemoryDirectory; readonly name: string } {
    const names = namesOf(path);
    const parent = this.#directory(names.slice(0, -1).join("/"));
    return { parent, name: names.at(-1) ?? "" };
  }

  #lookup(path: string): MemoryNode | undefined {
    let node: MemoryNode | undefined = this.#root;
    for (const name of namesOf(path)) {
      if (node instanceof MemoryInode) throw notDirectory(path);
      node = node?.entries.get(name);
    }
    return node;
  }
}

function pageOf(position: number): number {
  return Math.floor(position / 4096);
}

function namesOf(path: string): string[] {
  return path.split("/").filter((name) => name !== "");
}

function missing(path: string): FileError {
  return new FileError("ENOENT", `${path}: no such file or directory`);
}

function notDirectory(path: string): FileError {
  return new FileError("ENOTDIR", `${path}: not a directory`);
}

/**
 * Returns the error of a rename, if any. A file may replace a file, and a directory an empty one.
 */
function obstacleTo(node: MemoryNode, replaced: MemoryNode | undefined): FileErrorCode | null {
  if (replaced === undefined) return null;
  if (node instanceof MemoryInode) return replaced instanceof MemoryInode ? null : "EISDIR";
  if (replaced instanceof MemoryInode) return "ENOTDIR";
  return replaced.entries.size === 0 ? null : "OTHER";
}

function never<T = void>(): Promise<T> {
  return new Promise<T>(() => undefined);
}

function walk(path: string, directory: MemoryDirectory, found: string[]): void {
  for (const [name, node] of directory.entries) {
    if (node instanceof MemoryDirectory) walk(`${path}/${name}`, node, found);
    else found.push(`${path}/${name}`);
  }
}
