import { copyIfSmallView, formatEndpoint, type Millis, type Timer } from "@sordini/base";
import type { Connections } from "../cluster/connections.ts";
import type { FetchedPartition } from "../cluster/fetch-responses.ts";
import type { LeaderHint, Metadata } from "../cluster/metadata.ts";
import type { TopicInfo } from "../cluster/topic-cache.ts";
import { errorOf, isUnknownTopic, SordiniError } from "../errors.ts";
import { isFatal, warnIfUnexpected } from "../retries/fatal-errors.ts";
import {
  consumerTickMs,
  followerAvoidanceMs,
  followerChoiceMs,
  waitingAfterMs,
} from "../limits.ts";
import type { ConsumerSettings } from "../options/options.ts";
import type { Address } from "../runtime/address.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { retryDelayMs } from "../retries/waiting.ts";
import type { Stuck, WaitReporter } from "../retries/wait-reporter.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { Chunk } from "./chunk.ts";
import { FetchLoop } from "./fetch-loop.ts";
import type { ProgressReporter } from "./progress-reporter.ts";

export interface FetcherEvents {
  onChunk(chunk: Chunk): void;
  /** The partition's chunks are stale, and must be released. */
  onUnassigned(partition: AssignedPartition): void;
  /** The fetch offset is outside the log. The partition has been unassigned. */
  onOutOfRange(partition: AssignedPartition, error: SordiniError): void;
  /** The leader's log differs from the fetched batches. The partition has been unassigned. */
  onDiverged(partition: AssignedPartition, result: FetchedPartition): void;
  /** A fatal error occurred. */
  onFailed(error: SordiniError): void;
  /** Topic metadata may have changed. Called before the fetcher reacts to the change. */
  onMetadata(): void;
}

export interface FetcherOptions {
  /** A runtime whose timers are wrapped by `guard`. */
  readonly runtime: Runtime;
  readonly connections: Connections;
  readonly metadata: Metadata;
  readonly settings: ConsumerSettings;
  readonly requestTimeoutMs: number;
  readonly guard: Guard;
  readonly waits: WaitReporter;
  readonly events: FetcherEvents;
  readonly progress: ProgressReporter | null;
}

/** Keeps each assigned partition attached to the fetch loop of its leader or of a follower. */
export class Fetcher {
  readonly #options: FetcherOptions;
  /** Keyed by address and rack. */
  readonly #loops = new Map<string, FetchLoop>();
  /** Partitions that are waiting to be attached to a loop. */
  readonly #detached = new Set<AssignedPartition>();
  /** The latest metadata of each topic. A deleted topic keeps its last entry. */
  readonly #topics = new Map<string, TopicInfo>();
  readonly #stopListening: () => void;
  #ticking: Timer;
  #lastAssignmentId = 0;
  #wake: Timer | null = null;

  constructor(options: FetcherOptions) {
    const { metadata, guard } = options;
    this.#options = options;
    this.#stopListening = metadata.onChange(guard.wrap(() => this.#onMetadata()));
    this.#ticking = this.#tickLater();
  }

  /** Fetches from the partition's `nextOffset`. Batches that were fetched earlier become stale. */
  assign(partition: AssignedPartition): void {
    this.unassign(partition);
    partition.retryAtMs = 0;
    this.#detached.add(partition);
    this.#attachAll();
  }

  unassign(partition: AssignedPartition): void {
    partition.assignmentId = ++this.#lastAssignmentId;
    partition.source?.unassign(partition);
    this.#detached.delete(partition);
    this.#options.events.onUnassigned(partition);
    this.#options.progress?.onDetached(partition);
  }

  close(): void {
    this.#stopListening();
    this.#ticking.cancel();
    this.#wake?.cancel();
    for (const loop of this.#loops.values()) loop.close();
    this.#loops.clear();
  }

  /** Refreshes metadata periodically, to detect unresponsive leaders and new partitions. */
  #tickLater(): Timer {
    const { runtime, metadata } = this.#options;
    return runtime.timers.after(consumerTickMs, () => {
      this.#ticking = this.#tickLater();
      metadata.tick();
      this.#options.waits.report(this.#stuck());
    });
  }

  *#stuck(): Generator<Stuck> {
    for (const { stuck } of this.#detached) if (stuck !== null) yield stuck;
    for (const { isConnected, partitions } of this.#loops.values()) {
      for (const partition of partitions) {
        // An idle partition gets no responses, so a connection without errors counts as healthy.
        const isHealthy = isConnected && this.#nowMs - partition.attachedAtMs > waitingAfterMs;
        if (isHealthy) partition.recovered();
        if (partition.stuck !== null) yield partition.stuck;
      }
    }
  }

  #attachAll(): void {
    const now = this.#nowMs;
    let retryAtMs = Number.POSITIVE_INFINITY;
    for (const partition of this.#detached) {
      if (partition.retryAtMs <= now) this.#attach(partition);
      if (partition.source === null) retryAtMs = Math.min(retryAtMs, partition.retryAtMs);
    }
    this.#wake?.cancel();
    this.#wake = null;
    if (retryAtMs === Number.POSITIVE_INFINITY) return;
    const delayMs = Math.max(1, Math.ceil(retryAtMs - now));
    this.#wake = this.#options.runtime.timers.after(delayMs, () => this.#attachAll());
  }

  #attach(partition: AssignedPartition): void {
    const topic = this.#topicOf(partition);
    const leader = topic && this.#options.metadata.leaderOf(topic, partition.partition);
    if (topic === undefined || leader === undefined) {
      this.#backOff(partition, this.#options.metadata.lastError ?? noLeader(partition));
      return;
    }
    this.#detached.delete(partition);
    partition.attachedAtMs = this.#nowMs;
    const at = { topicId: topic.topicId, leaderEpoch: leader.epoch };
    if (this.#mustMove(partition)) partition.replicaChoice = null;
    const follower = this.#followerOf(partition);
    // A leader redirects before it checks the position, so it gets no rack after a follower failed.
    const avoidsFollowers = partition.replicaChoice?.followerId === null;
    const rack = avoidsFollowers ? "" : this.#options.settings.rack;
    this.#loopTo(follower ?? leader.address, rack).assign(partition, at);
    this.#options.progress?.onAttached(partition);
  }

  /** Ignores a recreated topic with the same name, where the offset would be meaningless. */
  #topicOf({ topic, topicId }: AssignedPartition): TopicInfo | undefined {
    const newest = this.#options.metadata.topic(topic);
    if (newest !== undefined) this.#topics.set(topic, newest);
    const known = newest ?? this.#topics.get(topic);
    return known?.topicId === topicId ? known : undefined;
  }

  /** Returns the address of the chosen follower, as long as it is in sync. */
  #followerOf(partition: AssignedPartition): Address | undefined {
    const followerId = partition.replicaChoice?.followerId ?? null;
    if (followerId === null) return undefined;
    const { isr = [] } = this.#topicOf(partition)?.partitions[partition.partition] ?? {};
    return isr.includes(followerId) ? this.#options.metadata.addressOf(followerId) : undefined;
  }

  #loopTo(address: Address, rack: string): FetchLoop {
    const key = `${formatEndpoint(address)} ${rack}`;
    const known = this.#loops.get(key);
    if (known !== undefined) return known;
    const { metadata, settings, progress, events } = this.#options;
    const { maxDecompressedBytes } = settings;
    const loop: FetchLoop = new FetchLoop({
      ...this.#options,
      address,
      rack,
      bufferBytes: Math.max(1, Math.floor(settings.fetchBytes / metadata.brokerCount)),
      events: {
        onFetched: (partition, result, bytes) => {
          partition.recovered();
          progress?.onFetched(partition, result);
          if (bytes.length === 0) return;
          partition.isAtStart = false;
          // A small chunk that waits for a slow handler must not keep a large response in memory.
          const chunk = new Chunk({
            partition,
            loop,
            bytes: copyIfSmallView(bytes),
            result: {
              highWatermark: result.highWatermark,
              lastStableOffset: result.lastStableOffset,
              logStartOffset: result.logStartOffset,
              abortedTransactions: result.abortedTransactions,
            },
            partitionCount: this.#topicOf(partition)?.partitions.length,
            copyReader: settings.copyReader ?? null,
            maxDecompressedBytes,
            fetchedAtMs: this.#nowMs,
          });
          events.onChunk(chunk);
        },
        onEvicted: (partition) => this.assign(partition),
        onRefused: (partition, result, hint) => this.#onRefused(partition, result, hint),
        onClosed: (error) => {
          this.#loops.delete(key);
          this.#onClosed(loop.partitions, error);
        },
      },
    });
    this.#loops.set(key, loop);
    return loop;
  }

  #onRefused(
    partition: AssignedPartition,
    result: FetchedPartition,
    hint: LeaderHint | null,
  ): void {
    if (isOnFollower(partition)) {
      // A follower may lag, so only the leader decides that a position is invalid.
      this.#avoidFollowers(partition);
      this.assign(partition);
    } else if (result.errorCode !== 0) {
      this.#onError(partition, result, hint);
    } else if (result.preferredReadReplica >= 0) {
      const untilMs = this.#nowMs + followerChoiceMs;
      partition.replicaChoice = { followerId: result.preferredReadReplica, untilMs };
      if (this.#followerOf(partition) === undefined) this.#avoidFollowers(partition);
      this.assign(partition);
    } else {
      this.#options.events.onDiverged(partition, result);
    }
  }

  #avoidFollowers(partition: AssignedPartition): void {
    partition.replicaChoice = { followerId: null, untilMs: this.#nowMs + followerAvoidanceMs };
  }

  #onError(partition: AssignedPartition, result: FetchedPartition, hint: LeaderHint | null): void {
    const { events, metadata } = this.#options;
    const { topic, topicId, partition: index } = partition;
    const error = errorOf(result.errorCode, result.errorMessage, { topic, partition: index });
    const isOutOfRange = error.code === "OFFSET_OUT_OF_RANGE";
    const isDeposed = (partition.attachedTo?.leaderEpoch ?? -1) < partition.leaderEpoch;
    if (isOutOfRange && !isDeposed) {
      events.onOutOfRange(partition, error);
      return;
    }
    if ((isFatal(error) && !isOutOfRange) || this.#isTopicGone(partition, error)) {
      events.onFailed(error);
      return;
    }
    this.unassign(partition); // Buffered batches are fetched again from the new leader.
    if (hint !== null && metadata.learnLeader({ name: topic, topicId }, index, hint)) {
      this.assign(partition);
      return;
    }
    this.#detached.add(partition);
    this.#backOff(partition, error);
    this.#attachAll();
  }

  #isTopicGone(partition: AssignedPartition, error: SordiniError): boolean {
    if (!isUnknownTopic(error)) return false;
    partition.unknownSinceMs ??= this.#nowMs;
    return this.#nowMs - partition.unknownSinceMs >= this.#options.settings.topicTimeoutMs;
  }

  #backOff(partition: AssignedPartition, error: SordiniError): void {
    partition.failed(error, this.#nowMs);
    const { rng, log } = this.#options.runtime;
    const { topic, partition: index, failures: attempt } = partition;
    log?.debug({ topic, partition: index, attempt, err: error }, "Retrying a fetch");
    warnIfUnexpected(this.#options.runtime, error);
    const delayMs = retryDelayMs(rng, attempt);
    partition.retryAtMs = this.#nowMs + delayMs;
    this.#options.metadata.refreshSoon();
  }

  #onClosed(partitions: readonly AssignedPartition[], error: SordiniError): void {
    if (isFatal(error) && !partitions.every(isOnFollower)) {
      this.#options.events.onFailed(error);
      return;
    }
    for (const partition of partitions) {
      if (isOnFollower(partition)) this.#avoidFollowers(partition);
      this.unassign(partition);
      this.#detached.add(partition);
      this.#backOff(partition, error);
    }
    this.#attachAll();
  }

  #onMetadata(): void {
    this.#options.events.onMetadata();
    for (const loop of this.#loops.values()) {
      for (const partition of loop.partitions) {
        if (!this.#mustMove(partition)) continue;
        // The old leader may be partitioned from the cluster and never report the change.
        this.unassign(partition);
        this.#detached.add(partition);
      }
    }
    for (const partition of this.#detached) {
      if (this.#hasNewLeader(partition)) partition.retryAtMs = 0;
    }
    this.#attachAll();
  }

  get #nowMs(): Millis {
    return this.#options.runtime.clock.monotonicMs();
  }

  /** Returns true if the leader has changed, or the choice of a replica is no longer valid. */
  #mustMove(partition: AssignedPartition): boolean {
    if (this.#hasNewLeader(partition)) return true;
    if (partition.replicaChoice === null) return false;
    if (this.#nowMs >= partition.replicaChoice.untilMs) return true;
    return isOnFollower(partition) && this.#followerOf(partition) === undefined;
  }

  #hasNewLeader(partition: AssignedPartition): boolean {
    const topic = this.#topicOf(partition);
    const leader = topic && this.#options.metadata.leaderOf(topic, partition.partition);
    if (leader === undefined) return false;
    const { attachedTo } = partition;
    // Leader epochs restart when a topic is recreated.
    return attachedTo?.topicId !== topic?.topicId || leader.epoch > (attachedTo?.leaderEpoch ?? -1);
  }
}

function isOnFollower({ replicaChoice }: AssignedPartition): boolean {
  return replicaChoice !== null && replicaChoice.followerId !== null;
}

function noLeader({ topic, partition }: AssignedPartition): SordiniError {
  const message = `${topic}-${partition} currently has no leader`;
  return new SordiniError("LEADER_NOT_AVAILABLE", message, { topic, partition });
}
