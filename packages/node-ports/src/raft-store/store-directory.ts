import { basename, dirname } from "node:path";
import type { LogSink } from "@sordini/base";
import {
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreLocation,
} from "@sordini/storage";
import { NodeFiles } from "../files/node-files.ts";
import { isLevelFile, loadLevel, openLevelStore } from "./level-store.ts";
import { PortableStore, portableFileName } from "./portable-store.ts";

const files = new NodeFiles();

export interface StoreDirectoryOptions {
  /** Whether to read what is left of a corrupt portable store. Use it only on a copy. */
  readonly salvage?: boolean;
  /** Receives a warning if a new store cannot use LevelDB. */
  readonly log?: LogSink;
  /** Replaces the loader of the native module in tests. */
  readonly load?: typeof loadLevel;
}

/**
 * The directory of the Raft log. Its files decide the format, so that a node never starts with an
 * empty store beside its data. A new store uses LevelDB if the native module can be loaded, and the
 * portable format otherwise. File system errors may be thrown as FileError.
 */
export class StoreDirectory implements KeyValueStoreLocation {
  readonly #path: string;
  readonly #options: StoreDirectoryOptions;

  constructor(path: string, options: StoreDirectoryOptions = {}) {
    this.#path = path;
    this.#options = options;
  }

  async open({ createIfMissing }: { createIfMissing: boolean }): Promise<KeyValueStore | null> {
    const { load = loadLevel, log, salvage = false } = this.#options;
    const directory = this.#path;
    const format = await this.#format();
    if (format === null && !createIfMissing) return null;
    if (format === "portable") return PortableStore.open({ files, directory, salvage });
    const level = await load();
    if (!("problem" in level)) return openLevelStore(level, { directory, isNew: format === null });
    if (format === "level") {
      throw new KeyValueStoreError(
        "OTHER",
        `The store in ${directory} needs LevelDB's native module, which cannot be loaded. ` +
          "No data was changed. Allow native addons, or install the module for this platform. " +
          `The cause is: ${level.problem}`,
      );
    }
    log?.warn("Creating the metadata log in the portable format because LevelDB cannot be loaded", {
      directory,
      reason: level.problem,
    });
    return PortableStore.open({ files, directory, createIfMissing });
  }

  /** Renames the directory from `log` to a name such as `log.damaged-20260131T235959Z`. */
  async quarantine(): Promise<string | null> {
    if ((await this.#format()) === null) return null;
    const directory = dirname(this.#path);
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
    const taken = new Set((await files.list(directory)).map(({ name }) => name));
    const preferred = `${basename(this.#path)}.damaged-${time}`;
    const name = firstUnusedName(preferred, taken);
    await files.rename({ from: this.#path, to: `${directory}/${name}` });
    await files.syncDirectory(directory);
    return `${directory}/${name}`;
  }

  /** Returns the format of the existing store, or null if there is none. */
  async #format(): Promise<"level" | "portable" | null> {
    const names = (await files.list(this.#path)).map(({ name }) => name);
    const hasLevel = names.some(isLevelFile);
    if (!names.includes(portableFileName)) return hasLevel ? "level" : null;
    if (!hasLevel) return "portable";
    throw new KeyValueStoreError(
      "OTHER",
      `${this.#path} contains both a LevelDB store and ${portableFileName}. ` +
        "Keep the one that this node used last, and move the other away.",
    );
  }
}

function firstUnusedName(preferred: string, taken: ReadonlySet<string>): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? preferred : `${preferred}-${number}`;
    if (!taken.has(name)) return name;
  }
}
