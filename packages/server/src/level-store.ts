import { basename, dirname } from "node:path";
import {
  type KeyRange,
  type KeyValue,
  type KeyValueOperation,
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreErrorCode,
  type KeyValueStoreLocation,
} from "@sordini/storage";
import { Level } from "level";
import { NodeFiles } from "./files-node.ts";

type Database = Level<Uint8Array, Uint8Array>;

const files = new NodeFiles();

/** The number of key-value pairs that an iterator reads from LevelDB in one call. */
const iteratePairsMax = 1_000;

/**
 * A LevelDB directory. LevelDB hides some kinds of corruption (docs/non-obvious.md), so callers
 * must verify what they read. File system errors are thrown as FileError.
 */
export class LevelStoreLocation implements KeyValueStoreLocation {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  async open({ createIfMissing }: { createIfMissing: boolean }): Promise<KeyValueStore | null> {
    // Without the CURRENT file, LevelDB would create a new store over the existing data.
    if (!(await this.#has("CURRENT"))) {
      if (await this.#has("data")) {
        const message = `The CURRENT file of the store in ${this.#path} is missing`;
        throw new KeyValueStoreError("CORRUPTED", message);
      }
      if (!createIfMissing) return null;
      await files.makeDirectory(this.#path);
    }
    const database: Database = new Level(this.#path, {
      keyEncoding: "view",
      valueEncoding: "view",
      createIfMissing,
    });
    try {
      await database.open();
    } catch (error) {
      const { code, message } = await this.#typed(error);
      throw new KeyValueStoreError(code, `Cannot open the store in ${this.#path}: ${message}`);
    }
    return new LevelStore(database, (error) => this.#typed(error));
  }

  /**
   * Converts a LevelDB error. A missing file means corruption only if the rest of the store still
   * exists. If the whole store is gone, its volume was unmounted or the directory was moved.
   */
  async #typed(error: unknown): Promise<KeyValueStoreError> {
    const typed = typedError(error);
    const isAccurate = typed.code !== "CORRUPTED" || (await this.#has("CURRENT"));
    return isAccurate ? typed : new KeyValueStoreError("ENOENT", typed.message);
  }

  /** Renames the directory from `log` to a name such as `log.damaged-20260131T235959Z`. */
  async quarantine(): Promise<string | null> {
    if (!(await this.#has("CURRENT")) && !(await this.#has("data"))) return null;
    const directory = dirname(this.#path);
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
    const taken = new Set((await files.list(directory)).map(({ name }) => name));
    const preferred = `${basename(this.#path)}.damaged-${time}`;
    const name = firstUnusedName(preferred, taken);
    await files.rename({ from: this.#path, to: `${directory}/${name}` });
    await files.syncDirectory(directory);
    return `${directory}/${name}`;
  }

  /**
   * Returns whether the store has a CURRENT file, or any data file. A store whose creation was
   * interrupted has no data files, only LOCK, LOG and an empty manifest.
   */
  async #has(what: "CURRENT" | "data"): Promise<boolean> {
    const entries = await files.list(this.#path);
    return entries.some(({ name }) =>
      what === "CURRENT" ? name === what : /^\d+\.(log|ldb|sst)$/.test(name),
    );
  }
}

function firstUnusedName(preferred: string, taken: ReadonlySet<string>): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? preferred : `${preferred}-${number}`;
    if (!taken.has(name)) return name;
  }
}

class LevelStore implements KeyValueStore {
  readonly #database: Database;
  readonly #typedError: (error: unknown) => Promise<KeyValueStoreError>;
  /** The latest write. Each write waits for the previous one because LevelDB may reorder them. */
  #written: Promise<void> = Promise.resolve();

  constructor(database: Database, typed: (error: unknown) => Promise<KeyValueStoreError>) {
    this.#database = database;
    this.#typedError = typed;
  }

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#typed(this.#database.get(key));
  }

  async *iterate({ from, end }: KeyRange): AsyncIterable<KeyValue> {
    const iterator = this.#openIterator({ from, end });
    try {
      for (;;) {
        const pairs = await this.#typed(iterator.nextv(iteratePairsMax));
        if (pairs.length === 0) return;
        for (const [key, value] of pairs) yield { key, value };
      }
    } finally {
      await iterator.close();
    }
  }

  async batch(operations: readonly KeyValueOperation[]): Promise<void> {
    const batch = operations.map((operation) =>
      operation.kind === "put"
        ? ({ type: "put", key: operation.key, value: operation.value } as const)
        : ({ type: "del", key: operation.key } as const),
    );
    // Level skips an empty batch, so it does not sync anything either.
    const write = () => this.#typed(this.#database.batch(batch, { sync: true }));
    this.#written = this.#written.then(write);
    await this.#written;
  }

  async close(): Promise<void> {
    await this.#written.catch(() => undefined); // The caller of `batch` has received the error.
    await this.#typed(this.#database.close());
  }

  #openIterator({ from, end }: KeyRange) {
    try {
      return this.#database.iterator({ gte: from, lt: end });
    } catch (error) {
      throw typedError(error);
    }
  }

  async #typed<T>(result: Promise<T>): Promise<T> {
    try {
      return await result;
    } catch (error) {
      throw await this.#typedError(error);
    }
  }
}

/** Level wraps LevelDB's error in a generic one, so the details are in `cause`. */
function typedError(error: unknown): KeyValueStoreError {
  if (!(error instanceof Error)) return new KeyValueStoreError("OTHER", String(error));
  const cause = error.cause instanceof Error ? error.cause : error;
  return new KeyValueStoreError(codeOf(cause), cause.message);
}

function codeOf(error: Error): KeyValueStoreErrorCode {
  const code = "code" in error ? error.code : undefined;
  if (code === "LEVEL_LOCKED") return "LOCKED";
  if (code === "LEVEL_CORRUPTION") return "CORRUPTED";
  if (code === "LEVEL_DATABASE_NOT_OPEN" || code === "LEVEL_ITERATOR_NOT_OPEN") return "CLOSED";
  return systemErrors.find(([text]) => error.message.includes(text))?.[1] ?? "OTHER";
}

/** LevelDB reports a system error only as its strerror text. */
const systemErrors: readonly (readonly [string, KeyValueStoreErrorCode])[] = [
  ["Corruption:", "CORRUPTED"],
  ["No such file or directory", "CORRUPTED"], // CURRENT or the manifest names a missing file.
  ["No space left on device", "ENOSPC"],
  ["Disk quota exceeded", "ENOSPC"],
  ["Too many open files", "EMFILE"],
  ["Permission denied", "EACCES"],
  ["Operation not permitted", "EACCES"],
  ["Read-only file system", "EROFS"],
  ["Input/output error", "EIO"],
  ["/LOCK: Resource temporarily unavailable", "LOCKED"],
];
