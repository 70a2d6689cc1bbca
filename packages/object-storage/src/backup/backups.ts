import { type Failure, failure, isFailure, type Millis } from "@sordini/base";
import { brokersOf, isLive } from "@sordini/metadata";
import type { BackupStatus, BackupSummary } from "@sordini/model";
import {
  type BackupEntry,
  backupNamesOf,
  callOptionsFor,
  getBackupSummary,
  isUnreadable,
  listBackupEntries,
  listBackups,
  newBackupId,
  putDocument,
  summaryOf,
} from "../format/index.ts";
import { asStoreError, repeat } from "../context.ts";
import { capture, findDeletedPositions, refreshMetadata, retryForAWhile } from "./capture.ts";
import { type BackupContext, BackupError } from "./context.ts";

const capturesMax = 3;
/** How often the store is listed, and how soon a failed backup is repeated. */
const reviewIntervalMs = 60_000;

/** Creates and expires backups. The live broker with the lowest id does so periodically. */
export class Backups {
  readonly context: BackupContext;
  #job: { cancel(): void } | null = null;
  #running: Promise<unknown> = Promise.resolve();
  /** The callers that arrive during one backup share the next one. */
  #queued: Promise<BackupSummary | Failure> | null = null;
  /** The summaries from the newest backup back to the newest complete one. Null until listed. */
  #recent: readonly BackupSummary[] | null = null;
  #error: string | null = null;
  /** These times are on the monotonic clock. */
  #reviewedAtMs: Millis;
  #latestAtMs: Millis = -Infinity;

  constructor(context: BackupContext) {
    this.context = context;
    // While a cluster is starting, a backup would find many partitions offline.
    this.#reviewedAtMs = context.clock.monotonicMs();
  }

  start(): void {
    const { timers, limits } = this.context;
    this.#job = repeat(timers, limits.retryMs, () => this.#check().then(() => limits.retryMs));
  }

  stop(): void {
    this.#job?.cancel();
  }

  /** Returns the state of the periodic backups from memory, or null if another broker runs them. */
  status(): BackupStatus | null {
    if (!this.#isResponsible || (this.#recent === null && this.#error === null)) return null;
    return {
      intervalMs: this.context.view.setting("sordini.backup.interval.ms"),
      latest: this.#recent?.[0] ?? null,
      completeAtMs: this.#recent?.find(isComplete)?.createdAtMs ?? null,
      error: this.#error,
    };
  }

  /** Creates a backup that starts after this call. */
  create(): Promise<BackupSummary | Failure> {
    this.#queued ??= this.#running.then(() => {
      this.#queued = null;
      return this.#create().catch(toFailure);
    });
    this.#running = this.#queued;
    return this.#queued;
  }

  /** Lists the newest backups of this cluster, but not those of another one with its id. */
  async list(limit: number): Promise<BackupSummary[] | Failure> {
    const { view, remote } = this.context;
    if (remote.isRefused) return [];
    return listBackups(this.context, view.clusterId, limit).catch(toFailure);
  }

  get #isResponsible(): boolean {
    return brokersOf(this.context.view.image).find(isLive)?.brokerId === this.context.nodeId;
  }

  async #check(): Promise<void> {
    const { view, clock, remote, log } = this.context;
    if (!this.#isResponsible) this.#recent = null;
    if (!this.#isResponsible || !remote.isVerified) return;
    const intervalMs = view.setting("sordini.backup.interval.ms") || Infinity;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#reviewedAtMs < Math.min(intervalMs, reviewIntervalMs)) return;
    this.#reviewedAtMs = nowMs;
    // A store that refuses deletions must not stop the backups.
    let failed = await this.#review().catch(toFailure);
    if (intervalMs < Infinity && nowMs - this.#latestAtMs >= intervalMs) {
      const created = await this.create();
      failed = isFailure(created) ? created : await this.#review().catch(toFailure);
      if (!isFailure(created)) this.#latestAtMs = nowMs;
    }
    this.#error = failed?.message ?? null;
    if (failed !== null) log.warn("Failed to create or expire a backup", { error: failed.message });
  }

  /** Reads the newest markers, which any broker may have written, and deletes expired backups. */
  async #review(): Promise<null> {
    const { view, clock, store, remote } = this.context;
    const entries = await listBackupEntries(this.context, view.clusterId);
    const readable = this.#recent?.filter((each) => !isUnreadable(each));
    const known = new Map(readable?.map((each) => [each.id, each]));
    const recent: BackupSummary[] = [];
    for (const entry of entries.filter(({ isMarked }) => isMarked).toReversed()) {
      const summary = known.get(entry.id) ?? (await getBackupSummary(this.context, entry));
      if (summary === null) continue;
      recent.push(summary);
      if (isComplete(summary)) break;
    }
    const [latest] = recent;
    if (this.#recent === null && latest !== undefined) {
      this.#latestAtMs = clock.monotonicMs() - Math.max(0, clock.wallMs() - latest.createdAtMs);
    }
    this.#recent = recent;
    // A backup that was only corrupted in transit may be the newest complete one.
    const unreadable = recent.filter(isUnreadable).map(({ id }) => id);
    const kept = [latest?.id, recent.find(isComplete)?.id, ...unreadable];
    const expired = entries.filter((entry) => !kept.includes(entry.id) && this.#hasExpired(entry));
    // An isolated or starting broker may not know that the retention has been raised.
    if (expired.length > 0) await refreshMetadata(this.context);
    for (const entry of expired) {
      if (!this.#hasExpired(entry) || !remote.deletionLease.isHeld) continue;
      const { marker, document } = backupNamesOf(entry);
      await store.delete(marker, callOptionsFor());
      await store.delete(document, callOptionsFor());
    }
    return null;
  }

  #hasExpired({ createdAtMs, isMarked }: BackupEntry): boolean {
    const { view, clock, limits } = this.context;
    const nowMs = clock.confirmedTime()?.earliestMs ?? clock.wallMs();
    const retentionMs = view.setting("sordini.backup.retention.ms");
    // The marker of an unfinished backup may still arrive.
    const keptMs = isMarked ? retentionMs : retentionMs + 2 * limits.collectGraceMs;
    return !clock.isSuspect && nowMs - createdAtMs > keptMs;
  }

  async #create(): Promise<BackupSummary> {
    const { context } = this;
    const { view, clock, remote, limits, rng, log } = context;
    const { clusterId } = view;
    const previous = (await listBackupEntries(context, clusterId)).at(-1);
    if (!(await retryForAWhile(context, async () => remote.isVerified))) {
      throw new BackupError(remote.status().error ?? "The object store is not in use yet");
    }
    const { storeId } = view.image.remote;
    for (let attempt = 1; ; attempt++) {
      const startMs = clock.monotonicMs();
      // Ids keep their order even if this broker's clock is wrong.
      const nowMs = Math.floor(clock.confirmedTime()?.earliestMs ?? clock.wallMs());
      const createdAtMs = Math.max(nowMs, (previous?.createdAtMs ?? 0) + 1);
      const { races, ...captured } = await capture(context);
      const retriable = [...races, ...(await findDeletedPositions(context, captured))];
      if (retriable.length > 0 && attempt < capturesMax) continue;
      const id = newBackupId(createdAtMs, rng);
      const problems = [...captured.problems, ...retriable];
      const backup = { ...captured, id, clusterId, createdAtMs, problems };
      const names = backupNamesOf(backup);
      await putDocument(context, names.document, backup);
      const isLate = clock.monotonicMs() - startMs > limits.collectGraceMs / 2;
      if (isLate || view.image.remote.storeId !== storeId) {
        throw new BackupError("The backup took so long that its objects may have been deleted");
      }
      const summary = summaryOf(backup);
      await putDocument(context, names.marker, summary);
      this.#reviewedAtMs = -Infinity;
      if (isComplete(summary)) log.info("Created a backup", { id });
      else log.warn("Created an incomplete backup", { id, problems: summary.problems.join("; ") });
      return summary;
    }
  }
}

function isComplete({ problems }: BackupSummary): boolean {
  return problems.length === 0;
}

/**
 * Converts an error of a backup or the store to a Failure. The error is not retriable, so that a
 * client reports it instead of waiting for minutes.
 */
function toFailure(error: unknown): Failure {
  const { message } = error instanceof BackupError ? error : asStoreError(error);
  return failure("UNKNOWN_SERVER_ERROR", message);
}
