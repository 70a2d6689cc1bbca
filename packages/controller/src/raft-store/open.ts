import {
  type Crc32c,
  type Failure,
  failure,
  isFailure,
  MalformedError,
  randomUuid,
  type Rng,
  type Uuid,
} from "@sordini/base";
import type { Entry, Index, Recovered } from "@sordini/raft";
import type { KeyValueStore, KeyValueStoreLocation } from "@sordini/storage";
import { encodeEntry } from "./entry-codec.ts";
import { stateKey } from "./keys.ts";
import { OpeningStore, asCorruption } from "./opening-store.ts";
import { verifyLog } from "./verify-log.ts";
import { type VerifiedState, verifySnapshot } from "./verify-snapshot.ts";
import type { RaftFiles } from "./raft-files.ts";
import { recoveredFrom } from "./recovered.ts";
import { RaftStore } from "./raft-store.ts";
import { readSlots, type SlotsFound, writeSlot } from "./slots.ts";
import { decodeState, type StoreState } from "./store-state.ts";

export interface RaftStoreOptions {
  readonly place: KeyValueStoreLocation;
  readonly files: RaftFiles;
  readonly crc32c: Crc32c;
  /** For the id of a new directory. */
  readonly rng: Rng;
  readonly clusterId: Uuid;
}

export interface OpenedRaftStore {
  readonly store: RaftStore;
  readonly recovered: Recovered;
  /** Behind the snapshot, in order. */
  readonly entries: readonly Entry[];
  /** The state machine at `recovered.snapshot`; null when there is none. */
  readonly snapshotPayload: Uint8Array | null;
  /** False: this node follows and is repaired by the leader, but must not vote (I13). */
  readonly canVote: boolean;
  /** Why not, in a sentence; null when it can. */
  readonly reason: string | null;
  /** The directory was empty and is now a new one: it is nobody's old voter (I14). */
  readonly formatted: boolean;
  /** Where lies what was damaged and is not used any more; mostly nothing. */
  readonly keptAside: readonly string[];
}

/**
 * Opens the Raft store and proves it (I13, B42): a vote record, and a contiguous, checksummed chain
 * from the newest verified snapshot to the last synced entry. What is damaged is replaced only
 * together with the right to vote, and kept beside it. A store of another cluster is refused with
 * INCONSISTENT_CLUSTER_ID. Throws what the disk throws, and has changed nothing then unless the
 * store was proven to be damaged.
 */
export async function openRaftStore(options: RaftStoreOptions): Promise<OpenedRaftStore | Failure> {
  const opening = new OpeningStore(options.place, options.files);
  try {
    const slots = await readSlots(options.files, options.crc32c);
    const found =
      slots.newest === null
        ? await findWithoutSlots({ ...options, opening }, slots)
        : await findWithSlots({ ...options, opening }, slots.newest, slots.problems);
    if (isFailure(found)) {
      await opening.close();
      return found;
    }
    return await verifyAndRepair({ ...options, opening }, found, slots);
  } catch (error) {
    await opening.close().catch(() => undefined); // the first error is the one that tells
    throw error;
  }
}

type Opening = RaftStoreOptions & { readonly opening: OpeningStore };

async function verifyAndRepair(
  { files, crc32c, opening }: Opening,
  found: Found,
  slots: SlotsFound,
): Promise<OpenedRaftStore> {
  const { keyValues, state, formatted } = found;
  const log = await verifyLog(keyValues, state, crc32c);
  const proven = await verifySnapshot(files, { state, log, crc32c });
  const problems = [...found.problems, ...(proven.damage === null ? [] : [proven.damage])];
  const damaged = problems.length > 0;
  const next: StoreState = {
    ...state,
    unproven: damaged ? lostUpTo(state) : state.unproven,
    voteLost: state.voteLost || (damaged && slots.problems.length > 0 && !formatted),
  };
  const strays = [...log.strays, ...dropped(log.entries, proven)];
  // What does not fit behind damage is no torn tail: somebody may want to look at it once more.
  const isReplaced = log.unreadable || (damaged && strays.length > 0);
  const store = new RaftStore({
    keyValues: isReplaced ? await opening.replace() : keyValues,
    files,
    crc32c,
    state: next,
    chain: proven.chain,
  });
  const changes = isReplaced
    ? encodeAll(proven, crc32c)
    : strays.map((index) => [index, null] as const);
  await store.refreshSlots(new Map(changes));
  return {
    store,
    recovered: recoveredFrom({
      hardState: next.hardState,
      snapshot: proven.snapshot?.snapshot ?? null,
      entries: proven.entries,
    }),
    entries: proven.entries,
    snapshotPayload: proven.snapshot?.payload ?? null,
    canVote: next.unproven === null && !next.voteLost,
    reason: reasonNotToVote(next, problems),
    formatted,
    keptAside: opening.keptAside,
  };
}

// ------------------------------------------------------------------------------- store and state

interface Found {
  readonly keyValues: KeyValueStore;
  readonly state: StoreState;
  /** Damage that was found on the way. */
  readonly problems: readonly string[];
  readonly formatted: boolean;
}

/** At least one slot is valid: it says what the key-value store must hold. */
async function findWithSlots(
  options: Opening,
  slot: StoreState,
  slotProblems: readonly string[],
): Promise<Found | Failure> {
  const { opening } = options;
  const refused = checkCluster(slot, options.clusterId);
  if (refused !== null) return refused;
  if (slot.formatting) return format(options, slot);
  const opened = await opening.tryOpen({ createIfMissing: false });
  if (opened.keyValues === null) {
    const problems = [...slotProblems, opened.problem];
    return { keyValues: await opening.replace(), state: slot, problems, formatted: false };
  }
  const { keyValues } = opened;
  const inside = await readState(keyValues, options.crc32c);
  if (inside.state === null) {
    return {
      keyValues,
      state: slot,
      problems: [...slotProblems, inside.problem],
      formatted: false,
    };
  }
  if (inside.state.generation < slot.generation) {
    const lost = `it is at write ${inside.state.generation} of ${slot.generation}`;
    const problem = `the store has lost writes: ${lost}`;
    return { keyValues, state: slot, problems: [...slotProblems, problem], formatted: false };
  }
  // Newer than the slot after a crash between the two writes, or when the newest slot is damaged:
  // the copy inside was synced in one batch with the entries that it describes, so it is as good.
  const generation = sparing(slot, inside.state.generation);
  return { keyValues, state: { ...inside.state, generation }, problems: [], formatted: false };
}

/**
 * A generation from which the next write goes to the other slot than `slot`, the newest sound one:
 * a crash in that write may destroy the slot that it goes to.
 */
function sparing(slot: StoreState, generation: number): number {
  return (generation + 1 - slot.generation) % 2 === 0 ? generation + 1 : generation;
}

/**
 * Both slots are missing or damaged: either nothing was ever here, or the vote is not certain.
 * Where not even an identity is left this becomes a new directory: safe, whatever it was (I14). But
 * only a place where nothing ever was may begin a log: elsewhere somebody must have one first, or a
 * lone voter would start an empty cluster beside the one that its brokers hold the records of.
 */
async function findWithoutSlots(options: Opening, slots: SlotsFound): Promise<Found | Failure> {
  const { opening } = options;
  const opened = await opening.tryOpen({ createIfMissing: false });
  if (opened.keyValues === null) {
    const wasUsed = opened.isDamaged || !slots.areBlank || (await opening.hasLeftoverFiles());
    return format(options, newState(options, wasUsed), wasUsed ? [opened.problem] : []);
  }
  const { keyValues } = opened;
  const inside = await readState(keyValues, options.crc32c);
  if (inside.state === null) return format(options, newState(options, true), [inside.problem]);
  const refused = checkCluster(inside.state, options.clusterId);
  if (refused !== null) return refused;
  return { keyValues, state: inside.state, problems: slots.problems, formatted: false };
}

/** Of a new directory. */
function newState({ clusterId, rng }: Opening, wasUsed: boolean): StoreState {
  const start = { index: 0, term: 0, crc: 0 };
  return {
    generation: 1,
    clusterId,
    directoryId: randomUuid(rng),
    hardState: { term: 0, vote: null },
    base: start,
    last: start,
    unproven: wasUsed ? { index: 1, term: 0 } : null,
    voteLost: false,
    formatting: true,
  };
}

function checkCluster(state: StoreState, clusterId: Uuid): Failure | null {
  if (state.clusterId === clusterId) return null;
  return failure(
    "INCONSISTENT_CLUSTER_ID",
    `the metadata log belongs to cluster ${state.clusterId}, this node to ${clusterId}`,
  );
}

/**
 * Makes an empty directory a new one. The slot comes first, so that a crash or a full disk in
 * between is not taken for a lost store, and the next start goes on with it: nothing has left this
 * node before `formatting` is over.
 */
async function format(
  { files, crc32c, opening }: Opening,
  state: StoreState,
  problems: readonly string[] = [],
): Promise<Found> {
  await writeSlot(files, state, crc32c);
  await opening.quarantineSnapshots();
  const keyValues = await opening.makeEmpty();
  return { keyValues, state: { ...state, formatting: false }, problems, formatted: true };
}

type StateInside =
  | { readonly state: StoreState }
  | { readonly state: null; readonly problem: string };

async function readState(keyValues: KeyValueStore, crc32c: Crc32c): Promise<StateInside> {
  try {
    const bytes = await keyValues.get(stateKey);
    if (bytes === undefined) return { state: null, problem: "the store has lost its state" };
    return { state: decodeState(bytes, crc32c) };
  } catch (error) {
    const { message } = error instanceof MalformedError ? error : asCorruption(error);
    return { state: null, problem: `the store's state is damaged: ${message}` };
  }
}

// ---------------------------------------------------------------------------------------- results

function lostUpTo(state: StoreState): { index: Index; term: number } {
  const index = Math.max(state.last.index, state.unproven?.index ?? 0);
  return { index, term: state.hardState.term };
}

function encodeAll({ entries, chain }: VerifiedState, crc32c: Crc32c): [Index, Uint8Array][] {
  return entries.map((entry) => {
    const previousCrc = chain.at(entry.index - 1).crc;
    return [entry.index, encodeEntry(entry, { previousCrc, crc32c }).bytes];
  });
}

/** Entries that were readable, but that the chosen snapshot has made superfluous. */
function dropped(before: readonly Entry[], { entries }: VerifiedState): Index[] {
  const kept = new Set(entries.map((entry) => entry.index));
  return before.map((entry) => entry.index).filter((index) => !kept.has(index));
}

function reasonNotToVote(state: StoreState, problems: readonly string[]): string | null {
  if (problems.length === 0 && state.unproven === null && !state.voteLost) return null;
  const found =
    problems.length > 0
      ? `the Raft log is damaged (${problems.join("; ")})`
      : "the Raft log was damaged";
  if (state.voteLost) {
    return (
      `${found} and the vote is not certain: this directory follows but never votes again; ` +
      "replace it to get a new voter"
    );
  }
  const index = state.unproven?.index ?? 0;
  return `${found}: no vote from here until the leader has sent the log up to entry ${index}`;
}
