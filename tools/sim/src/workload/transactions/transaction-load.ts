import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import { partitionsOf, type PartitionState, topicByName } from "@sordini/metadata";
import {
  checkExactlyOnce,
  checkTransactions,
  type CommittedRead,
  type ReadRecord,
  type Violation,
} from "@sordini/toolkit/history";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient, type PartitionName } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import { Copier, copierGroup, fetchStableOffset, Writer } from "./applications.ts";
import { CommittedReader, fetchCommitted } from "./committed-reader.ts";
import { exhaustEpochs } from "./exhausted-epochs.ts";
import { KafkaClient, transactionKeyType } from "./kafka-client.ts";
import { KafkaService } from "./kafka-service.ts";
import { Ledger } from "./ledger.ts";
import { SdkCopier, SdkWriter } from "./sdk-services.ts";
import type { Service } from "./service.ts";
import {
  createTransactionTopics,
  inputPartitions,
  nameOf,
  outputTopic,
  stateOf,
  transactionTopics,
  writtenPartitions,
} from "./transaction-topics.ts";

const retryMs = 20;

/** The transactional services of a run, a `read_committed` reader, and their checks. */
export class TransactionLoad {
  readonly #cluster: SimCluster;
  readonly #truth: PartitionTruth;
  readonly #ledger: Ledger;
  readonly #kafka: KafkaClient;
  readonly #services: readonly Service[];
  readonly #reader: CommittedReader;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#cluster = cluster;
    this.#truth = truth;
    this.#ledger = new Ledger(cluster);
    this.#kafka = new KafkaClient(new ClusterClient(cluster));
    this.#services = createServices(cluster, this.#ledger);
    this.#reader = new CommittedReader({
      kafka: new KafkaClient(new ClusterClient(cluster)),
      ledger: this.#ledger,
      logStartOf: (partition) => this.#logStartOf(partition),
    });
  }

  /** Creates the topics. Call it before `start`, while there are no faults. */
  async prepare(): Promise<void> {
    const { client } = this.#kafka;
    const { copier, exhaustsEpochs } = this.#cluster.shape;
    await createTransactionTopics(client);
    await this.#retry(() =>
      this.#kafka.findCoordinator({ keyType: transactionKeyType, key: "any" }),
    );
    if (copier !== "none") await this.#retry(() => this.#kafka.findCoordinator(copierGroup));
    const ids = this.#services.map(({ transactionalId }) => transactionalId);
    if (exhaustsEpochs) await exhaustEpochs(client, ids);
  }

  start(): void {
    for (const load of [...this.#services, this.#reader]) load.start();
  }

  /** Stops the services at once, so their open transactions are left to the coordinator. */
  stop(): void {
    for (const load of [...this.#services, this.#reader]) load.stop();
  }

  stopChurn(): void {
    for (const service of this.#services) service.stopChurn();
  }

  /** The partitions on which the transactions depend. */
  get partitions(): readonly PartitionState[] {
    return [...transactionTopics, transactionStateTopic, offsetsTopic].flatMap((name) => {
      const topic = topicByName(this.#cluster.image, name);
      return topic === undefined ? [] : partitionsOf(topic);
    });
  }

  /** The ids that have not committed since `stopChurn`, although they could. */
  get stalledIds(): readonly string[] {
    const stalled = this.#services.filter(({ hasRecovered }) => !hasRecovered);
    return this.#isAvailable ? stalled.map(({ transactionalId }) => transactionalId) : [];
  }

  /** Describes a transaction that is open on some replica, although it could end. */
  get openTransaction(): string | undefined {
    for (const { nodeId, broker } of this.#cluster.nodes()) {
      for (const { name, replica, producers } of broker?.replicas ?? []) {
        const lastStable = producers?.lastStable ?? Infinity;
        if (lastStable >= replica.highWatermark) continue;
        const text = `the last stable offset of ${name} on ${nodeId} stays at ${lastStable}`;
        return this.#isAvailable ? text : undefined;
      }
    }
    return undefined;
  }

  /** Reads everything if that is possible, and checks the history. Rejects with a violation. */
  async check(): Promise<void> {
    const { shape } = this.#cluster;
    const finalReads = new Map<string, CommittedRead>();
    for (const partition of writtenPartitions(shape)) {
      const read = await this.#readToEnd(partition);
      if (read !== null) finalReads.set(read.partition, read);
    }
    const { transactions, reads } = this.#ledger;
    const verdict = checkTransactions({ transactions, reads: [...reads, ...finalReads.values()] });
    throwIfFound(verdict.violations[0] ?? null);
    if (shape.copier === "none") return;
    for (const input of inputPartitions) {
      const inputs = finalReads.get(nameOf(input))?.records;
      if (inputs !== undefined) await this.#checkCopies(input, inputs);
    }
  }

  async #checkCopies(input: PartitionName, inputs: readonly ReadRecord[]): Promise<void> {
    const copies = await this.#readToEnd({ ...input, topic: outputTopic });
    const committedOffset = await this.#retry(() => fetchStableOffset(this.#kafka, input));
    if (copies === null || committedOffset === null) return;
    const outputs = copies.records.map(({ value }) => value);
    throwIfFound(checkExactlyOnce({ partition: nameOf(input), inputs, committedOffset, outputs }));
    this.#cluster.counts.add(`records copied by ${this.#cluster.shape.copier}`, outputs.length);
  }

  /** Returns null if a partition is unavailable, since a transaction may then stay open. */
  async #readToEnd(partition: PartitionName): Promise<CommittedRead | null> {
    let from = 0;
    let position = 0;
    let records: ReadRecord[] = [];
    return this.#retry(async () => {
      const logStart = this.#logStartOf(partition);
      if (logStart > position) [from, position, records] = [logStart, logStart, []];
      const read = await fetchCommitted(this.#kafka, {
        ...partition,
        from: position,
        bytesMax: 1 << 20,
      });
      if (read === null) return null;
      records.push(...read.records);
      position = read.to;
      if (position < read.highWatermark) return null;
      return { reader: "the final reader", partition: nameOf(partition), from, to: "end", records };
    });
  }

  /** Returns the first result other than null, or null once a partition is unavailable. */
  async #retry<T>(attempt: () => Promise<T | null>): Promise<T | null> {
    while (this.#isAvailable) {
      const result = await attempt();
      if (result !== null) return result;
      await this.#kafka.client.process.sleep(retryMs);
    }
    return null;
  }

  get #isAvailable(): boolean {
    return !this.partitions.some(this.#truth.isLost);
  }

  #logStartOf(partition: PartitionName): number {
    const state = stateOf(this.#cluster, partition);
    return state === undefined ? 0 : this.#truth.logStartOf(state);
  }
}

function createServices(cluster: SimCluster, ledger: Ledger): Service[] {
  const { transactionalWriters, hasSdkWriter, copier } = cluster.shape;
  const named = (transactionalId: string) => ({ cluster, ledger, transactionalId });
  const services = Array.from({ length: transactionalWriters }, (_, i): Service => {
    const options = named(`writer-${i}`);
    if (hasSdkWriter && i === transactionalWriters - 1) return new SdkWriter(options);
    return new KafkaService(options, (producer, kafka) => new Writer(producer, kafka));
  });
  if (copier === "kafka") {
    services.push(
      new KafkaService(named("copier"), (...clients) => new Copier(...clients, ledger)),
    );
  }
  if (copier === "sdk")
    services.push(new SdkCopier(named("copier-0")), new SdkCopier(named("copier-1")));
  return services;
}

function throwIfFound(violation: Violation | null): void {
  if (violation !== null) throw new InvariantViolation(violation.checker, violation.text);
}
