import { assert } from "@sordini/base";
import {
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreLocation,
} from "@sordini/storage";
import { allEntries } from "./keys.ts";
import type { RaftFiles } from "./raft-files.ts";
import { snapshotIdOf } from "./snapshot-file.ts";

/** The result of opening the store. `keyValues` is null if the store is missing or corrupt. */
export type Attempt =
  | { readonly keyValues: KeyValueStore }
  | { readonly keyValues: null; readonly problem: string; readonly isCorrupt: boolean };

/** Returns the error if it proves that the store is corrupt, and rethrows any other error. */
export function asCorruption(error: unknown): KeyValueStoreError {
  if (error instanceof KeyValueStoreError && error.code === "CORRUPTED") return error;
  throw error;
}

/**
 * Manages the key-value store while it is being opened. Nothing is deleted: a corrupt store is
 * quarantined, and its new path is recorded. Any other failure to open it, such as a lock held by
 * another process or a full disk, is thrown, because it says nothing about the store's content.
 */
export class OpeningStore {
  readonly quarantined: string[] = [];
  readonly #location: KeyValueStoreLocation;
  readonly #files: RaftFiles;
  #open: KeyValueStore | null = null;

  constructor(location: KeyValueStoreLocation, files: RaftFiles) {
    this.#location = location;
    this.#files = files;
  }

  async tryOpen(options: { readonly createIfMissing: boolean }): Promise<Attempt> {
    try {
      const keyValues = await this.#location.open(options);
      if (keyValues === null) {
        return { keyValues, problem: "the store is missing", isCorrupt: false };
      }
      this.#open = keyValues;
      return { keyValues };
    } catch (error) {
      return { keyValues: null, problem: asCorruption(error).message, isCorrupt: true };
    }
  }

  /** Quarantines the existing store, if there is one, and creates an empty store. */
  async replace(): Promise<KeyValueStore> {
    await this.close();
    const path = await this.#location.quarantine();
    if (path !== null) this.quarantined.push(path);
    this.#open = await this.#location.open({ createIfMissing: true });
    assert(this.#open !== null, "the store was not created");
    return this.#open;
  }

  /** Returns an empty store. It reuses the existing store if that has no entries. */
  async makeEmpty(): Promise<KeyValueStore> {
    const keyValues = this.#open ?? (await this.tryOpen({ createIfMissing: true })).keyValues;
    if (keyValues === null || (await holdsEntries(keyValues))) return this.replace();
    return keyValues;
  }

  /** Returns true if there are snapshots, or files left by a quarantine or a quorum recovery. */
  async hasLeftoverFiles(): Promise<boolean> {
    const names = await this.#files.list();
    return names.some((name) => snapshotIdOf(name) !== null || leftoverPattern.test(name));
  }

  async snapshots(): Promise<readonly string[]> {
    return (await this.#files.list()).filter((name) => snapshotIdOf(name) !== null);
  }

  async quarantineSnapshots(): Promise<void> {
    for (const name of await this.snapshots()) {
      this.quarantined.push(await this.#files.quarantine(name));
    }
  }

  /** Closes the store if it is open. */
  async close(): Promise<void> {
    await this.#open?.close();
    this.#open = null;
  }
}

const leftoverPattern = /^(before-recovery-|recovered-)|\.damaged-/;

async function holdsEntries(keyValues: KeyValueStore): Promise<boolean> {
  try {
    for await (const _ of keyValues.iterate(allEntries)) return true;
    return false;
  } catch (error) {
    asCorruption(error);
    return true;
  }
}
