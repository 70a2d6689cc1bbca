import { type File, FileError, type Files, parentOf, readWhole } from "@sordini/storage";

/**
 * The files next to the key-value store: state slots and snapshots. When `write` or `remove`
 * resolves, the change is synced, including the directory entry.
 */
export interface RaftFiles {
  list(): Promise<readonly string[]>;
  /** Returns the file's content, or null if it does not exist. */
  read(name: string): Promise<Uint8Array | null>;
  /** Creates or overwrites the file. A crash may leave any mixture of old and new content. */
  write(name: string, bytes: Uint8Array): Promise<void>;
  /** Removes the file if it exists. */
  remove(name: string): Promise<void>;
  /** Renames a corrupt file so that an operator can inspect it. Returns the new path. */
  quarantine(name: string): Promise<string>;
  close(): Promise<void>;
}

/** Files up to this size stay open. They are the slots, which are written on every append. */
const keptOpenBytesMax = 4_096;

/** Implements RaftFiles on a real or simulated file system. */
export class DirectoryRaftFiles implements RaftFiles {
  readonly #files: Files;
  readonly #directory: string;
  #directoryMade = false;
  readonly #open = new Map<string, { readonly file: File; readonly sizeBytes: number }>();

  constructor(files: Files, directory: string) {
    this.#files = files;
    this.#directory = directory;
  }

  async list(): Promise<readonly string[]> {
    const entries = await this.#files.list(this.#directory);
    return entries.filter((entry) => !entry.isDirectory).map((entry) => entry.name);
  }

  async read(name: string): Promise<Uint8Array | null> {
    try {
      return await readWhole(this.#files, this.#path(name));
    } catch (error) {
      if (error instanceof FileError && error.code === "ENOENT") return null;
      throw error;
    }
  }

  async write(name: string, bytes: Uint8Array): Promise<void> {
    const kept = this.#open.get(name);
    if (kept?.sizeBytes === bytes.length) {
      await kept.file.write([bytes], 0);
      await kept.file.sync();
      return;
    }
    await this.#close(name);
    await this.#makeDirectory();
    const file = await this.#openToReplace(name, bytes.length);
    await file.write([bytes], 0);
    await file.sync();
    await this.#files.syncDirectory(this.#directory);
    if (bytes.length <= keptOpenBytesMax) this.#open.set(name, { file, sizeBytes: bytes.length });
    else await file.close();
  }

  async remove(name: string): Promise<void> {
    await this.#close(name);
    await this.#files.remove(this.#path(name));
    await this.#files.syncDirectory(this.#directory);
  }

  async quarantine(name: string): Promise<string> {
    await this.#close(name);
    const taken = new Set((await this.#files.list(this.#directory)).map((entry) => entry.name));
    let number = 1;
    while (taken.has(`${name}.damaged-${number}`)) number += 1;
    const to = this.#path(`${name}.damaged-${number}`);
    await this.#files.rename({ from: this.#path(name), to });
    await this.#files.syncDirectory(this.#directory);
    return to;
  }

  async close(): Promise<void> {
    for (const name of [...this.#open.keys()]) await this.#close(name);
  }

  /**
   * A file of the same size is overwritten without being truncated first. A slot is one sector, so
   * a power loss then leaves either the old or the new content. The other slot is not a reliable
   * fallback, because a killed process may have left it only in the page cache.
   */
  async #openToReplace(name: string, sizeBytes: number): Promise<File> {
    const entries = await this.#files.list(this.#directory);
    const isSameSize = entries.some(
      (entry) => entry.name === name && entry.sizeBytes === sizeBytes,
    );
    return this.#files.open(this.#path(name), isSameSize ? "write" : "replace");
  }

  /** Also syncs the parent, because a synced file is lost if its directory is not durable. */
  async #makeDirectory(): Promise<void> {
    if (this.#directoryMade) return;
    await this.#files.makeDirectory(this.#directory);
    await this.#files.syncDirectory(parentOf(this.#directory));
    this.#directoryMade = true;
  }

  async #close(name: string): Promise<void> {
    const kept = this.#open.get(name);
    this.#open.delete(name);
    await kept?.file.close();
  }

  #path(name: string): string {
    return `${this.#directory}/${name}`;
  }
}
