import {
  assert,
  type Budget,
  type Clock,
  type Epoch,
  type EpochEnd,
  type Failure,
  failure,
  type Millis,
  type Offset,
} from "@sordini/base";
import type { PartitionRef, TopicConfig } from "@sordini/metadata";
import { type BatchHeader, type LocatedBatch, stampBatch } from "@sordini/records";
import {
  appended,
  appendFailure,
  type BrokerTable,
  brokersChanged,
  checkIsr,
  clientHighWatermark,
  type IsrProposal,
  lastStableOffset,
  type Leader,
  leaderDurable,
  type LeaderOutput,
  logStartRaised,
  lowWatermark,
  proposalEnded,
  type ProposalOutcome,
  reconfigureLeader,
  type ReplicationConfig,
  waitTimedOut,
} from "@sordini/replication";
import {
  type PartitionLog,
  type ReadRequest,
  type ReadResult,
  storageErrorOr,
  type TimedOffset,
} from "@sordini/storage";
import type { Acks, ActiveProducer, PartitionFailure } from "../api.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { type PendingAppend, ProduceWaiters } from "./produce-waiters.ts";
import type { ProducerStateManager } from "./producer-state-manager.ts";
import { checkSequences, type SequenceCheckResult } from "./sequence-check.ts";
import { type ValidationResult, ValidationQueue } from "./validation-queue.ts";
import { Followers, type Leadership } from "./followers.ts";
import { logOfflineError, readErrorMessage } from "./log-outage.ts";
import type { Partition, Role } from "./partition.ts";
import type { ReadableReplica, ReplicaObserver } from "./readable-replica.ts";

/** What a leadership asks of the broker around it. */
export interface LeaderHost {
  readonly clock: Clock;
  readonly wheel: DeadlineWheel;
  readonly produceBudget: Budget;
  /** It leads from now on, or again in a later epoch. Whoever stands on leaderships begins here. */
  onEpochStarted(led: LeaderReplica): void;
  /** A follower may lag from now on: look at it with the next tick. */
  watchIsr(led: LeaderReplica): void;
  propose(led: LeaderReplica, proposal: IsrProposal): void;
}

/** Somebody waits until records are deleted on every replica that may lead. */
export interface PendingDeletion {
  /** A log start rose, or others may lead now. */
  onNews(): void;
  fail(why: PartitionFailure): void;
}

/**
 * A partition that this broker leads: from the election that made it the leader until another
 * replica leads, however often it is elected again meanwhile. Whatever advances log or state comes
 * through here, so that nobody who waits misses it.
 */
export class LeaderReplica implements Role, Leadership, ReadableReplica {
  readonly #partition: Partition;
  readonly #log: PartitionLog;
  readonly #producers: ProducerStateManager;
  readonly #host: LeaderHost;
  #state: Leader;
  #isOver = false;
  readonly #waiters: ProduceWaiters;
  /** Produced runs that are not appended yet. */
  readonly validationQueue = new ValidationQueue<ValidationResult>();
  readonly followers: Followers;
  readonly #observers = new Set<ReplicaObserver>();
  readonly #deletions = new Set<PendingDeletion>();
  /** The highest log start that was asked for; null unless the start is being raised. */
  #wantedStart: Offset | null = null;

  constructor(partition: Partition, state: Leader, host: LeaderHost) {
    assert(
      partition.log !== null && partition.producers !== null,
      "only a replica with a log leads",
    );
    this.#partition = partition;
    this.#log = partition.log;
    this.#producers = partition.producers;
    this.#state = state;
    this.#host = host;
    this.followers = new Followers(this, { log: this.#log, clock: host.clock });
    this.#waiters = new ProduceWaiters({
      wheel: host.wheel,
      budget: host.produceBudget,
      whyLate: (acks) => this.#whyLate(acks),
    });
  }

  get state(): Leader {
    return this.#state;
  }

  get ref(): PartitionRef {
    return this.#partition.ref;
  }

  get name(): string {
    return this.#partition.name;
  }

  get config(): TopicConfig {
    return this.#partition.config;
  }

  // Its life.

  /** Carries out what its election asked for. */
  begin(output: LeaderOutput): void {
    this.applyOutput(output);
    this.#host.onEpochStarted(this);
  }

  /** Its log was not cut, so that who waits for a commit goes on to; followers attach anew. */
  onReelected(state: Leader, why: Failure): void {
    this.#state = state;
    this.followers.drop(why);
    for (const observer of this.#observers) observer.onEpochStarted();
  }

  end(why: PartitionFailure): void {
    this.#isOver = true;
    this.stopAppends(why);
    for (const observer of this.#observers) observer.onEnded(why);
  }

  /** The log takes no more appends: whoever waits for one is told. What is committed is served. */
  stopAppends(why: PartitionFailure): void {
    this.#waiters.failAll(why);
    for (const each of [...this.#deletions]) each.fail(why);
    this.followers.drop(why);
    for (const observer of this.#observers) observer.onAppendsStopped?.();
  }

  observe(observer: ReplicaObserver): void {
    this.#observers.add(observer);
  }

  unobserve(observer: ReplicaObserver): void {
    this.#observers.delete(observer);
  }

  onProgress(): void {
    const log = this.#log;
    this.#waiters.onWritten(log.writtenEnd, log.logStart);
    if (logStartRaised(this.#state, log.logStart)) {
      this.followers.onLeaderChanged();
      for (const observer of this.#observers) observer.onLogStartRaised?.();
    }
    this.applyOutput(leaderDurable(this.#state, log.durableEnd));
  }

  /** Carries out what a transition of the leader's state asked for. */
  applyOutput(output: LeaderOutput): void {
    if (output.highWatermarkMoved) {
      this.#waiters.onCommitted(this.highWatermark, this.logStart);
      for (const observer of this.#observers) observer.onCommitted();
      this.followers.onLeaderChanged();
    }
    // A leader whose disk failed must not vote its healthy followers out: one of them leads next.
    if (output.propose !== null && this.#log.online) this.#host.propose(this, output.propose);
    if (this.#deletions.size > 0) for (const each of [...this.#deletions]) each.onNews();
  }

  /** Null: clients may change it. */
  checkClientWritable(): Failure | null {
    if (!this.#partition.isInternal) return null;
    const message = `${this.name} is written by the brokers themselves: clients may only read it`;
    return failure("INVALID_TOPIC_EXCEPTION", message);
  }

  /** As in Kafka: a topic that is only compacted promises the last value of every key. */
  checkDeletable(): Failure | null {
    if (this.#partition.config.cleanupPolicy !== "compact") return null;
    const what = `${this.name} has cleanup.policy=compact: records may go with compact,delete`;
    return failure("POLICY_VIOLATION", what);
  }

  // What producers ask.

  /** Why nothing can be appended now with these `acks`; a definite error (I23). */
  checkAppendable(acks: Acks): Failure | null {
    return this.isWritable ? appendFailure(this.#state, acks) : this.logOfflineError();
  }

  /** False: the log is out of service, though what is committed may be read. */
  get isWritable(): boolean {
    return this.#log.online;
  }

  /** What to answer who wants to change a log that is out of service. */
  logOfflineError(): Failure {
    return logOfflineError(this.#partition);
  }

  /** Checks the batches of one idempotent producer against the log. The log must be writable. */
  checkSequences(batches: readonly BatchHeader[]): SequenceCheckResult | Failure {
    const { table } = this.#producers;
    assert(table !== null, "I28: a leader accepts records only with its producer state loaded");
    return checkSequences(table, batches);
  }

  /** The idempotent producers that have not expired, the longest idle first. */
  activeProducers(): readonly ActiveProducer[] | Failure {
    const { table } = this.#producers;
    if (table === null) return this.logOfflineError();
    return Array.from(table.snapshot().entries(), (entry) => ({
      producerId: entry.producerId,
      producerEpoch: entry.epoch,
      lastSequence: entry.batches.at(-1)?.lastSequence ?? -1,
      lastTimestamp: entry.lastTimestamp,
    }));
  }

  /** Stamps their place in the log into the batches and appends them. Returns where they end. */
  append(bytes: Uint8Array, batches: readonly LocatedBatch[]): Offset {
    const { leaderEpoch, followers } = this.#state;
    const baseOffset = this.#log.logEnd;
    let end = baseOffset;
    for (const { position, header } of batches) {
      stampBatch(bytes, position, { baseOffset: end, leaderEpoch });
      this.#producers.appended(header, end);
      end += header.lastOffsetDelta + 1;
    }
    this.#log.append({ bytes, baseOffset, nextOffset: end });
    appended(this.#state, { logEnd: end, now: this.#host.clock.monotonicMs() });
    if (followers.length > 0) this.#host.watchIsr(this);
    this.followers.onLeaderChanged();
    return end;
  }

  /** Tells the run's producer once it is as safe as its `acks` ask; a duplicate may be already. */
  waitFor(run: PendingAppend, timeoutMs: Millis): void {
    // With one replica Kafka's acks=1 record is readable when it is acknowledged, and clients rely
    // on that. Here it becomes readable when it is durable, so the response waits until then.
    const waitsForCommit = run.acks === 1 && this.#state.replicas.length === 1;
    this.#waiters.add(waitsForCommit ? { ...run, acks: -1 } : run, timeoutMs);
    this.#waiters.onWritten(this.#log.writtenEnd, this.logStart);
    this.#waiters.onCommitted(this.highWatermark, this.logStart);
  }

  #whyLate(acks: Acks): Failure {
    if (acks === -1 && !this.#isOver) return waitTimedOut(this.#state);
    return failure("REQUEST_TIMED_OUT", "appended, but not written in time; it may still be");
  }

  // What readers ask.

  get logStart(): Offset {
    return this.#log.logStart;
  }

  get logEnd(): Offset {
    return this.#log.logEnd;
  }

  /** What lies below is committed, and may be read. */
  get highWatermark(): Offset {
    return this.#state.highWatermark;
  }

  /** The high watermark, where it may be told: a new leader's may be older than the last one's. */
  get visibleHighWatermark(): Offset | undefined {
    return clientHighWatermark(this.#state);
  }

  get lastStable(): Offset {
    return lastStableOffset(this.#state);
  }

  /**
   * I15, KIP-207: the high watermark of a new leader may be older than what clients have seen, and
   * an exit at what seems to be the end of the log would lose records.
   */
  knowsOffset(offset: Offset): boolean {
    return offset < this.highWatermark || this.visibleHighWatermark !== undefined;
  }

  /** As a log's `read`. */
  read(request: ReadRequest): ReadResult | Promise<ReadResult> {
    return this.#log.read(request);
  }

  /** The largest epoch here that is not above `epoch`, and where it ends. */
  endOf(epoch: Epoch): EpochEnd {
    return this.#log.epochs.endOf({ epoch, logEnd: this.#log.logEnd });
  }

  epochOf(offset: Offset): Epoch {
    return this.#log.epochs.epochOf(offset);
  }

  /** The first committed record at or after a time, or that of the largest timestamp. */
  offsetByTime(timestampMs: Millis | "largest"): Promise<TimedOffset | null | Failure> {
    const below = { end: this.highWatermark };
    return timestampMs === "largest"
      ? this.#log.offsetOfLargestTimestamp(below)
      : this.#log.offsetForTimestamp(timestampMs, below);
  }

  /** What to answer whose read was rejected. Throws what is no error of a disk. */
  toReadError(error: unknown): Failure {
    const message = readErrorMessage(this.#partition, storageErrorOr(error));
    return failure("KAFKA_STORAGE_ERROR", message);
  }

  // What deletions ask.

  /** No replica that may lead next has anything below it. */
  get lowWatermark(): Offset {
    return lowWatermark(this.#state);
  }

  /** Deletes what lies below `start`, which is committed; `deletion` hears how that goes on. */
  deleteBelow(start: Offset, deletion: PendingDeletion): void {
    this.#deletions.add(deletion);
    deletion.onNews();
    const isRaising = this.#wantedStart !== null;
    this.#wantedStart = Math.max(start, this.#wantedStart ?? 0);
    if (!isRaising) void this.#raiseStart();
  }

  /**
   * One rise at a time, for all who have asked by then. Each costs a scan and syncs, and goes on
   * after its request has timed out: nothing would bound a queue of them (I47).
   */
  async #raiseStart(): Promise<void> {
    try {
      while (this.#wantedStart !== null && !this.#isOver && this.isWritable) {
        const start = this.#wantedStart;
        await this.#partition.raiseLogStart(start);
        if (this.#wantedStart === start) break;
      }
    } catch (error) {
      const why = this.toReadError(error);
      for (const each of [...this.#deletions]) each.fail(why);
    }
    this.#wantedStart = null;
  }

  /** False: the deletion was over. */
  endDeletion(deletion: PendingDeletion): boolean {
    return this.#deletions.delete(deletion);
  }

  // What the metadata says, and what becomes of the in-sync set.

  onBrokers(brokers: BrokerTable): void {
    const now = this.#host.clock.monotonicMs();
    this.applyOutput(brokersChanged(this.#state, { brokers, now }));
  }

  reconfigure(config: ReplicationConfig): void {
    this.applyOutput(reconfigureLeader(this.#state, config));
  }

  onProposalEnded(outcome: ProposalOutcome): void {
    if (this.#isOver) return;
    this.applyOutput(proposalEnded(this.#state, { outcome, now: this.#host.clock.monotonicMs() }));
    this.#host.watchIsr(this);
  }

  /** Looks for lagging followers. False: all are in sync and hold everything, stop looking. */
  checkIsr(): boolean {
    if (this.#isOver || !this.#log.online) return false;
    const leader = this.#state;
    this.applyOutput(checkIsr(leader, this.#host.clock.monotonicMs()));
    return (
      leader.uncertainMembers.length > 0 ||
      leader.followers.some(({ inIsr, durableEnd }) => !inIsr || durableEnd < leader.logEnd)
    );
  }
}

/** Null: the replica does something else. */
export function leaderReplicaOf(partition: Partition | undefined): LeaderReplica | null {
  return partition?.role instanceof LeaderReplica ? partition.role : null;
}
