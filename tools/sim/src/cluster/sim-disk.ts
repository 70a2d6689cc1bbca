import type { Millis } from "@sordini/base";
import {
  FileError,
  type FileErrorCode,
  KeyValueStoreError,
  type KeyValueStoreErrorCode,
} from "@sordini/storage";
import {
  type FileOperation,
  MemoryFiles,
  MemoryKeyValueStoreLocation,
} from "@sordini/storage-testing";
import type { Chance } from "@sordini/toolkit/chance";
import { LogDirectoryUsers } from "../checkers/log-directory-users.ts";
import type { SimProcess } from "../world/sim-process.ts";

/** An error to inject into the next matching operation. */
export interface DiskError {
  readonly code: FileErrorCode;
  readonly operation: "write" | "sync" | "open" | "truncate" | "rename";
  /** Restricts the error to matching paths. */
  readonly path?: RegExp;
}

/** The errors with which an intact store can fail to open. */
export type StoreRefusal = Exclude<KeyValueStoreErrorCode, "CORRUPTED" | "CLOSED">;

/** How long syncs take. */
export interface SyncMs {
  readonly min: Millis;
  readonly max: Millis;
  /** The duration of an occasional slow sync, which later syncs overtake. */
  readonly spike: Millis;
  readonly spikeProbability: number;
}

/** How long opens, reads, writes, truncations and listings take. */
export interface IoMs {
  /** The fraction of operations that are delayed. The others complete within the current event. */
  readonly probability: number;
  readonly max: Millis;
  /** The duration of an occasional slow operation, which all others overtake. */
  readonly spike: Millis;
  readonly spikeProbability: number;
}

/** A disk on which only syncs, renames and removals take time. */
export const instantIo: IoMs = { probability: 0, max: 0, spike: 0, spikeProbability: 0 };

/** The syncs of the fastest disk that a shape can have. */
export const fastSync: SyncMs = { min: 0.1, max: 0.5, spike: 20, spikeProbability: 0 };

/** A long delay for one operation. */
export interface Hold {
  readonly matches: (operation: FileOperation) => boolean;
  readonly forMs: Millis;
  /** Called when the operation begins. */
  readonly onHeld: (operation: FileOperation) => void;
}

const releasedBytes = 4_000;
const appendedFiles = /\/(journal-\d+|\d{20}\.log)$/;

const io: ReadonlySet<FileOperation["kind"]> = new Set([
  "open",
  "read",
  "write",
  "truncate",
  "list",
]);

const slow: ReadonlySet<FileOperation["kind"]> = new Set([
  "sync",
  "syncDirectory",
  "rename",
  "remove",
]);

/**
 * The disk of one node, with a file system and a key-value store. It outlives the node's processes,
 * each of which calls `attach` to use it.
 */
export class SimDisk {
  files = new MemoryFiles();
  store: MemoryKeyValueStoreLocation;
  readonly #chance: Chance;
  #syncMs: SyncMs;
  #ioMs: IoMs;
  #hold: Hold | null = null;
  #users = new LogDirectoryUsers();
  #process: SimProcess | null = null;
  #errors: DiskError[] = [];
  #errorAfterSync: { readonly synced: RegExp; readonly error: DiskError } | null = null;
  #isFull = false;
  #isFullOfRecords = false;
  #refusal: StoreRefusal | null = null;
  #openRefusal: FileErrorCode | null = null;
  #stalledUntilMs: Millis = 0;
  #slowdownMs: Millis = 0;
  /** Resumes the operations that wait for a hung disk. It is null unless the disk hangs. */
  #hung: (() => void)[] | null = null;
  /** The number of errors injected into the current process. After one, the process may exit. */
  injectedErrors = 0;
  /** True if the disk has ever been full. */
  wasFull = false;
  /** The logs that existed when a fault hit the journal or the checkpoint, which list them. */
  readonly #forgettableLogs = new Set<string>();

  constructor(chance: Chance, syncMs: SyncMs, ioMs: IoMs = instantIo) {
    this.#chance = chance;
    this.#syncMs = syncMs;
    this.#ioMs = ioMs;
    this.store = this.#newStore();
  }

  /** Attaches a newly started process. */
  attach(process: SimProcess): void {
    this.#process = process;
    this.#users = new LogDirectoryUsers();
    this.injectedErrors = 0;
    this.#stalledUntilMs = 0;
    this.isFull = this.#isFull;
    this.files.onOperation = (operation) => this.#gate(operation);
  }

  /** Simulates the end of the process. Everything that it wrote is kept. */
  kill(): void {
    this.#process = null;
    this.files = this.files.kill();
    this.store.crash();
    this.#errors = [];
  }

  /** Simulates a power loss. Unsynced data may be lost. */
  losePower(): void {
    this.#process = null;
    this.files = this.files.losePower(this.#chance.rng);
    this.store.crash();
    this.#errors = [];
  }

  /** Replaces the disk with an empty one. */
  replace(): void {
    this.#process = null;
    this.files = new MemoryFiles();
    this.store = this.#newStore();
  }

  /** Records that a fault has corrupted the journal or the checkpoint. */
  onJournalCorrupted(): void {
    for (const path of this.files.paths()) this.#forgettableLogs.add(path.split("/", 3).join("/"));
  }

  /** Returns true for a file of a stray log that an injected fault may have made unknown. */
  isStrayByFault(path: string): boolean {
    return this.#forgettableLogs.has(/^(.*)\.\d+-stray\//.exec(path)?.[1] ?? "");
  }

  failNext(error: DiskError): void {
    this.#errors.push(error);
  }

  /** Calls `failNext` once a matching file has been synced, even by a later process. */
  failAfterSyncOf(synced: RegExp, error: DiskError): void {
    this.#errorAfterSync = { synced, error };
  }

  /** Delays the next matching operation, even one of a later process. */
  holdNext(hold: Hold): void {
    this.#hold = hold;
  }

  set isFull(full: boolean) {
    this.#isFull = full;
    this.wasFull ||= full || this.#isFullOfRecords;
    const otherwise = this.#isFullOfRecords ? releasedBytes : Number.MAX_SAFE_INTEGER;
    this.files.free = full ? 0 : otherwise;
  }

  /** Makes appends fail, but leaves the space of the released reserve for other files. */
  set isFullOfRecords(full: boolean) {
    this.#isFullOfRecords = full;
    this.isFull = this.#isFull;
  }

  /** Makes the intact key-value store fail to open with this code. Null ends the fault. */
  set storeRefusal(code: StoreRefusal | null) {
    this.#refusal = code;
  }

  /** Makes half of all opens fail with this code. Null ends the fault. */
  set openRefusal(code: FileErrorCode | null) {
    this.#openRefusal = code;
  }

  /** Blocks all disk operations for this long, measured on the clock of the process. */
  stall(forMs: Millis): void {
    if (this.#process !== null) this.#stalledUntilMs = this.#process.monotonicMs() + forMs;
  }

  /** Blocks all operations until `recover` is called, even those of a later process. */
  hang(): void {
    this.#hung ??= [];
  }

  /** Makes every sync, rename and removal take this much longer until `recover` is called. */
  slowDown(byMs: Millis): void {
    this.#slowdownMs = byMs;
  }

  /** Ends `hang` and `slowDown`. */
  recover(): void {
    this.#slowdownMs = 0;
    for (const resume of this.#hung ?? []) resume();
    this.#hung = null;
  }

  /** Makes this disk one of the fastest that a shape can have, for the rest of the run. */
  speedUp(): void {
    this.#syncMs = fastSync;
    this.#ioMs = instantIo;
  }

  heal(): void {
    this.recover();
    this.#errorAfterSync = null;
    this.#errors = [];
    this.#isFullOfRecords = false;
    this.isFull = false;
    this.#refusal = null;
    this.#openRefusal = null;
    this.#stalledUntilMs = 0;
    this.#syncMs = { ...this.#syncMs, spikeProbability: 0 };
    this.#ioMs = { ...this.#ioMs, spikeProbability: 0 };
    this.#hold = null;
  }

  #gate(operation: FileOperation): void | Promise<void> {
    const { kind, path } = operation;
    const process = this.#process;
    if (process === null) return;
    this.#users.check(operation);
    this.#checkErrors(kind, path);
    const latencyMs = this.#latencyMs(operation, process);
    if (latencyMs === null && this.#hung === null) return;
    return this.#users.track(operation, this.#wait(process, latencyMs ?? 0)).then(() => {
      this.#checkErrors(kind, path);
      if (kind !== "sync" || this.#errorAfterSync?.synced.test(path) !== true) return;
      this.failNext(this.#errorAfterSync.error);
      this.#errorAfterSync = null;
    });
  }

  #wait(process: SimProcess, latencyMs: Millis): Promise<void> {
    const hung = this.#hung;
    if (hung === null) return process.sleep(latencyMs);
    return new Promise((resolve) => hung.push(() => void process.sleep(latencyMs).then(resolve)));
  }

  /** Returns how long the operation takes, or null if it completes immediately. */
  #latencyMs(operation: FileOperation, process: SimProcess): Millis | null {
    const hold = this.#hold;
    if (hold?.matches(operation) === true) {
      this.#hold = null;
      hold.onHeld(operation);
      return hold.forMs;
    }
    if (slow.has(operation.kind) || this.#isStalled(process)) return this.#delayMs(process);
    const { probability, max, spike, spikeProbability } = this.#ioMs;
    if (!io.has(operation.kind) || !this.#chance.isHit(probability)) return null;
    return this.#chance.isHit(spikeProbability) ? spike : this.#chance.within(0, max);
  }

  #checkErrors(kind: FileOperation["kind"], path: string): void {
    const isFull = this.#isFull || (this.#isFullOfRecords && appendedFiles.test(path));
    if (isFull && kind === "write" && this.#chance.isHit(0.5)) {
      this.injectedErrors += 1;
      throw new FileError("ENOSPC", `${path}: no space left on device`);
    }
    if (this.#openRefusal !== null && kind === "open" && this.#chance.isHit(0.5)) {
      this.injectedErrors += 1;
      throw new FileError(this.#openRefusal, `${path}: ${this.#openRefusal} by the simulator`);
    }
    const found = this.#errors.findIndex(
      (error) => error.operation === kind && (error.path?.test(path) ?? true),
    );
    if (found < 0) return;
    const [error] = this.#errors.splice(found, 1);
    this.injectedErrors += 1;
    if (kind === "write" && path.includes("/raft-state-")) this.#garble(path);
    throw new FileError((error as DiskError).code, `${path}: ${error?.code} by the simulator`);
  }

  /** A failed write may have been started, and can leave its sector corrupt (F13). */
  #garble(path: string): void {
    const bytes = this.files.bytesOf(path);
    if (bytes.length === 0 || this.#chance.isHit(0.5)) return;
    const at = this.#chance.between(0, bytes.length - 1);
    bytes[at] = (bytes[at] as number) ^ 0xff;
    this.files.plant(path, bytes);
  }

  #isStalled(process: SimProcess): boolean {
    return this.#stalledUntilMs > process.monotonicMs();
  }

  #delayMs(process: SimProcess): Millis {
    const { min, max, spike, spikeProbability } = this.#syncMs;
    const stalled = this.#slowdownMs + Math.max(0, this.#stalledUntilMs - process.monotonicMs());
    if (this.#chance.isHit(spikeProbability)) return stalled + spike;
    return stalled + this.#chance.within(min, max);
  }

  #newStore(): MemoryKeyValueStoreLocation {
    return new MemoryKeyValueStoreLocation({
      rng: this.#chance.rng,
      sync: () => this.#syncStore(),
      onOpen: () => this.#checkRefusal(),
    });
  }

  #checkRefusal(): void {
    const code = this.#refusal;
    if (code === null) return;
    // The lock is one of the store's files, so a store that does not exist cannot be locked.
    if (code === "LOCKED" && this.store.durable === null) return;
    this.injectedErrors += 1;
    throw new KeyValueStoreError(code, `the store does not open: ${code} by the simulator`);
  }

  async #syncStore(): Promise<void> {
    const process = this.#process;
    if (process === null) return new Promise(() => undefined);
    await this.#wait(process, this.#delayMs(process));
    try {
      this.#checkErrors("sync", "the key-value store");
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new KeyValueStoreError(error.code, error.message);
    }
  }
}
