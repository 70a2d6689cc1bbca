import type { NodeId } from "@sordini/base";
import {
  type Consumer,
  ProducerFencedError,
  SordiniError,
  type Transaction,
  TransactionAbortedError,
  type TransactionalProducer,
  TransactionOutcomeUnknownError,
} from "@sordini/client";
import type { TransactionOutcome } from "@sordini/toolkit/history";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import { copierGroup } from "./applications.ts";
import type { LedgerEntry } from "./ledger.ts";
import { Service } from "./service.ts";
import {
  inputPartitions,
  inputTopic,
  nameOf,
  outputTopic,
  writtenPartitions,
} from "./transaction-topics.ts";

type Sdk = ReturnType<typeof createSdk>;

/** This is the SDK's default. A run is slow (L6) unless the session aborts sooner. */
const longTimeoutMs = 60_000;
/** On Kafka 3, only the timeout aborts the transaction of a process that has no successor. */
const longKafkaTimeoutMs = 10_000;
const faults = ["kill", "freeze", "zombie", "reset", "cut", "cut", "none"] as const;

/** A service that uses the real SDK, and whose processes are killed, frozen and replaced. */
abstract class SdkService extends Service {
  /** The running processes, oldest first. All but the last are zombies. */
  #processes: SimProcess[] = [];

  /** Runs until an error ends the process. */
  protected abstract serve(sdk: Sdk, process: SimProcess): Promise<void>;

  protected get longTimeoutMs(): number {
    return this.cluster.shape.looksLikeKafka3 ? longKafkaTimeoutMs : longTimeoutMs;
  }

  override stop(): void {
    super.stop();
    this.killAll();
  }

  protected killAll(): void {
    for (const process of this.#processes) this.#kill(process);
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.supervisor;
    if (this.#processes.length === 0) this.#startProcess();
    await process.sleep(chance.within(100, 1_200));
    const newest = this.#processes.at(-1);
    if (newest !== undefined && !this.isChurnStopped) this.#injectFault(newest);
  }

  #injectFault(process: SimProcess): void {
    const { world, network, brokerIds, counts } = this.cluster;
    const { chance } = this.supervisor;
    const fault = chance.pick(faults);
    world.note(`client ${process.nodeId}: ${fault}`);
    if (fault === "reset") network.reset(process.nodeId, chance.pick(brokerIds));
    if (fault === "cut") this.#cutOff(process, chance.pick(brokerIds));
    if (fault === "kill") {
      counts.add("transactional SDK processes killed");
      this.#kill(process);
    }
    if ((fault === "freeze" || fault === "zombie") && !process.isPaused) {
      process.pause();
      world.after(chance.within(0, 2_500), "a service resumes", () => process.resume());
    }
    if (fault === "zombie" || (fault === "kill" && chance.isHit(0.5))) this.#startProcess();
  }

  /** The process may lose its group membership meanwhile, or the response to a commit. */
  #cutOff({ nodeId }: SimProcess, brokerId: NodeId): void {
    const { world, network } = this.cluster;
    const { chance } = this.supervisor;
    const [from, to] = chance.isHit(0.7) ? [nodeId, brokerId] : [brokerId, nodeId];
    network.block(from, to);
    world.after(chance.within(500, 3_000), "a link is healed", () => network.unblock(from, to));
  }

  #startProcess(): void {
    const { cluster } = this;
    const process = cluster.newClient();
    cluster.world.note(`client ${process.nodeId}: ${this.transactionalId}`);
    this.#processes.push(process);
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000, worksWithKafka: true });
    void this.serve(sdk, process).catch((error: unknown) => {
      const cause = error instanceof SordiniError ? error.cause : undefined;
      const isFenced = [error, cause].some((each) => each instanceof ProducerFencedError);
      if (isFenced) cluster.counts.add("SDK producers fenced");
      else if (!(error instanceof SordiniError && error.retriable)) cluster.world.fail(error);
      this.#kill(process);
    });
  }

  #kill(process: SimProcess): void {
    if (process.isDead) return;
    this.#processes = this.#processes.filter((each) => each !== process);
    process.kill();
    this.cluster.network.ended(process, this.supervisor.chance.pick(["reset", "silent"] as const));
  }
}

/** Writes to a few partitions in each `producer.transaction()`. */
export class SdkWriter extends SdkService {
  protected override async serve(sdk: Sdk, process: SimProcess): Promise<void> {
    const { transactionalId, cluster } = this;
    const { chance } = this.supervisor;
    for (;;) {
      const transactionTimeoutMs = chance.pick([this.drawTimeoutMs(), this.longTimeoutMs]);
      await using producer = sdk.producer({ transactionalId, transactionTimeoutMs });
      // After the faults, a failure leads to a new producer with a longer timeout.
      while ((await this.#transact(producer, process)) === "committed" || !this.isChurnStopped) {
        await process.sleep(chance.pick([0, 1, 2]) * chance.within(0, 100 + cluster.shape.thinkMs));
      }
    }
  }

  async #transact(
    producer: TransactionalProducer,
    process: SimProcess,
  ): Promise<TransactionOutcome> {
    const { chance } = this.supervisor;
    await using tx = await producer.transaction();
    const transaction = this.ledger.begin(this.transactionalId);
    for (let left = chance.between(1, 5); left > 0; left--) {
      const sent = this.#send(tx, transaction);
      if (chance.isHit(0.5)) await sent;
      if (chance.isHit(0.2)) await process.sleep(chance.within(0, 120));
    }
    if (this.isChurnStopped || chance.isHit(0.8)) {
      transaction.onCommitRequested();
      let outcome = await commit(tx);
      if (outcome === "unknown" && chance.isHit(0.5)) outcome = await commit(tx);
      transaction.onEnded(outcome);
    }
    this.cluster.counts.add(`SDK transactions ${transaction.outcome}`);
    if (transaction.outcome === "committed") this.onCommitted();
    return transaction.outcome;
  }

  /** Ignores a failure, because it must fail the commit as well. */
  async #send(tx: Transaction, transaction: LedgerEntry): Promise<void> {
    const { chance } = this.supervisor;
    const target = chance.pick(writtenPartitions(this.cluster.shape));
    const write = transaction.newWrite(target, { isOverwrite: chance.isHit(0.5) });
    const record = { partition: target.partition, key: write.key ?? null, value: write.value };
    try {
      write.offset = (await tx.send(target.topic, record)).offset;
    } catch (error) {
      if (!(error instanceof SordiniError)) this.cluster.world.fail(error);
    }
  }
}

async function commit(tx: Transaction): Promise<TransactionOutcome> {
  try {
    await tx.commit();
    return "committed";
  } catch (error) {
    if (error instanceof TransactionAbortedError) return "aborted";
    if (error instanceof TransactionOutcomeUnknownError) return "unknown";
    throw error;
  }
}

/**
 * Copies the input topic with an exactly-once `run`. Two such services share the group, so a frozen
 * one is fenced by its member epoch alone (KIP-447).
 */
export class SdkCopier extends SdkService {
  /**
   * The processes whose timeout aborts many of their transactions. Even an older one can take over,
   * if it was frozen before it initialized its producer.
   */
  readonly #withShortTimeout: SimProcess[] = [];

  override stopChurn(): void {
    super.stopChurn();
    if (this.#withShortTimeout.some(({ isDead }) => !isDead)) this.killAll();
  }

  protected override async serve(sdk: Sdk, process: SimProcess): Promise<void> {
    const { transactionalId, cluster, ledger } = this;
    const { chance } = this.supervisor;
    const consumer = sdk.consumer({ group: copierGroup.key, from: "earliest" });
    const commitIntervalMs = chance.pick([10, 100, 300]);
    const hasShortTimeout = !this.isChurnStopped && chance.isHit(0.4);
    if (hasShortTimeout) this.#withShortTimeout.push(process);
    const shortTimeoutMs = commitIntervalMs + chance.between(1, 20);
    const options = {
      transactionalId,
      transactionTimeoutMs: hasShortTimeout ? shortTimeoutMs : this.longTimeoutMs,
      commitIntervalMs,
      concurrency: chance.pick([1, 3]),
    };
    void this.#awaitCommit(consumer, process);
    await consumer.run(
      inputTopic,
      async ({ topic, partition, offset, value: bytes }, { tx }) => {
        const value = Buffer.from(bytes ?? []).toString();
        ledger.reads.push({
          reader: `client ${process.nodeId}`,
          partition: nameOf({ topic, partition }),
          atMs: cluster.nowMs,
          from: offset,
          to: offset + 1,
          records: [{ offset, value }],
        });
        if (chance.isHit(0.1)) await process.sleep(chance.within(0, 100));
        tx.send(outputTopic, { partition, value });
      },
      options,
    );
  }

  /** A `run` does not report its commits, so this waits for the group's offsets to change. */
  async #awaitCommit(consumer: Consumer, process: SimProcess): Promise<void> {
    let first: string | null = null;
    while (!this.hasRecovered) {
      await process.sleep(100);
      if (!this.isChurnStopped) continue;
      const offsets = await consumer.committed(inputPartitions).then(JSON.stringify, () => null);
      first ??= offsets;
      if (offsets !== null && offsets !== first) this.onCommitted();
    }
  }
}
