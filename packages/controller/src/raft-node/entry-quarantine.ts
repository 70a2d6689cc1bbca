import type { LogSink } from "@sordini/base";
import type { Index, LogId, Message, Output, RaftState } from "@sordini/raft";
import { type EntriesAtRisk, quarantineName } from "../raft-store/quarantined-entries.ts";
import type { DiskQueue } from "./disk-queue.ts";
import type { EntryLog } from "./entry-log.ts";

interface EntryQuarantineParts {
  readonly core: RaftState;
  readonly entries: EntryLog;
  readonly disk: DiskQueue;
  readonly log: LogSink;
}

/**
 * Keeps a copy of the entries that a follower gives up (I80). A leader that was elected with a
 * rolled-back disk can lack committed entries. The follower cannot always tell that from an
 * ordinary failover, because its commit index is only a lower bound.
 */
export class EntryQuarantine {
  readonly #parts: EntryQuarantineParts;
  /** The leader repeats its requests, and one copy is enough. */
  #latestName = "";
  /** The entries up to this index were committed before the restart. */
  #recoveredCommit: Index;
  #hasFoundLoss = false;

  constructor(parts: EntryQuarantineParts, recoveredCommit: Index) {
    this.#parts = parts;
    this.#recoveredCommit = recoveredCommit;
  }

  /** It is 0 after a loss, so that the next process does not report the same loss again. */
  get commitToStore(): Index {
    return this.#hasFoundLoss ? 0 : Math.max(this.#recoveredCommit, this.#parts.core.commit);
  }

  /**
   * Returns the message that keeps a loss visible in health, or null. The leader drops it once
   * the follower has passed its index, so every append renews it.
   */
  reportFor({ kind, term }: Message): Message | null {
    if (!this.#hasFoundLoss || kind !== "append") return null;
    return { kind: "diverged", term, index: this.#parts.entries.last };
  }

  /** Call it before the output's write is applied or queued. */
  beforeOutput({ persist, events }: Output): void {
    const truncateFrom = persist?.truncateFrom ?? null;
    if (truncateFrom !== null) {
      const status = truncateFrom <= this.#recoveredCommit ? "committed" : "unconfirmed";
      this.#keepFrom(truncateFrom, status);
      this.#recoveredCommit = Math.min(this.#recoveredCommit, truncateFrom - 1);
    }
    if (persist !== null && persist.restartAfter !== null) this.#recoveredCommit = 0;
    for (const event of events) {
      // The core refuses this truncation, but a restart makes it forget its commit index.
      const conflictAt = event.kind === "refused" ? event.conflictAt : undefined;
      if (conflictAt !== undefined) this.#keepFrom(conflictAt, "committed");
    }
  }

  /**
   * Calls `write` once the leader's snapshot may be stored. From then on, even a restart would
   * replace the log with it. A snapshot does not show where the logs diverge, so all is kept.
   */
  beforeSnapshot(snapshot: LogId, write: () => void): void {
    const { core, disk } = this.#parts;
    const isSameTerm = core.log.holds(snapshot) || core.log.last.term === snapshot.term;
    if (!isSameTerm || core.log.isTermReused(snapshot)) this.#keepFrom(1, "unconfirmed");
    disk.afterQuarantines(write);
  }

  #keepFrom(from: Index, status: EntriesAtRisk["status"]): void {
    const { core, entries: stored, disk, log } = this.#parts;
    const snapshot = from <= stored.base ? core.log.snapshot : null;
    const entries = stored.range({ from: Math.max(from, stored.base + 1), to: stored.last });
    if (snapshot === null && entries.every(({ body }) => body.kind === "noop")) return;
    if (status === "committed") this.#hasFoundLoss = true;
    const atRisk = { snapshot, entries, status, last: entries.at(-1) ?? core.log.snapshot };
    const name = quarantineName(atRisk);
    if (name === this.#latestName) return;
    this.#latestName = name;
    const fields = { from, to: stored.last, file: `${name}.jsonl` };
    disk.quarantine(atRisk);
    disk.afterQuarantines(() => {
      if (status === "unconfirmed") {
        log.info("Quarantined Raft entries that the leader may lack", fields);
      } else log.error("Quarantined committed Raft entries that the leader lacks", fields);
    });
  }
}
