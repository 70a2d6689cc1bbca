import { assert, type Failure, type Offset } from "@sordini/base";
import { isInternalTopic, type PartitionRef, type TopicConfig } from "@sordini/metadata";
import {
  type CleaningProgress,
  newReplica,
  noCleaningProgress,
  type Replica,
  takeOffline,
} from "@sordini/replication";
import { LogClosedError, type PartitionLog, storageErrorOr } from "@sordini/storage";
import type { PartitionFailure } from "../api.ts";
import { logRetryMsMax } from "../limits.ts";
import { type ProducerStateContext, ProducerStateManager } from "./producer-state-manager.ts";

/** What a partition asks of the broker around it. */
export interface PartitionHost {
  readonly producerState: ProducerStateContext;
  /** No work changes the log any more: look at the metadata again. */
  onIdle(partition: Partition): void;
  /** The partition's log was found damaged and is out of service. */
  onCorrupt(partition: Partition): void;
  failed(partition: Partition, reason: unknown): void;
}

/**
 * What a replica does at present: it leads (led.ts), follows (followed.ts), or is idle. A role owns
 * all that belongs to it, and ends with it.
 */
export interface Role {
  /** What the rules of packages/replication know of it. */
  readonly state: Replica;
  /** The log's written or durable end moved, or its start rose. */
  onProgress(): void;
  /** Another role follows. Whoever waits for something of this one is told why. */
  end(why: PartitionFailure): void;
}

/** A replica as it is at this moment: to look at from outside, for descriptions and checkers. */
export interface ReplicaView {
  readonly ref: PartitionRef;
  readonly name: string;
  /** Null until it is opened or created. */
  readonly log: PartitionLog | null;
  readonly replica: Replica;
  readonly isBusy: boolean;
  readonly producers: Pick<ProducerStateManager, "table"> | null;
}

/**
 * One replica of this broker, through all its roles: its settings, its log, and the work that
 * changes the log as a whole. Who gives it a role is partition-manager.ts.
 */
export class Partition implements ReplicaView {
  readonly ref: PartitionRef;
  readonly topicName: string;
  /** Brokers write it, and clients may only read. */
  readonly isInternal: boolean;
  readonly #host: PartitionHost;
  log: PartitionLog | null = null;
  /** The producer state of `log`. It is null exactly when `log` is. */
  producers: ProducerStateManager | null = null;
  role: Role = new IdleRole(newReplica(0));
  /** Why the log is out of service, or could not be opened: what clients are told. */
  logError: Failure | null = null;
  config: TopicConfig;
  /** The last leader epoch in which a leader was told what this replica's log holds; -1: none. */
  attachedEpoch = -1;
  /** The partition epoch in which the replica asked to leave the in-sync set. */
  resignedEpoch = -1;
  /** After a failed load of the producer state, a follower waits until then (monotonic clock). */
  #nextLoadMs = 0;
  #workCount = 0;
  #work: Promise<void> = Promise.resolve();

  constructor(
    { ref, topicName }: { readonly ref: PartitionRef; readonly topicName: string },
    config: TopicConfig,
    host: PartitionHost,
  ) {
    this.ref = ref;
    this.topicName = topicName;
    this.isInternal = isInternalTopic(topicName);
    this.config = config;
    this.#host = host;
  }

  get name(): string {
    return `${this.topicName}-${this.ref.partition}`;
  }

  get replica(): Replica {
    return this.role.state;
  }

  /** How far the log is compacted. Records below the log start are gone too, so they count. */
  get cleaningProgress(): CleaningProgress {
    const { log } = this;
    if (log === null || log.config.compaction === null) return noCleaningProgress;
    const cleanedEnd = Math.max(log.cleanedEnd, log.logStart);
    const heldTombstoneEnd = Math.min(log.tombstones?.held?.lastEnd ?? 0, cleanedEnd);
    return { cleanedEnd, heldTombstoneEnd };
  }

  /** The replica's log was opened or created. */
  open(log: PartitionLog): void {
    assert(this.log === null, "a replica has one log");
    this.log = log;
    this.logError = null;
    this.role = new IdleRole(newReplica(log.logStart));
    this.producers = new ProducerStateManager(log, this, this.#host.producerState);
  }

  /** The log is given up; the replica begins again with another one. */
  close(): void {
    this.log = null;
    this.producers?.unload();
    this.producers = null;
  }

  /** Another role from now on; who waits in the one before is told `why` it is over. */
  setRole(role: Role, why: PartitionFailure): void {
    const before = this.role;
    this.role = role;
    before.end(why);
  }

  /** Does nothing any more until the metadata names a later epoch. */
  goOffline(why: PartitionFailure): void {
    this.setRole(new IdleRole(takeOffline(this.replica).replica), why);
    this.producers?.unload();
  }

  /** True while work changes the log itself: no role may change then. */
  get isBusy(): boolean {
    return this.#workCount > 0;
  }

  /** Runs work on the log alone, after what was queued before. */
  exclusively(work: () => Promise<void>): void {
    this.#workCount += 1;
    this.#work = this.#work
      .then(work)
      .catch((error: unknown) => this.failed(error))
      .then(() => {
        this.#workCount -= 1;
        if (this.#workCount === 0) this.#host.onIdle(this);
      });
  }

  /** Work on the log was rejected. Throws what is no error of a disk: a broken invariant. */
  failed(error: unknown): void {
    if (error instanceof LogClosedError) return; // The log is being removed, or the broker stops.
    this.#host.failed(this, storageErrorOr(error));
  }

  /** Drops the records that retention no longer keeps. Rejects as the log does. */
  async applyRetention(): Promise<void> {
    if (this.log === null) return;
    await this.raiseLogStart(this.log.sealExpired(this.replica.highWatermark));
  }

  /** Deletes what is below `start`, which is committed. Who wrote it stays known. */
  async raiseLogStart(start: Offset): Promise<void> {
    const { log, producers } = this;
    if (log === null || producers === null || start <= log.logStart) return;
    const snapshot = await producers.snapshotCovering(start);
    if (snapshot !== null) await log.raiseLogStart(start);
  }

  /** Something is so with the log from now on: its ends, its start, or that it is damaged. */
  onProgress(): void {
    const { log } = this;
    if (log === null) return;
    if (!log.online && this.logError === null) this.#host.onCorrupt(this);
    this.role.onProgress();
    this.loadProducersAsFollower();
    this.producers?.onProgress()?.catch((error: unknown) => this.failed(error));
  }

  /** Stores the producer state if that shortens the next start. Errors are logged. */
  async beforeShutdown(): Promise<void> {
    await this.producers?.snapshotBeforeShutdown()?.catch((error: unknown) => this.failed(error));
  }

  /** Loads the producer state before the replica leads. The partition is busy until then. */
  loadProducersAsLeader(): void {
    this.exclusively(async () => {
      try {
        await this.producers?.load({ asLeader: true });
      } catch (error) {
        this.failed(error);
        if (this.log?.online !== true) return;
        const { timers } = this.#host.producerState;
        await new Promise<void>((resolve) => timers.after(logRetryMsMax, resolve));
      }
    });
  }

  /** A follower loads its producer state while it replicates, so that commits do not wait. */
  loadProducersAsFollower(): void {
    const { producers, log } = this;
    if (producers?.needsLoad !== true || log?.online !== true) return;
    const { clock } = this.#host.producerState;
    if (this.replica.role !== "follower" || clock.monotonicMs() < this.#nextLoadMs) return;
    producers.load({ asLeader: false }).catch((error: unknown) => {
      this.#nextLoadMs = clock.monotonicMs() + logRetryMsMax;
      this.failed(error);
    });
  }
}

/** Knows no leader yet, or has to wait for a later epoch. */
export class IdleRole implements Role {
  readonly state: Replica;

  constructor(state: Replica) {
    this.state = state;
  }

  onProgress(): void {}

  end(): void {}
}
