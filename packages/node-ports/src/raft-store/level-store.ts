import {
  type KeyRange,
  type KeyValue,
  type KeyValueOperation,
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreErrorCode,
} from "@sordini/storage";
import type { Level } from "level";
import { NodeFiles } from "../files/node-files.ts";

type Database = Level<Uint8Array, Uint8Array>;

const files = new NodeFiles();

/** The number of key-value pairs that an iterator reads from LevelDB in one call. */
const iteratePairsMax = 1_000;

/** A batch with this many deletions starts a compaction. */
const compactedDeletionsMin = 100;

/** The types of `level` omit this method, because browsers lack it. */
interface Compactable {
  compactRange(first: Uint8Array, last: Uint8Array): Promise<void>;
}

interface LevelModule {
  readonly Level: typeof Level;
}

type LoadResult = LevelModule | { readonly problem: string };

/** The result is kept because a bundle does not evaluate a module again after it has thrown. */
let loaded: Promise<LoadResult> | undefined;

/** Loads LevelDB's native module, or resolves to the reason why it cannot be loaded. */
export function loadLevel(): Promise<LoadResult> {
  loaded ??= import("level").catch((error: unknown) => ({
    problem: String(error).replaceAll(/\s+/g, " "),
  }));
  return loaded;
}

/**
 * Returns whether a file proves that a LevelDB store exists. A store whose creation was interrupted
 * has no such file, only LOCK, LOG and an empty manifest.
 */
export function isLevelFile(name: string): boolean {
  return /^(CURRENT|\d+\.(log|ldb|sst))$/.test(name);
}

/**
 * Opens or creates a LevelDB store. LevelDB hides some kinds of corruption
 * (docs/design/metadata-quorum.md#voters), so callers must verify what they read. Rejects with
 * KeyValueStoreError or FileError.
 */
export async function openLevelStore(
  level: LevelModule,
  { directory, isNew }: { readonly directory: string; readonly isNew: boolean },
): Promise<KeyValueStore> {
  if (isNew) {
    await files.makeDirectory(directory);
  } else if (await hasLostCurrentFile(directory)) {
    const message = `The CURRENT file of the store in ${directory} is missing`;
    throw new KeyValueStoreError("CORRUPTED", message);
  }
  const database: Database = new level.Level(directory, {
    keyEncoding: "view",
    valueEncoding: "view",
    createIfMissing: isNew,
  });
  try {
    await database.open();
  } catch (error) {
    const { code, message } = await typedErrorIn(directory, error);
    throw new KeyValueStoreError(code, `Cannot open the store in ${directory}: ${message}`);
  }
  return new LevelStore(database, (error) => typedErrorIn(directory, error));
}

async function hasLostCurrentFile(directory: string): Promise<boolean> {
  const names = await namesIn(directory);
  return names.some(isLevelFile) && !names.includes("CURRENT");
}

/**
 * Converts a LevelDB error. A missing file means corruption only if the rest of the store still
 * exists. If the whole store is gone, its volume was unmounted or the directory was moved.
 */
async function typedErrorIn(directory: string, error: unknown): Promise<KeyValueStoreError> {
  const typed = typedError(error);
  const isAccurate = typed.code !== "CORRUPTED" || (await namesIn(directory)).includes("CURRENT");
  return isAccurate ? typed : new KeyValueStoreError("ENOENT", typed.message);
}

async function namesIn(directory: string): Promise<string[]> {
  return (await files.list(directory)).map(({ name }) => name);
}

class LevelStore implements KeyValueStore {
  readonly #database: Database;
  readonly #typedError: (error: unknown) => Promise<KeyValueStoreError>;
  /** The latest write. Each write waits for the previous one because LevelDB may reorder them. */
  #written: Promise<void> = Promise.resolve();
  #compacted: Promise<void> = Promise.resolve();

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
    const deleted = batch.filter(({ type }) => type === "del").map(({ key }) => key);
    if (deleted.length >= compactedDeletionsMin) this.#compact(deleted);
  }

  /**
   * Frees the space of deleted keys in the background. LevelDB by itself would keep them until
   * several more write buffers have filled. If a compaction fails, so does the next write.
   */
  #compact(keys: readonly Uint8Array[]): void {
    const last = keys.reduce((a, b) => (Buffer.compare(a, b) > 0 ? a : b));
    const database = this.#database as Database & Compactable;
    this.#compacted = this.#compacted.then(async () => {
      if (database.status === "open") await database.compactRange(Uint8Array.of(0), last);
    });
  }

  async close(): Promise<void> {
    await this.#written.catch(() => undefined); // The caller of `batch` has received the error.
    await this.#compacted;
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
  [".ldb: Invalid argument", "CORRUPTED"], // A table is shorter than the manifest says.
  ["No space left on device", "ENOSPC"],
  ["Disk quota exceeded", "ENOSPC"],
  ["Too many open files", "EMFILE"],
  ["Permission denied", "EACCES"],
  ["Operation not permitted", "EACCES"],
  ["Read-only file system", "EROFS"],
  ["Input/output error", "EIO"],
  ["/LOCK: Resource temporarily unavailable", "LOCKED"],
];
