import {
  backgroundOf,
  type Failure,
  failure,
  type Millis,
  type Rng,
  shuffled,
  type Timer,
} from "@sordini/base";
import { completeReplicas, partitionOf } from "@sordini/metadata";
import { asStorageError, type PartitionLog, type RangeCopy } from "@sordini/storage";
import { serving } from "../ports/peer-calls.ts";
import {
  readRange,
  type ReadRangeRequest,
  verifyReplica,
  type VerifyReplicaRequest,
} from "./repair-calls.ts";
import type { Partition } from "../replicas/partition.ts";
import type { LogCleaner } from "./log-cleaner.ts";
import { needsRepair, RangeRepairer, type RangeRepairerOptions } from "./range-repairer.ts";
import type { ReplicaLogs } from "./replica-logs.ts";
import type { RetentionManager } from "./retention-manager.ts";
import { Throttler } from "./throttler.ts";

/** A smaller read counts as this many bytes, so that the rate also limits the number of reads. */
const readBytesMin = 16 * 1024;
/** A verification that another broker waits for may read this many times as fast. */
const requestedRateFactor = 16;

export interface LogScrubberOptions extends RangeRepairerOptions {
  readonly logs: () => ReplicaLogs | undefined;
  readonly cleaner: Pick<LogCleaner, "request">;
  readonly retention: Pick<RetentionManager, "request">;
  readonly rng: Rng;
}

/**
 * Verifies the logs of this broker in throttled rounds, so that corruption is repaired while the
 * other replicas still have intact copies. It also serves their repairs
 * (docs/design/storage.md#repair).
 */
export class LogScrubber {
  readonly peerCalls = [
    serving(readRange, (request) => this.readRange(request)),
    serving(verifyReplica, (request) => this.verifyReplica(request)),
  ];
  readonly #options: LogScrubberOptions;
  readonly #repairer: RangeRepairer;
  readonly #roundThrottler: Throttler;
  readonly #requestThrottler: Throttler;
  /** When the latest complete verification of each log began. */
  readonly #verifiedAtMs = new WeakMap<PartitionLog, Millis>();
  /** The replicas that other brokers wait for. The first one is being verified. */
  readonly #requested = new Set<Partition>();
  /** The backoff between two rounds, or null during a round. */
  #backoff: { readonly ms: Millis; readonly timer: Timer } | null = null;
  #isStopped = false;

  constructor(options: LogScrubberOptions) {
    this.#options = options;
    this.#repairer = new RangeRepairer(options);
    const bytesPerSecond = () => options.view.setting("sordini.log.scrubber.bytes.per.second");
    this.#roundThrottler = new Throttler({ ...options, bytesPerSecond });
    this.#requestThrottler = new Throttler({
      ...options,
      bytesPerSecond: () => requestedRateFactor * bytesPerSecond(),
    });
  }

  start(): void {
    if (this.#isStopped) return;
    const ms = this.#backoffMs;
    this.#backoff = { ms, timer: this.#options.timers.after(ms, () => void this.#round()) };
  }

  /** Restarts the current backoff if `sordini.log.scrubber.backoff.ms` has been lowered. */
  onSettings(): void {
    if (this.#backoff === null || this.#backoff.ms <= this.#backoffMs) return;
    this.#backoff.timer.cancel();
    this.start();
  }

  stop(): void {
    this.#isStopped = true;
    this.#backoff?.timer.cancel();
    this.#roundThrottler.stop();
    this.#requestThrottler.stop();
    this.#repairer.stop();
  }

  /** Starts a repair without waiting for the next round. */
  onCorruptRead(log: PartitionLog): void {
    this.#repairer.repair(log);
  }

  async readRange(request: ReadRangeRequest): Promise<RangeCopy | Failure> {
    const { partitions, cleaner, retention } = this.#options;
    const logs = this.#options.logs();
    if (logs === undefined) return failure("BROKER_NOT_AVAILABLE", "The broker is starting");
    const partition = partitions.get(request);
    if (partition !== undefined) cleaner.request(partition, request.cleanedEndMin);
    if (partition !== undefined && request.wantsRetention === true) retention.request(partition);
    const log = partition?.log ?? logs.find(request);
    if (log === undefined) return { batches: new Uint8Array(0), cleanedEnd: 0, logStart: 0 };
    try {
      return await log.integrity.readRange(request);
    } catch (error) {
      return failure("KAFKA_STORAGE_ERROR", asStorageError(error).message);
    }
  }

  async verifyReplica(request: VerifyReplicaRequest): Promise<{ readonly isIntact: boolean }> {
    const { partitions, view, nodeId, clock } = this.#options;
    const partition = partitions.get(request);
    const state = partitionOf(view.image, request);
    if (partition?.log?.online !== true || state === undefined) return { isIntact: false };
    if (state.leaderEpoch < request.leaderEpoch || !completeReplicas(state).includes(nodeId)) {
      return { isIntact: false };
    }
    // The caller is about to discard its copy, so it must first learn of a salvage (I80).
    if (partition.log.integrity.isSalvaged || request.leaderEpoch < (state.salvageEpoch ?? 0)) {
      return { isIntact: false };
    }
    const ageMs = clock.monotonicMs() - (this.#verifiedAtMs.get(partition.log) ?? -Infinity);
    if (ageMs <= request.ageMsMax) return { isIntact: !needsRepair(partition.log) };
    const isIdle = this.#requested.size === 0;
    this.#requested.add(partition);
    if (isIdle) void this.#verifyRequested();
    return { isIntact: false };
  }

  get #backoffMs(): Millis {
    return this.#options.view.setting("sordini.log.scrubber.backoff.ms");
  }

  /** The order is random, so that frequent restarts do not always skip the same logs. */
  async #round(): Promise<void> {
    const { partitions, rng } = this.#options;
    this.#backoff = null;
    for (const partition of shuffled(rng, [...partitions])) {
      await this.#verify(partition, this.#roundThrottler);
    }
    this.start();
  }

  async #verifyRequested(): Promise<void> {
    for (const partition of this.#requested) {
      await this.#verify(partition, this.#requestThrottler);
      this.#requested.delete(partition);
    }
  }

  async #verify(partition: Partition, throttler: Throttler): Promise<void> {
    const { clock, scrubCounts } = this.#options;
    // A returning replica does not open the log that it has kept, but may yet have to lead with it.
    const log = partition.log ?? this.#options.logs()?.find(partition.ref);
    if (this.#isStopped || log?.online !== true) return;
    const startedMs = clock.monotonicMs();
    const pace = async (bytes: number) => {
      if (!(await throttler.take(bytes === 0 ? 0 : Math.max(bytes, readBytesMin)))) return false;
      scrubCounts.verifiedBytes += bytes;
      return true;
    };
    const onCorrupt = () => this.#repairer.repair(log);
    try {
      if (await log.integrity.verify({ segments: "all", pace, onCorrupt })) {
        this.#verifiedAtMs.set(log, Math.max(startedMs, this.#verifiedAtMs.get(log) ?? startedMs));
      }
    } catch (error) {
      partition.failed(error);
    }
    await backgroundOf(this.#options).nextSlice();
  }
}
