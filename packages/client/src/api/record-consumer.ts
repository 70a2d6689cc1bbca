import { uniquePartitions } from "../cluster/leader-calls.ts";
import { listOffsets, offsetKinds, timestampOf } from "../cluster/offsets.ts";
import { toTopicPartition } from "../cluster/topic-partitions.ts";
import type { AssignedPartition } from "../consumer/assigned-partition.ts";
import { Iteration, type IterationContext } from "../consumer/iteration.ts";
import { moveWarnings } from "../consumer/move-warnings.ts";
import { NamedPartitions } from "../consumer/named-partitions.ts";
import type { FetchedRecord } from "../consumer/record.ts";
import { Loop } from "../consumer/loop.ts";
import { checkOffset, isPartitionSource } from "../consumer/start.ts";
import { SordiniError, TimeoutError } from "../errors.ts";
import { GroupLoop } from "../group/group-loop.ts";
import { Membership, type MembershipOptions } from "../group/membership.ts";
import { type GroupSettings, needsAutoCommitMs, needsGroup } from "../group/settings.ts";
import { fetchCommitted } from "../group/committed-offsets.ts";
import { Subscription } from "../group/subscription.ts";
import {
  checkArray,
  checkHandler,
  checkIterable,
  closeTimeoutMs,
  invalid,
  checkSerdes,
  checkOptionNames,
  formatValue,
} from "../options/options.ts";
import { deadLetterOptions, DeadLetters } from "../run/dead-letters.ts";
import { ExactlyOnce } from "../run/exactly-once.ts";
import { AtLeastOnce } from "../run/processor.ts";
import { Runner } from "../run/runner.ts";
import { batchRunSettings, exactlyOnceSettings, runSettings } from "../run/settings.ts";
import type { LoopInput } from "../transactions/aborted-input.ts";
import { type GroupOffsets, groupOffsetsOf, type OffsetSource } from "../transactions/offsets.ts";
import type { TransactionalRecordProducer } from "../transactions/producer.ts";
import { isTransactional, type TransactionalSettings } from "../transactions/settings.ts";
import type {
  ConsumedBatch,
  Consumer,
  ConsumerLag,
  IterationOptions,
  RecordsOf,
  Source,
  Sources,
  StartPosition,
} from "../types/consumer.ts";
import type {
  BatchRunOptions,
  ConsumerOffset,
  Handler,
  MemberIdentity,
  OffsetToCommit,
  PartitionRecords,
  RunOptions,
  TransactionalHandler,
} from "../types/group.ts";
import type { CloseOptions, Producer, ProducerOptions } from "../types/producer.ts";
import type { Topic, TopicPartition } from "../types/topic.ts";
import { abortable, inSeconds, withinDeadline } from "../retries/waiting.ts";
import { lagTimeoutMs } from "../limits.ts";
import { notAlive, notReady, probeContact } from "../retries/probe.ts";
import type { Probe } from "../types/probe.ts";

export interface ConsumerContext extends Omit<IterationContext, "provider" | "signal" | "onEnd"> {
  readonly group: GroupSettings | null;
  /** Creates the producer for dead letters. */
  readonly newProducer: (options: ProducerOptions) => Producer;
  readonly newTransactionalProducer: (
    settings: TransactionalSettings,
  ) => TransactionalRecordProducer;
  /** The consumers that the client must close. One that is not iterating holds no resources. */
  readonly iterating: Set<RecordConsumer>;
  readonly throwIfClientClosed: () => void;
}

interface Running {
  readonly iteration: Iteration;
  readonly membership: Membership | null;
}

/**
 * Implements `Consumer`. Internally, records are untyped. The casts in this class apply the types
 * that the topic definitions declare.
 */
export class RecordConsumer implements Consumer, OffsetSource {
  readonly #context: ConsumerContext;
  readonly #closing = new AbortController();
  #running: Running | null = null;
  /** The error that ended the previous iteration. */
  #failure: Iteration["failure"] = null;
  /** The latest membership, even if it has ended. */
  #latest: Membership | null = null;
  readonly #onEnd = (): void => {
    this.#failure = this.#running?.iteration.failure ?? null;
    this.#running = null;
    this.#context.iterating.delete(this);
  };

  constructor(context: ConsumerContext) {
    this.#context = context;
  }

  subscribe<const S extends Source | RegExp>(
    sources: Sources<S>,
    options: IterationOptions = {},
  ): AsyncIterableIterator<RecordsOf<S>> {
    const loop = this.#loop("records", listOf(sources), options);
    return loop as AsyncIterableIterator<RecordsOf<S>>;
  }

  batches<const S extends Source | RegExp>(
    sources: Sources<S>,
    options: IterationOptions = {},
  ): AsyncIterableIterator<ConsumedBatch<RecordsOf<S>>> {
    const loop = this.#loop("batches", listOf(sources), options);
    return loop as AsyncIterableIterator<ConsumedBatch<RecordsOf<S>>>;
  }

  async run<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: TransactionalHandler<RecordsOf<S>>,
    options: RunOptions = {},
  ): Promise<void> {
    const { runtime, settings, newProducer } = this.#context;
    const group = this.#groupFor("run");
    this.#throwIfBusy();
    checkHandler(handler, 'run("orders", (record) => { ... })');
    const config = runSettings(options);
    const subscription = new Subscription(listOf(topics));
    const { signal } = options;
    const topic = config.deadLetter;
    if (topic !== undefined && subscription.includes(topic)) {
      throw invalid(`deadLetter must not be a topic that this consumer reads, got "${topic}"`);
    }
    const groupId = group.group;
    const deadLetters = topic === undefined ? null : new DeadLetters({ runtime, topic, groupId });
    const member = { group, subscription, signal, isLoop: false };
    const runner = { ...config, runtime, groupId, backlogBytesMax: settings.fetchBytes };
    if (isTransactional(options)) {
      const { commitIntervalMs, producer } = exactlyOnceSettings(options, settings);
      const processor = new ExactlyOnce({
        cluster: this.#context.offsets,
        groupId,
        producer: this.#context.newTransactionalProducer(producer),
        handler: handler as unknown as TransactionalHandler<FetchedRecord>,
        deadLetters,
        commitIntervalMs,
        newMembership: (transactions) => this.#join({ ...member, transactions }).membership,
      });
      return new Runner({ ...runner, membership: processor.membership, processor }).run();
    }
    const processor = new AtLeastOnce(
      (record, context) => (handler as unknown as Handler<FetchedRecord>)(record, context),
      deadLetters && { queue: deadLetters, producer: newProducer(deadLetterOptions) },
    );
    // Where the application stores or commits the offsets, no note bounds what a restart repeats.
    const holdsKeys = config.orderBy === "key" && group.autoCommitMs !== false && !group.startAt;
    const { membership } = this.#join({ ...member, holdsKeys });
    return new Runner({ ...runner, membership, processor }).run();
  }

  async runBatches<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: Handler<PartitionRecords<RecordsOf<S>>>,
    options: BatchRunOptions = {},
  ): Promise<void> {
    const { runtime, settings } = this.#context;
    const group = this.#groupFor("runBatches");
    this.#throwIfBusy();
    checkHandler(handler, 'runBatches("orders", ({ records }) => { ... })');
    const config = { ...batchRunSettings(options), backlogBytesMax: settings.fetchBytes };
    const processor = new AtLeastOnce((_, context, gathered) => {
      const batch = gathered as unknown as PartitionRecords<RecordsOf<S>>;
      // Each attempt gets a copy, because a handler that fails may have spliced the array.
      return handler({ ...batch, records: [...batch.records] }, context);
    }, null);
    const subscription = new Subscription(listOf(topics));
    const { signal } = options;
    const { membership } = this.#join({ group, subscription, signal, isLoop: false });
    return new Runner({ ...config, runtime, groupId: group.group, membership, processor }).run();
  }

  get assignment(): readonly TopicPartition[] {
    const partitions = this.#running?.iteration.partitions ?? [];
    return partitions.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Whether `run` or `runBatches` is in progress. */
  get hasHandler(): boolean {
    return this.#running?.membership?.isLoop === false;
  }

  /** What the running loop of a group member has received of each partition. */
  get loopInputs(): readonly LoopInput[] {
    return this.#running?.membership?.ownerships.held.map(({ input }) => input) ?? [];
  }

  get member(): MemberIdentity | undefined {
    return this.#running?.membership?.member;
  }

  async commit(offsets?: readonly OffsetToCommit[]): Promise<void> {
    const isLate = this.#running === null && offsets !== undefined;
    if (!isLate || this.#latest?.acceptsLateCommits !== true) {
      return this.#membershipFor("commit").commit(offsets);
    }
    this.#throwIfBusy();
    return this.#latest.commit(offsets);
  }

  [groupOffsetsOf](offsets: readonly OffsetToCommit[]): GroupOffsets {
    return this.#membershipFor("sendOffsets").groupOffsetsOf(offsets);
  }

  async committed(partitions = this.assignment): Promise<ConsumerOffset[]> {
    const { group } = this.#groupFor("committed");
    checkArray(partitions, "partitions");
    const offsets = await fetchCommitted(this.#context.offsets, {
      groupId: group,
      partitions: partitions.map(toTopicPartition),
      requireStable: false,
    });
    return offsets.map(({ topic, partition, offset, metadata }) => {
      return { topic, partition, offset: offset < 0 ? null : offset, metadata };
    });
  }

  probe(): Probe {
    const { runtime, connections } = this.#context;
    if (connections.failure !== null) return notAlive(connections.failure);
    const { iteration, membership } = this.#running ?? {};
    const failure = iteration === undefined ? this.#failure : iteration.failure;
    if (failure !== null) return notAlive(failure.reason);
    if (iteration === undefined || iteration.isOver) return notReady("The consumer is not running");
    if (membership) return membership.probe();
    if (iteration.partitionCount === 0) return notReady("The consumer has no partitions yet");
    return probeContact(runtime.clock.monotonicMs() - connections.failingSinceMs);
  }

  async lag(): Promise<ConsumerLag[]> {
    this.#throwIfLagIsUnknown();
    const ends = await this.#endOffsets();
    this.#throwIfLagIsUnknown();
    return ends.flatMap(({ topic, partition, offset }) => {
      const position = this.position({ topic, partition });
      return position === undefined
        ? []
        : { topic, partition, lag: Math.max(0, offset - position) };
    });
  }

  async seek(target: TopicPartition & { readonly to: StartPosition }): Promise<void> {
    if (target?.to === undefined)
      throw invalid("seek takes one argument: { topic, partition, to }");
    const { topic, partition, to } = target;
    const [iteration, assigned] = this.#assigned(target);
    // Validate first, so that an invalid seek does not cancel a pending one.
    if (timestampOf(to) === undefined) checkOffset(to as number);
    const seek = ++assigned.seeks;
    const { offset, leaderEpoch } =
      typeof to === "number"
        ? { offset: to, leaderEpoch: undefined }
        : await abortable(iteration.offsetOf({ topic, partition, from: to }), this.#closing.signal);
    if (seek !== assigned.seeks) return;
    // This also applies while a member is leaving, so that its final commit reflects the seek.
    if (iteration.find(target) !== assigned) return;
    this.#running?.membership?.throwIfNotSeekable(target);
    iteration.moveTo(assigned, offset, leaderEpoch);
  }

  pause(partitions: Iterable<TopicPartition>): void {
    checkIterable(partitions, "partitions to pause");
    for (const [iteration, assigned] of this.#stillAssigned(partitions)) {
      iteration.pause(assigned, "application");
    }
    this.#running?.membership?.wake();
  }

  resume(partitions: Iterable<TopicPartition>): void {
    checkIterable(partitions, "partitions to resume");
    for (const [iteration, assigned] of this.#stillAssigned(partitions)) {
      iteration.resume(assigned, "application");
    }
    this.#running?.membership?.wake();
  }

  position(topicPartition: TopicPartition): number | undefined {
    const { iteration, membership } = this.#running ?? {};
    if (membership?.isLoop === false) return membership.ownerships.find(topicPartition)?.offset;
    return iteration?.find(topicPartition)?.position;
  }

  async close(options: CloseOptions = {}): Promise<void> {
    const timeoutMs = closeTimeoutMs(options);
    this.#closing.abort(new SordiniError("CLIENT_CLOSED", "The consumer is closed"));
    this.#running?.iteration.stop();
    await this.#running?.membership?.leave(timeoutMs);
    this.#context.iterating.delete(this);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** A member loses its partitions in a long outage, which must not look like having no lag. */
  #throwIfLagIsUnknown(): void {
    if (this.assignment.length > 0) return;
    const { isAlive, isReady, reason } = this.probe();
    if (this.#running === null ? isAlive : isReady && this.member !== undefined) return;
    const message = `The lag is unknown. ${reason ?? "The consumer is rejoining its group"}`;
    throw new SordiniError(isAlive ? "COORDINATOR_NOT_AVAILABLE" : "INVALID_REQUEST", message);
  }

  async #endOffsets() {
    const { runtime, offsets } = this.#context;
    const timeoutMs = Math.max(lagTimeoutMs, offsets.brokers.surveyTimeoutMs);
    // The assignment lacks the partitions that have had no leader since the member got them.
    const owned = this.#running?.membership?.ownerships.owned ?? this.assignment;
    const queries = uniquePartitions(owned).map(({ topic, partition }) => {
      return { topic, partition, timestampMs: offsetKinds.latest };
    });
    const overdue = new AbortController();
    const ends =
      queries.length === 0
        ? offsets.brokers.fetchLive({ timeoutMs }).then(() => [])
        : listOffsets({ ...offsets, signal: overdue.signal }, queries);
    if (await withinDeadline(runtime, ends, timeoutMs)) return ends;
    const message = `The lag is unknown. No end offsets arrived within ${inSeconds(timeoutMs)}`;
    overdue.abort(new TimeoutError(message));
    throw overdue.signal.reason;
  }

  #loop(
    items: "records" | "batches",
    sources: readonly (Source | RegExp)[],
    options: IterationOptions,
  ): AsyncIterableIterator<unknown> {
    const { iteration, membership } = this.#beginLoop(sources, options);
    // A reader that follows the position, as Streams does, needs the empty batches too.
    const needsEmptyBatches = options.onProgress !== undefined;
    const member = membership && new GroupLoop(membership, { needsEmptyBatches });
    return new Loop(iteration, items, member);
  }

  #beginLoop(sources: readonly (Source | RegExp)[], options: IterationOptions): Running {
    checkOptionNames(options, {
      subject: "an iteration",
      known: ["signal", "onProgress", "onMarker", "onStarted"],
    });
    this.#throwIfBusy();
    const { group } = this.#context;
    const { signal, onProgress, onMarker, onStarted } = options;
    if (group !== null) {
      const subscription = new Subscription(sources);
      if (!group.allowsLoops) throw needsAutoCommitMs(group.group);
      return this.#join({ group, subscription, signal, onProgress, onMarker, isLoop: true });
    }
    if (!sources.every(isNamed)) throw needsGroup("a RegExp");
    const warnOfMove = moveWarnings(this.#context.runtime);
    const provider = new NamedPartitions({ ...this.#context, sources, warnOfMove, onStarted });
    const iteration = new Iteration({
      ...this.#context,
      provider,
      signal,
      onProgress,
      onMarker,
      onEnd: this.#onEnd,
    });
    this.#running = { iteration, membership: null };
    this.#context.iterating.add(this);
    return this.#running;
  }

  #join(
    config: Pick<
      MembershipOptions,
      | Exclude<keyof IterationOptions, "onStarted">
      | ("group" | "subscription" | "isLoop" | "transactions" | "holdsKeys")
    >,
  ) {
    // A membership that was aborted before joining may end after the next one has started.
    const onEnd = (): void => {
      if (this.#running?.membership === membership) this.#onEnd();
    };
    const previousWork = this.#latest?.activeWork ?? null;
    const options = { ...this.#context, ...config, onEnd, previousWork };
    const membership: Membership = new Membership(options);
    this.#latest = membership;
    const running = { iteration: membership.iteration, membership };
    this.#running = running;
    this.#context.iterating.add(this);
    return running;
  }

  #throwIfBusy(): void {
    this.#closing.signal.throwIfAborted();
    this.#context.throwIfClientClosed();
    if (this.#running === null || this.#running.membership?.isAbortedEarly === true) return;
    const message =
      "The consumer is already iterating. End that iteration or use another consumer.";
    throw new SordiniError("INVALID_REQUEST", message);
  }

  #membershipFor(subject: string): Membership {
    this.#groupFor(subject);
    const membership = this.#running?.membership;
    if (membership) return membership;
    this.#closing.signal.throwIfAborted();
    this.#context.throwIfClientClosed();
    const message =
      "The consumer is not a group member now. Commit inside its loop or in onRevoked. After a " +
      "loop with autoCommitMs: false, use commit([{ topic, partition, offset: offset + 1 }]).";
    throw new SordiniError("INVALID_REQUEST", message);
  }

  #groupFor(subject: string): GroupSettings {
    if (this.#context.group === null) throw needsGroup(subject);
    return this.#context.group;
  }

  /**
   * Skips partitions that a member has lost, so that a late `resume` from a timer does not throw.
   */
  *#stillAssigned(topicPartitions: Iterable<TopicPartition>) {
    for (const topicPartition of topicPartitions) {
      const isGone =
        this.#context.group !== null &&
        this.position(toTopicPartition(topicPartition)) === undefined;
      if (!isGone) yield this.#assigned(topicPartition);
    }
  }

  #assigned(topicPartition: TopicPartition): readonly [Iteration, AssignedPartition] {
    const iteration = this.#running?.iteration;
    const assigned = iteration?.find(topicPartition);
    if (iteration !== undefined && assigned !== undefined) return [iteration, assigned];
    const { topic, partition } = topicPartition;
    const message = `${topic}-${partition} is not assigned to this consumer`;
    throw new SordiniError("INVALID_REQUEST", message, { topic, partition });
  }
}

function listOf(sources: Sources<Source | RegExp>): readonly (Source | RegExp)[] {
  const list = [sources].flat();
  if (list.length === 0) {
    throw new SordiniError("INVALID_REQUEST", "At least one topic is required");
  }
  for (const source of list.filter(isNamed)) {
    const topic = source && isPartitionSource(source) ? source.topic : source;
    if (typeof topic === "string") continue;
    if (typeof topic?.name === "string") {
      checkSerdes(topic);
      continue;
    }
    const shapes = '"orders", { name: "orders", key, value } or { topic: "orders", partition: 0 }';
    throw invalid(`A source must be ${shapes}, or an array of these, got ${formatValue(source)}`);
  }
  return list;
}

function isNamed(source: Source | RegExp): source is Source {
  return !(source instanceof RegExp);
}
