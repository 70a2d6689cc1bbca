import { type Crc32c, MalformedError, type Uuid } from "@sordini/base";
import { slotBytesMax } from "../limits.ts";
import type { RaftFiles } from "./raft-files.ts";
import { decodeState, encodeState, type StoreState } from "./store-state.ts";

const slotNames = ["raft-state-0", "raft-state-1"] as const;

export interface SlotsFound {
  /** The valid slot with the highest generation; null when neither is valid. */
  readonly newest: StoreState | null;
  /** A description of each slot that is missing or corrupt. */
  readonly problems: readonly string[];
  /** True if neither slot was ever written completely, as after an interrupted first start. */
  readonly areBlank: boolean;
}

/** Returns the cluster id of the Raft store in `files`, or null if no slot is readable. */
export async function storedClusterId(files: RaftFiles, crc32c: Crc32c): Promise<Uuid | null> {
  return (await readSlots(files, crc32c)).newest?.clusterId ?? null;
}

export async function readSlots(files: RaftFiles, crc32c: Crc32c): Promise<SlotsFound> {
  const states: StoreState[] = [];
  const problems: string[] = [];
  let areBlank = true;
  for (const name of slotNames) {
    const bytes = await files.read(name);
    if (bytes === null) {
      problems.push(`${name} is missing`);
      continue;
    }
    areBlank &&= bytes.length < slotBytesMax || bytes.every((byte) => byte === 0);
    try {
      states.push(decodeState(bytes, crc32c));
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      problems.push(`${name} is corrupt: ${error.message}`);
    }
  }
  const newest = states.toSorted((a, b) => b.generation - a.generation)[0] ?? null;
  return { newest, problems, areBlank };
}

/**
 * Overwrites the older of the two slots, so that a crash leaves the newer one intact. A slot is
 * always padded to one sector.
 */
export async function writeSlot(
  files: RaftFiles,
  state: StoreState,
  crc32c: Crc32c,
): Promise<void> {
  const name = slotNames[state.generation % 2] as string;
  const slot = new Uint8Array(slotBytesMax);
  slot.set(encodeState(state, crc32c));
  await files.write(name, slot);
}
