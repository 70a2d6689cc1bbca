import {
  assert,
  type BrokerEpoch,
  type Crc32c,
  type Epoch,
  type EpochEnd,
  type Failure,
  failure,
  Fifo,
  type LogSink,
  type NodeId,
  type Offset,
} from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { iterateBatches } from "@sordini/records";
import {
  attachResponseArrived,
  beginAttach,
  type Follower,
  type FollowerAction,
  followerDurable,
  lastStableOffset,
  noCleaningProgress,
  type Position,
  positionOf,
  pushArrived,
  streamLost,
  truncated,
} from "@sordini/replication";
import {
  type LogSnapshot,
  type PartitionLog,
  type ReadRequest,
  type ReadResult,
  storageErrorOr,
} from "@sordini/storage";
import type { PartitionFailure } from "../api.ts";
import { attachResponseOf } from "./attach-responses.ts";
import { firstBatchOffset, validatePushedBatches } from "./pushed-batches.ts";
import { pushSizeBytes, type ReplicaPosition, type ReplicaPush } from "../replication-stream.ts";
import { readErrorMessage } from "./log-outage.ts";
import type { Partition, Role } from "./partition.ts";
import type { ProducerStateManager } from "./producer-state-manager.ts";
import type { ReadableReplica, ReplicaObserver } from "./readable-replica.ts";

/** What a follower asks of the broker around it: the stream to its leader. */
export interface FollowerHost {
  readonly crc32c: Crc32c;
  readonly log: LogSink;
  /** Attaches it to the leader that it names now, again if it was attached. */
  follow(followed: FollowerReplica): void;
  unfollow(followed: FollowerReplica): void;
  /** Its log is durable further, or starts later: tell the leader. */
  report(followed: FollowerReplica): void;
}

/**
 * What became of a push. `kept`: its bytes are in the log, and its credit comes back as they become
 * durable. `done`: nothing of it is in memory. `reattach`: something is missing before it.
 */
export type PushOutcome = "kept" | "done" | "reattach" | Failure;

/**
 * A partition that this broker follows: from its first leader to the moment in which it leads
 * itself or has nobody to follow. It attaches by its log's end and last epoch; the leader answers
 * with pushes from there on, or says where the two logs part, and then the log is cut before
 * anything else (I20). The stream itself is replicate/receiver.ts.
 */
export class FollowerReplica implements Role, ReadableReplica {
  readonly #partition: Partition;
  readonly #log: PartitionLog;
  readonly #producers: ProducerStateManager;
  readonly #host: FollowerHost;
  #state: Follower;
  /** Credit of pushes that are appended but not durable: given back as they become so. */
  readonly #undurable = new Fifo<{ readonly end: Offset; readonly bytes: number }>();
  #creditBytes = 0;
  /** Where the leader's log started when it last said so. */
  #leaderStart: Offset = 0;
  #startReported: Offset = 0;
  /** The latest leadership probe of the current attach. */
  #probeId = 0;
  #cleaningReported = noCleaningProgress;
  #isRaisingStart = false;
  #isOver = false;
  readonly #observers = new Set<ReplicaObserver>();

  constructor(partition: Partition, state: Follower, host: FollowerHost) {
    assert(
      partition.log !== null && partition.producers !== null,
      "only a replica with a log follows",
    );
    this.#partition = partition;
    this.#log = partition.log;
    this.#producers = partition.producers;
    this.#state = state;
    this.#host = host;
  }

  get state(): Follower {
    return this.#state;
  }

  get ref(): PartitionRef {
    return this.#partition.ref;
  }

  get name(): string {
    return this.#partition.name;
  }

  get leader(): NodeId {
    return this.#state.leader;
  }

  // Its life.

  /** Attaches to the leader of `state`: of a later epoch, or the same one after a cut. */
  follow(state: Follower): void {
    this.#state = state;
    this.#host.follow(this);
    for (const observer of this.#observers) observer.onEpochStarted();
  }

  end(why: PartitionFailure): void {
    this.#isOver = true;
    this.#host.unfollow(this);
    for (const observer of this.#observers) observer.onEnded(why);
  }

  onProgress(): void {
    const { logStart, durableEnd } = this.#log;
    const hasRisen = logStart > this.#startReported;
    this.#startReported = logStart;
    if (hasRisen) for (const observer of this.#observers) observer.onLogStartRaised?.();
    if (!followerDurable(this.#state, durableEnd) && !hasRisen) return;
    for (let head = this.#undurable.first; head !== undefined; head = this.#undurable.first) {
      if (head.end > durableEnd) break;
      this.#undurable.shift();
      this.#creditBytes += head.bytes;
    }
    this.#host.report(this);
  }

  // What its receiver tells the leader.

  /** Begins a new attach. Null while the log is at work, or of no use: then nothing begins. */
  attachPosition(brokerEpoch: BrokerEpoch): ReplicaPosition | null {
    const follower = this.#state;
    const isReady = !this.#partition.isBusy && this.#log.online;
    if (!isReady || follower.phase === "truncating") return null;
    const position = beginAttach(follower, { log: this.#log, brokerEpoch });
    this.#partition.attachedEpoch = follower.leaderEpoch;
    this.#probeId = 0;
    return this.#report(position, position.attachId);
  }

  /** How far the log is durable; null while the leader does not feed it. */
  ackPosition(): ReplicaPosition | null {
    return this.isReplicating ? this.#report(positionOf(this.#state), 0) : null;
  }

  /** Sends the leader a new position if the log has been cleaned further since the last one. */
  reportCleaning(): void {
    const { cleanedEnd, heldTombstoneEnd } = this.#partition.cleaningProgress;
    const reported = this.#cleaningReported;
    if (cleanedEnd === reported.cleanedEnd && heldTombstoneEnd === reported.heldTombstoneEnd)
      return;
    if (this.isReplicating) this.#host.report(this);
  }

  /** Credit for so many bytes of pushes that are in memory no more. */
  takeCredit(): number {
    const bytes = this.#creditBytes;
    this.#creditBytes = 0;
    return bytes;
  }

  /** What is not durable yet counts against no credit any more. */
  releaseCredit(): void {
    for (const { bytes } of this.#undurable.drain()) this.#creditBytes += bytes;
  }

  /** The stream is gone, and what it knew with it: the next one begins with all of its credit. */
  streamLost(): void {
    this.#undurable.drain();
    this.#creditBytes = 0;
    streamLost(this.#state);
    this.#tellReaders();
  }

  #report(position: Position, attachId: number): ReplicaPosition {
    const { topicId, partition } = this.ref;
    const { leaderEpoch, logEnd, durableEnd, lastEpoch } = position;
    const { logStart } = this.#log;
    const ends = { logStart, logEnd, durableEnd, lastEpoch };
    const cleaning = this.#partition.cleaningProgress;
    this.#cleaningReported = cleaning;
    return { topicId, partition, leaderEpoch, attachId, ...ends, cleaning, probeId: this.#probeId };
  }

  // What its leader pushes.

  /** The leader feeds it: its log is a prefix of the leader's. */
  get isReplicating(): boolean {
    return this.#state.phase === "replicating";
  }

  /** False: of an earlier attach or an earlier leader (B30). */
  isMeant({ leaderEpoch, attachId }: ReplicaPush): boolean {
    return leaderEpoch === this.#state.leaderEpoch && attachId === this.#state.attachId;
  }

  /** The push says what became of the attach; it may bring records, too. */
  isAnswered({ error, diverging }: ReplicaPush): boolean {
    return this.#state.phase === "attaching" || error !== "NONE" || diverging !== null;
  }

  /** Goes by the answer, which may mean to cut the log. A failure: attach again after a pause. */
  onAnswer(push: ReplicaPush): Failure | null {
    const answer = attachResponseOf(push);
    const action = attachResponseArrived(this.#state, { response: answer, log: this.#log });
    if (action.kind === "retry") return action.failure;
    if (action.kind === "replicate") this.#tellReaders();
    if (action.kind === "truncate" || action.kind === "restart") {
      this.#logCut(action);
      this.#cut(action, { producers: push.producers });
    }
    if (!this.isReplicating || push.error === "NONE") return null;
    return this.#letGo({ error: push.error, message: "the leader stopped" });
  }

  /** Appends what was pushed. A failure: it cannot be right, so attach again after a pause. */
  take(push: ReplicaPush): PushOutcome {
    if (!this.#log.online || !this.isReplicating) return "done";
    this.#echoProbe(push);
    const { runs, leaderEpoch, attachId, baseOffset, highWatermark, logStart } = push;
    const { tombstoneBounds } = push;
    const base = firstBatchOffset(push, this.#log);
    const ends = validatePushedBatches(runs, { baseOffset: base, leaderEpoch }, this.#host.crc32c);
    if ("error" in ends) {
      this.#host.log.error("replicated batches refused", { partition: this.name, ...ends });
      return this.#letGo(ends);
    }
    if (base < baseOffset) {
      this.#beginWith(push, base, ends);
      return "done";
    }
    const nextOffset = ends.at(-1) ?? baseOffset;
    const news = {
      leaderEpoch,
      attachId,
      baseOffset,
      nextOffset,
      highWatermark,
      logStart,
      tombstoneBounds,
    };
    const toldBefore = this.highWatermark;
    const verdict = pushArrived(this.#state, news);
    if (verdict === "reattach") return "reattach";
    if (verdict === "ignore") return "done";
    if (verdict === "append") this.#append(runs, baseOffset, ends);
    if (this.highWatermark > toldBefore) this.#tellReaders();
    this.#followLogStart(logStart);
    if (verdict === "offsetsOnly") return "done";
    this.#undurable.push({ end: nextOffset, bytes: pushSizeBytes(push) });
    return "kept";
  }

  #echoProbe({ probeId = 0 }: ReplicaPush): void {
    if (probeId <= this.#probeId) return;
    this.#probeId = probeId;
    this.#host.report(this);
  }

  #letGo(why: Failure): Failure {
    streamLost(this.#state);
    this.releaseCredit();
    this.#tellReaders();
    return why;
  }

  #append(runs: readonly Uint8Array[], baseOffset: Offset, ends: readonly Offset[]): void {
    for (const [i, bytes] of runs.entries()) {
      const base = ends[i - 1] ?? baseOffset;
      this.#log.append({ bytes, baseOffset: base, nextOffset: ends[i] as Offset });
      for (const { header } of iterateBatches(bytes)) {
        this.#producers.appended(header, header.baseOffset);
      }
    }
  }

  /** A log without records moves its start to where the first batch begins. */
  #beginWith({ runs, leaderEpoch, attachId }: ReplicaPush, at: Offset, ends: Offset[]): void {
    const answer = { leaderEpoch, attachId, result: { kind: "restart", at } } as const;
    const action = attachResponseArrived(this.#state, { response: answer, log: this.#log });
    assert(action.kind === "restart", "who replicates can begin anew");
    this.#cut(action, { fill: () => this.#append(runs, at, ends) });
  }

  #logCut(action: Cut): void {
    const at = action.kind === "truncate" ? action.to : action.at;
    const fields = { partition: this.name, leader: this.leader, at };
    const { log } = this.#host;
    if (action.belowHighWatermark) log.warn("truncates committed records", fields);
    else log.info("truncates", fields);
  }

  /** Then the partition is settled, and `follow` attaches it again. */
  #cut(
    action: Cut,
    { producers, fill }: { readonly producers?: LogSnapshot | null; readonly fill?: () => void },
  ): void {
    this.releaseCredit();
    const log = this.#log;
    const follower = this.#state;
    this.#partition.exclusively(async () => {
      await this.#producers.whileTruncating(() =>
        action.kind === "truncate"
          ? log.truncateTo(action.to)
          : log.truncateFullyAndStartAt(action.at, producers),
      );
      if (log.online) fill?.(); // A truncation also completes on a log that is being closed.
      truncated(follower, log);
    });
  }

  /** The leader's log starts at `logStart` now: so shall ours, as far as it is committed (I43). */
  #followLogStart(logStart: Offset): void {
    const log = this.#log;
    this.#leaderStart = logStart;
    const target = Math.min(logStart, this.#state.highWatermark);
    if (!log.online || target <= log.logStart || this.#isRaisingStart) return;
    this.#isRaisingStart = true;
    this.#partition.raiseLogStart(target).then(
      () => {
        this.#isRaisingStart = false;
        // It may have risen further meanwhile, and nobody says it twice.
        if (!this.#isOver && this.isReplicating) this.#followLogStart(this.#leaderStart);
      },
      (error: unknown) => {
        this.#isRaisingStart = false;
        this.#partition.failed(error);
      },
    );
  }

  // What readers of its rack ask.

  get logStart(): Offset {
    return this.#log.logStart;
  }

  get logEnd(): Offset {
    return this.#log.logEnd;
  }

  get highWatermark(): Offset {
    return this.#state.highWatermark;
  }

  get lastStable(): Offset {
    return lastStableOffset(this.#state);
  }

  /**
   * Only while it is fed; and what its own retention took, its leader may still have. Who is told
   * "out of range" here should ask there, but kafkajs begins anew at once.
   */
  knowsOffset(offset: Offset): boolean {
    const isAtLeader = offset >= this.#leaderStart && offset < this.logStart;
    return this.isReplicating && offset <= this.highWatermark && !isAtLeader;
  }

  read(request: ReadRequest): ReadResult | Promise<ReadResult> {
    return this.#log.read(request);
  }

  endOf(epoch: Epoch): EpochEnd {
    return this.#log.epochs.endOf({ epoch, logEnd: this.logEnd });
  }

  toReadError(error: unknown): Failure {
    const message = readErrorMessage(this.#partition, storageErrorOr(error));
    return failure("KAFKA_STORAGE_ERROR", message);
  }

  observe(observer: ReplicaObserver): void {
    this.#observers.add(observer);
  }

  unobserve(observer: ReplicaObserver): void {
    this.#observers.delete(observer);
  }

  /** It knows more than before, or nothing for now. */
  #tellReaders(): void {
    for (const observer of this.#observers) observer.onCommitted();
  }
}

type Cut = Extract<FollowerAction, { readonly kind: "truncate" | "restart" }>;

/** Null: the replica does something else. */
export function followerReplicaOf(partition: Partition | undefined): FollowerReplica | null {
  return partition?.role instanceof FollowerReplica ? partition.role : null;
}
