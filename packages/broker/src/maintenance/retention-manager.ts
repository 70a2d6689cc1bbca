import {
  backgroundOf,
  itemsPerTickMax,
  type LogSink,
  type Millis,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { EventSink } from "@sordini/model";
import type { OffsetSpan } from "@sordini/replication";
import {
  asStorageError,
  FileError,
  isExhaustion,
  LogClosedError,
  type PartitionLog,
} from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import { prepareDeletion } from "../replicas/deletable-end.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { Partition } from "../replicas/partition.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { PausedWork } from "../replicas/paused-work.ts";
import type { WaitingRetention } from "../retention/waiting-retention.ts";
import { delaysOf, heldLogStart, noHolds, type RetentionHolds } from "../ports/retention-hold.ts";
import { FullFollowers, type FullFollowersOptions } from "./full-followers.ts";

export interface RetentionManagerOptions extends FullFollowersOptions {
  readonly partitions: PartitionTable;
  readonly clock: ClusterClock;
  readonly pauses: PausedWork;
  readonly waiting: Pick<WaitingRetention, "holdsOf">;
  readonly checkMs: Millis;
  readonly timers: Timers;
  readonly log: LogSink;
  readonly events: EventSink;
  /** Called for a log that is offline because it is corrupt or its directory has failed. */
  readonly onOffline: (partition: Partition) => void;
}

/**
 * Periodically expires the idle producers of each log, and applies retention to the logs that this
 * broker leads. A follower only adopts its leader's log start offset (I81).
 */
export class RetentionManager {
  readonly #options: RetentionManagerOptions;
  /** The partitions for which a `request` is running. */
  readonly #requested = new Set<Partition>();
  /** The leaders whose holds are being determined. */
  readonly #awaitingHold = new Set<LeaderReplica>();
  #timer: Timer | undefined;
  #stopped = false;

  constructor(options: RetentionManagerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.timers.after(this.#options.checkMs, () => {
      void this.#check().then(() => {
        if (!this.#stopped) this.start();
      });
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  /** Deletes what may be deleted from the logs on a full disk, without waiting for a check. */
  freeFullDisks(): Promise<void> {
    const followers = new FullFollowers(this.#options);
    return this.#forEachLog(async (partition, log) => {
      if (log.online || !log.acceptsDeletions) return;
      if (partition.replica.role === "leader") await this.#applyRetention(partition, log);
      else await followers.followLogStart(partition, log);
    });
  }

  /** Applies retention to a partition that this broker leads, without waiting for any `LogPin`. */
  request(partition: Partition): void {
    if (partition.log?.online !== true || this.#requested.has(partition)) return;
    this.#requested.add(partition);
    const applied = this.#forEachLog((each, log) => this.#applyRetention(each, log), [partition]);
    void applied.then(() => this.#requested.delete(partition));
  }

  #check(): Promise<void> {
    const idleMs = this.#options.view.setting("producer.id.expiration.ms");
    return this.#forEachLog(async (partition, log) => {
      if (!log.online) return this.#options.onOffline(partition);
      await this.#applyRetention(partition, log, { awaitsPins: true });
      await this.#expireProducers(partition, idleMs);
      // `scheduleRetention` ends later, and notes its own outcome.
      const isDone = partition.cold.span === null || partition.replica.role !== "leader";
      if (isDone) this.#options.pauses.note(partition, "retention", null);
    });
  }

  async #forEachLog(
    run: (partition: Partition, log: PartitionLog) => Promise<void>,
    partitions: Iterable<Partition> = this.#options.partitions,
  ): Promise<void> {
    const background = backgroundOf(this.#options);
    for (const [index, partition] of [...partitions].entries()) {
      // The first log does not wait, because the caller may just have checked its leader.
      if (index > 0 && background.shouldYield()) await background.nextSlice();
      const { log } = partition;
      if (this.#stopped || log === null || partition.isBusy) continue;
      try {
        await run(partition, log);
      } catch (error) {
        if (error instanceof LogClosedError) continue;
        // The directory reports the lack of space itself, and this pass is repeated every second.
        if (error instanceof FileError && isExhaustion(error) && !log.online) continue;
        const fields = { partition: partition.name, error: String(asStorageError(error)) };
        this.#options.log.error("Failed to apply retention to a log", fields);
        this.#options.pauses.note(partition, "retention", fields.error);
      }
    }
  }

  async #applyRetention(
    partition: Partition,
    log: PartitionLog,
    { awaitsPins = false } = {},
  ): Promise<void> {
    const leader = leaderReplicaOf(partition);
    if (leader === null) return;
    if (this.#awaitingHold.has(leader)) return;
    const pending = this.#options.waiting.holdsOf(leader, log);
    if (pending === null)
      return this.#deleteExpired(partition, log, { leader, awaitsPins, held: noHolds });
    // The holds come from other brokers, and the other logs must not wait for those.
    this.#awaitingHold.add(leader);
    void pending.then((held) => {
      this.#awaitingHold.delete(leader);
      if (leaderReplicaOf(partition) !== leader || !log.acceptsDeletions) return;
      const run = () => this.#deleteExpired(partition, log, { leader, awaitsPins, held });
      void this.#forEachLog(run, [partition]);
    });
  }

  async #deleteExpired(
    partition: Partition,
    log: PartitionLog,
    options: { leader: LeaderReplica; awaitsPins: boolean; held: RetentionHolds },
  ): Promise<void> {
    const { leader, awaitsPins, held } = options;
    const { end, isEndStalled } = prepareDeletion(leader, log);
    if (partition.cold.ownsLogStart) return partition.cold.scheduleRetention(held);
    const { clock } = this.#options;
    const { logStart: from } = log;
    const expiredEnd = (delayMs: Millis) =>
      log.sealExpired(end, { nowMs: clock.retentionTimeMs - delayMs, isEndStalled });
    const expired = expiredEnd(0);
    held.onExpired?.(expired);
    const overdue = new Map(delaysOf(held.holds).map((delayMs) => [delayMs, expiredEnd(delayMs)]));
    const start = heldLogStart(held.holds, { expired, overdue });
    const unpinned = start > from ? partition.pins.announceDeletion(start) : null;
    // The other logs must not wait for this one.
    if (unpinned !== null && awaitsPins) return void unpinned.then(() => this.request(partition));
    await partition.raiseLogStart(start);
    if (log.logStart <= from) return;
    recordRetention(this.#options.events, partition, { from, to: log.logStart });
  }

  async #expireProducers({ producers }: Partition, idleMs: Millis): Promise<void> {
    const background = backgroundOf(this.#options);
    const countMax = itemsPerTickMax;
    while (producers?.expire({ idleMs, countMax }) === countMax) {
      if (background.shouldYield()) await background.nextSlice();
    }
    await producers?.refreshSnapshot();
  }
}

/** Records the event for a log start that retention has raised. */
export function recordRetention(events: EventSink, partition: Partition, span: OffsetSpan): void {
  const { retentionMs, retentionBytes } = partition.config;
  events.record({
    type: "log.trimmed",
    topic: partition.topicName,
    partition: partition.ref.partition,
    message:
      `Retention deleted offsets ${span.from} to ${span.to - 1} of ${partition.name} ` +
      `(retention.ms=${retentionMs}, retention.bytes=${retentionBytes})`,
  });
}
