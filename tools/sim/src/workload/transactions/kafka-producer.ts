import {
  crc32c,
  type ErrorName,
  errorName,
  isRetriable,
  type Millis,
  type Offset,
} from "@sordini/base";
import type { ProducerIdentity, TransactionResult, TransactionVersion } from "@sordini/model";
import { nodeCompression } from "@sordini/compression";
import { BatchBuilder } from "@sordini/records";
import type { TransactionOutcome } from "@sordini/toolkit/history";
import { apis, zeroUuid } from "@sordini/wire";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { Location, PartitionName } from "../cluster-client.ts";
import { loadCodecs } from "../load-batches.ts";
import { type CoordinatorKey, type KafkaClient, transactionKeyType } from "./kafka-client.ts";
import { nameOf } from "./transaction-topics.ts";

export interface KafkaProducerOptions {
  readonly kafka: KafkaClient;
  readonly transactionalId: string;
  readonly version: TransactionVersion;
  readonly transactionTimeoutMs: () => Millis;
  /** Returns true once the producer must stop retrying. */
  readonly isStopped: () => boolean;
}

/** A record to send. The producer sets `offset` when it is acknowledged. */
export interface OutgoingRecord {
  readonly key?: string;
  readonly value: string;
  offset: Offset | null;
}

interface Batch {
  readonly records: readonly OutgoingRecord[];
  readonly bytes: Uint8Array;
}

/** The result of an attempt: NONE, an error, or null if there was no response. */
type Attempt = ErrorName | null;

/** A send fails after this many attempts, as it does after `delivery.timeout.ms`. */
const sendAttemptsMax = 8;
const noIdentity: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

/** The versions of the requests that select each transaction protocol (KIP-890). */
const apiVersions = {
  1: { produce: 9, txnOffsetCommit: 3, endTxn: 3 },
  2: { produce: 12, txnOffsetCommit: 5, endTxn: 5 },
} as const;

/**
 * A transactional producer that follows the protocol as Kafka's Java client does, in either
 * version. It retries retriable errors, and moves to a new epoch after a failed request (KIP-360).
 * Call one method at a time.
 */
export class KafkaProducer {
  readonly #options: KafkaProducerOptions;
  readonly #coordinator: CoordinatorKey;
  #identity = noIdentity;
  readonly #sequences = new Map<string, number>();
  /** The partitions that a version 1 producer has added to its open transaction. */
  readonly #added = new Set<string>();
  /** True if a request of the open transaction has failed, and may still take effect. */
  #needsNewEpoch = false;

  constructor(options: KafkaProducerOptions) {
    this.#options = options;
    this.#coordinator = { keyType: transactionKeyType, key: options.transactionalId };
  }

  /** Obtains a first identity or the next epoch. Returns false if the producer is fenced. */
  async init(): Promise<boolean> {
    const { kafka, transactionalId } = this.#options;
    const transactionTimeoutMs = this.#options.transactionTimeoutMs();
    const body = { transactionalId, transactionTimeoutMs, ...this.#identity };
    const result = await this.#retry(async () => {
      const request = { api: apis.initProducerId, version: 4, body };
      const reply = await kafka.sendToCoordinator(this.#coordinator, request, errorCodeOf);
      if (reply?.error === "NONE") this.#adopt(reply.response);
      return reply?.error ?? null;
    });
    this.#added.clear();
    this.#needsNewEpoch = false;
    return result === "NONE";
  }

  /** Pipelines the batches. Returns false if the transaction must be aborted. */
  async send(
    partition: PartitionName,
    batches: readonly (readonly OutgoingRecord[])[],
  ): Promise<boolean> {
    if (!(await this.#addPartition(partition))) return false;
    const unsent = batches.map((records) => this.#seal(partition, records));
    return this.#complete(() => this.#produce(partition, unsent));
  }

  /** Sends a batch without waiting for the response. The transaction must then be aborted. */
  async sendAndGiveUp(partition: PartitionName, records: readonly OutgoingRecord[]): Promise<void> {
    if (!(await this.#addPartition(partition))) return;
    this.#needsNewEpoch = true;
    void this.#produce(partition, [this.#seal(partition, records)]);
  }

  /** Adds an offset, by default without naming a group member. Returns false as `send` does. */
  async sendOffset(
    group: CoordinatorKey,
    position: PartitionName & { readonly offset: Offset },
    member = { memberId: "", generationId: -1 },
  ): Promise<boolean> {
    const { kafka, transactionalId, version } = this.#options;
    const header = { transactionalId, groupId: group.key, ...this.#identity };
    const add = async (): Promise<Attempt> => {
      const request = { api: apis.addOffsetsToTxn, version: 3, body: header };
      const reply = await kafka.sendToCoordinator(this.#coordinator, request, errorCodeOf);
      return reply?.error ?? null;
    };
    if (!(await this.#add(group.key, add))) return false;
    const offset = { partitionIndex: position.partition, committedOffset: position.offset };
    const topicId = kafka.client.locate(position)?.topicId ?? zeroUuid;
    const partitions = [{ ...offset, committedMetadata: "" }];
    const topics = [{ name: position.topic, topicId, partitions }];
    const body = { ...header, ...member, generationIdOrMemberEpoch: member.generationId, topics };
    // As in Java, a producer names the topic by id only if it knows the id.
    const usesTopicId = version === 2 && topicId !== zeroUuid;
    const request = {
      api: apis.txnOffsetCommit,
      version: usesTopicId ? 6 : apiVersions[version].txnOffsetCommit,
      body,
    };
    return this.#complete(async () => {
      const reply = await kafka.sendToCoordinator(
        group,
        request,
        (response) => response.topics[0]?.partitions[0]?.errorCode,
      );
      return reply?.error ?? null;
    });
  }

  /** An error proves nothing if an earlier attempt may have taken effect. */
  async commit(): Promise<TransactionOutcome> {
    let isInDoubt = false;
    const result = await this.#retry(async () => {
      const attempt = await this.#end("commit");
      isInDoubt ||= attempt === null || attempt === "COORDINATOR_NOT_AVAILABLE";
      return attempt;
    });
    if (result === "NONE") return "committed";
    return isInDoubt ? "unknown" : "aborted";
  }

  /** Returns false if the producer cannot continue with another transaction. */
  async abort(): Promise<boolean> {
    const { version } = this.#options;
    const hasBegun = version === 2 || this.#added.size > 0;
    const result = hasBegun ? await this.#retry(() => this.#end("abort")) : "NONE";
    const isClean = result === "NONE" && (version === 2 || !this.#needsNewEpoch);
    return isClean || this.init();
  }

  async #end(result: TransactionResult): Promise<Attempt> {
    const { kafka, transactionalId, version } = this.#options;
    const body = { transactionalId, ...this.#identity, committed: result === "commit" };
    const request = { api: apis.endTxn, version: apiVersions[version].endTxn, body };
    const reply = await kafka.sendToCoordinator(this.#coordinator, request, errorCodeOf);
    if (version === 1 && reply?.error === "CONCURRENT_TRANSACTIONS") this.#checkChallenge();
    if (reply?.error !== "NONE") return reply?.error ?? null;
    this.#added.clear();
    if (version === 2) this.#adopt(reply.response);
    return "NONE";
  }

  /** By default, only a producer that has given up on a request may have to repeat an EndTxn. */
  #checkChallenge(): void {
    const { kafka, transactionalId } = this.#options;
    const { world, shape } = kafka.client.cluster;
    if (shape.checksConnectionsStrictly || kafka.hasUnansweredRequests) return;
    const text = `${transactionalId} was challenged although none of its requests was delayed`;
    world.fail(new InvariantViolation("NeverRefused", text));
  }

  #adopt({ producerId, producerEpoch }: ProducerIdentity): void {
    const { counts } = this.#options.kafka.client.cluster;
    if (this.#identity.producerEpoch > 32_000 && producerId !== this.#identity.producerId) {
      counts.add("producer ids replaced after the last epoch");
    }
    this.#identity = { producerId, producerEpoch };
    this.#sequences.clear();
  }

  #addPartition({ topic, partition }: PartitionName): Promise<boolean> {
    const { kafka, transactionalId } = this.#options;
    const body = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: this.#identity.producerId,
      v3AndBelowProducerEpoch: this.#identity.producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: [partition] }],
    };
    return this.#add(nameOf({ topic, partition }), async () => {
      const reply = await kafka.sendToCoordinator(
        this.#coordinator,
        { api: apis.addPartitionsToTxn, version: 3, body },
        (response) =>
          response.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode,
      );
      return reply?.error ?? null;
    });
  }

  /** In version 2 the broker adds the partition with the first write. */
  async #add(name: string, attempt: () => Promise<Attempt>): Promise<boolean> {
    if (this.#options.version === 2 || this.#added.has(name)) return true;
    const isAdded = await this.#complete(attempt);
    if (isAdded) this.#added.add(name);
    return isAdded;
  }

  #seal(partition: PartitionName, records: readonly OutgoingRecord[]): Batch {
    const { chance, process } = this.#options.kafka.client;
    const { producerId: id, producerEpoch: epoch } = this.#identity;
    const baseSequence = this.#sequences.get(nameOf(partition)) ?? 0;
    this.#sequences.set(nameOf(partition), baseSequence + records.length);
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    for (const record of records) builder.append(record, process.wallMs());
    const bytes = builder.build({
      crc32c,
      compressWith: { codec: chance.pick(loadCodecs), compression: nodeCompression },
      producer: { id, epoch, baseSequence, isTransactional: true },
    });
    return { records, bytes };
  }

  /** Sends the batches, removes those that were acknowledged, and returns the first error. */
  async #produce(name: PartitionName, unsent: Batch[]): Promise<Attempt> {
    const { kafka, transactionalId, version } = this.#options;
    const { client } = kafka;
    if (client.locate(name) === null) await client.refreshMetadata(name.topic);
    const location = client.locateMonotonic(name);
    if (location === null) return null;
    const wasLeading = this.#isLeading(location);
    const requests = unsent.map(({ bytes: records }) => {
      const topicData = [{ name: name.topic, partitionData: [{ index: name.partition, records }] }];
      const body = { transactionalId, acks: -1, timeoutMs: 500, topicData };
      return { api: apis.produce, version: apiVersions[version].produce, body };
    });
    for (const response of await kafka.send(location.leader, requests)) {
      const result = response?.responses[0]?.partitionResponses[0];
      if (result?.errorCode !== 0) {
        client.invalidateMetadata(name.topic);
        const error = result === undefined ? null : errorName(result.errorCode);
        if (error !== "OUT_OF_ORDER_SEQUENCE_NUMBER") return error;
        return this.#onSequenceError(name, wasLeading && !client.isReplaced(location));
      }
      for (const [i, record] of (unsent.shift()?.records ?? []).entries()) {
        record.offset = result.baseOffset + i;
      }
    }
    return "NONE";
  }

  /** Only a deposed leader can lack the earlier batches, unless their producer has expired. */
  #onSequenceError(partition: PartitionName, isFromLeader: boolean): Attempt {
    const { world, shape } = this.#options.kafka.client.cluster;
    if (!isFromLeader || shape.expiresProducers) return null;
    const text = `${nameOf(partition)} refused the next sequence of ${this.#coordinator.key}`;
    world.fail(new InvariantViolation("NeverRefused", text));
    return null;
  }

  #isLeading(location: Location): boolean {
    const leader = this.#options.kafka.client.cluster.replicaAt(location.leader, location);
    return leader?.replica.leaderEpoch === location.leaderEpoch;
  }

  /** Retries a request of the open transaction for a while. Returns false if it has failed. */
  async #complete(attempt: () => Promise<Attempt>): Promise<boolean> {
    const isDone = (await this.#retry(attempt, sendAttemptsMax)) === "NONE";
    this.#needsNewEpoch ||= !isDone;
    return isDone;
  }

  async #retry(attempt: () => Promise<Attempt>, attemptsMax = Infinity): Promise<Attempt> {
    const { kafka, isStopped } = this.#options;
    const { chance, cluster, process } = kafka.client;
    for (let count = 0; count < attemptsMax && !isStopped(); count++) {
      const result = await attempt();
      if (result !== null && result !== "NONE") {
        cluster.counts.add(`producers that got ${result}`);
        cluster.world.note(`client ${process.nodeId}: ${result}`);
      }
      if (result !== null && !isRetriable(result)) return result;
      await process.sleep(chance.within(1, 10 * 2 ** Math.min(count, 5)));
    }
    return null;
  }
}

function errorCodeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}
