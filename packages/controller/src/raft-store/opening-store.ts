import { assert } from "@sordini/base";
import {
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreLocation,
} from "@sordini/storage";
import { allEntries } from "./keys.ts";
import type { RaftFiles } from "./raft-files.ts";
import { snapshotIdOf } from "./snapshot-file.ts";

/** What came of an attempt to open the store: nothing is there, or what is there is damaged. */
export type Attempt =
  | { readonly keyValues: KeyValueStore }
  | { readonly keyValues: null; readonly problem: string; readonly isDamaged: boolean };

/** The error as proof that the store is damaged; any other error is thrown on. */
export function asCorruption(error: unknown): KeyValueStoreError {
  if (error instanceof KeyValueStoreError && error.code === "CORRUPTED") return error;
  throw error;
}

/**
 * The place of the store while it is being opened. Nothing is deleted here: a store that proved to
 * be damaged is set aside, and `keptAside` tells where. Any other reason not to open it, such as
 * somebody who has it open or a full disk, is thrown, since it says nothing of what it holds.
 */
export class OpeningStore {
  readonly keptAside: string[] = [];
  readonly #place: KeyValueStoreLocation;
  readonly #files: RaftFiles;
  #open: KeyValueStore | null = null;

  constructor(place: KeyValueStoreLocation, files: RaftFiles) {
    this.#place = place;
    this.#files = files;
  }

  async tryOpen(options: { readonly createIfMissing: boolean }): Promise<Attempt> {
    try {
      const keyValues = await this.#place.open(options);
      if (keyValues === null) {
        return { keyValues, problem: "the store is gone", isDamaged: false };
      }
      this.#open = keyValues;
      return { keyValues };
    } catch (error) {
      return { keyValues: null, problem: asCorruption(error).message, isDamaged: true };
    }
  }

  /** An empty store in the place of the damaged one, or of none. */
  async replace(): Promise<KeyValueStore> {
    await this.close();
    const aside = await this.#place.quarantine();
    if (aside !== null) this.keptAside.push(aside);
    this.#open = await this.#place.open({ createIfMissing: true });
    assert(this.#open !== null, "a store that is asked for is created");
    return this.#open;
  }

  /** A store without entries: the one that is here, when it is one. */
  async makeEmpty(): Promise<KeyValueStore> {
    const keyValues = this.#open ?? (await this.tryOpen({ createIfMissing: true })).keyValues;
    if (keyValues === null || (await holdsEntries(keyValues))) return this.replace();
    return keyValues;
  }

  /** Snapshots, and what was set aside: by an earlier start, or by a recovery of the quorum. */
  async hasLeftoverFiles(): Promise<boolean> {
    const names = await this.#files.list();
    return names.some((name) => snapshotIdOf(name) !== null || keptAside.test(name));
  }

  async snapshots(): Promise<readonly string[]> {
    return (await this.#files.list()).filter((name) => snapshotIdOf(name) !== null);
  }

  async quarantineSnapshots(): Promise<void> {
    for (const name of await this.snapshots()) {
      this.keptAside.push(await this.#files.quarantine(name));
    }
  }

  /** Idempotent. */
  async close(): Promise<void> {
    await this.#open?.close();
    this.#open = null;
  }
}

const keptAside = /^(before-recovery-|recovered-)|\.damaged-/;

async function holdsEntries(keyValues: KeyValueStore): Promise<boolean> {
  try {
    for await (const _ of keyValues.iterate(allEntries)) return true;
    return false;
  } catch (error) {
    asCorruption(error);
    return true;
  }
}
