import { type Crc32c, type DirectoryId, MalformedError, type Uuid } from "@sordini/base";
import type { Entry, Index, LogId, Term } from "@sordini/raft";
import type { KeyValueStore, KeyValueStoreLocation } from "@sordini/storage";
import { Chain } from "../raft-store/chain.ts";
import { stateKey } from "../raft-store/keys.ts";
import { asCorruption } from "../raft-store/opening-store.ts";
import { type VerifiedLog, verifyLog } from "../raft-store/verify-log.ts";
import { verifySnapshot } from "../raft-store/verify-snapshot.ts";
import type { RaftFiles } from "../raft-store/raft-files.ts";
import { readSlots } from "../raft-store/slots.ts";
import { decodeState, type StoreState } from "../raft-store/store-state.ts";
import { consistentEntries } from "./consistent-entries.ts";

/** What can be read of one controller's metadata folder, whatever happened to it. */
export interface Remains {
  /** Null: nothing says so any more. */
  readonly clusterId: Uuid | null;
  readonly directoryId: DirectoryId | null;
  /** The newest term that it knew. */
  readonly term: Term;
  /** The last entry that can be read, or the snapshot's; 0 and 0 when nothing is left. */
  readonly last: LogId;
  /** The last entry that it is known to have held: what is between `last` and it is lost here. */
  readonly heldUpTo: Index;
  /** The state machine at the snapshot; null when there is none. */
  readonly snapshotPayload: Uint8Array | null;
  /** Behind the snapshot, in order, each proven, none in contradiction to those before it. */
  readonly entries: readonly Entry[];
  /** What is wrong, one sentence each. */
  readonly damage: readonly string[];
}

export interface SalvageOptions {
  /** Of a copy, since opening a store writes into it. Null: there is none. */
  readonly place: KeyValueStoreLocation | null;
  /** Is only read. */
  readonly files: RaftFiles;
  readonly crc32c: Crc32c;
}

/** Reads as much as proves itself. Throws what the disk throws, but for proof of damage. */
export async function salvageState({ place, files, crc32c }: SalvageOptions): Promise<Remains> {
  const slots = await readSlots(files, crc32c);
  const damage = [...slots.problems];
  const keyValues = place === null ? null : await openStore(place, damage);
  try {
    const inside = keyValues === null ? null : await readState(keyValues, crc32c, damage);
    const known = [inside, slots.newest].filter((state) => state !== null);
    const state = inside ?? slots.newest ?? unknownState;
    const log = keyValues === null ? emptyLog(state) : await verifyLog(keyValues, state, crc32c);
    const proven = await verifySnapshot(readOnly(files), { state, log, crc32c });
    if (proven.damage !== null) damage.push(proven.damage);
    const snapshotPayload = proven.snapshot?.payload ?? null;
    const { entries, contradiction } = consistentEntries(snapshotPayload, proven.entries);
    if (contradiction !== null) damage.push(contradiction);
    const { index, term } = entries.at(-1) ?? proven.snapshot?.snapshot ?? nothing;
    const heldUpTo = proven.entries.at(-1)?.index ?? index;
    const held = known.flatMap(({ last, unproven }) => [last.index, unproven?.index ?? 0]);
    return {
      clusterId: known[0]?.clusterId ?? null,
      directoryId: known[0]?.directoryId ?? null,
      term: Math.max(term, ...known.map(({ hardState }) => hardState.term)),
      last: { index, term },
      heldUpTo: Math.max(heldUpTo, ...held),
      snapshotPayload,
      entries,
      damage,
    };
  } finally {
    await keyValues?.close();
  }
}

/** As in an election: the later term, and in one term the longer log. */
export function compareLast(a: Remains, b: Remains): number {
  return a.last.term - b.last.term || a.last.index - b.last.index;
}

const nothing: LogId = { index: 0, term: 0 };

/** Nothing is known but what an entry says of itself. */
const unknownState: StoreState = {
  generation: 0,
  clusterId: "",
  directoryId: "",
  hardState: { term: Number.MAX_SAFE_INTEGER, vote: null },
  base: { ...nothing, crc: 0 },
  last: { ...nothing, crc: 0 },
  unproven: null,
  voteLost: false,
  formatting: false,
};

function emptyLog(state: StoreState): VerifiedLog {
  const chain = new Chain(state.base);
  return { entries: [], chain, strays: [], damage: null, unreadable: false };
}

async function openStore(
  place: KeyValueStoreLocation,
  damage: string[],
): Promise<KeyValueStore | null> {
  try {
    const keyValues = await place.open({ createIfMissing: false });
    if (keyValues === null) damage.push("the store is gone");
    return keyValues;
  } catch (error) {
    damage.push(asCorruption(error).message);
    return null;
  }
}

async function readState(
  keyValues: KeyValueStore,
  crc32c: Crc32c,
  damage: string[],
): Promise<StoreState | null> {
  try {
    const bytes = await keyValues.get(stateKey);
    if (bytes !== undefined) return decodeState(bytes, crc32c);
    damage.push("the store has lost its state");
  } catch (error) {
    const { message } = error instanceof MalformedError ? error : asCorruption(error);
    damage.push(`the store's state is damaged: ${message}`);
  }
  return null;
}

/** Proving a snapshot makes it durable where a crash may have left it in memory: not here. */
function readOnly(files: RaftFiles): RaftFiles {
  return {
    list: () => files.list(),
    read: (name) => files.read(name),
    write: async () => undefined,
    remove: async () => undefined,
    quarantine: async (name) => name,
    close: async () => undefined,
  };
}
