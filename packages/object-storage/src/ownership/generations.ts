// The cluster commits a generation to its metadata before it writes the generation's object, and
// announces the next one only after it has seen that object
// (docs/design/object-storage.md#ownership).

import type { Uuid } from "@sordini/base";
import type { StoreState } from "@sordini/metadata";
import { listAll, type ReadPorts, scanOptions } from "../format/index.ts";

export type Generation = Pick<StoreState, "generation" | "storeId" | "token">;

/**
 * How the newest generation in a store relates to the metadata:
 *
 * - `current`: it is the announced one.
 * - `pending`: it is the one before, so a put is still running or has failed.
 * - `missing`: it is older, or there is none. The store has lost objects, or is another store.
 * - `foreign`: this metadata has never announced it.
 */
export type Standing = "current" | "pending" | "missing" | "foreign";

/**
 * Generations count from this number, so that their names have one length and sort in their order.
 * A listing can then begin after the delete markers of the earlier ones. Until 1.0.0-rc.4 they
 * counted from 0. Those names sort first, and those versions read numbers of up to 15 digits.
 */
const generationBase = 999_990_000_000_000;
/** A listing includes this many earlier generations, so that it finds those that are left over. */
const listedGenerationsMax = 16;

/** Applies the rule of ownership (I94). `state` must have been read after the listing. */
export function standingOf(state: StoreState | null, stored: readonly Generation[]): Standing {
  if (stored.length === 0) return "missing";
  const newest = newestOf(stored);
  if (state === null) return "foreign";
  // The first generation above the base follows the last one below it.
  const announced = newest < generationBase ? state.generation % generationBase : state.generation;
  if (newest > announced) return "foreign";
  const rivals = stored.filter(({ generation }) => generation === newest);
  if (rivals.some(({ storeId }) => storeId !== state.storeId)) return "foreign";
  if (newest === announced) {
    return rivals.every(({ token }) => token === state.token) ? "current" : "foreign";
  }
  return newest === announced - 1 && newest >= state.validFrom ? "pending" : "missing";
}

/** Returns the highest number of the generations, or 0 if there are none. */
export function newestOf(stored: readonly Generation[]): number {
  return stored.reduce((newest, { generation }) => Math.max(newest, generation), 0);
}

/** Returns the number of a generation that follows those of the metadata and of the store. */
export function nextGenerationOf(state: StoreState | null, stored: readonly Generation[]): number {
  const counts = [state?.generation ?? 0, newestOf(stored)].map((each) => each % generationBase);
  return generationBase + Math.max(...counts) + 1;
}

/** Returns the name of a generation's object, whose content does not matter. */
export function generationNameOf(
  clusterId: Uuid,
  { generation, storeId, token }: Generation,
): string {
  return `${clusterId}/generations/${generation}.${storeId}.${token}`;
}

/**
 * Lists the newest generations of all clusters with this id, and possibly earlier ones. `state`
 * only says where to look first. Rejects with an ObjectStoreError.
 */
export async function listGenerations(
  { store }: ReadPorts,
  clusterId: Uuid,
  state: StoreState | null,
): Promise<Generation[]> {
  const prefix = `${clusterId}/generations/`;
  const list = async (options: Parameters<typeof listAll>[2]): Promise<Generation[]> => {
    const stored: Generation[] = [];
    for await (const { name } of listAll(store, prefix, options)) {
      const [, number, storeId = "", token = ""] =
        /\/(\d{1,15})\.([\w-]+)\.([\w-]+)$/.exec(name) ?? [];
      if (number !== undefined) stored.push({ generation: Number(number), storeId, token });
    }
    return stored;
  };
  const first = Math.max(generationBase, (state?.generation ?? 0) - listedGenerationsMax);
  const recent = await list({ after: `${prefix}${first}` });
  // Otherwise the store is new, is another one, has been rolled back, or has only short numbers.
  return newestOf(recent) >= first ? recent : list(scanOptions);
}
