import { type Failure, failure, isFailure, type Millis, type TopicId } from "@sordini/base";
import type { StoreState } from "@sordini/metadata";
import type { BackupSummary } from "@sordini/model";
import {
  type BackupGap,
  backupNamesOf,
  listBackups,
  newBackupId,
  putDocument,
  revealBackup,
  summaryOf,
} from "../format/index.ts";
import { findKnownLosses } from "../collect/backup-losses.ts";
import { lineageOf } from "../collect/context.ts";
import { asStoreError, repeat } from "../context.ts";
import { isFirstBroker, updateStoreState } from "../ownership/store-state.ts";
import { capture } from "./capture.ts";
import { type BackupContext, BackupError } from "./context.ts";

/** While a cluster is starting, a backup would find many partitions offline. */
const startDelayMs = 60_000;
const retryPauseMsMax = 60_000;

/** Only a partial backup tells its caller its gaps. */
type Created = BackupSummary & { readonly gaps?: readonly BackupGap[] | undefined };

/** Creates backups. The responsible broker (see `Succession`) does so periodically. */
export class Backups {
  /** The latest of this broker's consecutive failures, and the store's state at that time. */
  #failed: { message: string; count: number; state: StoreState | null } | null = null;
  readonly context: BackupContext;
  #job: { cancel(): void } | null = null;
  readonly #whole = new SharedRuns(() =>
    this.#create().catch((error: unknown) => this.#onFailure(toFailure(error))),
  );
  /** A deletion does not wait for a periodic backup, which may have far more to upload. */
  readonly #partial = new SharedRuns(() =>
    this.#create(new Set(this.#partialTopics.splice(0))).catch(toFailure),
  );
  readonly #partialTopics: TopicId[] = [];
  /** See `capture`. */
  readonly #outages = new Set<string>();
  /** These times are on the monotonic clock. */
  readonly #startedAtMs: Millis;
  /** When the latest periodic backup began. It is null if the metadata has to tell. */
  #latestAtMs: Millis | null = null;

  constructor(context: BackupContext) {
    this.context = context;
    this.#startedAtMs = context.clock.monotonicMs();
  }

  /**
   * Why this broker's backups fail, or null. With periodic backups a single failure is not
   * reported, because a rolling restart can cause one, and another attempt follows.
   */
  get error(): string | null {
    const tolerated = this.context.view.setting("sordini.backup.interval.ms") === 0 ? 0 : 1;
    return this.#failed !== null && this.#failureCount > tolerated ? this.#failed.message : null;
  }

  /** How often this broker has failed since any broker created a backup in the present store. */
  get #failureCount(): number {
    if (this.#failed === null) return 0;
    const { state, count } = this.#failed;
    const now = this.context.view.image.remote.state;
    return now?.storeId === state?.storeId && now?.backupAtMs === state?.backupAtMs ? count : 0;
  }

  start(): void {
    const { timers, limits } = this.context;
    this.#job = repeat(timers, limits.retryMs, () => this.#check());
  }

  stop(): void {
    this.#job?.cancel();
  }

  /** Creates a backup that starts after this call. */
  create(): Promise<BackupSummary | Failure> {
    return this.#whole.next();
  }

  /** Creates a backup of only these topics, and of those that other callers name meanwhile. */
  createPartial(topicIds: readonly TopicId[]): Promise<Created | Failure> {
    for (const topicId of topicIds) this.#partialTopics.push(topicId);
    return this.#partial.next();
  }

  /** Lists the newest backups of this cluster, but not those of another one with its id. */
  async list(limit: number): Promise<BackupSummary[] | Failure> {
    const { view, remote } = this.context;
    if (remote.isRefused) return [];
    return listBackups(this.context, view.clusterId, limit).catch(toFailure);
  }

  /** Creates a backup if one is due, and returns the pause before the next check. */
  async #check(): Promise<Millis> {
    const { view, clock, limits, remote } = this.context;
    const intervalMs = view.setting("sordini.backup.interval.ms");
    // The first broker tries even if it cannot use the store, so that health has the reason.
    const isScheduler = isFirstBroker(view) || remote.ownership.isResponsible;
    if (intervalMs === 0 || !view.isCaughtUp || !isScheduler) {
      this.#latestAtMs = null;
      return limits.retryMs;
    }
    const nowMs = clock.monotonicMs();
    const completeAtMs = view.image.remote.state?.completeAtMs ?? -Infinity;
    this.#latestAtMs ??= nowMs - Math.max(0, clock.wallMs() - completeAtMs);
    const readyAtMs = this.#startedAtMs + Math.min(intervalMs, startDelayMs);
    const waitMs = Math.max(readyAtMs, this.#latestAtMs + intervalMs) - nowMs;
    if (waitMs > 0) return Math.min(Math.ceil(waitMs), limits.retryMs);
    const created = await this.create();
    if (!isFailure(created)) {
      this.#latestAtMs = nowMs;
      return Math.min(intervalMs, limits.uploadCheckMs);
    }
    const pauseMs = limits.retryMs * Math.max(1, this.#failureCount);
    return Math.min(pauseMs, intervalMs, retryPauseMsMax);
  }

  #onFailure(failed: Failure): Failure {
    const { view, log } = this.context;
    const { message } = failed;
    const count = this.#failureCount + 1;
    if (count === 1 || message !== this.#failed?.message)
      log.warn("Failed to create a backup", { error: message });
    this.#failed = { message, count, state: view.image.remote.state };
    return failed;
  }

  async #create(onlyTopics?: ReadonlySet<TopicId>): Promise<Created> {
    const { context } = this;
    const { view, clock, remote, limits, rng, log } = context;
    const { clusterId } = view;
    await remote.ownership.advance();
    const { storeId, validFrom, backupAtMs } = view.image.remote.state ?? {};
    const isSameStore = (state: StoreState | null) =>
      state?.storeId === storeId && state?.validFrom === validFrom;
    const startMs = clock.monotonicMs();
    // Ids keep their order even if this broker's clock is wrong.
    const nowMs = Math.floor(clock.confirmedTime()?.earliestMs ?? clock.wallMs());
    const createdAtMs = Math.max(nowMs, (backupAtMs ?? 0) + 1);
    const captured = {
      ...(await capture({ ...context, onlyTopics }, this.#outages)),
      isPartial: onlyTopics && true,
    };
    const id = newBackupId(createdAtMs, rng);
    const problems = [...captured.problems, ...(await findKnownLosses(context, captured.topics))];
    const retentionMs = view.setting("sordini.backup.retention.ms");
    const lineage = lineageOf(view.image);
    const backup = { ...captured, id, clusterId, createdAtMs, retentionMs, lineage, problems };
    const names = backupNamesOf(backup);
    if (!remote.isVerified || !isSameStore(view.image.remote.state)) {
      throw new BackupError("The object store or its owner has changed during the backup");
    }
    await putDocument(context, names.document, backup);
    await revealBackup(context, backup);
    const isLate = clock.monotonicMs() - startMs > limits.collectGraceMs / 2;
    if (isLate || view.image.remote.storeId !== storeId) {
      throw new BackupError("The backup took so long that its objects may have been deleted");
    }
    const summary = summaryOf(backup);
    await putDocument(context, names.summary, summary);
    if (onlyTopics !== undefined) return { ...summary, gaps: backup.gaps };
    await updateStoreState(context, (state) =>
      isSameStore(state) ? withBackup(state, summary) : state,
    );
    this.#failed = null;
    if (isComplete(summary)) log.info("Created a backup", { id });
    else log.warn("Created an incomplete backup", { id, problems: summary.problems.join("; ") });
    return summary;
  }
}

/** Runs one job at a time. The callers that arrive during one run share the next one. */
class SharedRuns<Result> {
  readonly #run: () => Promise<Result>;
  #running: Promise<unknown> = Promise.resolve();
  #queued: Promise<Result> | null = null;

  constructor(run: () => Promise<Result>) {
    this.#run = run;
  }

  next(): Promise<Result> {
    this.#queued ??= this.#running.then(() => {
      this.#queued = null;
      return this.#run();
    });
    this.#running = this.#queued;
    return this.#queued;
  }
}

/** Records a backup, unless another broker has recorded a later one. */
function withBackup(state: StoreState, summary: BackupSummary): StoreState {
  const { createdAtMs, problems } = summary;
  if (createdAtMs <= (state.backupAtMs ?? -1)) return state;
  const completeAtMs = isComplete(summary) ? createdAtMs : state.completeAtMs;
  return { ...state, backupAtMs: createdAtMs, problemCount: problems.length, completeAtMs };
}

function isComplete({ problems }: BackupSummary): boolean {
  return problems.length === 0;
}

/**
 * Converts an error of a backup or the store to a Failure. The error is not retriable, so that a
 * client reports it instead of waiting for minutes.
 */
export function toFailure(error: unknown): Failure {
  const { message } = error instanceof BackupError ? error : asStoreError(error);
  return failure("UNKNOWN_SERVER_ERROR", message);
}
