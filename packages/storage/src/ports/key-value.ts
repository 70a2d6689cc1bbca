import type { FileErrorCode } from "./files.ts";

// The port to an ordered key-value store, which holds the Raft log. Production uses LevelDB, or a
// portable fallback. Tests and the simulator use a model that reproduces LevelDB's failure modes.
// Every write is synced, because a vote or an acknowledgement always depends on it (I1, I8, B5).

export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

export type KeyValueOperation =
  | { readonly kind: "put"; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly kind: "delete"; readonly key: Uint8Array };

/** The keys k with from <= k < end, in the order of `compareKeys`. */
export interface KeyRange {
  readonly from: Uint8Array;
  readonly end: Uint8Array;
}

/**
 * The reason why a store cannot be opened, read or written. Only `CORRUPTED` proves that its data
 * is corrupt. After any other error, such as a held lock or a full disk, the store may be intact
 * and must be left untouched.
 */
export type KeyValueStoreErrorCode = FileErrorCode | "LOCKED" | "CORRUPTED" | "CLOSED";

/** An error of the store. After a failed write, the store must be reopened before it can write. */
export class KeyValueStoreError extends Error {
  override readonly name = "KeyValueStoreError";
  readonly code: KeyValueStoreErrorCode;

  constructor(code: KeyValueStoreErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * An open store. It may have silently lost keys since it was last open, as LevelDB was observed to
 * do, so callers must verify its contents themselves. See `keyValueStoreContractTests` for the
 * contract.
 */
export interface KeyValueStore {
  /** Returns the value, or undefined if the key is missing. Rejects with KeyValueStoreError. */
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  /**
   * Yields the pairs in `range` in ascending order, from a snapshot taken at the time of the call.
   */
  iterate(range: KeyRange): AsyncIterable<KeyValue>;
  /**
   * Applies all operations or none, in order, and resolves once they are synced. Two batches take
   * effect in the order of their calls.
   */
  batch(operations: readonly KeyValueOperation[]): Promise<void>;
  /**
   * Ends running work and releases the lock. It is idempotent, and all other methods then throw.
   */
  close(): Promise<void>;
}

/** A location, such as a directory, that may contain a store. */
export interface KeyValueStoreLocation {
  /**
   * Opens the store. Returns null if there is none and `createIfMissing` is false, because a
   * missing store after the first start is a fault that the caller must report. Rejects with
   * KeyValueStoreError if the store exists but is unusable.
   */
  open(options: { readonly createIfMissing: boolean }): Promise<KeyValueStore | null>;
  /**
   * Moves the closed store away, even if it is corrupt, so that a new one can be created while an
   * operator can still examine the old one. Returns its new path, or null if there was no store.
   */
  quarantine(): Promise<string | null>;
}

/** Compares keys lexicographically as unsigned bytes. A prefix sorts before its extensions. */
export function compareKeys(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}
