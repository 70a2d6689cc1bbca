import {
  assert,
  type Budget,
  type Epoch,
  type EpochEnd,
  type Failure,
  failure,
  type Millis,
  type Offset,
} from "@sordini/base";
import type { PartitionRef, TopicConfig } from "@sordini/metadata";
import { type LocatedBatch, stampBatch } from "@sordini/records";
import {
  acknowledgedEnd,
  appended,
  appendFailure,
  type BrokerTable,
  brokersChanged,
  checkIsr,
  clientHighWatermark,
  epochEndForConsumer,
  type IsrProposal,
  isUnderMinIsr,
  type Leader,
  leaderDurable,
  type LeaderOutput,
  logStartRaised,
  lowWatermark,
  proposalEnded,
  type ProducerTransactionState,
  type ProposalOutcome,
  reconfigureLeader,
  type ReplicationConfig,
  waitTimedOut,
} from "@sordini/replication";
import {
  type PartitionLog,
  type ReadRequest,
  type ReadResult,
  asStorageError,
  type TimedOffset,
} from "@sordini/storage";
import type { Acks, PartitionFailure } from "../api.ts";
import type { AbortedBatches } from "./aborted-batches.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import type { ColdLog } from "./cold-log.ts";
import { checkCutOff, endedMembers, type FollowerContacts, outlivesIsr } from "./cut-off.ts";
import { type Completion, type PendingAppend, ProduceWaiters } from "./produce-waiters.ts";
import type { ProducerStateManager, ProducerView } from "./producer-state-manager.ts";
import { type ValidationResult, ValidationQueue } from "./validation-queue.ts";
import { Verifications } from "./verifications.ts";
import { Followers, type Leadership } from "./followers.ts";
import { awaitsPromotion, checkImported } from "./importing.ts";
import { LeaderDeletions } from "./leader-deletions.ts";
import { logOfflineError, readErrorMessage } from "./log-outage.ts";
import type { Partition, Role } from "./partition.ts";
import type { ReadableReplica, ReplicaObserver } from "./readable-replica.ts";

/** The services that a leader replica needs from the broker. */
export interface LeaderHost extends FollowerContacts {
  readonly wheel: DeadlineWheel;
  readonly produceBudget: Budget;
  /** Called when the replica becomes the leader, and each time it is re-elected. */
  onEpochStarted(leader: LeaderReplica): void;
  /** Schedules periodic ISR checks, because a follower may now fall behind. */
  watchIsr(leader: LeaderReplica): void;
  propose(leader: LeaderReplica, proposal: IsrProposal): void;
}

/**
 * The leader role of a partition. It lasts across re-elections, until another replica leads or the
 * partition goes offline. Every change to the log or the leader state goes through this class, so
 * that waiting requests and observers never miss one.
 */
export class LeaderReplica implements Role, Leadership, ReadableReplica {
  readonly #partition: Partition;
  readonly #log: PartitionLog;
  readonly #producers: ProducerStateManager;
  readonly #host: LeaderHost;
  #state: Leader;
  #hasEnded = false;
  /** Set while this leader cannot commit, and would not hear that it has been replaced. */
  #cutOffError: Failure | null = null;
  readonly #waiters: ProduceWaiters;
  /** Produced batches that wait for validation before they are appended. */
  readonly validationQueue = new ValidationQueue<ValidationResult>();
  readonly verifications = new Verifications();
  readonly followers: Followers;
  readonly deletions: LeaderDeletions;
  readonly #observers = new Set<ReplicaObserver>();

  constructor(partition: Partition, state: Leader, host: LeaderHost) {
    assert(partition.log !== null && partition.producers !== null, "a leader must have a log");
    this.#partition = partition;
    this.#log = partition.log;
    this.#producers = partition.producers;
    this.#state = state;
    this.#host = host;
    this.followers = new Followers(this, { log: this.#log, clock: host.clock });
    this.deletions = new LeaderDeletions({
      partition,
      log: this.#log,
      hasEnded: () => this.#hasEnded,
      toReadError: (error) => this.toReadError(error),
    });
    this.#waiters = new ProduceWaiters({
      wheel: host.wheel,
      budget: host.produceBudget,
      timeoutError: (acks) => this.#timeoutError(acks),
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

  // Lifecycle.

  /** Starts a leader epoch, after the first election or a re-election. */
  begin(output: LeaderOutput): void {
    this.applyOutput(output);
    this.#host.onEpochStarted(this);
  }

  /**
   * Continues in a new leader epoch. Followers must attach again, but produce requests keep
   * waiting, since nothing was truncated.
   */
  onReelected(state: Leader, error: Failure): void {
    this.#recordOutcome();
    this.#state = state;
    this.followers.drop(error);
    for (const observer of this.#observers) observer.onEpochStarted();
  }

  end(error: PartitionFailure): void {
    this.#log.endEpoch({ epoch: this.#state.leaderEpoch, highWatermark: this.highWatermark });
    this.#recordOutcome();
    this.#hasEnded = true;
    this.stopAppends(error);
    for (const observer of this.#observers) observer.onEnded(error);
  }

  /** Keeps the last high watermark of the epoch, for a successor that cannot commit. */
  #recordOutcome(): void {
    const { leaderEpoch, highWatermark } = this.#state;
    const isComplete = this.visibleHighWatermark !== undefined;
    this.#partition.joinedEpochs.onLeadershipEnded(leaderEpoch, { highWatermark, isComplete });
  }

  /** Fails pending writes and detaches the followers. Committed records can still be read. */
  stopAppends(error: PartitionFailure): void {
    this.#waiters.failAll(error);
    this.deletions.failAll(error);
    this.followers.drop(error);
    for (const observer of this.#observers) observer.onAppendsStopped?.();
  }

  onCleaned(): void {
    this.wakeReaders();
  }

  wakeReaders(): void {
    for (const observer of this.#observers) observer.onCommitted();
  }

  onLogStartRaised(): void {
    for (const observer of this.#observers) observer.onLogStartRaised?.();
    this.deletions.onProgress();
  }

  observe(observer: ReplicaObserver): void {
    this.#observers.add(observer);
  }

  unobserve(observer: ReplicaObserver): void {
    this.#observers.delete(observer);
  }

  /** Whether a coordinator is still loading its state from this log. */
  get isBeingLoaded(): boolean {
    return [...this.#observers].some(({ isLoading }) => isLoading === true);
  }

  onProgress(): void {
    const log = this.#log;
    this.#waiters.onWritten(log.writtenEnd, this.logStart);
    if (logStartRaised(this.#state, log.logStart)) {
      this.followers.onLeaderChanged();
      this.onLogStartRaised();
    }
    this.applyOutput(leaderDurable(this.#state, log.durableEnd));
  }

  /** Carries out the result of a state transition. */
  applyOutput(output: LeaderOutput): void {
    if (output.highWatermarkMoved) {
      this.#log.noteCommitted(this.highWatermark);
      this.#waiters.onCommitted(this.highWatermark, this.logStart);
      for (const observer of this.#observers) observer.onCommitted();
      this.followers.onLeaderChanged();
    }
    this.#acknowledgeSynced();
    if (output.propose !== null && this.#mayPropose) this.#host.propose(this, output.propose);
    this.deletions.onProgress();
  }

  /**
   * A leader whose log is offline must not shrink the ISR, because a follower has to take over. A
   * full one that is alone in the ISR cannot shrink it. It needs a proposal once the minimum has
   * been lowered, because nothing commits until the controller has cleared the eligible replicas.
   */
  get #mayPropose(): boolean {
    if (this.#log.online) return true;
    const { isr, elr } = this.#state;
    return this.#isFull && isr.length === 1 && elr.length > 0 && !isUnderMinIsr(this.#state);
  }

  get #isFull(): boolean {
    return !this.#log.online && this.#log.acceptsDeletions;
  }

  /** Returns an error if clients may not write to this partition, otherwise null. */
  checkClientWritable(): Failure | null {
    if (!this.#partition.isInternal) return checkImported(this);
    const message = `Cannot write to ${this.name}: clients may only read internal topics`;
    return failure("INVALID_TOPIC_EXCEPTION", message);
  }

  /**
   * Returns an error for `cleanup.policy=compact`, as Kafka does, because such a topic promises to
   * keep the last value of every key.
   */
  checkDeletable(): Failure | null {
    if (this.#partition.config.cleanupPolicy !== "compact") return this.cold.checkDeletable();
    return failure(
      "POLICY_VIOLATION",
      `Cannot delete records of ${this.name}, which has cleanup.policy=compact. ` +
        "Set it to compact,delete first.",
    );
  }

  // Produce.

  /**
   * Returns a definite error (I23) if the log is offline or the ISR is too small for `acks`. Every
   * caller of `append` checks this first. A mirror takes only copies: any other batch would use up
   * an offset, and the source's record at that offset would be skipped.
   */
  checkAppendable(acks: Acks, origin: "new" | "copied" = "new"): Failure | null {
    if (this.config.isMirrored && origin === "new") return awaitsPromotion(this.name);
    if (!this.isWritable) return this.logOfflineError();
    const completion = this.#completionOf(acks);
    if (
      completion === "written" ||
      (completion === "synced" && outlivesIsr(this.#state, this.#host))
    )
      return null;
    return this.#cutOffError ?? appendFailure(this.#state, acks);
  }

  /** False if the log is offline. Committed records may still be readable. */
  get isWritable(): boolean {
    return this.#log.online;
  }

  /** Returns the error for a write to a log that is offline. */
  logOfflineError(): Failure {
    return logOfflineError(this.#partition);
  }

  /** The producer state at the end of the log, which must be writable. */
  get producers(): ProducerView {
    const { table } = this.#producers;
    assert(table !== null, "I28: a leader accepts records only with its producer state loaded");
    return table;
  }

  /** Returns undefined if the producer is unknown, or if the log is offline. */
  transactionStateOf(producerId: number): ProducerTransactionState | undefined {
    return this.#producers.table?.transactionStateOf(producerId);
  }

  /**
   * Stamps the batches with their offsets and the leader epoch, in place, and appends them. Returns
   * the new log end offset.
   */
  append(bytes: Uint8Array, batches: readonly LocatedBatch[]): Offset {
    const { leaderEpoch, followers } = this.#state;
    const baseOffset = this.#log.logEnd;
    let end = baseOffset;
    for (const batch of batches) {
      const { position, header } = batch;
      stampBatch(bytes, position, { baseOffset: end, leaderEpoch });
      this.#producers.appended(bytes, batch, end);
      end += header.lastOffsetDelta + 1;
    }
    this.#log.append({ bytes, baseOffset, nextOffset: end });
    appended(this.#state, { logEnd: end, now: this.#host.clock.monotonicMs() });
    if (followers.length > 0) this.#host.watchIsr(this);
    if (this.#state.adding.length > 0) this.followers.moveRates.onAppended(bytes.length);
    this.followers.onLeaderChanged();
    return end;
  }

  /**
   * Responds to the producer once the batches satisfy its `acks`. For a duplicate, that may already
   * be the case.
   */
  waitFor(pending: PendingAppend, timeoutMs: Millis): void {
    this.#waiters.add(pending, this.#completionOf(pending.acks), timeoutMs);
    this.#waiters.onWritten(this.#log.writtenEnd, this.logStart);
    this.#waiters.onCommitted(this.highWatermark, this.logStart);
    this.#acknowledgeSynced();
  }

  /**
   * Unlike in Kafka, `acks=1` waits for the in-sync replicas, because many clients default to it,
   * and any change of leader would lose their records (I152). On a partition with one replica,
   * Kafka's clients rely on reading a record right after they have written it (I50).
   */
  #completionOf(acks: Acks): Completion {
    if (acks === -1 || this.#state.replicationFactor === 1) return "committed";
    return acks === 1 && this.config.durability === "fsync" ? "synced" : "written";
  }

  #timeoutError(acks: Acks): Failure {
    if (acks === -1 && !this.#hasEnded) return waitTimedOut(this.#state);
    return failure(
      "REQUEST_TIMED_OUT",
      "The records were appended, but not replicated in time. They may still be stored.",
    );
  }

  // Fetch and ListOffsets.

  get logStart(): Offset {
    return this.cold.span?.logStart ?? this.#log.logStart;
  }

  get localStart(): Offset {
    return this.#log.logStart;
  }

  get cold(): ColdLog {
    return this.#partition.cold;
  }

  /** Whether some readable records have left the disk. */
  get hasColdRecords(): boolean {
    return this.logStart < this.localStart;
  }

  get logEnd(): Offset {
    return this.#log.logEnd;
  }

  get highWatermark(): Offset {
    return this.#state.highWatermark;
  }

  /**
   * The high watermark to report to clients. It is undefined while this leader's high watermark may
   * still be lower than the previous leader's (KIP-207).
   *
   * On a full disk, the epoch may start after records that will never be durable. No leader can
   * have committed those (I17), so it is enough to reach the durable end.
   */
  get visibleHighWatermark(): Offset | undefined {
    if (this.#isFull && this.highWatermark >= this.#log.durableEnd) return this.highWatermark;
    return clientHighWatermark(this.#state);
  }

  get lastStable(): Offset | undefined {
    return this.#producers.lastStable;
  }

  abortedBatches(): AbortedBatches | null {
    return this.#producers.abortedBatches();
  }

  /**
   * A new leader's high watermark may be lower than what clients have already seen. A consumer that
   * stops at the apparent end of the log would then miss records (I15, KIP-207).
   */
  knowsOffset(offset: Offset): boolean {
    return offset < this.highWatermark || this.visibleHighWatermark !== undefined;
  }

  read(request: ReadRequest): ReadResult | Promise<ReadResult> {
    return this.#log.read(request);
  }

  endOf(epoch: Epoch): EpochEnd {
    return epochEndForConsumer(this.#log, { epoch, leaderEpoch: this.#state.leaderEpoch });
  }

  epochOf(offset: Offset): Epoch {
    return this.#log.epochs.epochOf(offset);
  }

  /** Finds the first local record at or after a time, or the one with the largest timestamp. */
  offsetByTime(
    timestampMs: Millis | "largest",
    below: { readonly end: Offset },
  ): Promise<TimedOffset | null | Failure> {
    return timestampMs === "largest"
      ? this.#log.offsetOfLargestTimestamp(below)
      : this.#log.offsetForTimestamp(timestampMs, below);
  }

  toReadError(error: unknown): Failure {
    const message = readErrorMessage(this.#partition, asStorageError(error));
    return failure("KAFKA_STORAGE_ERROR", message);
  }

  // DeleteRecords.

  /** The offset below which no electable replica has records. */
  get lowWatermark(): Offset {
    return Math.min(lowWatermark(this.#state), this.logStart);
  }

  // Metadata and ISR changes.

  onBrokers(brokers: BrokerTable): void {
    const now = this.#host.clock.monotonicMs();
    this.applyOutput(brokersChanged(this.#state, { brokers, now }));
  }

  reconfigure(config: ReplicationConfig): void {
    this.applyOutput(reconfigureLeader(this.#state, config));
    if (this.#state.elr.length > 0) this.#host.watchIsr(this);
  }

  onProposalEnded(outcome: ProposalOutcome): void {
    if (this.#hasEnded) return;
    this.applyOutput(proposalEnded(this.#state, { outcome, now: this.#host.clock.monotonicMs() }));
    this.#host.watchIsr(this);
  }

  /** Checks for lagging followers. Returns false if no further checks are needed for now. */
  checkIsr(): boolean {
    if (this.#hasEnded || !this.#mayPropose) return false;
    const leader = this.#state;
    this.#checkCutOff();
    this.applyOutput(checkIsr(leader, this.#host.clock.monotonicMs()));
    return (
      leader.uncertainMembers.length > 0 ||
      leader.durableEnd < leader.logEnd ||
      leader.followers.some(({ inIsr, durableEnd }) => !inIsr || durableEnd < leader.logEnd)
    );
  }

  #acknowledgeSynced(): void {
    const ended = endedMembers(this.#state, this.#host);
    this.#waiters.onSynced(acknowledgedEnd(this.#state, ended), this.logStart);
  }

  /** Fails waiting requests if this leader is cut off, so that clients refresh their metadata. */
  #checkCutOff(): void {
    this.#cutOffError = checkCutOff(this.#state, this.name, this.#host);
    if (this.#cutOffError === null) return;
    this.#waiters.failUncommitted(this.#cutOffError);
    if (!outlivesIsr(this.#state, this.#host)) this.#waiters.failUnsynced(this.#cutOffError);
    for (const observer of this.#observers) observer.onCutOff?.();
  }
}

/** Returns the partition's leader role, or null if it has another role. */
export function leaderReplicaOf(partition: Partition | undefined): LeaderReplica | null {
  return partition?.role instanceof LeaderReplica ? partition.role : null;
}
