import { assert, type Millis } from "@sordini/base";
import type { BackupSummary } from "@sordini/model";
import {
  type BackupEntry,
  backupNamesOf,
  callOptionsFor,
  getBackupSummary,
  getLossReport,
  isUnreadable,
  iterateBackupEntries,
  listPins,
  type LossReport,
  noteOldestBackup,
  pinNameOf,
  withLosses,
} from "../format/index.ts";
import type { CollectContext } from "./context.ts";
import { type BackupFacts, backupTable, decide } from "./decisions.ts";

type Candidate = BackupEntry & Pick<BackupFacts, "state" | "successor" | "ownRetentionMs">;

const pauseMsMax = 60_000;
/** The pins, the retention and the ownership are checked again after this many backups. */
const backupsPerCheckMax = 16;

/** Deletes the backups that `backupTable` lets expire. It lists only the oldest ones. */
export class BackupExpiry {
  readonly #context: CollectContext;
  readonly #startedAtMs: Millis;
  /** The summaries that the last run needed. */
  #summaries = new Map<string, BackupSummary>();
  /** When this broker first saw the present retention, on the monotonic clock. */
  #seen = { retentionMs: 0, atMs: 0 };

  constructor(context: CollectContext) {
    this.#context = context;
    this.#startedAtMs = context.clock.monotonicMs();
  }

  /** The pause before the next run. */
  get pauseMs(): Millis {
    const { limits, ownership } = this.#context;
    // Until a run has noted the oldest backup, every listing may be slow.
    if (!ownership.isVerified) return limits.retryMs;
    const pauseMs = Math.min(pauseMsMax, limits.collectIntervalMs, this.#seen.retentionMs / 2);
    return Math.max(limits.retryMs, Math.ceil(pauseMs));
  }

  /** Rejects with an ObjectStoreError. */
  async run(): Promise<void> {
    const { ownership, store, view, clock, limits } = this.#context;
    // Every broker follows the retention, so that a failover does not start the delay again.
    const { retentionMs } = this.#readRetention();
    if (!ownership.isResponsible) return;
    const { candidates, oldest } = await this.#findCandidates();
    // A deletion takes ownership of the store, which a clone must not do before its running
    // original.
    const readyAtMs = this.#startedAtMs + Math.min(retentionMs, 2 * limits.ownershipCheckMs);
    const isReady = clock.monotonicMs() >= readyAtMs;
    const expired = candidates.filter((each) => isReady && this.#hasExpired(each, false));
    // The check also brings the metadata up to date, in which the retention may have been raised.
    while (expired.length > 0 && (await ownership.mayDelete())) {
      const pinned = new Set<string>();
      for (const pin of await listPins(this.#context, view.clusterId)) {
        if (clock.isSuspect || pin.expiresAtMs > this.#nowMs) pinned.add(pin.backupId);
        else await store.delete(pinNameOf(pin), callOptionsFor());
      }
      for (const backup of expired.splice(0, backupsPerCheckMax)) {
        if (!this.#hasExpired(backup, pinned.has(backup.id))) continue;
        assert(!pinned.has(backup.id), "a pinned backup must be kept");
        assert(
          backup.state !== "complete" || backup.successor === "complete",
          "the newest complete backup must be kept",
        );
        const { summary, document } = backupNamesOf(backup);
        await store.delete(summary, callOptionsFor());
        await store.delete(document, callOptionsFor());
      }
    }
    // A note of a future time would hide the backups that are created until then.
    if (oldest === undefined || oldest.createdAtMs > this.#nowMs) return;
    if (ownership.isResponsible) await noteOldestBackup(this.#context, oldest);
  }

  get #nowMs(): Millis {
    const { clock } = this.#context;
    return clock.confirmedTime()?.earliestMs ?? clock.wallMs();
  }

  #readRetention(): Pick<BackupFacts, "retentionMs" | "isRetentionSettled"> {
    const { view, clock, limits } = this.#context;
    const retentionMs = view.setting("sordini.backup.retention.ms");
    const atMs = clock.monotonicMs();
    if (retentionMs !== this.#seen.retentionMs) this.#seen = { retentionMs, atMs };
    return {
      retentionMs,
      isRetentionSettled: atMs - this.#seen.atMs >= limits.retentionChangeDelayMs,
    };
  }

  #hasExpired(backup: Candidate, isPinned: boolean): boolean {
    const { clock, limits } = this.#context;
    const { action } = decide(backupTable, {
      ...backup,
      ...this.#readRetention(),
      isPinned,
      ageMs: this.#nowMs - backup.createdAtMs,
      isClockSuspect: clock.isSuspect,
      summaryDelayMs: 2 * limits.collectGraceMs,
    });
    return action === "delete";
  }

  /**
   * Returns the backups, oldest first, up to the first complete one within the retention. If all
   * are within the retention, it returns only `oldest`.
   */
  async #findCandidates(): Promise<{ candidates: Candidate[]; oldest: BackupEntry | undefined }> {
    const { clusterId } = this.#context.view;
    const keptFromMs = this.#nowMs - this.#seen.retentionMs;
    const found: Omit<Candidate, "successor">[] = [];
    let report: LossReport | undefined;
    let oldest: BackupEntry | undefined;
    for await (const entry of iterateBackupEntries(this.#context, clusterId)) {
      oldest ??= entry;
      const isKept = entry.createdAtMs >= keptFromMs;
      if (isKept && found.length === 0) break;
      report ??= await getLossReport(this.#context, clusterId);
      const summary = await this.#summaryOf(entry);
      const state = stateOf(summary && withLosses(summary, report));
      // The retention of an unreadable backup is unknown, and may be any.
      const ownRetentionMs = state === "unreadable" ? Infinity : (summary?.retentionMs ?? 0);
      found.push({ ...entry, state, ownRetentionMs });
      if (isKept && state === "complete") break;
    }
    const ids = new Set(found.map(({ id }) => id));
    this.#summaries = new Map([...this.#summaries].filter(([id]) => ids.has(id)));
    const lastComplete = found.findLastIndex(({ state }) => state === "complete");
    const lastIncomplete = found.findLastIndex(({ state }) => state === "incomplete");
    const candidates = found.map((backup, index): Candidate => {
      if (index < lastComplete) return { ...backup, successor: "complete" };
      return { ...backup, successor: index < lastIncomplete ? "incomplete" : "none" };
    });
    return { candidates, oldest };
  }

  async #summaryOf(entry: BackupEntry): Promise<BackupSummary | null> {
    // A listing that was cut off between a backup's two objects must not make it seem unfinished.
    if (!entry.hasSummary || !entry.hasDocument) return getBackupSummary(this.#context, entry);
    const summary = this.#summaries.get(entry.id) ?? (await getBackupSummary(this.#context, entry));
    if (summary !== null && !isUnreadable(summary)) this.#summaries.set(entry.id, summary);
    return summary;
  }
}

function stateOf(summary: BackupSummary | null): BackupFacts["state"] {
  if (summary === null) return "unfinished";
  if (isUnreadable(summary)) return "unreadable";
  if (summary.isPartial === true) return "partial";
  return summary.problems.length === 0 ? "complete" : "incomplete";
}
