import { randomUUID } from "node:crypto";
import fs from "node:fs/promises";
import { join } from "node:path";
import { retryWhileBusy } from "@sordini/platform";
import {
  type ByteRange,
  type ListedObject,
  type ListOptions,
  type ObjectPage,
  ObjectStoreError,
} from "@sordini/object-storage";
import { checkReadSize, type Explanation, type StoreDriver } from "./driver.ts";
import { hasCode, syncDirectory, unless, writeAll } from "./files.ts";

const pageLength = 1000;
/** A page ends early on a slow file system, because other calls are waiting. */
const pageMsMax = 1000;
/** Deleting a temporary file too early only makes its put fail. */
const staleAfterMs = 3_600_000;
const renameAttemptsMax = 3;
/** Backups contain the users' credentials, so only the owner and the group have access. */
const modes = { file: 0o660, directory: 0o770 };

/**
 * Stores objects as files in a directory that all brokers share. It makes one system call at a
 * time, and no synchronous one, so a mount that hangs occupies only one of libuv's threads.
 */
export class FileDriver implements StoreDriver {
  readonly #root: string;
  readonly #temporary: string;
  /** The functions that start the calls, in order. The first call is running. */
  readonly #queue = new Set<() => void>();
  #hasWritten = false;
  #cleanedAtMs = -Infinity;

  constructor(root: string) {
    this.#root = root;
    this.#temporary = join(root, ".tmp");
  }

  put(name: string, parts: readonly Uint8Array[], signal: AbortSignal): Promise<void> {
    return this.#enqueue(signal, async () => {
      await this.#checkRoot();
      if (!this.#hasWritten) await makeDirectory(this.#temporary);
      this.#hasWritten = true;
      await this.#deleteStaleFiles();
      const temporary = join(this.#temporary, randomUUID());
      try {
        await writeDurably(temporary, parts);
        signal.throwIfAborted();
        await this.#publish(temporary, name);
      } catch (error) {
        await unless(["ENOENT"], fs.unlink(temporary));
        throw error;
      }
    });
  }

  get(name: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Uint8Array> {
    return this.#enqueue(signal, async () => {
      const bytes = await unless(["ENOENT"], readRange(join(this.#root, name), range));
      if (bytes !== null) return bytes;
      await this.#checkRoot();
      throw new ObjectStoreError("missing", "the object does not exist");
    });
  }

  list(prefix: string, options: ListOptions, signal: AbortSignal): Promise<ObjectPage> {
    const { limit = pageLength } = options;
    return this.#enqueue(signal, async () => {
      const endMs = performance.now() + pageMsMax;
      const objects: ListedObject[] = [];
      let hasMore = false;
      for await (const name of this.#walk(prefix, options)) {
        hasMore = objects.length >= (performance.now() < endMs ? limit : 1);
        if (hasMore) break;
        const stats = await unless(["ENOENT"], fs.stat(join(this.#root, name)));
        if (stats !== null) objects.push({ name, sizeBytes: stats.isDirectory() ? 0 : stats.size });
      }
      await this.#checkRoot();
      return { objects, hasMore };
    });
  }

  delete(name: string, signal: AbortSignal): Promise<void> {
    return this.#enqueue(signal, async () => {
      await this.#checkRoot();
      await retryWhileBusy(() => unless(["ENOENT"], fs.unlink(join(this.#root, name))));
      // Otherwise every deleted topic would leave its directories behind.
      for (const directory of this.#parentsOf(name).toReversed()) {
        const inUse = ["ENOTEMPTY", "EEXIST", "EBUSY", "ENOENT"];
        if ((await unless(inUse, fs.rmdir(directory))) === null) return;
      }
    });
  }

  explain(error: Error): Explanation {
    if (error instanceof ObjectStoreError) return error;
    const isRefused = hasCode(error, ["EACCES", "EPERM", "EROFS", "ENOTDIR"]);
    return { kind: isRefused ? "misconfigured" : "unavailable", message: error.message };
  }

  /**
   * Runs `action` after all earlier calls. A call that times out leaves the queue, unless it has
   * started and so may hold a thread.
   */
  async #enqueue<T>(signal: AbortSignal, action: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    this.#queue.add(resolve);
    if (this.#queue.size === 1) resolve();
    try {
      await promise;
      return await action();
    } finally {
      this.#queue.delete(resolve);
      this.#queue.values().next().value?.();
    }
  }

  /**
   * Throws if the store's directory is gone. Unmounting leaves an empty directory, which must not
   * be mistaken for an empty store.
   */
  async #checkRoot(): Promise<void> {
    const directory = this.#hasWritten ? this.#temporary : this.#root;
    if ((await unless(["ENOENT"], fs.stat(directory)))?.isDirectory()) return;
    const problem = this.#hasWritten
      ? `has lost its contents. Mount it again or, if it was emptied, create ${directory}/.`
      : "does not exist. Create or mount it.";
    throw new ObjectStoreError("misconfigured", `the directory ${this.#root} ${problem}`);
  }

  async #deleteStaleFiles(): Promise<void> {
    if (performance.now() - this.#cleanedAtMs < staleAfterMs) return;
    this.#cleanedAtMs = performance.now();
    for (const name of await fs.readdir(this.#temporary)) {
      const path = join(this.#temporary, name);
      const stats = await unless(["ENOENT"], fs.stat(path));
      if (stats === null || Date.now() - stats.mtimeMs < staleAfterMs) continue;
      await unless(["ENOENT"], fs.unlink(path));
    }
  }

  async #publish(temporary: string, name: string): Promise<void> {
    const parents = this.#parentsOf(name);
    for (let attempt = 1; ; attempt++) {
      try {
        await retryWhileBusy(() => fs.rename(temporary, join(this.#root, name)));
        break;
      } catch (error) {
        // Another broker may also remove an empty directory just after this one has created it.
        if (!hasCode(error, ["ENOENT"]) || attempt === renameAttemptsMax) throw error;
        for (const directory of parents) await unless(["ENOENT"], makeDirectory(directory));
      }
    }
    // The broker that created a parent may have crashed before it synced it.
    for (const directory of [...parents.toReversed(), this.#root]) await syncDirectory(directory);
  }

  /** Returns the directories between the root and an object, from the top down. */
  #parentsOf(name: string): string[] {
    const parts = name.split("/").slice(0, -1);
    return parts.map((_, index) => join(this.#root, ...parts.slice(0, index + 1)));
  }

  async *#walk(prefix: string, options: ListOptions): AsyncGenerator<string> {
    const { after = "", isShallow = false } = options;
    const isEntered = (name: string) => !isShallow && name.endsWith("/");
    const listing = fs.readdir(join(this.#root, prefix), { withFileTypes: true });
    const names = ((await unless(["ENOENT"], listing)) ?? [])
      .filter(({ name }) => !name.startsWith(".") && name !== "lost+found")
      .map((entry) => `${prefix}${entry.name}${entry.isDirectory() ? "/" : ""}`)
      .filter((name) => name > after || (isEntered(name) && after.startsWith(name)));
    for (const name of names.sort()) {
      if (isEntered(name)) yield* this.#walk(name, options);
      else yield name;
    }
  }
}

async function writeDurably(path: string, parts: readonly Uint8Array[]): Promise<void> {
  await using file = await fs.open(path, "wx", modes.file);
  await writeAll(file, parts);
  await file.sync();
}

async function readRange(path: string, range: ByteRange | undefined): Promise<Uint8Array> {
  await using file = await fs.open(path, "r");
  const { position, length } = range ?? { position: 0, length: (await file.stat()).size };
  checkReadSize(length);
  const bytes = Buffer.allocUnsafeSlow(length);
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await file.read(bytes, filled, length - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return new Uint8Array(bytes.buffer, 0, filled);
}

async function makeDirectory(path: string): Promise<void> {
  await unless(["EEXIST"], fs.mkdir(path, modes.directory));
}
