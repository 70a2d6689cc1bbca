import { assert, ByteReader, ByteWriter } from "@sordini/base";
import type { KeyRange } from "@sordini/storage";
import type { Index } from "@sordini/raft";

// The key of an entry is "e" followed by its big-endian index, so that key order is log order. The
// key of the state record is "s".

const entryPrefix = 0x65;

export const stateKey = Uint8Array.of(0x73);

export function entryKey(index: Index): Uint8Array {
  return new ByteWriter(9).int8(entryPrefix).int64(index).written;
}

/** The key range of all entries. */
export const allEntries: KeyRange = {
  from: Uint8Array.of(entryPrefix),
  end: Uint8Array.of(entryPrefix + 1),
};

/** Returns the index encoded in an entry's key. */
export function indexOfKey(key: Uint8Array): Index {
  assert(key.length === 9, `an entry's key has 9 bytes, not ${key.length}`);
  return new ByteReader(key, 1).int64();
}
