import { type Crc32c, MalformedError } from "@sordini/base";
import type { Entry, Index } from "@sordini/raft";
import type { KeyValueStore } from "@sordini/storage";
import { Chain } from "./chain.ts";
import { decodeEntry } from "./entry-codec.ts";
import { allEntries, indexOfKey } from "./keys.ts";
import { asCorruption } from "./opening-store.ts";
import type { StoreState } from "./store-state.ts";

/** The prefix of a stored log that passes verification. */
export interface VerifiedLog {
  readonly entries: readonly Entry[];
  readonly chain: Chain;
  /** The indexes of stored entries outside that prefix, which must be removed. */
  readonly strays: readonly Index[];
  /** The problem found at or before the last synced entry, or null if the log is intact. */
  readonly corruption: string | null;
  /** True if the key-value store failed to read and must be rebuilt. */
  readonly unreadable: boolean;
}

/**
 * Follows the CRC chain from the base until it breaks. A break after the last synced entry is a
 * torn tail that was never acknowledged. A break at or before that entry is corruption (I13).
 */
export async function verifyLog(
  keyValues: KeyValueStore,
  state: StoreState,
  crc32c: Crc32c,
): Promise<VerifiedLog> {
  const scan = await scanEntries(keyValues, state, crc32c);
  const { chain } = scan;
  const reached = chain.last.index;
  const lost =
    reached < state.last.index
      ? `entry ${reached + 1} of ${state.last.index}: ${scan.broken ?? "it is missing"}`
      : null;
  const foreign =
    lost === null && chain.at(state.last.index).crc !== state.last.crc
      ? `entry ${state.last.index} is not the one that was synced`
      : null;
  return { ...scan, corruption: lost ?? foreign };
}

interface Scan {
  readonly entries: readonly Entry[];
  readonly chain: Chain;
  readonly strays: readonly Index[];
  /** Why the scan ended before the last stored entry. */
  readonly broken: string | null;
  readonly unreadable: boolean;
}

async function scanEntries(
  keyValues: KeyValueStore,
  state: StoreState,
  crc32c: Crc32c,
): Promise<Scan> {
  const chain = new Chain(state.base);
  const entries: Entry[] = [];
  const strays: Index[] = [];
  let broken: string | null = null;
  try {
    for await (const { key, value } of keyValues.iterate(allEntries)) {
      const index = indexOfKey(key);
      if (index > state.base.index && broken === null) broken = link({ index, value });
      if (index <= state.base.index || broken !== null) strays.push(index);
    }
  } catch (error) {
    const broken = asCorruption(error).message;
    return { entries, chain, strays, broken, unreadable: true };
  }
  return { entries, chain, strays, broken, unreadable: false };

  function link({ index, value }: { index: Index; value: Uint8Array }): string | null {
    const { last } = chain;
    if (index !== last.index + 1) return "it is missing";
    try {
      const { entry, crc } = decodeEntry(value, { index, previousCrc: last.crc, crc32c });
      if (entry.term > state.hardState.term)
        return `its term ${entry.term} is above the stored term`;
      if (entry.term < last.term) return `its term ${entry.term} is below ${last.term}`;
      chain.append({ index, term: entry.term, crc });
      entries.push(entry);
      return null;
    } catch (error) {
      if (error instanceof MalformedError) return error.message;
      throw error;
    }
  }
}
