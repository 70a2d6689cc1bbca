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

/** Pairs fetched from LevelDB at once while iterating. */
const iteratePairsMax = 1_000;

/**
 * A LevelDB directory. LevelDB hides some kinds of damage (docs/non-obvious.md): trust no content
 * that does not prove itself. What the file system refuses is thrown as a FileError.
 */
export class LevelStorePlace implements KeyValueStoreLocation {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  async open({ createIfMissing }: { createIfMissing: boolean }): Promise<KeyValueStore | null> {
    // Without CURRENT LevelDB sees no store and would make a new one over what is there.
    if (!(await this.#has("CURRENT"))) {
      if (await this.#has("data")) {
        const what = `the store in ${this.#path} has lost its file CURRENT`;
        throw new KeyValueStoreError("CORRUPTED", what);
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
      throw new KeyValueStoreError(code, `cannot open the store in ${this.#path}: ${message}`);
    }
    return new LevelStore(database, (error) => this.#typed(error));
  }

  /**
   * A file that is not there is proof of damage where the store still is. Where it is gone as a
   * whole, its volume was taken away, or somebody has moved it.
   */
  async #typed(error: unknown): Promise<KeyValueStoreError> {
    const typed = typedError(error);
    const isProof = typed.code !== "CORRUPTED" || (await this.#has("CURRENT"));
    return isProof ? typed : new KeyValueStoreError("ENOENT", typed.message);
  }

  /** Renames the folder: `log.damaged-20260131T235959Z` beside `log`. */
  async quarantine(): Promise<string | null> {
    if (!(await this.#has("CURRENT")) && !(await this.#has("data"))) return null;
    const directory = dirname(this.#path);
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
    const taken = new Set((await files.list(directory)).map(({ name }) => name));
    const wanted = `${basename(this.#path)}.damaged-${time}`;
    const name = firstFree(wanted, taken);
    await files.rename({ from: this.#path, to: `${directory}/${name}` });
    await files.syncDirectory(directory);
    return `${directory}/${name}`;
  }

  /** Of a store that was never finished there may be a LOCK, a LOG and an empty manifest. */
  async #has(what: "CURRENT" | "data"): Promise<boolean> {
    const entries = await files.list(this.#path);
    return entries.some(({ name }) =>
      what === "CURRENT" ? name === what : /^\d+\.(log|ldb|sst)$/.test(name),
    );
  }
}

function firstFree(wanted: string, taken: ReadonlySet<string>): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? wanted : `${wanted}-${number}`;
    if (!taken.has(name)) return name;
  }
}

class LevelStore implements KeyValueStore {
  readonly #database: Database;
  readonly #typedError: (error: unknown) => Promise<KeyValueStoreError>;
  /** The newest batch. Each waits for the one before: LevelDB's threads keep no order. */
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
    // Level writes an empty batch nowhere, so there is nothing to sync for it either.
    const write = () => this.#typed(this.#database.batch(batch, { sync: true }));
    this.#written = this.#written.then(write);
    await this.#written;
  }

  async close(): Promise<void> {
    await this.#written.catch(() => undefined); // whoever wrote was told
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

/** Level wraps what LevelDB said as the cause of an error that says little. */
function typedError(error: unknown): KeyValueStoreError {
  if (!(error instanceof Error)) return new KeyValueStoreError("OTHER", String(error));
  const told = error.cause instanceof Error ? error.cause : error;
  return new KeyValueStoreError(codeOf(told), told.message);
}

function codeOf(error: Error): KeyValueStoreErrorCode {
  const code = "code" in error ? error.code : undefined;
  if (code === "LEVEL_LOCKED") return "LOCKED";
  if (code === "LEVEL_CORRUPTION") return "CORRUPTED";
  if (code === "LEVEL_DATABASE_NOT_OPEN" || code === "LEVEL_ITERATOR_NOT_OPEN") return "CLOSED";
  return systemErrors.find(([words]) => error.message.includes(words))?.[1] ?? "OTHER";
}

/** LevelDB gives the system's error as its words alone (strerror). */
const systemErrors: readonly (readonly [string, KeyValueStoreErrorCode])[] = [
  ["Corruption:", "CORRUPTED"],
  ["No such file or directory", "CORRUPTED"], // a file that CURRENT or the manifest names
  ["No space left on device", "ENOSPC"],
  ["Disk quota exceeded", "ENOSPC"],
  ["Too many open files", "EMFILE"],
  ["Permission denied", "EACCES"],
  ["Operation not permitted", "EACCES"],
  ["Read-only file system", "EROFS"],
  ["Input/output error", "EIO"],
  ["/LOCK: Resource temporarily unavailable", "LOCKED"],
];
