import type { Millis, Timer } from "@sordini/base";
import type { ConsumedPartitionMessage } from "@sordini/rpc";
import type { Connections } from "../cluster/connections.ts";
import type { Leader, Metadata, TopicInfo } from "../cluster/metadata.ts";
import { AuthenticationError, errorOf, isUnknownTopic, SordiniError } from "../errors.ts";
import { consumerTickMs, waitingAfterMs } from "../limits.ts";
import type { ConsumerSettings } from "../options.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { retryDelayMs } from "../waiting.ts";
import type { Stuck, WaitReporter } from "../wait-reporter.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { Chunk } from "./chunk.ts";
import { ConsumeStream } from "./consume-stream.ts";
import type { ProgressReporter } from "./progress-reporter.ts";

export interface FetcherEvents {
  onChunk(chunk: Chunk): void;
  /** The fetch offset is outside the log. The partition has been unassigned. */
  onOutOfRange(partition: AssignedPartition, error: SordiniError): void;
  /** A non-retriable error occurred. */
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
  readonly guard: Guard;
  readonly waits: WaitReporter;
  readonly events: FetcherEvents;
  readonly progress: ProgressReporter | null;
}

/** Keeps each assigned partition attached to a stream from its current leader. */
export class Fetcher {
  readonly #options: FetcherOptions;
  readonly #streams = new Map<number, ConsumeStream>();
  /** Partitions that are waiting to be attached to a stream. */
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
    partition.stream?.unassign(partition);
    this.#detached.delete(partition);
    this.#options.progress?.onDetached(partition);
  }

  close(): void {
    this.#stopListening();
    this.#ticking.cancel();
    this.#wake?.cancel();
    for (const stream of this.#streams.values()) stream.cancel();
    this.#streams.clear();
  }

  /** Refreshes metadata periodically, to detect unresponsive leaders and new partitions. */
  #tickLater(): Timer {
    const { runtime, metadata } = this.#options;
    return runtime.timers.after(consumerTickMs, () => {
      this.#ticking = this.#tickLater();
      if (metadata.ageMs >= consumerTickMs / 2) metadata.refreshSoon();
      this.#options.waits.report(this.#stuck());
    });
  }

  *#stuck(): Generator<Stuck> {
    for (const { stuck } of this.#detached) if (stuck !== null) yield stuck;
    for (const { isConnected, partitions } of this.#streams.values()) {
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
      if (partition.stream === null) retryAtMs = Math.min(retryAtMs, partition.retryAtMs);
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
    this.#streamTo(leader).assign(partition, at);
    this.#options.progress?.onAttached(partition);
  }

  /** Ignores a recreated topic with the same name, where the offset would be meaningless. */
  #topicOf({ topic, topicId }: AssignedPartition): TopicInfo | undefined {
    const newest = this.#options.metadata.topic(topic);
    if (newest !== undefined) this.#topics.set(topic, newest);
    const known = newest ?? this.#topics.get(topic);
    return known?.topicId === topicId ? known : undefined;
  }

  #streamTo(leader: Leader): ConsumeStream {
    const known = this.#streams.get(leader.nodeId);
    if (known !== undefined) return known;
    const { runtime, connections, metadata, settings, guard } = this.#options;
    const stream: ConsumeStream = new ConsumeStream({
      timers: runtime.timers,
      connections,
      guard,
      leader,
      creditBytes: Math.max(1, Math.floor(settings.fetchBytes / metadata.brokerCount)),
      minBytes: settings.minBytes,
      maxWaitMs: settings.maxWaitMs,
      readCommitted: settings.isolation === "read_committed",
      events: {
        onConsumed: (partition, message) => this.#onConsumed(stream, partition, message),
        onClosed: (error) => this.#onClosed(stream, error),
      },
    });
    this.#streams.set(leader.nodeId, stream);
    return stream;
  }

  #onConsumed(
    stream: ConsumeStream,
    partition: AssignedPartition,
    message: ConsumedPartitionMessage,
  ): void {
    if (message.errorCode !== 0) {
      this.#onError(partition, message);
      return;
    }
    partition.recovered();
    this.#options.progress?.onFetched(partition, message);
    const bytes = message.recordSets[0];
    if (bytes === undefined) return;
    partition.isAtStart = false;
    const { decompressedBytesMax } = this.#options.settings;
    this.#options.events.onChunk(
      new Chunk({ partition, stream, bytes, message, decompressedBytesMax }),
    );
  }

  #onError(partition: AssignedPartition, message: ConsumedPartitionMessage): void {
    const { events, metadata } = this.#options;
    const { topic, partition: index } = partition;
    const details = { topic, partition: index };
    const error = errorOf(message.errorCode, message.errorMessage, details);
    const isOutOfRange = error.code === "OFFSET_OUT_OF_RANGE";
    const isDeposed = (partition.attachedTo?.leaderEpoch ?? -1) < partition.leaderEpoch;
    if (isOutOfRange && !isDeposed) {
      events.onOutOfRange(partition, error);
      return;
    }
    if (!(error.retriable || isOutOfRange) || this.#isTopicGone(partition, error)) {
      events.onFailed(error);
      return;
    }
    this.unassign(partition); // Buffered batches are fetched again from the new leader.
    const { currentLeader, topicId } = message;
    const isNew =
      currentLeader !== null &&
      metadata.learnLeader({ name: topic, topicId }, index, currentLeader);
    if (isNew) {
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
    const delayMs = retryDelayMs(rng, attempt);
    partition.retryAtMs = this.#nowMs + delayMs;
    this.#options.metadata.refreshSoon();
  }

  #onClosed(stream: ConsumeStream, error: SordiniError): void {
    if (this.#streams.get(stream.leader.nodeId) === stream) {
      this.#streams.delete(stream.leader.nodeId);
    }
    if (error instanceof AuthenticationError && stream.partitions.length > 0) {
      this.#options.events.onFailed(error);
      return;
    }
    for (const partition of stream.partitions) {
      partition.stream = null;
      this.unassign(partition);
      this.#detached.add(partition);
      this.#backOff(partition, error);
    }
    this.#attachAll();
  }

  #onMetadata(): void {
    this.#options.events.onMetadata();
    for (const stream of this.#streams.values()) {
      for (const partition of stream.partitions) {
        if (!this.#hasNewLeader(partition)) continue;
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

  #hasNewLeader(partition: AssignedPartition): boolean {
    const topic = this.#topicOf(partition);
    const leader = topic && this.#options.metadata.leaderOf(topic, partition.partition);
    if (leader === undefined) return false;
    const { attachedTo } = partition;
    // Leader epochs restart when a topic is recreated.
    return attachedTo?.topicId !== topic?.topicId || leader.epoch > (attachedTo?.leaderEpoch ?? -1);
  }
}

function noLeader({ topic, partition }: AssignedPartition): SordiniError {
  const message = `${topic}-${partition} currently has no leader`;
  return new SordiniError("LEADER_NOT_AVAILABLE", message, { topic, partition });
}
