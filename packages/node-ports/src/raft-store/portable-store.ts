import { snapshotBytesMax } from "@sordini/base";
import {
  compareKeys,
  type File,
  FileError,
  type FileLock,
  type Files,
  type KeyRange,
  type KeyValue,
  type KeyValueOperation,
  type KeyValueStore,
  KeyValueStoreError,
  parentOf,
  readWhole,
  replaceFile,
} from "@sordini/storage";
import { decodeFile, encodeFrame, sizeOf } from "./portable-format.ts";

/** The portable store's only data file. Its name includes the version of the format. */
export const portableFileName = "portable-v1.store";

export interface PortableStoreOptions {
  readonly files: Files;
  readonly directory: string;
  /** Whether to create the store if it is missing. Otherwise that is an ENOENT error. */
  readonly createIfMissing?: boolean;
  /** Whether to open a corrupt store with the batches that precede the corruption. */
  readonly salvage?: boolean;
  /** A file below this size is not rewritten. The default is 1 MiB. */
  readonly rewriteBytesMin?: number;
}

/**
 * A key-value store that needs no native module. It keeps all pairs in memory, appends each batch
 * to one file, and rewrites that file when more than half of it is garbage.
 */
export class PortableStore implements KeyValueStore {
  readonly #options: PortableStoreOptions;
  readonly #path: string;
  readonly #lock: FileLock;
  /** The synced pairs, by their key in hexadecimal. */
  readonly #pairs = new Map<string, KeyValue & { readonly kind: "put" }>();
  #file: File | null = null;
  #liveBytes = 0;
  #validBytes = 0;
  /** Only a write truncates the tail, so a store that the caller quarantines stays unchanged. */
  #hasInvalidTail = false;
  /** The latest write. Each write waits for the previous one, and fails if that has failed. */
  #written: Promise<void> = Promise.resolve();
  #closed: Promise<void> | null = null;

  /** Locks and loads the store. Rejects with KeyValueStoreError. */
  static open(options: PortableStoreOptions): Promise<KeyValueStore> {
    const { files, directory } = options;
    return withStoreErrors(async () => {
      if (options.createIfMissing === true) await files.makeDirectory(directory);
      const lock = await files.lock(directory);
      if ("heldBy" in lock) {
        const message = `The store in ${directory} is locked by ${lock.heldBy}`;
        throw new KeyValueStoreError("LOCKED", message);
      }
      const store = new PortableStore(options, lock);
      try {
        await store.#load();
        return store;
      } catch (error) {
        await store.close();
        throw error;
      }
    });
  }

  private constructor(options: PortableStoreOptions, lock: FileLock) {
    this.#options = options;
    this.#path = `${options.directory}/${portableFileName}`;
    this.#lock = lock;
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    this.#checkOpen();
    return this.#pairs.get(hexOf(key))?.value.slice();
  }

  async *iterate({ from, end }: KeyRange): AsyncIterable<KeyValue> {
    this.#checkOpen();
    const pairs = [...this.#pairs.values()]
      .filter(({ key }) => compareKeys(key, from) >= 0 && compareKeys(key, end) < 0)
      .toSorted((a, b) => compareKeys(a.key, b.key));
    for (const { key, value } of pairs) yield { key: key.slice(), value: value.slice() };
  }

  async batch(operations: readonly KeyValueOperation[]): Promise<void> {
    this.#checkOpen();
    this.#written = this.#written.then(() => withStoreErrors(() => this.#append(operations)));
    await this.#written;
  }

  close(): Promise<void> {
    this.#closed ??= withStoreErrors(async () => {
      await this.#written.catch(() => undefined); // The caller of `batch` has received the error.
      try {
        await this.#closeFile();
      } finally {
        await this.#lock.release();
      }
    });
    return this.#closed;
  }

  async #load(): Promise<void> {
    const { files, directory, createIfMissing = false, salvage = false } = this.#options;
    const entries = await files.list(directory);
    const exists = entries.some(({ name }) => name === portableFileName);
    if (createIfMissing && !exists) await this.#rewrite();
    const { operations, validBytes, tail } = decodeFile(await readWhole(files, this.#path));
    if (tail === "corrupt" && !salvage) {
      const message = `${this.#path} has a corrupt batch at position ${validBytes}`;
      throw new KeyValueStoreError("CORRUPTED", message);
    }
    this.#apply(operations);
    this.#validBytes = validBytes;
    this.#hasInvalidTail = tail !== "none";
    // The previous process may have been killed before it synced what was just read.
    this.#file = await files.open(this.#path, "write");
    await this.#file.sync();
    await files.syncDirectory(directory);
    await files.syncDirectory(parentOf(directory));
  }

  async #append(operations: readonly KeyValueOperation[]): Promise<void> {
    const { files, rewriteBytesMin = 1 << 20 } = this.#options;
    if (this.#validBytes > Math.max(rewriteBytesMin, 2 * this.#liveBytes)) await this.#rewrite();
    this.#file ??= await files.open(this.#path, "write");
    if (this.#hasInvalidTail) {
      // Without this sync, a second crash could leave old bytes after a torn frame.
      await this.#file.truncate(this.#validBytes);
      await this.#file.sync();
      this.#hasInvalidTail = false;
    }
    const frame = encodeFrame(operations, this.#validBytes);
    if (this.#validBytes + frame.length >= snapshotBytesMax) {
      const message = `${this.#path} would exceed the ${snapshotBytesMax} bytes that can be loaded`;
      throw new KeyValueStoreError("OTHER", message);
    }
    await this.#file.write([frame], this.#validBytes);
    await this.#file.sync();
    this.#validBytes += frame.length;
    this.#apply(operations);
  }

  async #rewrite(): Promise<void> {
    const { files, directory } = this.#options;
    const bytes = encodeFrame([...this.#pairs.values()], 0);
    await this.#closeFile(); // Windows cannot replace an open file.
    await replaceFile(files, { directory, name: portableFileName, bytes });
    this.#validBytes = bytes.length;
  }

  #apply(operations: readonly KeyValueOperation[]): void {
    for (const operation of operations) {
      const name = hexOf(operation.key);
      const previous = this.#pairs.get(name);
      if (previous !== undefined) this.#liveBytes -= sizeOf(previous);
      if (operation.kind === "delete") {
        this.#pairs.delete(name);
        continue;
      }
      const key = new Uint8Array(operation.key);
      this.#pairs.set(name, { kind: "put", key, value: new Uint8Array(operation.value) });
      this.#liveBytes += sizeOf(operation);
    }
  }

  async #closeFile(): Promise<void> {
    const file = this.#file;
    this.#file = null;
    await file?.close();
  }

  #checkOpen(): void {
    if (this.#closed !== null) throw new KeyValueStoreError("CLOSED", `${this.#path} is closed`);
  }
}

function hexOf(key: Uint8Array): string {
  return Buffer.from(key).toString("hex");
}

async function withStoreErrors<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw error instanceof FileError ? new KeyValueStoreError(error.code, error.message) : error;
  }
}
