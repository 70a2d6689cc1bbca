// The cluster commits a generation to its metadata before it writes the generation's object, and
// announces the next one only after it has seen that object
// (docs/design/object-storage.md#ownership).

import type { Uuid } from "@sordini/base";
import type { StoreState } from "@sordini/metadata";
import { listAll, type ReadPorts } from "../format/index.ts";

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

/** Applies the rule of ownership (I94). `state` must have been read after the listing. */
export function standingOf(state: StoreState | null, stored: readonly Generation[]): Standing {
  if (stored.length === 0) return "missing";
  const newest = newestOf(stored);
  if (state === null || newest > state.generation) return "foreign";
  const rivals = stored.filter(({ generation }) => generation === newest);
  if (rivals.some(({ storeId }) => storeId !== state.storeId)) return "foreign";
  if (newest === state.generation) {
    return rivals.every(({ token }) => token === state.token) ? "current" : "foreign";
  }
  return newest === state.generation - 1 && newest >= state.validFrom ? "pending" : "missing";
}

/** Returns the highest number of the generations, or 0 if there are none. */
export function newestOf(stored: readonly Generation[]): number {
  return stored.reduce((newest, { generation }) => Math.max(newest, generation), 0);
}

/** Returns the name of a generation's object, whose content does not matter. */
export function generationNameOf(
  clusterId: Uuid,
  { generation, storeId, token }: Generation,
): string {
  return `${clusterId}/generations/${generation}.${storeId}.${token}`;
}

/** Lists the generations of all clusters with this id. Rejects with an ObjectStoreError. */
export async function listGenerations(
  { store }: ReadPorts,
  clusterId: Uuid,
): Promise<Generation[]> {
  const stored: Generation[] = [];
  for await (const { name } of listAll(store, `${clusterId}/generations/`)) {
    const [, number, storeId = "", token = ""] =
      /\/(\d{1,15})\.([\w-]+)\.([\w-]+)$/.exec(name) ?? [];
    if (number !== undefined) stored.push({ generation: Number(number), storeId, token });
  }
  return stored;
}
