import { assert, type Crc32c, type DirectoryId, MalformedError, type Uuid } from "@sordini/base";
import type { Index, LogId, Persist, Snapshot } from "@sordini/raft";
import type { KeyValueOperation, KeyValueStore } from "@sordini/storage";
import type { Chain } from "./chain.ts";
import { encodeEntry } from "./entry-codec.ts";
import { entryKey, stateKey } from "./keys.ts";
import { type EntriesAtRisk, quarantineEntries } from "./quarantined-entries.ts";
import type { RaftFiles } from "./raft-files.ts";
import { writeSlot } from "./slots.ts";
import { decodeSnapshot, encodeSnapshot, snapshotIdOf, snapshotName } from "./snapshot-file.ts";
import { encodeState, type StoreState } from "./store-state.ts";

export interface RaftStoreParts {
  readonly keyValues: KeyValueStore;
  readonly files: RaftFiles;
  readonly crc32c: Crc32c;
  readonly state: StoreState;
  /** From `state.base` to `state.last`. */
  readonly chain: Chain;
}

/** The entries to write, by index. Null deletes the entry. */
type Changes = Map<Index, Uint8Array | null>;

/**
 * The Raft log, the vote and the snapshots on disk. Each write is one atomic, synced batch followed
 * by one synced slot, and resolves when both are durable. Writes must not overlap. The store must
 * not be used after an error, because a failed sync cannot be retried safely (I26).
 */
export class RaftStore {
  readonly #keyValues: KeyValueStore;
  readonly #files: RaftFiles;
  readonly #crc32c: Crc32c;
  readonly #chain: Chain;
  #state: StoreState;
  /** Settles when all snapshot writes in progress have finished. */
  #snapshots: Promise<void> = Promise.resolve();
  /** The names of the snapshots being written. Compaction must not remove them. */
  readonly #unverifiedSnapshots = new Set<string>();
  /** The names of the snapshots that a compaction has made obsolete, until they are removed. */
  readonly #obsoleteSnapshots = new Set<string>();
  #removals: Promise<void> = Promise.resolve();

  constructor(parts: RaftStoreParts) {
    this.#keyValues = parts.keyValues;
    this.#files = parts.files;
    this.#crc32c = parts.crc32c;
    this.#chain = parts.chain;
    this.#state = parts.state;
  }

  get clusterId(): Uuid {
    return this.#state.clusterId;
  }

  get directoryId(): DirectoryId {
    return this.#state.directoryId;
  }

  /** The position up to which entries may have been lost, or null if the log is intact. */
  get unverifiedUpTo(): LogId | null {
    return this.#state.unverifiedUpTo;
  }

  /** True if the stored vote is uncertain, so this directory must never vote again. */
  get voteLost(): boolean {
    return this.#state.voteLost;
  }

  /** The commit index that was stored with the latest write. */
  get commit(): Index {
    return this.#state.commit;
  }

  /** Executes the core's writes in order, as one atomic batch that includes the commit index. */
  async persist(units: readonly Persist[], commit: Index = 0): Promise<void> {
    const changes: Changes = new Map();
    let { hardState } = this.#state;
    for (const unit of units) {
      hardState = unit.hardState ?? hardState;
      this.#apply(unit, changes);
    }
    await this.#write({ ...this.#state, hardState, commit }, changes);
  }

  /** See `quarantineEntries`. A loss resets the commit index, so that a restart ends its report. */
  async quarantine(atRisk: EntriesAtRisk): Promise<void> {
    await quarantineEntries(this.#files, atRisk);
    if (atRisk.status === "committed") await this.#write({ ...this.#state, commit: 0 }, new Map());
  }

  /** Drops the entries up to `index`. A verified snapshot must exist at that index (I9, B20). */
  async compactTo(index: Index): Promise<void> {
    const { base } = this.#chain;
    if (index <= base.index) return;
    const ids = await this.#snapshotIds();
    assert(
      ids.some((id) => id.index === index),
      `I9: cannot compact the log to ${index}, because there is no snapshot at that index`,
    );
    const changes: Changes = new Map();
    for (let deleted = base.index + 1; deleted <= index; deleted++) changes.set(deleted, null);
    this.#chain.compactTo(index);
    await this.#write(this.#state, changes);
    for (const id of ids) {
      const name = snapshotName(id);
      if (id.index < index && !this.#unverifiedSnapshots.has(name)) {
        this.#obsoleteSnapshots.add(name);
      }
    }
  }

  /**
   * Removes the snapshots that `compactTo` has made obsolete. It may overlap with writes. After a
   * crash, the next compaction finds the remaining files. Rejects on an I/O error.
   */
  removeObsoleteSnapshots(): Promise<void> {
    this.#removals = this.#removals.then(async () => {
      for (const name of this.#obsoleteSnapshots) {
        await this.#files.remove(name);
        this.#obsoleteSnapshots.delete(name);
      }
    });
    return this.#removals;
  }

  /** Records durably that the leader has resent all lost entries. */
  async markRepaired(): Promise<void> {
    await this.#write({ ...this.#state, unverifiedUpTo: null }, new Map());
  }

  /** Writes the state twice, so that neither slot holds an older or corrupt one. */
  async refreshSlots(changes: ReadonlyMap<Index, Uint8Array | null>): Promise<void> {
    await this.#write(this.#state, changes);
    await this.#write(this.#state, new Map());
  }

  /** Writes a snapshot and reads it back to verify it, because the log will be compacted to it. */
  async writeSnapshot(snapshot: Snapshot, payload: Uint8Array): Promise<void> {
    await this.writeSnapshotFile(snapshot, encodeSnapshot(snapshot, payload, this.#crc32c));
  }

  /**
   * Writes and verifies an encoded snapshot file, and returns its payload. Throws MalformedError if
   * the file is corrupt.
   */
  writeSnapshotFile(id: LogId, bytes: Uint8Array): Promise<Uint8Array> {
    const written = this.#writeSnapshotFile(id, bytes);
    // The results are dropped, because they would keep every snapshot's payload in memory.
    this.#snapshots = Promise.allSettled([this.#snapshots, written]).then(() => undefined);
    return written;
  }

  async #writeSnapshotFile(id: LogId, bytes: Uint8Array): Promise<Uint8Array> {
    decodeSnapshot(bytes, id, this.#crc32c);
    const name = snapshotName(id);
    this.#unverifiedSnapshots.add(name);
    this.#obsoleteSnapshots.delete(name);
    try {
      await this.#files.write(name, bytes);
      const written = await this.readSnapshotFile(id);
      if (written === null) throw new MalformedError(`the snapshot at ${id.index} has vanished`);
      return decodeSnapshot(written, id, this.#crc32c).payload;
    } finally {
      this.#unverifiedSnapshots.delete(name);
    }
  }

  /** Returns a snapshot's file for sending to a follower, or null if it has been removed. */
  async readSnapshotFile(id: LogId): Promise<Uint8Array | null> {
    return this.#files.read(snapshotName(id));
  }

  /**
   * Resolves after all writes have finished, so that another process can then use the directory.
   */
  async close(): Promise<void> {
    await Promise.allSettled([this.#snapshots, this.#removals]);
    await this.#keyValues.close();
    await this.#files.close();
  }

  /** Applies one write in the order that the core requires: restart, truncation, entries. */
  #apply({ restartAfter, truncateFrom, entries }: Persist, changes: Changes): void {
    if (restartAfter !== null) {
      this.#deleteFrom(this.#chain.base.index + 1, changes);
      this.#chain.restartAfter(restartAfter);
    }
    if (truncateFrom !== null) {
      this.#deleteFrom(truncateFrom, changes);
      this.#chain.truncateFrom(truncateFrom);
    }
    for (const entry of entries) {
      const previousCrc = this.#chain.last.crc;
      const { bytes, crc } = encodeEntry(entry, { previousCrc, crc32c: this.#crc32c });
      this.#chain.append({ index: entry.index, term: entry.term, crc });
      changes.set(entry.index, bytes);
    }
  }

  #deleteFrom(from: Index, changes: Changes): void {
    for (let deleted = from; deleted <= this.#chain.last.index; deleted++)
      changes.set(deleted, null);
  }

  async #write(state: StoreState, changes: ReadonlyMap<Index, Uint8Array | null>): Promise<void> {
    const { base, last } = this.#chain;
    const commit = Math.min(state.commit, last.index);
    const next = { ...state, base, last, commit, generation: this.#state.generation + 1 };
    const value = encodeState(next, this.#crc32c);
    const operations = [...changes].map(toOperation);
    await this.#keyValues.batch([...operations, { kind: "put", key: stateKey, value }]);
    await writeSlot(this.#files, next, this.#crc32c);
    this.#state = next;
  }

  async #snapshotIds(): Promise<LogId[]> {
    const names = await this.#files.list();
    return names.map(snapshotIdOf).filter((id) => id !== null);
  }
}

function toOperation([index, value]: [Index, Uint8Array | null]): KeyValueOperation {
  const key = entryKey(index);
  return value === null ? { kind: "delete", key } : { kind: "put", key, value };
}
