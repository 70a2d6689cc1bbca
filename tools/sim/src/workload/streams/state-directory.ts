import { assert } from "@sordini/base";
import {
  type CopyStamp,
  MemoryStore,
  type StoreChanges,
  type StoreCopy,
  type StorePartition,
  type StoreProvider,
} from "@sordini/streams/internal";
import type { Chance } from "@sordini/toolkit/chance";
import type { LocalEntries } from "../../checkers/streams/results.ts";

interface Write {
  readonly changes: StoreChanges;
  readonly stamp: CopyStamp;
}

/** A copy on the disk. Like `level`, it has a log of atomic writes that are not synced. */
interface CopyLog {
  readonly target: StorePartition;
  readonly writes: Write[];
}

export interface StateDirectoryOptions {
  readonly instanceId: string;
  readonly chance: Chance;
  readonly onWrite: (write: LocalEntries) => void;
}

/** The simulated state directory of a Streams instance, which outlives its processes. */
export class StateDirectory {
  readonly #options: StateDirectoryOptions;
  readonly #logs = new Map<string, CopyLog>();

  constructor(options: StateDirectoryOptions) {
    this.#options = options;
  }

  get copies(): LocalEntries[] {
    return Array.from(this.#logs.values(), ({ target, writes }) => {
      const changes = new Map(writes.flatMap((write) => [...write.changes]));
      const entries = new Map([...changes].filter(([, value]) => value !== null));
      return { ...target, nextOffset: this.nextOffsetOf(target), entries };
    });
  }

  nextOffsetOf(target: StorePartition): number {
    return this.#logs.get(nameOf(target))?.writes.at(-1)?.stamp.nextOffset ?? 0;
  }

  /** Simulates a power failure, in which each copy loses some of its last writes. */
  loseUnsyncedWrites(): void {
    for (const { writes } of this.#logs.values()) {
      writes.length = this.#options.chance.between(0, writes.length);
    }
  }

  /** Returns the provider for one process. `wait` simulates the time that an operation takes. */
  open(wait: () => Promise<void>): StoreProvider {
    const openNames = new Set<string>();
    return {
      instanceId: this.#options.instanceId,
      list: async () => Array.from(this.#logs.values(), ({ target }) => target),
      open: async ({ store, partition }) => {
        const target = { store, partition };
        const name = nameOf(target);
        assert(!openNames.has(name), `the copy of ${name} is opened twice`);
        openNames.add(name);
        await wait();
        const log = this.#logs.get(name) ?? { target, writes: [] };
        this.#logs.set(name, log);
        return this.#openCopy(log, { wait, onClose: () => openNames.delete(name) });
      },
      delete: async (target) => {
        assert(!openNames.has(nameOf(target)), `the open copy of ${nameOf(target)} is deleted`);
        await wait();
        this.#logs.delete(nameOf(target));
      },
      close: async () => openNames.clear(),
    };
  }

  async #openCopy(
    { target, writes }: CopyLog,
    { wait, onClose }: { readonly wait: () => Promise<void>; readonly onClose: () => void },
  ): Promise<StoreCopy> {
    const { chance, onWrite } = this.#options;
    const contents = new MemoryStore();
    for (const { changes, stamp } of writes) await contents.apply(changes, stamp.nextOffset);
    let isWriting = false;
    return {
      get stamp() {
        return writes.at(-1)?.stamp ?? null;
      },
      mayHave: (key) => contents.get(key) !== undefined,
      get: (key) => contents.get(key),
      async scan(range) {
        const entries = await contents.scan(range);
        await wait();
        return entries;
      },
      async write(changes, stamp) {
        assert(!isWriting, `two writes to the copy of ${nameOf(target)} overlap`);
        isWriting = true;
        // A write becomes visible and survives a crash at any time before it resolves.
        if (chance.isHit(0.5)) await wait();
        const entries = new Map(changes);
        writes.push({ changes: entries, stamp });
        onWrite({ ...target, nextOffset: stamp.nextOffset, entries });
        await contents.apply(entries, stamp.nextOffset);
        await wait();
        isWriting = false;
      },
      close: async () => onClose(),
    };
  }
}

function nameOf({ store, partition }: StorePartition): string {
  return `${store}/${partition}`;
}
