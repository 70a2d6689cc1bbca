import type { Clock } from "@sordini/base";
import { clientService, type ReceivedResponseOf } from "@sordini/rpc";
import type { Leader, TopicInfo } from "../cluster/metadata.ts";
import { openStream, type StreamContext } from "../cluster/stream.ts";
import { SordiniError } from "../errors.ts";
import type { OpenStream } from "../runtime/transport.ts";
import type { RecordSet } from "./partition-queue.ts";

type ProduceMethod = typeof clientService.produce;
export type ProduceResult = ReceivedResponseOf<ProduceMethod>["results"][number];

/** A record set with the topic and leader that it is sent to. */
export interface AddressedRecordSet {
  readonly recordSet: RecordSet;
  readonly topic: TopicInfo;
  readonly leader: Leader;
}

export interface ProduceStreamEvents {
  onResult(sent: AddressedRecordSet, result: ProduceResult): void;
  /** Called for an error about a record set that is no longer awaited. */
  onUnexpectedError(): void;
  /** Called when a quota makes the broker withhold credit for about this long. */
  onThrottled(throttleTimeMs: number): void;
  /** Called when the stream may be able to send again. */
  onReady(): void;
  /** Called when the stream breaks. The outcome of `unanswered` is unknown. */
  onClosed(error: SordiniError, unanswered: readonly AddressedRecordSet[]): void;
}

export interface ProduceStreamOptions extends StreamContext {
  readonly clock: Clock;
  readonly leader: Leader;
  readonly acks: number;
  readonly transactionalId: string;
  readonly events: ProduceStreamEvents;
}

interface Unanswered {
  readonly sentMs: number;
  readonly recordSets: Map<string, AddressedRecordSet>;
}

/** The stream of produce requests to one broker. A closed stream is replaced, never reopened. */
export class ProduceStream {
  readonly leader: Leader;
  readonly #clock: Clock;
  readonly #acks: number;
  readonly #transactionalId: string;
  readonly #events: ProduceStreamEvents;
  readonly #stream: OpenStream<ProduceMethod>;
  readonly #unanswered = new Map<number, Unanswered>();
  #creditBytes = 0;
  #throttledBy: SordiniError | null = null;
  #isDrained = true;
  #nextRequestId = 1;

  constructor({ clock, leader, acks, transactionalId, events, ...context }: ProduceStreamOptions) {
    this.#clock = clock;
    this.leader = leader;
    this.#acks = acks;
    this.#transactionalId = transactionalId;
    this.#events = events;
    this.#stream = openStream({ ...context, address: leader.address }, clientService.produce, {
      onMessage: (message) => this.#onResponse(message),
      onDrain: () => {
        this.#isDrained = true;
        this.#events.onReady();
      },
      onClosed: (error) => this.#events.onClosed(error, this.#forgetAll()),
    });
  }

  /** Whether flow control allows another request. That request may overdraw the credit. */
  get isReady(): boolean {
    return this.#isDrained && this.#creditBytes > 0;
  }

  /** Explains why the stream has no credit, if the reason is a quota. */
  get throttledBy(): SordiniError | null {
    return this.#throttledBy;
  }

  /** When the oldest unanswered request was sent, if there is one. */
  get oldestSentMs(): number | undefined {
    const [oldest] = this.#unanswered.values();
    return oldest?.sentMs;
  }

  /** Sends one request. With `acks: 0`, the broker responds only with errors. */
  send(recordSets: readonly AddressedRecordSet[], timeoutMs: number): void {
    const requestId = this.#nextRequestId++;
    for (const { recordSet } of recordSets) this.#creditBytes -= recordSet.sizeBytes;
    if (this.#acks !== 0) {
      const byKey = new Map(recordSets.map((sent) => [keyOf(sent), sent]));
      this.#unanswered.set(requestId, { sentMs: this.#clock.monotonicMs(), recordSets: byKey });
    }
    this.#isDrained = this.#stream.write({
      requestId,
      transactionalId: this.#transactionalId,
      acks: this.#acks,
      timeoutMs: Math.ceil(timeoutMs),
      partitions: recordSets.map(({ recordSet, topic, leader }) => ({
        topicId: topic.topicId,
        partition: recordSet.queue.topicPartition.partition,
        leaderEpoch: leader.epoch,
        recordSets: recordSet.batches.map(({ bytes }) => bytes as Uint8Array),
      })),
    });
  }

  /** Yields the record sets that are waiting for a response. */
  *unanswered(): Generator<AddressedRecordSet> {
    for (const { recordSets } of this.#unanswered.values()) yield* recordSets.values();
  }

  /** Stops tracking a record set, so that a late response for it is ignored. */
  forget(sent: AddressedRecordSet): void {
    for (const [requestId, { recordSets }] of this.#unanswered) {
      if (recordSets.get(keyOf(sent)) === sent) this.#markAnswered(requestId, keyOf(sent));
    }
  }

  /** Closes the stream without calling `onClosed`, and returns the unanswered record sets. */
  cancel(): readonly AddressedRecordSet[] {
    this.#stream.cancel();
    return this.#forgetAll();
  }

  #onResponse(response: ReceivedResponseOf<ProduceMethod>): void {
    const { creditBytes, revokedBytes, throttleTimeMs, results } = response;
    this.#creditBytes += creditBytes - revokedBytes;
    if (creditBytes > 0) this.#throttledBy = null;
    if (throttleTimeMs > 0) this.#onThrottled(throttleTimeMs);
    for (const result of results) {
      const key = `${result.topicId}:${result.partition}`;
      const sent = this.#unanswered.get(result.requestId)?.recordSets.get(key);
      if (sent === undefined) {
        // The record set was forgotten or sent with acks 0. An error suggests stale metadata.
        if (result.errorCode !== 0) this.#events.onUnexpectedError();
        continue;
      }
      this.#markAnswered(result.requestId, key);
      this.#events.onResult(sent, result);
    }
    this.#events.onReady();
  }

  #onThrottled(throttleTimeMs: number): void {
    const message = `Broker ${this.leader.nodeId} is throttling this client because of a quota`;
    this.#throttledBy = new SordiniError("THROTTLING_QUOTA_EXCEEDED", message);
    this.#events.onThrottled(throttleTimeMs);
  }

  #markAnswered(requestId: number, key: string): void {
    const request = this.#unanswered.get(requestId);
    request?.recordSets.delete(key);
    if (request?.recordSets.size === 0) this.#unanswered.delete(requestId);
  }

  #forgetAll(): readonly AddressedRecordSet[] {
    const recordSets = [...this.unanswered()];
    this.#unanswered.clear();
    return recordSets;
  }
}

function keyOf({ recordSet, topic }: AddressedRecordSet): string {
  return `${topic.topicId}:${recordSet.queue.topicPartition.partition}`;
}
