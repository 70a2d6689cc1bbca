// Readers decode the raw entries of stores. An app, a view and the test driver differ only in the
// `StateAccess` that they pass.

import { partitionOfKey } from "@sordini/client";
import {
  type Keyed,
  parseScheduledKey,
  scheduledKey,
  scheduledKeys,
} from "../contracts/operator.ts";
import {
  compareKeys,
  type KeyRange,
  type StateAccess,
  type StoreEntry,
  type StorePartition,
} from "../contracts/store.ts";
import type { TableReader, WindowEntry, WindowReader } from "../types/queries.ts";
import { decodeTimed, parseStateKey, stateKey, stateKeys } from "./codecs.ts";
import { keyedBy } from "./keys.ts";
import { parseSessions } from "./sessions.ts";
import type { KeyedStore, TableLookup } from "./tables.ts";
import type { TimeWindowAggregation } from "./time-windows.ts";

type AnyWindow = WindowEntry<unknown, unknown>;

const entriesPerPage = 500;

export function tableReader(
  table: TableLookup,
  access: StateAccess,
): TableReader<unknown, unknown> {
  const [first, ...others] = table.stores;
  const valueFrom = async (key: Keyed, firstEntry: string | undefined): Promise<unknown> => {
    if (firstEntry === undefined) return undefined;
    const entries = new Map<KeyedStore, string | undefined>([[first, firstEntry]]);
    for (const store of others) entries.set(store, await readState(access, store, key));
    return table.get(key, (store) => entries.get(store))?.value;
  };
  return {
    get: async (key) => valueFrom(keyedBy(key), await readState(access, first, keyedBy(key))),
    async *entries() {
      for await (const [entryKey, entry] of scanAll(access, first, stateKeys)) {
        const keyed = first.keys.decode(parseStateKey(entryKey));
        const value = await valueFrom(keyed, entry);
        if (value !== undefined) yield { key: keyed.key, value };
      }
    },
  };
}

export function timeWindowReader(
  store: TimeWindowAggregation,
  access: StateAccess,
): WindowReader<unknown, unknown> {
  const windowOf = ([entryKey, entry]: StoreEntry): AnyWindow => {
    const { atMs, id } = parseScheduledKey(entryKey);
    const { value } = decodeTimed(store.values, entry);
    const { key } = store.keys.decode(id);
    return { key, value, startMs: atMs - store.windows.sizeMs, endMs: atMs };
  };
  return {
    // Entries sort by window and then by key. Each scan jumps to the next position at which the
    // key could be, so a window costs at most two scans, however many keys it has.
    async *windows(key) {
      const target = partitionOf(access, store, keyedBy(key));
      const encodedKey = store.keys.encode(keyedBy(key));
      let endMs = 0;
      while (true) {
        const range = { from: scheduledKey(endMs, encodedKey), to: scheduledKeys.to, limit: 1 };
        const [next] = await access.scan(target, range);
        if (next === undefined) return;
        const { atMs, id } = parseScheduledKey(next[0]);
        if (id === encodedKey) yield windowOf(next);
        endMs = compareKeys(id, encodedKey) < 0 ? atMs : atMs + 1;
      }
    },
    async *entries() {
      for await (const entry of scanAll(access, store, scheduledKeys)) yield windowOf(entry);
    },
  };
}

export function sessionReader(
  store: KeyedStore,
  access: StateAccess,
): WindowReader<unknown, unknown> {
  const windowsOf = (key: unknown, entry: string | undefined): AnyWindow[] =>
    parseSessions(entry).map(({ startMs, endMs, text }) => {
      return { key, value: store.values.decode(text), startMs, endMs };
    });
  return {
    async *windows(key) {
      yield* windowsOf(key, await readState(access, store, keyedBy(key)));
    },
    async *entries() {
      for await (const [entryKey, entry] of scanAll(access, store, stateKeys)) {
        yield* windowsOf(store.keys.decode(parseStateKey(entryKey)).key, entry);
      }
    },
  };
}

function readState(
  access: StateAccess,
  store: KeyedStore,
  key: Keyed,
): Promise<string | undefined> {
  return access.get(partitionOf(access, store, key), stateKey(store.keys.encode(key)));
}

function partitionOf(
  access: StateAccess,
  { definition, keys }: KeyedStore,
  key: Keyed,
): StorePartition {
  const store = definition.name;
  return { store, partition: partitionOfKey(keys.serialize(key), access.partitionCountOf(store)) };
}

async function* scanAll(
  access: StateAccess,
  { definition }: KeyedStore,
  range: Omit<KeyRange, "limit">,
): AsyncGenerator<StoreEntry> {
  const store = definition.name;
  for (let partition = 0; partition < access.partitionCountOf(store); partition++) {
    let { from } = range;
    while (true) {
      const pageRange = { from, to: range.to, limit: entriesPerPage };
      const page = await access.scan({ store, partition }, pageRange);
      const last = page.at(-1);
      if (last === undefined) break;
      yield* page;
      // Appending a zero byte gives the smallest key that is greater than the last one.
      from = `${last[0]}\0`;
    }
  }
}
