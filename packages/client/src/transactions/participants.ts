import type { Clock, Millis } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import { apis } from "@sordini/wire";
import { throwIfError } from "../cluster/coordinators.ts";
import { errorOf, isUnknownTopic, type SordiniError } from "../errors.ts";
import { partitionsPerRequestMax } from "../limits.ts";
import { faultOf } from "../runtime/guard.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { CoordinatorBroker, CoordinatorClient } from "./coordinator.ts";
import { isRefusal, mayHaveTakenEffect } from "./failures.ts";

/** A group id, or a partition. A partition must always be represented by the same object. */
export type Participant = TopicPartition | string;

export interface ParticipantsOptions {
  readonly clock: Clock;
  readonly coordinator: CoordinatorClient;
  readonly transactionalId: string;
  readonly topicTimeoutMs: Millis;
}

/** The partitions and groups of one version 1 transaction, which it must add before it writes. */
export class Participants {
  readonly #options: ParticipantsOptions;
  readonly #added = new Set<Participant>();
  readonly #wanted = new Set<Participant>();
  /** When the coordinator began to report that a topic does not exist. */
  #unknownSinceMs: Millis | null = null;
  #firstRequestMs: Millis | null = null;
  /** Whether a request that was not refused may have opened the transaction. */
  #hasRequestInDoubt = false;
  /** The error with which the coordinator refused a participant, if it did. */
  refusal: SordiniError | null = null;
  /** Whether a request without a response may still arrive, and affect the next transaction. */
  hasLostRequest = false;

  constructor(options: ParticipantsOptions) {
    this.#options = options;
  }

  get needsRequest(): boolean {
    return this.#wanted.size > 0 && this.refusal === null;
  }

  /** For how long the transaction may have been open on the coordinator, or 0 if it cannot be. */
  get ageMs(): Millis {
    const mayBeOpen = this.#added.size > 0 || this.#hasRequestInDoubt;
    if (this.#firstRequestMs === null || !mayBeOpen) return 0;
    return this.#options.clock.monotonicMs() - this.#firstRequestMs;
  }

  /** Returns whether the participant has been added. If not, a later `addNext` adds it. */
  include(participant: Participant): boolean {
    if (this.#added.has(participant)) return true;
    this.#wanted.add(participant);
    return false;
  }

  /** Sends one request. Rejects with a retriable error, and stores any other in `refusal`. */
  async addNext(producer: ProducerIdentity): Promise<void> {
    const { coordinator, clock, topicTimeoutMs } = this.#options;
    const broker = await coordinator.locate();
    this.#firstRequestMs ??= clock.monotonicMs();
    try {
      for (const participant of await this.#send(broker, producer)) {
        this.#wanted.delete(participant);
        this.#added.add(participant);
      }
      this.#unknownSinceMs = null;
    } catch (caught) {
      const error = faultOf(caught);
      const now = clock.monotonicMs();
      this.hasLostRequest ||= mayHaveTakenEffect(error);
      this.#hasRequestInDoubt ||= !isRefusal(error) && mayHaveTakenEffect(error);
      this.#unknownSinceMs = isUnknownTopic(error) ? (this.#unknownSinceMs ?? now) : null;
      const isDeleted = now - (this.#unknownSinceMs ?? Infinity) >= topicTimeoutMs;
      if (!isRefusal(error) && !isDeleted) throw error;
      this.refusal = error;
    }
  }

  async #send(broker: CoordinatorBroker, producer: ProducerIdentity): Promise<Participant[]> {
    const { coordinator, transactionalId } = this.#options;
    const wanted = [...this.#wanted].slice(0, partitionsPerRequestMax);
    const [groupId] = wanted;
    if (typeof groupId === "string") {
      const body = { transactionalId, ...producer, groupId };
      await coordinator.call(broker, { api: apis.addOffsetsToTxn, body }, throwIfError);
      return [groupId];
    }
    const partitions = wanted.filter((participant) => typeof participant !== "string");
    const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
    const body = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: Array.from(byTopic, ([name, ofTopic]) => ({
        name,
        partitions: ofTopic.map(({ partition }) => partition),
      })),
    };
    await coordinator.call(broker, { api: apis.addPartitionsToTxn, body }, (response) => {
      const errors = response.resultsByTopicV3AndBelow.flatMap(
        ({ name: topic, resultsByPartition }) =>
          resultsByPartition.flatMap(({ partitionIndex: partition, partitionErrorCode: code }) =>
            code === 0 ? [] : [errorOf(code, null, { topic, partition })],
          ),
      );
      const error = errors.find(({ code }) => code !== "OPERATION_NOT_ATTEMPTED") ?? errors[0];
      if (error !== undefined) throw error;
    });
    return partitions;
  }
}
