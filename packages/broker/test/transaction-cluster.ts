import { type Failure, isFailure, isRetriable, type NodeId } from "@sordini/base";
import type { TransactionalIdentity, TransactionResult, TransactionVersion } from "@sordini/model";
import type { PartitionRef } from "@sordini/metadata";
import { iterateBatches, readMarker } from "@sordini/records";
import type { PartitionFailure, ProduceSuccess } from "../src/api.ts";
import type { TransactionsApi } from "../src/transactions/api.ts";
import { transactionStateTopic } from "../src/transactions/state-topic.ts";
import { batchOf, callFrom, valuesOf } from "./client.ts";
import { TestCluster } from "./cluster.ts";

export const transactionalId = "payments";
export const call = callFrom("producer:1", 1_000);

export interface NamedPartition extends PartitionRef {
  readonly topic: string;
}

/** Three brokers. At first broker 1 is the only coordinator, 2 leads `a` and 3 leads `b`. */
export class TransactionCluster extends TestCluster {
  stateLog!: PartitionRef;
  a!: NamedPartition;
  b!: NamedPartition;

  /** `minIsr` is that of the transaction log. */
  static async create({ minIsr = 2, brokerOptions = {} } = {}): Promise<TransactionCluster> {
    const cluster = new TransactionCluster();
    cluster.brokerOptions = brokerOptions;
    for (const id of [1, 2, 3]) await cluster.startBroker(id);
    const configs = { "cleanup.policy": "compact", "min.insync.replicas": String(minIsr) };
    cluster.stateLog = await cluster.topic(transactionStateTopic, { replicas: [1, 2, 3], configs });
    cluster.a = await cluster.named("a", [2, 3, 1]);
    cluster.b = await cluster.named("b", [3, 1, 2]);
    return cluster;
  }

  deleteTopic(name: string): void {
    this.controller.run({ kind: "deleteTopics", names: [name], topicIds: [] });
  }

  async named(topic: string, replicas: readonly NodeId[]): Promise<NamedPartition> {
    return { topic, ...(await this.topic(topic, { replicas })) };
  }

  /** The current coordinator. */
  get transactions(): TransactionsApi {
    return this.broker(this.state(this.stateLog).leader).transactions;
  }

  /** Advances the time until the promise has settled. */
  async run<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = () => (isSettled = true);
    void promise.then(settle, settle);
    await this.time.until(() => isSettled, 60_000);
    return promise;
  }

  /** Repeats a request at the current coordinator until it succeeds or fails for good. */
  async retry<T extends object | null>(
    request: (transactions: TransactionsApi) => Promise<T | Failure>,
  ): Promise<T | Failure> {
    for (let attempt = 1; ; attempt++) {
      const reply = await this.run(request(this.transactions));
      if (reply === null || !isFailure(reply) || !isRetriable(reply.error)) return reply;
      if (attempt === 20) throw new Error(`Still failing: ${reply.message}`);
      await this.time.advance(50);
    }
  }

  async producer(
    version: TransactionVersion,
    { hasSession = false, id = transactionalId, transactionTimeoutMs = 10_000 } = {},
  ): Promise<TestProducer> {
    const request = { transactionalId: id, transactionTimeoutMs, known: null, hasSession };
    const identity = await this.retry((transactions) => transactions.init(request, call));
    if (isFailure(identity)) throw new Error(identity.message);
    return new TestProducer(this, { transactionalId: id, ...identity }, version);
  }

  async transactionState(): Promise<string> {
    const described = await this.retry((each) => each.describe(transactionalId, call));
    return isFailure(described) ? described.error : described.state;
  }

  /** Returns the committed values and markers of a partition. Repeated markers appear once. */
  async contentOf(ref: PartitionRef): Promise<string[]> {
    const result = await this.at(this.state(ref).leader).fetch(ref);
    if (isFailure(result)) throw new Error(result.message);
    const entries = result.recordSets.flatMap((bytes) =>
      [...iterateBatches(bytes)].flatMap((batch) => {
        const marker = readMarker(bytes, batch);
        if (marker !== null) return [`<${marker.result}>`];
        return valuesOf(bytes.subarray(batch.position, batch.position + batch.header.sizeBytes));
      }),
    );
    return entries.filter((entry, i) => !entry.startsWith("<") || entry !== entries[i - 1]);
  }
}

/** A transactional producer that speaks one version of the protocol. */
export class TestProducer {
  identity: TransactionalIdentity;
  readonly #cluster: TransactionCluster;
  readonly #version: TransactionVersion;
  /** The next sequence, by epoch and topic id. */
  readonly #sequences = new Map<string, number>();

  constructor(
    cluster: TransactionCluster,
    identity: TransactionalIdentity,
    version: TransactionVersion,
  ) {
    this.#cluster = cluster;
    this.identity = identity;
    this.#version = version;
  }

  /** Adds the partition if the protocol needs that, and writes one value. Throws on any error. */
  async send(target: NamedPartition, value: string): Promise<void> {
    const request = { ...this.identity, partitions: [target] };
    const refused =
      this.#version === 1
        ? await this.#cluster.run(this.#cluster.transactions.addPartitions(request, call))
        : null;
    const result = refused ?? (await this.#cluster.run(this.write(target, value)));
    if (isFailure(result)) throw new Error(`${result.error}: ${result.message}`);
  }

  /** Sends one produce request to the partition's leader. */
  write({ topicId, partition }: PartitionRef, value: string) {
    const { producerId: id, producerEpoch: epoch } = this.identity;
    const key = `${epoch} ${topicId}`;
    const baseSequence = this.#sequences.get(key) ?? 0;
    this.#sequences.set(key, baseSequence + 1);
    const stamp = { id, epoch, baseSequence, isTransactional: true };
    const partitions = [{ topicId, partition, leaderEpoch: -1, batches: batchOf([value], stamp) }];
    const transaction = { transactionalId: this.identity.transactionalId, version: this.#version };
    const { api } = this.#cluster.broker(this.#cluster.state({ topicId, partition }).leader);
    return new Promise<ProduceSuccess | PartitionFailure>((resolve) => {
      const onResult = (_: number, result: ProduceSuccess | PartitionFailure) => resolve(result);
      void api.produce({ acks: -1, partitions, transaction, onResult }, call);
    });
  }

  /** Sends one EndTxn request. */
  tryEnd(result: TransactionResult, transactions = this.#cluster.transactions) {
    return transactions.end({ ...this.identity, result, version: this.#version }, call);
  }

  /** Ends the transaction, with retries. Returns the error if there is a final one. */
  async end(result: TransactionResult): Promise<string | null> {
    const next = await this.#cluster.retry((transactions) => this.tryEnd(result, transactions));
    if (isFailure(next)) return next.error;
    this.identity = { ...this.identity, ...next };
    return null;
  }
}
