import type {
  CommittedStore,
  KeyRange,
  StoreChanges,
  StoreCopy,
  StoreEntry,
} from "../../contracts/store.ts";

/** A store without a changelog. Closing it deletes it, and never rejects. */
export interface TemporaryStore extends Pick<StoreCopy, "get" | "scan" | "close"> {
  write(changes: StoreChanges): Promise<void>;
}

/** Holds the state that a replay needs and does not commit. It is opened by its first write. */
export class ScratchStore implements CommittedStore {
  readonly #open: () => Promise<TemporaryStore>;
  #store: TemporaryStore | null = null;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(open: () => Promise<TemporaryStore>) {
    this.#open = open;
  }

  get(key: string): string | undefined {
    return this.#store?.get(key);
  }

  async scan(range: KeyRange): Promise<StoreEntry[]> {
    return this.#store?.scan(range) ?? [];
  }

  write(changes: StoreChanges): Promise<void> {
    const written = this.#write(changes);
    this.#writing = Promise.allSettled([written]);
    return written;
  }

  close(): void {
    void this.#writing.then(() => this.#store?.close());
  }

  async #write(changes: StoreChanges): Promise<void> {
    this.#store ??= await this.#open();
    await this.#store.write(changes);
  }
}

/** Reads a live store, and keeps the changes to itself. */
export class BorrowedStore extends ScratchStore {
  readonly #live: CommittedStore;

  constructor(live: CommittedStore, open: () => Promise<TemporaryStore>) {
    super(open);
    this.#live = live;
  }

  override get(key: string): string | undefined {
    const changed = super.get(key);
    if (changed === undefined) return this.#live.get(key);
    return changed === "-" ? undefined : changed.slice(1);
  }

  /** A task scans only for due entries, and those of a live store are not the replay's to emit. */
  override async scan(): Promise<StoreEntry[]> {
    return [];
  }

  override write(changes: StoreChanges): Promise<void> {
    const marked = (value: string | null) => (value === null ? "-" : `+${value}`);
    return super.write(new Map(Array.from(changes, ([key, value]) => [key, marked(value)])));
  }
}
