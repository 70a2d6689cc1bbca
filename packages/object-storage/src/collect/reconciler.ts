import type { Millis } from "@sordini/base";
import { asStoreError, repeat } from "../context.ts";
import { BackupIndex } from "./backup-index.ts";
import type { CollectContext } from "./context.ts";
import { BackupExpiry } from "./expiry.ts";
import { coversEveryGrace } from "./grace.ts";
import { InheritedCopies } from "./inherited-copies.ts";
import { Pass, type PassMemory } from "./pass.ts";

type Job = "pass" | "expiry" | "notes";

/**
 * Compares the store with the metadata and the backups, and expires backups. Only the responsible
 * broker does so, and its successor starts from scratch (docs/design/object-storage.md#deletion).
 */
export class Reconciler {
  deletedObjects = 0;
  /** Describes the lost records that the last pass could not have uploaded again. */
  losses: readonly string[] = [];
  readonly inherited: InheritedCopies;
  readonly #context: CollectContext;
  readonly #errors: Record<Job, string | null> = { pass: null, expiry: null, notes: null };
  #memory: PassMemory | null = null;
  /** The monotonic time at which the current grace period between two passes began. */
  #graceStartMs: Millis = 0;
  #notes: { cancel(): void } | null = null;
  #passes: { cancel(): void } | null = null;
  #expiries: { cancel(): void } | null = null;

  constructor(context: CollectContext) {
    this.#context = context;
    this.inherited = new InheritedCopies(context);
  }

  /** The last error of the latest pass or expiry, or null. The affected objects were kept. */
  get error(): string | null {
    return this.#errors.pass ?? this.#errors.expiry ?? this.#errors.notes;
  }

  start(): void {
    const { timers, limits } = this.#context;
    const expiry = new BackupExpiry(this.#context);
    this.#schedulePasses(limits.collectIntervalMs);
    this.#notes = repeat(timers, limits.uploadCheckMs, async () => {
      this.#note("notes", await this.inherited.write().then(() => null, reasonOf));
      return this.#errors.notes === null ? limits.uploadCheckMs : limits.retryMs;
    });
    this.#expiries = repeat(timers, limits.retryMs, async () => {
      this.#note("expiry", await expiry.run().then(() => null, reasonOf));
      return expiry.pauseMs;
    });
  }

  stop(): void {
    this.#passes?.cancel();
    this.#notes?.cancel();
    this.#expiries?.cancel();
    this.#passes = null;
    this.#memory = null;
  }

  /** Starts over soon, because the store has been rolled back, emptied or adopted. */
  restart(): void {
    if (this.#passes !== null) this.#schedulePasses(this.#context.limits.retryMs);
  }

  /** Without its memory a pass deletes nothing, so an early one cannot shorten the grace period. */
  #schedulePasses(delayMs: Millis): void {
    this.#memory = null;
    this.#passes?.cancel();
    this.#passes = repeat(this.#context.timers, delayMs, () => this.#runPass());
  }

  async #runPass(): Promise<Millis> {
    const context = this.#context;
    const { ownership, view, limits, clock } = context;
    if (!ownership.isResponsible) {
      this.#memory = null;
      this.#errors.pass = null;
      this.losses = [];
      return limits.collectIntervalMs;
    }
    this.#memory ??= {
      image: null,
      index: new BackupIndex(context, view.clusterId),
      caches: new Map(),
    };
    const memory = this.#memory;
    const isCurrent = () => this.#memory === memory && ownership.isResponsible;
    const onDeleted = () => void (this.deletedObjects += 1);
    const { inherited } = this;
    const { image } = memory;
    if (image !== null && limits.collectGraceMs < limits.collectGraceMsMax) {
      const elapsedMs = clock.monotonicMs() - this.#graceStartMs;
      if (!(await coversEveryGrace(context, elapsedMs)) || !isCurrent()) return limits.retryMs;
    }
    try {
      const result = await Pass.run(context, { memory, inherited, isCurrent, onDeleted });
      if (result !== null) this.losses = result.losses;
      this.#note("pass", result?.error ?? null);
      if (result?.hasNewLosses === true) {
        // The backups that were created during this pass may need the lost objects too. The early
        // pass that marks them deletes nothing, because it has no earlier metadata.
        memory.image = null;
        return limits.retryMs;
      }
    } catch (error) {
      this.#note("pass", reasonOf(error));
      // The grace period begins again only if the pass has replaced the earlier metadata.
      if (memory.image === image) return Math.min(limits.collectIntervalMs, limits.collectGraceMs);
    }
    this.#graceStartMs = clock.monotonicMs();
    return limits.collectGraceMs;
  }

  #note(job: Job, reason: string | null): void {
    if (reason !== null && this.#errors[job] === null && this.#passes !== null) {
      this.#context.log.warn("Cannot delete unused objects from the object store", { reason });
    }
    this.#errors[job] = reason;
  }
}

function reasonOf(error: unknown): string {
  return asStoreError(error).message;
}
