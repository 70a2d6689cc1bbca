import { type File, FileError, type Files, type OpenMode } from "./files.ts";

interface CachedFile {
  readonly file: File;
  /** Calls that use the file now or are about to; it stays open while there are any. */
  users: number;
  /** Forgotten while in use: the last user closes it. */
  isForgotten: boolean;
}

/** A file that is being opened, and how many calls wait for it. */
interface OpeningFile {
  readonly opened: Promise<CachedFile>;
  waiting: number;
}

/**
 * The open segment files of a directory, a bounded number of them; the least recently used goes.
 */
export class FileCache {
  readonly #files: Files;
  readonly #openFilesMax: number;
  /** In order of use: a Map keeps insertion order, and each use inserts anew. */
  readonly #open = new Map<string, CachedFile>();
  readonly #opening = new Map<string, OpeningFile>();

  constructor(files: Files, openFilesMax: number) {
    this.#files = files;
    this.#openFilesMax = openFilesMax;
  }

  /** Runs `action` on the file at `path`, at once when the file is open already. */
  use<T>(path: string, action: (file: File) => T | Promise<T>): T | Promise<T> {
    const cached = this.#open.get(path);
    if (cached !== undefined) return this.#run({ path, cached }, action);
    return this.#opened(path).then((opened) => {
      opened.users -= 1; // as one that waits; from here on it is one that runs
      return this.#run({ path, cached: opened }, action);
    });
  }

  /** Makes an empty file at `path`, where there must be none. */
  async create(path: string): Promise<void> {
    const file = await this.#openFile(path, "create");
    await this.forget(path); // whoever opened the path meanwhile may have an older file
    this.#open.set(path, newlyCached(file));
    await this.#closeSurplus();
  }

  /** Closes the file, also one that is just being opened: the path may be about to mean another. */
  async forget(path: string): Promise<void> {
    const opening = this.#opening.get(path);
    await opening?.opened.catch(() => undefined); // its caller hears of it
    const cached = this.#open.get(path);
    if (cached === undefined) return;
    this.#open.delete(path);
    cached.isForgotten = true;
    if (cached.users === 0) await cached.file.close();
  }

  async closeAll(): Promise<void> {
    for (const path of [...this.#open.keys()]) await this.forget(path);
  }

  #run<T>(
    { path, cached }: { path: string; cached: CachedFile },
    action: (file: File) => T | Promise<T>,
  ): T | Promise<T> {
    cached.users += 1;
    if (cached.isForgotten) {
      // While it was waited for. Whoever is the last to use it closes it, which takes a promise.
      return this.#releaseAfter(Promise.resolve(cached.file).then(action), cached);
    }
    this.#open.delete(path);
    this.#open.set(path, cached);
    let result: T | Promise<T>;
    try {
      result = action(cached.file);
    } catch (error) {
      cached.users -= 1;
      throw error;
    }
    if (result instanceof Promise) return this.#releaseAfter(result, cached);
    cached.users -= 1;
    return result;
  }

  async #releaseAfter<T>(result: Promise<T>, cached: CachedFile): Promise<T> {
    try {
      return await result;
    } finally {
      cached.users -= 1;
      if (cached.isForgotten && cached.users === 0) await cached.file.close();
    }
  }

  /** The caller counts as one of its users, so that nobody closes it meanwhile. */
  #opened(path: string): Promise<CachedFile> {
    let opening = this.#opening.get(path);
    if (opening === undefined) {
      const opened = this.#openAnew(path).finally(() => this.#opening.delete(path));
      opening = { opened, waiting: 0 };
      this.#opening.set(path, opening);
    }
    opening.waiting += 1;
    return opening.opened;
  }

  async #openAnew(path: string): Promise<CachedFile> {
    const cached = newlyCached(await this.#openFile(path, "write"));
    cached.users = this.#opening.get(path)?.waiting ?? 0;
    this.#open.set(path, cached); // from here on nobody waits for it any more
    await this.#closeSurplus();
    return cached;
  }

  /** When descriptors have run out, files that nobody uses are closed; only then it fails. */
  async #openFile(path: string, mode: OpenMode): Promise<File> {
    for (;;) {
      try {
        return await this.#files.open(path, mode);
      } catch (error) {
        const isScarcity = error instanceof FileError && error.code === "EMFILE";
        if (!isScarcity || !(await this.#closeHalf())) throw error;
      }
    }
  }

  /** Of the files that nobody uses, the half that was used longest ago. False: there are none. */
  async #closeHalf(): Promise<boolean> {
    const idle = [...this.#open].filter(([, { users }]) => users === 0);
    const closed = idle.slice(0, Math.ceil(idle.length / 2));
    for (const [path] of closed) await this.forget(path);
    return closed.length > 0;
  }

  async #closeSurplus(): Promise<void> {
    for (const [path, cached] of this.#open) {
      if (this.#open.size <= this.#openFilesMax) return;
      if (cached.users > 0) continue;
      await this.forget(path);
    }
  }
}

function newlyCached(file: File): CachedFile {
  return { file, users: 0, isForgotten: false };
}
