import type { CommittedStore, KeyRange, StoreEntry, StorePartition } from "../contracts/store.ts";
import { type Page, pageLengthMax, type Query } from "./protocol.ts";

/** Returns a store while this instance runs its task. */
export type LocalStores = (target: StorePartition) => CommittedStore | undefined;

/** A page is read in steps, so that a scan over large values reads little beyond its size limit. */
const stepEntriesMax = 100;

/** Runs a query on a local store. Resolves to null if this instance does not run its task. */
export async function queryLocally(local: LocalStores, query: Query): Promise<Page | null> {
  const target = { store: query.store, partition: query.partition };
  const store = local(target);
  if (store === undefined) return null;
  if ("key" in query) {
    const value = store.get(query.key);
    return { entries: value === undefined ? [] : [[query.key, value]], isTruncated: false };
  }
  try {
    const page = await scanPage(store, query.range);
    return local(target) === undefined ? null : page;
  } catch (error) {
    // If the task moves to another instance during the scan, its store is closed.
    if (local(target) !== store) return null;
    throw error;
  }
}

async function scanPage(store: CommittedStore, range: KeyRange): Promise<Page> {
  const entries: StoreEntry[] = [];
  let length = 0;
  while (entries.length < range.limit) {
    const step = remainderOf(range, entries, stepEntriesMax);
    const found = await store.scan(step);
    for (const entry of found) {
      entries.push(entry);
      length += entry[0].length + entry[1].length;
      if (length > pageLengthMax) return { entries, isTruncated: true };
    }
    if (found.length < step.limit) break;
  }
  return { entries, isTruncated: false };
}

/** Returns the part of `range` after the entries that have been read, up to `limitMax` entries. */
export function remainderOf(
  range: KeyRange,
  read: readonly StoreEntry[],
  limitMax: number,
): KeyRange {
  const last = read.at(-1);
  const from = last === undefined ? range.from : `${last[0]}\0`;
  return { from, to: range.to, limit: Math.min(range.limit - read.length, limitMax) };
}
