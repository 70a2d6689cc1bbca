import type { Index, Persist } from "@sordini/raft";
import { gatedMessagesMax } from "../limits.ts";
import type { EntriesAtRisk } from "../raft-store/quarantined-entries.ts";
import type { RaftStore } from "../raft-store/raft-store.ts";

/**
 * Runs one synced write at a time, and merges everything queued in the meantime into the next write
 * (group commit). After the first error, it calls `onFailure` once and writes nothing more.
 */
export class DiskQueue {
  readonly #store: RaftStore;
  readonly #events: DiskQueueEvents;
  #units: Persist[] = [];
  readonly #quarantines: { readonly atRisk: EntriesAtRisk; readonly waiting: (() => void)[] }[] =
    [];
  #commit: Index = 0;
  #persisted = 0;
  #gated: { readonly after: number; readonly send: () => void }[] = [];
  #compactTo: Index = 0;
  #repaired = false;
  #writing = false;
  #stopped = false;
  #idle: (() => void)[] = [];

  constructor(store: RaftStore, events: DiskQueueEvents) {
    this.#store = store;
    this.#events = events;
  }

  /** Queues a write. The commit index is stored with it, and so needs no sync of its own. */
  persist(unit: Persist, commit: Index): void {
    this.#commit = commit;
    this.#units.push(unit);
    this.#start();
  }

  /** Queues a copy, which is durable before any later write or compaction starts. */
  quarantine(atRisk: EntriesAtRisk): void {
    this.#quarantines.push({ atRisk, waiting: [] });
    this.#start();
  }

  /** Runs the callback once all queued copies are durable, unless the queue stops first. */
  afterQuarantines(callback: () => void): void {
    const last = this.#quarantines.at(-1);
    if (last === undefined) callback();
    else last.waiting.push(callback);
  }

  /** Sends a message once the write with the sequence number `after` is synced. */
  sendAfter(after: number, send: () => void): void {
    if (after <= this.#persisted) send();
    else if (this.#gated.length < gatedMessagesMax) this.#gated.push({ after, send });
  }

  /** Queues a compaction, which runs after all writes that were queued before it. */
  compactTo(index: Index): void {
    this.#compactTo = Math.max(this.#compactTo, index);
    this.#start();
  }

  markRepaired(): void {
    this.#repaired = true;
    this.#start();
  }

  /** Stops writing. Resolves when the write in progress has finished. */
  async stop(): Promise<void> {
    this.#stopped = true;
    if (this.#writing) await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  #start(): void {
    if (this.#writing || this.#stopped) return;
    this.#writing = true;
    this.#drain().then(
      () => this.#end(),
      (error: unknown) => {
        this.#end();
        this.#fail(error);
      },
    );
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#events.onFailure(error);
  }

  #end(): void {
    this.#writing = false;
    for (const resolve of this.#idle) resolve();
    this.#idle = [];
  }

  #onPersisted(sequence: number): void {
    this.#persisted = sequence;
    const released = this.#gated.filter(({ after }) => after <= sequence);
    this.#gated = this.#gated.filter(({ after }) => after > sequence);
    for (const { send } of released) send();
    this.#events.onPersisted(sequence);
  }

  async #drain(): Promise<void> {
    while (!this.#stopped) {
      const last = this.#units.at(-1);
      const [copy] = this.#quarantines;
      if (copy !== undefined) {
        await this.#store.quarantine(copy.atRisk);
        this.#quarantines.shift();
        if (!this.#stopped) for (const callback of copy.waiting) callback();
      } else if (last !== undefined) {
        const units = this.#units;
        this.#units = [];
        await this.#store.persist(units, this.#commit);
        if (!this.#stopped) this.#onPersisted(last.sequence);
      } else if (this.#compactTo > 0) {
        const index = this.#compactTo;
        this.#compactTo = 0;
        await this.#store.compactTo(index);
        // Each removal needs a sync, and many may be due, so votes and appends must not wait (I76).
        this.#store.removeObsoleteSnapshots().catch((error: unknown) => this.#fail(error));
      } else if (this.#repaired) {
        this.#repaired = false;
        await this.#store.markRepaired();
        if (!this.#stopped) this.#events.onRepaired();
      } else return;
    }
  }
}

export interface DiskQueueEvents {
  /** All writes up to `sequence` are synced. */
  onPersisted(sequence: number): void;
  onRepaired(): void;
  onFailure(error: unknown): void;
}
