import type { Clock, Millis, Timer } from "@sordini/base";
import type { Connections } from "../cluster/connections.ts";
import type { Leader, Metadata, TopicInfo } from "../cluster/metadata.ts";
import { ConnectionError, errorOf, isUnknownTopic, SordiniError } from "../errors.ts";
import {
  reconnectsPerBackoffStep,
  senderTickMs,
  silentBrokerMs,
  throttleLogIntervalMs,
} from "../limits.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import { retryDelayMs } from "../waiting.ts";
import type { WaitReporter } from "../wait-reporter.ts";
import { expireBatches } from "./expiry.ts";
import type { PartitionQueue, RecordSet } from "./partition-queue.ts";
import { type AddressedRecordSet, type ProduceResult, ProduceStream } from "./produce-stream.ts";
import type { ProducerIdManager } from "./producer-id-manager.ts";

export interface SenderOptions {
  /** A runtime whose timers are wrapped by `guard`. */
  readonly runtime: Runtime;
  readonly guard: Guard;
  readonly waits: WaitReporter;
  readonly connections: Connections;
  readonly metadata: Metadata;
  /** Null if the producer is transactional or not idempotent. */
  readonly producerIds: ProducerIdManager | null;
  /** Empty unless the batches are transactional. */
  readonly transactionalId: string;
  readonly acks: number;
  readonly lingerMs: number;
  readonly requestBytes: number;
  readonly requestTimeoutMs: number;
  readonly deliveryTimeoutMs: number;
  readonly topicTimeoutMs: number;
  /** Returns the latest metadata of a topic. */
  readonly topicOf: (name: string) => TopicInfo;
}

/** A produce request under construction. */
interface Request {
  recordSets: AddressedRecordSet[];
  bytes: number;
}

/** The reconnect backoff for a broker whose stream broke. */
interface Broken {
  readonly failures: number;
  readonly retryAtMs: number;
}

/**
 * Sends queued batches to the partitions' leaders. Every event (a record, a response, credit, a new
 * leader, a timer) only marks queues as ready and schedules `#dispatch`. Records from one
 * event-loop tick therefore share a request, and a single method decides what is sent.
 */
export class Sender {
  readonly #options: SenderOptions;
  readonly #clock: Clock;
  /** The ready list: queues that may have something to send, longest waiting first. */
  readonly #listed = new Set<PartitionQueue>();
  /** Queues with unsettled batches. */
  readonly #busy = new Set<PartitionQueue>();
  readonly #streams = new Map<number, ProduceStream>();
  readonly #broken = new Map<number, Broken>();
  #isDispatchScheduled = false;
  #wake: { readonly timer: Timer; readonly atMs: Millis } | null = null;
  #ticking: Timer | null = null;
  /** The number of running flushes. Batches do not linger while it is above 0. */
  #flushCount = 0;
  #throttleLogDueMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(options: SenderOptions) {
    this.#options = options;
    this.#clock = options.runtime.clock;
  }

  /** Puts the queue on the ready list. Called for every record, so it must be cheap. */
  list(queue: PartitionQueue): void {
    if (queue.isListed || !queue.canSend) return;
    queue.isListed = true;
    this.#listed.add(queue);
    this.#busy.add(queue);
    if (this.#ticking === null) this.#tickLater();
    if (this.#options.lingerMs === 0 || this.#flushCount > 0 || queue.hasClosed)
      this.#dispatchSoon();
    else this.#wakeAt(this.#clock.monotonicMs() + this.#options.lingerMs);
  }

  /** Schedules a dispatch, for example because a batch is full or has finished compressing. */
  wake(): void {
    this.#dispatchSoon();
  }

  /** Fails the batches that need a producer id, after the request for one has failed. */
  failWithoutProducerId(error: SordiniError): void {
    for (const queue of this.#busy) {
      if (queue.hasProducerId) continue;
      queue.failWaiting(
        () => error,
        () => true,
      );
      this.#reschedule(queue);
    }
  }

  /** Disables lingering until all current batches and `alsoWaiting` are settled. */
  async flush(alsoWaiting: readonly Promise<unknown>[]): Promise<void> {
    const batches = [...this.#busy].flatMap((queue) => queue.unsettled());
    this.#flushCount++;
    this.#dispatchSoon();
    await Promise.all(batches.map((batch) => batch.whenSettled()));
    await Promise.allSettled(alsoWaiting);
    this.#flushCount--;
  }

  /** Closes the open batches, so that they need not wait for the responses to earlier ones. */
  closeBatches(): void {
    for (const queue of this.#busy) {
      queue.close();
      this.#reschedule(queue);
    }
  }

  /** Fails all unsettled batches, and ignores any late responses for them. */
  discard(error: SordiniError): void {
    for (const queue of this.#busy) {
      this.recall(queue);
      queue.discard(error);
      this.#reschedule(queue);
    }
  }

  /** Fails all unsettled batches and closes the streams. */
  close(error: () => SordiniError): void {
    this.#isClosed = true;
    this.#wake?.timer.cancel();
    this.#ticking?.cancel();
    for (const stream of this.#streams.values()) stream.cancel();
    this.#streams.clear();
    for (const queue of this.#busy) {
      queue.requeueInFlight();
      queue.failWaiting(error, () => true);
    }
    this.#busy.clear();
    this.#listed.clear();
  }

  /** Requeues the queue's in-flight batches and ignores any late responses for them. */
  recall(queue: PartitionQueue): void {
    if (!queue.isInFlight) return;
    for (const stream of this.#streams.values()) {
      for (const sent of [...stream.unanswered()]) {
        if (sent.recordSet.queue === queue) stream.forget(sent);
      }
    }
    queue.requeueInFlight();
  }

  /** Forgets an empty queue that will never be used again. */
  drop(queue: PartitionQueue): void {
    this.#busy.delete(queue);
    this.#unlist(queue);
  }

  /** Resends or retries immediately wherever new metadata shows a new leader. */
  onMetadata(): void {
    for (const stream of this.#streams.values()) {
      for (const sent of [...stream.unanswered()]) {
        if (!this.#hasNewLeader(sent.recordSet.queue)) continue;
        // The old leader may be partitioned from the cluster and never respond.
        stream.forget(sent);
        const { nodeId } = stream.leader;
        this.#retry(
          sent.recordSet,
          new ConnectionError(`Broker ${nodeId} is no longer the leader`),
          0,
        );
      }
    }
    for (const queue of this.#listed) {
      if (!this.#hasNewLeader(queue)) continue;
      queue.retryAtMs = 0;
      queue.unknownSinceMs = null; // A new leader proves that the topic exists.
    }
    if (this.#listed.size > 0) this.#dispatchSoon();
  }

  #dispatchSoon(): void {
    if (this.#isDispatchScheduled) return;
    this.#isDispatchScheduled = true;
    this.#options.runtime.timers.soon(this.#dispatch);
  }

  readonly #dispatch = (): void => {
    this.#isDispatchScheduled = false;
    if (this.#isClosed) return;
    const now = this.#clock.monotonicMs();
    const requests = new Map<ProduceStream, Request>();
    for (const queue of this.#listed) {
      if (queue.isEmpty || !queue.canSend) this.#unlist(queue);
      else this.#consider(queue, now, requests);
    }
    for (const [stream, { recordSets }] of requests) this.#send(stream, recordSets, now);
  };

  #consider(queue: PartitionQueue, now: number, requests: Map<ProduceStream, Request>): void {
    if (now < queue.retryAtMs) return this.#wakeAt(queue.retryAtMs);
    const lingersUntil = this.#lingersUntil(queue);
    if (now < lingersUntil) return this.#wakeAt(lingersUntil);
    const leader = this.#leaderOf(queue);
    if (leader === undefined) return this.#backOff(queue, noLeader(queue), now);
    if (!queue.hasProducerId) return this.#awaitProducerId(queue, now);
    const stream = this.#streamTo(leader, now);
    if (stream === null || !stream.isReady) return queue.markWaiting(stream?.throttledBy);
    const { requestBytes } = this.#options;
    const recordSet = queue.takeRecordSet(requestBytes);
    if (recordSet === null) return; // The next batch is still being compressed.
    this.#unlist(queue);
    queue.leaderEpoch = leader.epoch;
    let request = requests.get(stream) ?? { recordSets: [], bytes: 0 };
    if (request.bytes + recordSet.sizeBytes > requestBytes && request.bytes > 0) {
      this.#send(stream, request.recordSets, now);
      request = { recordSets: [], bytes: 0 };
    }
    request.recordSets.push({
      recordSet,
      topic: this.#options.topicOf(queue.topicPartition.topic),
      leader,
    });
    request.bytes += recordSet.sizeBytes;
    requests.set(stream, request);
  }

  #lingersUntil(queue: PartitionQueue): number {
    const { lingerMs } = this.#options;
    if (lingerMs === 0 || this.#flushCount > 0 || queue.hasClosed) return 0;
    return (queue.oldestMs ?? 0) + lingerMs;
  }

  #send(stream: ProduceStream, recordSets: readonly AddressedRecordSet[], now: number): void {
    const { requestTimeoutMs, deliveryTimeoutMs, acks } = this.#options;
    const oldestMs = Math.min(
      ...recordSets.map(({ recordSet }) => recordSet.batches[0]?.createdMs ?? now),
    );
    const leftMs = oldestMs + deliveryTimeoutMs - now;
    stream.send(recordSets, Math.max(1, Math.min(requestTimeoutMs, leftMs)));
    for (const { recordSet } of recordSets) {
      if (acks === 0) recordSet.queue.succeed(recordSet, -1);
      this.#reschedule(recordSet.queue);
    }
  }

  #streamTo(leader: Leader, now: number): ProduceStream | null {
    const known = this.#streams.get(leader.nodeId);
    if (known !== undefined && hasSameAddress(known.leader, leader)) return known;
    if (known !== undefined) this.#cancel(known, `Broker ${leader.nodeId} changed its address`);
    const retryAtMs = this.#broken.get(leader.nodeId)?.retryAtMs ?? 0;
    if (now < retryAtMs) {
      this.#wakeAt(retryAtMs);
      return null;
    }
    const { connections, acks, transactionalId, guard, runtime } = this.#options;
    const clock = this.#clock;
    const { timers } = runtime;
    const events = {
      onResult: (sent: AddressedRecordSet, result: ProduceResult) => this.#onResult(sent, result),
      onUnexpectedError: () => this.#options.metadata.refreshSoon(),
      onThrottled: (throttleTimeMs: number) => this.#logThrottled(leader.nodeId, throttleTimeMs),
      onReady: () => this.#onReady(leader.nodeId),
      onClosed: (error: SordiniError, unanswered: readonly AddressedRecordSet[]) =>
        this.#onClosed(stream, error, unanswered),
    };
    const context = { clock, timers, guard, connections, transactionalId };
    const stream: ProduceStream = new ProduceStream({ ...context, leader, acks, events });
    this.#streams.set(leader.nodeId, stream);
    return stream;
  }

  #logThrottled(nodeId: number, throttleTimeMs: number): void {
    const now = this.#clock.monotonicMs();
    if (now < this.#throttleLogDueMs) return;
    this.#throttleLogDueMs = now + throttleLogIntervalMs;
    const { log } = this.#options.runtime;
    log?.warn(
      { nodeId, throttleTimeMs },
      "A broker is throttling this producer because of a quota",
    );
  }

  #onReady(nodeId: number): void {
    this.#broken.delete(nodeId);
    if (this.#listed.size > 0) this.#dispatchSoon();
  }

  /** Retries the unanswered record sets in order, because their outcome is unknown. */
  #onClosed(
    stream: ProduceStream,
    error: SordiniError,
    unanswered: readonly AddressedRecordSet[],
  ): void {
    const { nodeId } = stream.leader;
    if (this.#streams.get(nodeId) === stream) this.#streams.delete(nodeId);
    const failures = (this.#broken.get(nodeId)?.failures ?? 0) + 1;
    // Each failure also refreshes the metadata, so this delay determines how soon the producer
    // finds a new leader.
    const delayMs = this.#retryDelayMs(Math.ceil(failures / reconnectsPerBackoffStep));
    const retryAtMs = this.#clock.monotonicMs() + delayMs;
    this.#broken.set(nodeId, { failures, retryAtMs });
    for (const { recordSet } of unanswered) this.#retry(recordSet, error);
    for (const queue of this.#listed) {
      if (this.#leaderOf(queue)?.nodeId !== nodeId) continue;
      queue.unknownSinceMs = null;
      // The broken stream counts as a failed attempt even for a queue that sent nothing on it.
      if (queue.lastError !== error) queue.failed(error);
    }
    this.#options.metadata.refreshSoon();
    this.#dispatchSoon();
  }

  #cancel(stream: ProduceStream, reason: string): void {
    this.#onClosed(stream, new ConnectionError(reason), stream.cancel());
  }

  #onResult(sent: AddressedRecordSet, result: ProduceResult): void {
    const { recordSet } = sent;
    const { queue } = recordSet;
    const { topicPartition } = queue;
    if (!queue.isAwaited(recordSet)) return; // It was requeued behind an earlier record set.
    if (result.errorCode === 0) {
      queue.succeed(recordSet, result.baseOffset);
      return this.#handleFirstRejection(queue);
    }
    const error = errorOf(result.errorCode, result.errorMessage, topicPartition);
    if (!error.retriable) {
      recordSet.rejection = error;
      return this.#handleFirstRejection(queue);
    }
    const { metadata } = this.#options;
    const { currentLeader } = result;
    const isNew =
      currentLeader !== null &&
      metadata.learnLeader(sent.topic, topicPartition.partition, currentLeader);
    this.#retry(recordSet, error, isNew ? 0 : undefined);
    if (!isNew) metadata.refreshSoon([sent.leader]);
  }

  /**
   * Handles a rejection only once all earlier record sets have their responses. The rejection may
   * be a consequence of an earlier failure, and handling it now would resend those needlessly.
   */
  #handleFirstRejection(queue: PartitionQueue): void {
    const first = queue.firstInFlight;
    const error = first?.rejection ?? null;
    if (first === undefined || error === null) return this.#reschedule(queue);
    if (queue.isFinalRejection(first, error)) {
      queue.handleRejection(first, error);
      return this.#reschedule(queue);
    }
    this.#retry(first, error);
    this.#options.metadata.refreshSoon();
  }

  #retry(recordSet: RecordSet, error: SordiniError, delayMs?: number): void {
    const { queue } = recordSet;
    if (!queue.isAwaited(recordSet)) return;
    queue.failed(error);
    const fields = { ...queue.topicPartition, attempt: queue.failures, err: error };
    this.#options.runtime.log?.debug(fields, "A produce request failed");
    // The topic counts as deleted only if brokers report that without interruption.
    if (!isUnknownTopic(error)) queue.unknownSinceMs = null;
    else queue.unknownSinceMs ??= this.#clock.monotonicMs();
    queue.retryAtMs = this.#clock.monotonicMs() + (delayMs ?? this.#retryDelayMs(queue.failures));
    queue.requeueInFlight();
    // Check the deadline now, because the batch may be in flight again at every tick.
    this.#expire(queue);
    this.list(queue);
    this.#dispatchSoon();
  }

  /** Requests a producer id. The response triggers another dispatch. */
  #awaitProducerId(queue: PartitionQueue, now: number): void {
    const { producerIds } = this.#options;
    if (producerIds?.error) this.#backOff(queue, producerIds.error, now);
    producerIds?.request();
  }

  #backOff(queue: PartitionQueue, reason: SordiniError, now: number): void {
    queue.failed(this.#options.metadata.lastError ?? reason);
    queue.retryAtMs = now + this.#retryDelayMs(queue.failures);
    this.#options.metadata.refreshSoon();
    this.#wakeAt(queue.retryAtMs);
  }

  #retryDelayMs(attempt: number): Millis {
    return retryDelayMs(this.#options.runtime.rng, attempt);
  }

  /** Reschedules a queue that has more to send, and stops tracking an idle one. */
  #reschedule(queue: PartitionQueue): void {
    if (!queue.isEmpty) this.list(queue);
    else if (!queue.isInFlight) {
      this.#busy.delete(queue);
      this.#unlist(queue); // The next record adds it back.
    }
    if (this.#busy.size > 0) return;
    this.#ticking?.cancel();
    this.#ticking = null;
  }

  #unlist(queue: PartitionQueue): void {
    queue.isListed = false;
    this.#listed.delete(queue);
  }

  #wakeAt(atMs: number): void {
    if (this.#wake !== null && this.#wake.atMs <= atMs) return;
    this.#wake?.timer.cancel();
    const delayMs = Math.max(0, Math.ceil(atMs - this.#clock.monotonicMs()));
    const timer = this.#options.runtime.timers.after(delayMs, () => {
      this.#wake = null;
      this.#dispatchSoon();
    });
    this.#wake = { timer, atMs };
  }

  /** Schedules the periodic check, which runs while any batch is unsettled. */
  #tickLater(): void {
    this.#ticking = this.#options.runtime.timers.after(senderTickMs, () => {
      this.#ticking = null;
      this.#tick();
      if (this.#busy.size > 0 && this.#ticking === null) this.#tickLater();
    });
  }

  #tick(): void {
    const now = this.#clock.monotonicMs();
    const { metadata } = this.#options;
    for (const queue of this.#busy) {
      this.#expire(queue);
      this.#reschedule(queue);
    }
    for (const stream of this.#streams.values()) this.#watch(stream, now);
    const stuck = [...this.#busy].flatMap((queue) => queue.stuck ?? []);
    this.#options.waits.report(stuck);
    // A silent leader may have been partitioned from the cluster and replaced.
    const isSilent = stuck.some(({ sinceMs }) => now - sinceMs > silentBrokerMs);
    if (isSilent && metadata.ageMs > silentBrokerMs) {
      metadata.refreshSoon([...this.#busy].flatMap((queue) => this.#leaderOf(queue) ?? []));
    } else if (metadata.isOld) metadata.refreshSoon();
  }

  #expire(queue: PartitionQueue): void {
    const { deliveryTimeoutMs, topicTimeoutMs } = this.#options;
    expireBatches(queue, { now: this.#clock.monotonicMs(), deliveryTimeoutMs, topicTimeoutMs });
  }

  #watch(stream: ProduceStream, now: number): void {
    const silentMs = now - (stream.oldestSentMs ?? now);
    const { requestTimeoutMs, deliveryTimeoutMs } = this.#options;
    // A live broker always responds within the request's timeout.
    if (silentMs > Math.min(requestTimeoutMs, deliveryTimeoutMs) + silentBrokerMs) {
      const { nodeId } = stream.leader;
      this.#cancel(stream, `Broker ${nodeId} has not responded for ${Math.round(silentMs)} ms`);
    }
  }

  #hasNewLeader(queue: PartitionQueue): boolean {
    const leader = this.#leaderOf(queue);
    return leader !== undefined && leader.epoch > queue.leaderEpoch;
  }

  /** Never returns a leader older than the last one used, as it may lack acknowledged batches. */
  #leaderOf({ topicPartition, leaderEpoch }: PartitionQueue): Leader | undefined {
    const topic = this.#options.topicOf(topicPartition.topic);
    const leader = this.#options.metadata.leaderOf(topic, topicPartition.partition);
    return leader !== undefined && leader.epoch >= leaderEpoch ? leader : undefined;
  }
}

function hasSameAddress(a: Leader, b: Leader): boolean {
  return a.address.host === b.address.host && a.address.port === b.address.port;
}

function noLeader({ topicPartition }: PartitionQueue): SordiniError {
  const message = `${topicPartition.topic}-${topicPartition.partition} currently has no leader`;
  return new SordiniError("LEADER_NOT_AVAILABLE", message, topicPartition);
}
