import type { Millis, Timer } from "@sordini/base";
import { apis } from "@sordini/wire";
import type { Connections } from "../cluster/connections.ts";
import {
  type FetchedPartition,
  type FetchResponse,
  leaderHintOf,
  recordSetOf,
} from "../cluster/fetch-responses.ts";
import type { LeaderHint } from "../cluster/metadata.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import { errorOf, SordiniError } from "../errors.ts";
import {
  bufferStallMs,
  fetchWaitMsMax,
  partitionFetchBytesMax,
  shortFetchWaitMs,
  shortFetchWaitsForMs,
  windowStallMs,
} from "../limits.ts";
import type { ConsumerSettings } from "../options/options.ts";
import type { Address } from "../runtime/address.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { AssignedPartition, Attachment } from "./assigned-partition.ts";
import { type FetchPosition, FetchSession, isServed } from "./fetch-session.ts";
import { FetchWindow } from "./fetch-window.ts";

export interface FetchLoopEvents {
  /** Delivers a partition's offsets and its batches, if any. `release` must follow for them. */
  onFetched(partition: AssignedPartition, result: FetchedPartition, bytes: Uint8Array): void;
  /** Reports an error, a diverging epoch or a redirect. The partition has been unassigned. */
  onRefused(partition: AssignedPartition, result: FetchedPartition, hint: LeaderHint | null): void;
  /** The partition's chunks must be released, and the partition assigned again. */
  onEvicted(partition: AssignedPartition): void;
  /** Called once when the loop ends for any reason other than `close`. */
  onClosed(error: SordiniError): void;
}

export interface FetchLoopOptions {
  /** A runtime whose timers are wrapped by `guard`. */
  readonly runtime: Runtime;
  readonly guard: Guard;
  readonly connections: Connections;
  readonly address: Address;
  readonly settings: Pick<ConsumerSettings, "minBytes" | "maxWaitMs" | "isolation">;
  /** How long a response may take after its wait in the broker. */
  readonly requestTimeoutMs: number;
  /** The bytes that may be requested or unread. One batch may exceed them (KIP-74). */
  readonly bufferBytes: number;
  /** If it is empty, the broker does not redirect the consumer to a follower. */
  readonly rack: string;
  readonly events: FetchLoopEvents;
}

interface Position extends FetchPosition {
  readonly assigned: AssignedPartition;
  /** False while the partition has read ahead far enough. */
  isInSession: boolean;
}

/**
 * Fetches from one broker on a connection of its own, one request at a time, and ahead of the
 * application as far as its window allows. A window that stays full grows, and at last is
 * divided among the partitions (docs/design/sdk.md#consumer).
 */
export class FetchLoop {
  readonly #options: FetchLoopOptions;
  readonly #session = new FetchSession<Position>();
  readonly #positions = new Map<AssignedPartition, Position>();
  readonly #window: FetchWindow;
  /** Null once the loop has ended. */
  #connection: BrokerConnection | null;
  #inFlight: { mayWaitLong: boolean } | null = null;
  /** True from an assignment until the end of its tick, so that one request carries them all. */
  #isCollecting = false;
  #shortWaitsUntilMs: Millis = -Infinity;
  #reconnectTimer: Timer | null = null;
  /** Runs while a full buffer prevents the next request. */
  #stallTimer: Timer | null = null;
  #isThrottled = false;

  constructor(options: FetchLoopOptions) {
    this.#options = options;
    this.#window = new FetchWindow(options.bufferBytes);
    this.#connection = this.#connect();
  }

  get isConnected(): boolean {
    return Boolean(this.#connection?.capabilities);
  }

  get partitions(): readonly AssignedPartition[] {
    return [...this.#positions.keys()];
  }

  /** Fetches the partition from its `nextOffset`. */
  assign(assigned: AssignedPartition, attachment: Attachment): void {
    assigned.source = this;
    assigned.attachedTo = attachment;
    const { topic, partition, nextOffset, leaderEpoch } = assigned;
    const position = {
      assigned,
      topic,
      partition,
      topicId: attachment.topicId,
      currentLeaderEpoch: attachment.leaderEpoch,
      fetchOffset: nextOffset,
      lastFetchedEpoch: checkableEpoch(leaderEpoch, attachment.leaderEpoch),
      partitionMaxBytes: assigned.readAhead.requestBytes,
      isInSession: false,
    };
    this.#positions.set(assigned, position);
    this.onDemandChanged(assigned);
  }

  /** Adds the partition to the next requests or omits it, as its `readAhead` says. */
  onDemandChanged(assigned: AssignedPartition): void {
    const position = this.#positions.get(assigned);
    if (position === undefined) return;
    const { wantsFetch, requestBytes } = assigned.readAhead;
    if (position.partitionMaxBytes !== requestBytes) this.#session.resize(position);
    position.partitionMaxBytes = requestBytes;
    if (position.isInSession === wantsFetch) return;
    position.isInSession = wantsFetch;
    if (!wantsFetch) return this.#session.remove(position);
    this.#session.put(position);
    this.#fetchSoon();
  }

  unassign(assigned: AssignedPartition): void {
    const position = this.#positions.get(assigned);
    if (position === undefined) return;
    assigned.source = null;
    this.#positions.delete(assigned);
    this.#session.remove(position);
  }

  /** Frees the buffer of bytes that were read or dropped. */
  release(
    assigned: AssignedPartition,
    chunk: { readonly bytes: number; readonly fetchedAtMs: Millis; readonly isRead: boolean },
  ): void {
    const { readAhead } = assigned;
    const nowMs = this.#options.runtime.clock.monotonicMs();
    this.#window.release(chunk.bytes, nowMs);
    readAhead.unreadBytes -= chunk.bytes;
    if (readAhead.unreadBytes === 0) readAhead.wasServed = false;
    const ageMs = nowMs - chunk.fetchedAtMs;
    if (chunk.isRead && ageMs < bufferStallMs) readAhead.limitBytes *= 2;
    this.onDemandChanged(assigned);
    this.#fetch();
  }

  close(): void {
    const connection = this.#connection;
    this.#connection = null;
    this.#inFlight = null;
    this.#reconnectTimer?.cancel();
    this.#stallTimer?.cancel();
    connection?.close(new SordiniError("CLIENT_CLOSED", "The fetch was cancelled"));
  }

  #connect(): BrokerConnection {
    const { connections, address, guard } = this.#options;
    const connection: BrokerConnection = connections.open(address, {
      onReady: guard.wrap(() => this.#fetch()),
      onClosed: guard.wrap((error) => {
        if (connection === this.#connection) this.#fail(error);
      }),
    });
    return connection;
  }

  /** Makes space for the partitions that have nothing, while others keep the window full. */
  #onStalled(): void {
    this.#stallTimer = null;
    this.#fetchSoon();
    if (!this.partitions.some(({ readAhead }) => readAhead.isStarved)) return;
    if (this.#window.canGrow) this.#window.grow(this.#options.runtime.clock.monotonicMs());
    else this.#divideBuffer();
  }

  /** Limits each partition to an equal portion, and evicts the rest. */
  #divideBuffer(): void {
    const { bufferBytes, events } = this.#options;
    const { partitions } = this;
    const limitBytes = Math.ceil(bufferBytes / 2 / partitions.length);
    const batchBytes = partitions.reduce(
      (max, each) => Math.max(max, each.readAhead.batchBytes),
      0,
    );
    for (const assigned of partitions) {
      assigned.readAhead.limitBytes = limitBytes;
      assigned.readAhead.batchBytes ||= batchBytes;
      if (assigned.readAhead.hasExcess) events.onEvicted(assigned);
      else this.onDemandChanged(assigned);
    }
    // If even one batch of each partition is too much, those that were served give way.
    for (const assigned of partitions) {
      if (this.#window.isFull && assigned.readAhead.wasServed) events.onEvicted(assigned);
    }
  }

  #fetchSoon(): void {
    if (this.#isCollecting) return;
    this.#isCollecting = true;
    this.#options.runtime.timers.soon(() => {
      this.#isCollecting = false;
      this.#interrupt();
      this.#fetch();
    });
  }

  #fetch(): void {
    if (this.#inFlight !== null || this.#isCollecting || this.#session.isEmpty) return;
    const { settings, rack, guard, runtime, requestTimeoutMs } = this.#options;
    if (!this.#connection?.capabilities) return;
    if (this.#window.isFull) {
      const stallMs = this.#window.canGrow ? windowStallMs : bufferStallMs;
      this.#stallTimer ??= runtime.timers.after(stallMs, () => this.#onStalled());
      return;
    }
    this.#stallTimer?.cancel();
    this.#stallTimer = null;
    const nowMs = runtime.clock.monotonicMs();
    this.#window.onRequest(nowMs);
    const maxBytes = this.#window.responseBytes;
    const isShort = nowMs < this.#shortWaitsUntilMs;
    const maxWaitMs = Math.min(settings.maxWaitMs, isShort ? shortFetchWaitMs : fetchWaitMsMax);
    const session = this.#session.nextRequest();
    const body = {
      maxWaitMs,
      minBytes: Math.max(1, Math.min(settings.minBytes, maxBytes, partitionFetchBytesMax)),
      maxBytes,
      isolationLevel: Number(settings.isolation === "read_committed"),
      rackId: rack,
      isInterruptible: true,
      // V8 copies a spread in this position with a slow runtime call.
      sessionId: session.sessionId,
      sessionEpoch: session.sessionEpoch,
      topics: session.topics,
      forgottenTopicsData: session.forgottenTopicsData,
    };
    const inFlight = { mayWaitLong: maxWaitMs > shortFetchWaitMs };
    this.#inFlight = inFlight;
    const { maxVersion } = this.#session;
    const timeoutMs = maxWaitMs + requestTimeoutMs;
    this.#connection.request({ api: apis.fetch, body, timeoutMs, maxVersion }).then(
      guard.wrap((response) => {
        if (this.#inFlight === inFlight) this.#onResponse(response);
      }),
      guard.wrap((error: SordiniError) => {
        if (this.#inFlight === inFlight) this.#fail(error);
      }),
    );
  }

  /**
   * Keeps a new position from waiting for the request in flight. On Sordini, any further request
   * ends the wait. On Kafka, the loop reconnects once, and then uses short waits for as long as
   * positions keep changing.
   */
  #interrupt(): void {
    if (this.#inFlight === null || this.#connection === null) return;
    const { runtime, requestTimeoutMs } = this.#options;
    const { mayWaitLong } = this.#inFlight;
    this.#inFlight.mayWaitLong = false;
    if (this.#connection.capabilities?.isSordini) {
      if (!mayWaitLong) return;
      const body = { maxWaitMs: 0, minBytes: 0, topics: [] };
      const request = { api: apis.fetch, body, timeoutMs: requestTimeoutMs };
      this.#connection.request(request).catch(() => {}); // `onClosed` reports the failure.
      return;
    }
    this.#shortWaitsUntilMs = runtime.clock.monotonicMs() + shortFetchWaitsForMs;
    // A new connection would evade the quota.
    if (!mayWaitLong || this.#isThrottled) return;
    this.#reconnectTimer = runtime.timers.after(shortFetchWaitMs, () => {
      this.close();
      this.#session.restart();
      this.#connection = this.#connect();
    });
  }

  #onResponse(response: FetchResponse): void {
    this.#reconnectTimer?.cancel();
    this.#isThrottled = response.throttleTimeMs > 0;
    const error = response.errorCode === 0 ? null : errorOf(response.errorCode, null);
    if (error === null) {
      this.#window.onResponse(recordBytesIn(response), this.#options.runtime.clock.monotonicMs());
      for (const [position, result] of this.#session.accept(response)) {
        if (this.#connection === null) return;
        const isCurrent = this.#positions.get(position.assigned) === position;
        if (isCurrent) this.#onResult(position, result, response);
      }
    } else if (this.#session.isIncremental && error.retriable) {
      this.#session.restart(); // The broker has evicted the session.
    } else {
      this.#fail(error);
    }
    this.#inFlight = null;
    this.#fetch();
  }

  #onResult(position: Position, result: FetchedPartition, response: FetchResponse): void {
    const { events } = this.#options;
    const { assigned } = position;
    if (!isServed(result)) {
      this.unassign(assigned);
      events.onRefused(assigned, result, leaderHintOf(result, response));
      return;
    }
    const { bytes, nextOffset, lastEpoch, largestBatchBytes, isReadable } = recordSetOf(result);
    if (!isReadable) {
      // The iteration fails when it reaches these bytes, after it has delivered the earlier ones.
      this.unassign(assigned);
    } else if (nextOffset > position.fetchOffset) {
      position.fetchOffset = nextOffset;
      position.lastFetchedEpoch = checkableEpoch(lastEpoch, position.currentLeaderEpoch);
      if (position.isInSession) this.#session.put(position);
      assigned.readAhead.batchBytes = largestBatchBytes;
    }
    this.#window.add(bytes.length);
    assigned.readAhead.unreadBytes += bytes.length;
    this.onDemandChanged(assigned);
    events.onFetched(assigned, result, bytes);
  }

  #fail(error: SordiniError): void {
    this.close();
    this.#options.events.onClosed(error);
  }
}

function recordBytesIn({ responses }: FetchResponse): number {
  let bytes = 0;
  for (const { partitions } of responses) {
    for (const { records } of partitions) bytes += records?.length ?? 0;
  }
  return bytes;
}

/**
 * A leader refuses an epoch that is newer than its own. An offset that was committed with the epoch
 * of another cluster would otherwise block its partition forever.
 */
function checkableEpoch(epoch: number, currentLeaderEpoch: number): number {
  return epoch <= currentLeaderEpoch ? epoch : -1;
}
