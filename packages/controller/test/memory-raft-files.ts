import { crc32c, randomBelow, type Rng } from "@sordini/base";
import type { RaftFiles } from "../src/raft-store/raft-files.ts";
import { decodeState, type StoreState } from "../src/raft-store/store-state.ts";

/** In-memory RaftFiles. In a crash, an unsynced write may be kept, lost, or partly written. */
export class MemoryRaftFiles implements RaftFiles {
  readonly durable = new Map<string, Uint8Array>();
  readonly #rng: Rng;
  readonly #sync: () => Promise<void>;
  #unsynced = new Map<string, Uint8Array>();

  constructor(rng: Rng, sync: () => Promise<void> = async () => undefined) {
    this.#rng = rng;
    this.#sync = sync;
  }

  async list(): Promise<readonly string[]> {
    return [...this.durable.keys()];
  }

  async read(name: string): Promise<Uint8Array | null> {
    return this.durable.get(name)?.slice() ?? null;
  }

  async write(name: string, bytes: Uint8Array): Promise<void> {
    const copy = bytes.slice();
    const epoch = this.#unsynced;
    epoch.set(name, copy);
    await this.#sync();
    if (this.#unsynced !== epoch) throw new Error("crashed");
    this.#unsynced.delete(name);
    this.durable.set(name, copy);
  }

  async remove(name: string): Promise<void> {
    this.durable.delete(name);
  }

  async quarantine(name: string): Promise<string> {
    const bytes = this.durable.get(name);
    if (bytes !== undefined) this.durable.set(`${name}.damaged-1`, bytes);
    this.durable.delete(name);
    return `${name}.damaged-1`;
  }

  async close(): Promise<void> {
    // Nothing is held open.
  }

  /** Returns the state in the newest synced slot. */
  newestState(): StoreState {
    const slots = [...this.durable].filter(([name]) => name.startsWith("raft-state-"));
    const states = slots.map(([, bytes]) => decodeState(bytes, crc32c));
    return states.sort((a, b) => b.generation - a.generation)[0] as StoreState;
  }

  /**
   * A slot is one sector, so it is written completely or not at all. A snapshot may be truncated.
   */
  crash(): void {
    for (const [name, bytes] of this.#unsynced) {
      const outcome = randomBelow(this.#rng, 3);
      if (outcome === 0) this.durable.set(name, bytes);
      if (outcome === 1 && name.startsWith("snapshot")) {
        this.durable.set(name, bytes.subarray(0, randomBelow(this.#rng, bytes.length)));
      }
    }
    this.#unsynced = new Map();
  }
}
