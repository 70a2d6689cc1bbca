import type { Millis } from "@sordini/base";
import type { PartitionLog } from "@sordini/storage";
import type { RemoteContext } from "../context.ts";
import { type Manifest, trimExtents } from "../format/index.ts";
import type { RemoteLog } from "./remote-log.ts";

/** Backups keep each copy for their retention, so this also bounds the copies that age causes. */
const renewalsPerRetention = 7;

/**
 * Decides when a fresh copy replaces that of a compacted log. Objects never change, so that is the
 * only way in which a record that the cleaner has removed leaves the store.
 */
export class CopyRenewal {
  readonly #remote: RemoteLog;
  readonly #context: RemoteContext;
  readonly #log: PartitionLog;
  /** The latest `compactionCount` at which the copy was known to have no removed record. */
  #matchedCount: number | null = null;
  /** When the copy's oldest object was stored, on the wall clock, or null if that is unknown. */
  #copiedAtMs: Millis | null = null;
  #freshCopy = { count: 0, atMs: 0 };

  constructor(remote: RemoteLog, context: RemoteContext) {
    this.#remote = remote;
    this.#context = context;
    this.#log = remote.partition.log as PartitionLog;
  }

  /**
   * - `current`: the copy has no record that the cleaner has removed.
   * - `undated`: it may have some, and `readAge` must be called.
   * - `stale`: it may have some, but is neither large nor old enough to be replaced.
   */
  poll(): "current" | "undated" | "stale" | "due" {
    const { pointer, partition } = this.#remote;
    const { clock, view } = this.#context;
    const log = this.#log;
    if (pointer === undefined || pointer.isTiered || log.config.compaction === null)
      return "current";
    if (pointer.bytes > 2 * log.sizeBytes) return "due";
    // A new leader does not know what earlier passes removed, unless the sizes show it.
    const isEqual = pointer.end === log.logEnd && pointer.bytes === log.sizeBytes;
    if (isEqual) this.#matchedCount = partition.compactionCount;
    if (this.#matchedCount === partition.compactionCount || log.cleanedEnd === 0) return "current";
    if (this.#copiedAtMs === null) return "undated";
    const ageMaxMs = view.setting("sordini.backup.retention.ms") / renewalsPerRetention;
    // A time far in the future came from a wrong clock, and must not postpone the renewal.
    return Math.abs(clock.wallMs() - this.#copiedAtMs) >= ageMaxMs ? "due" : "stale";
  }

  /** Reads the age of a copy that an earlier leader began. Rejects with an ObjectStoreError. */
  async readAge(manifest: Manifest | null): Promise<void> {
    const [oldest] = await trimExtents(this.#remote.target, manifest?.extents ?? [], 0);
    this.#copiedAtMs = oldest?.uploadedAtMs ?? this.#context.clock.wallMs();
  }

  onFreshCopyStarted(): void {
    const count = this.#remote.partition.compactionCount;
    this.#freshCopy = { count, atMs: this.#context.clock.wallMs() };
  }

  onFreshCopyCommitted(): void {
    this.#matchedCount = this.#freshCopy.count;
    this.#copiedAtMs = this.#freshCopy.atMs;
  }
}
