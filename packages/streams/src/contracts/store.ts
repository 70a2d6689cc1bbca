// State is text. Operators encode keys and values when they write, and decode them when they read,
// so no object is ever shared between the state and a callback (docs/adr/0063).

export type StoreEntry = readonly [key: string, value: string];

/** The new value of each changed key. Null deletes the key. */
export type StoreChanges = ReadonlyMap<string, string | null>;

/** The first `limit` keys from `from` (inclusive) to `to` (exclusive), in UTF-8 byte order. */
export interface KeyRange {
  readonly from: string;
  readonly to: string;
  readonly limit: number;
}

/** The committed entries of one partition of a store. */
export interface CommittedStore {
  get(key: string): string | undefined;
  scan(range: KeyRange): Promise<StoreEntry[]>;
}

/** A local copy of one changelog partition. */
export interface LocalStore extends CommittedStore {
  /** The offset of the first changelog record that the copy may not contain. */
  readonly nextOffset: number;
  /** Applies committed changes and `nextOffset` atomically. Calls must not overlap. */
  apply(changes: StoreChanges, nextOffset: number): Promise<void>;
}

/** Reads committed state for queries, wherever that state is. */
export interface StateAccess {
  partitionCountOf(store: string): number;
  get(target: StorePartition, key: string): Promise<string | undefined>;
  scan(target: StorePartition, range: KeyRange): Promise<StoreEntry[]>;
}

export interface StorePartition {
  readonly store: string;
  readonly partition: number;
}

/** Orders keys like their UTF-8 bytes, which `<` does not do for characters above U+FFFF. */
export function compareKeys(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    if (a.charCodeAt(i) === b.charCodeAt(i)) continue;
    return (a.codePointAt(i) as number) - (b.codePointAt(i) as number);
  }
  return a.length - b.length;
}
