import type { Millis } from "@sordini/base";
import type { TransactionVersion } from "@sordini/model";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { ClusterClient } from "../cluster-client.ts";
import { KafkaClient } from "./kafka-client.ts";
import { KafkaProducer } from "./kafka-producer.ts";
import type { LedgerEntry } from "./ledger.ts";
import { Service, type ServiceOptions } from "./service.ts";

/** What one instance of a service does in its transactions. */
export interface Application {
  /** Sends the records of a transaction. Returns false if the transaction must be aborted. */
  fill(transaction: LedgerEntry): Promise<boolean>;
  onCommitted?(): void;
}

type NewApplication = (producer: KafkaProducer, kafka: KafkaClient) => Application;

/** What an instance does once it has sent the records of a transaction. */
type Fate = "commit" | "abort" | "crash" | "stall" | "zombie";

const fates: readonly Fate[] = [
  ...Array.from({ length: 14 }, () => "commit" as const),
  "abort",
  "abort",
  "abort",
  "crash",
  "stall",
  "zombie",
];

/**
 * A service that uses Kafka's protocol under one transactional id. Its instances abort, crash,
 * stall beyond the transaction timeout, and keep running as zombies beside their successors. Each
 * instance picks its own transaction version.
 */
export class KafkaService extends Service {
  readonly #newApplication: NewApplication;
  #instanceCount = 0;
  /** The instances that were initialized before this time have been fenced by a successor. */
  #fencedBeforeMs: Millis = 0;

  constructor(options: ServiceOptions, newApplication: NewApplication) {
    super(options);
    this.#newApplication = newApplication;
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.supervisor;
    if (this.#instanceCount === 0) this.#startInstance();
    await process.sleep(chance.within(20, 300));
  }

  #startInstance(): void {
    const { cluster } = this;
    const { chance } = this.supervisor;
    const delayedFraction = chance.pick([0, 0.05, 0.12]);
    const kafka = new KafkaClient(new ClusterClient(cluster), { delayedFraction });
    // Only version 2 can refuse a delayed batch after the partition has forgotten its producer.
    const version = cluster.shape.expiresProducers ? 2 : chance.pick([1, 2] as const);
    cluster.world.note(
      `client ${kafka.client.process.nodeId}: ${this.transactionalId}, version ${version}`,
    );
    this.#instanceCount += 1;
    void this.#runInstance(kafka, version).then(
      () => {
        this.#instanceCount -= 1;
        kafka.close();
      },
      (error: unknown) => cluster.world.fail(error),
    );
  }

  async #runInstance(kafka: KafkaClient, version: TransactionVersion): Promise<void> {
    const { cluster, ledger, transactionalId } = this;
    const { chance, process } = kafka.client;
    const producer = new KafkaProducer({
      kafka,
      transactionalId,
      version,
      transactionTimeoutMs: () => this.drawTimeoutMs(),
      isStopped: () => this.isStopped,
    });
    const startedMs = cluster.nowMs;
    if (!(await producer.init())) return;
    this.#fencedBeforeMs = Math.max(this.#fencedBeforeMs, startedMs);
    const initializedMs = cluster.nowMs;
    const application = this.#newApplication(producer, kafka);
    while (!this.isStopped) {
      const transaction = ledger.begin(transactionalId);
      const fate = (await application.fill(transaction)) ? await this.#drawFate(kafka) : "abort";
      if (fate === "crash") return;
      if (fate !== "abort") {
        const isFenced = initializedMs < this.#fencedBeforeMs;
        transaction.onCommitRequested();
        transaction.onEnded(await producer.commit());
        if (isFenced) this.#checkFenced(transaction);
      }
      cluster.counts.add(`TV${version} transactions ${transaction.outcome}`);
      if (transaction.outcome === "committed") {
        this.onCommitted();
        application.onCommitted?.();
      } else {
        // After the faults, a failure leads to a new instance with a longer timeout.
        if (transaction.outcome === "unknown" || this.isChurnStopped) return;
        if (!(await producer.abort())) return;
      }
      await process.sleep(
        chance.pick([0, 1, 1, 2]) * chance.within(0, 100 + cluster.shape.thinkMs),
      );
    }
  }

  /** Resolves once the instance has stalled, or its successor has had some time to start. */
  async #drawFate({ client: { chance, process } }: KafkaClient): Promise<Fate> {
    const { shape } = this.cluster;
    const fate = this.isChurnStopped ? "commit" : chance.pick(fates);
    if (fate === "zombie") this.#startInstance();
    if (fate === "zombie") await process.sleep(chance.within(0, 200));
    if (fate === "stall") await process.sleep(chance.within(0.8, 1.5) * shape.transactionTimeoutMs);
    return fate;
  }

  /** A zombie can only return if its id has expired, since the coordinator then knows no epoch. */
  #checkFenced({ name, outcome }: LedgerEntry): void {
    const { counts, shape } = this.cluster;
    counts.add("commits of zombies");
    if (outcome !== "committed" || shape.expiresTransactionalIds) return;
    throw new InvariantViolation("I35", `${name} committed after its producer was replaced`);
  }
}
