import type { LogSink, Millis, Timer, Timers } from "@sordini/base";
import type { EventSink } from "@sordini/model";
import {
  asStorageError,
  LogClosedError,
  type PartitionLog,
  yieldToEventLoop,
} from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { entriesPerStepMax, producersExpiredPerTickMax } from "../limits.ts";
import { recordRetention } from "../remote/expired-records.ts";
import type { Tiering } from "../remote/tiering.ts";
import type { Partition } from "../replicas/partition.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";

export interface RetentionManagerOptions {
  readonly partitions: PartitionTable;
  readonly view: ClusterView;
  readonly clock: ClusterClock;
  readonly tiering: Tiering | undefined;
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

  async #check(): Promise<void> {
    const { partitions, view, timers } = this.#options;
    const idleMs = view.setting("producer.id.expiration.ms");
    for (const [index, partition] of [...partitions].entries()) {
      // Most logs have nothing to delete and need no I/O, so the loop has to yield explicitly.
      const shouldYield = index % entriesPerStepMax === entriesPerStepMax - 1;
      if (shouldYield) await yieldToEventLoop(timers);
      const { log } = partition;
      if (this.#stopped || log === null || partition.isBusy) continue;
      if (!log.online) this.#options.onOffline(partition);
      if (!log.online) continue;
      try {
        await this.#applyRetention(partition, log);
        await this.#expireProducers(partition, idleMs);
      } catch (error) {
        if (error instanceof LogClosedError) continue;
        const fields = { partition: partition.name, error: String(asStorageError(error)) };
        this.#options.log.error("Failed to apply retention to a log", fields);
      }
    }
  }

  async #applyRetention(partition: Partition, log: PartitionLog): Promise<void> {
    if (partition.replica.role !== "leader") return;
    const { tiering } = this.#options;
    if (tiering?.controls(partition) === true) return tiering.scheduleRetention(partition);
    // A broker without the store cannot raise the log start of a tiered partition.
    if (partition.tieredPointer !== null) return;
    const { logStart: from } = log;
    await partition.applyRetention({ ignoresAge: this.#options.clock.isSuspect });
    if (log.logStart <= from) return;
    recordRetention(this.#options.events, partition, { from, to: log.logStart });
  }

  async #expireProducers({ producers }: Partition, idleMs: Millis): Promise<void> {
    const { timers } = this.#options;
    const countMax = producersExpiredPerTickMax;
    while (producers?.expire({ idleMs, countMax }) === countMax) {
      await yieldToEventLoop(timers);
    }
    await producers?.refreshSnapshot();
  }
}
