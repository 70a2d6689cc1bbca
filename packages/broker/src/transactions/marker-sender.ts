import {
  Backoff,
  type Clock,
  type Failure,
  failure,
  FairScheduler,
  type LogSink,
  RateLimitedLogger,
  type Rng,
  type Timers,
} from "@sordini/base";
import type { TransactionMarker, TransactionVersion } from "@sordini/model";
import { topicByName, type TopicPartition } from "@sordini/metadata";
import type { ClusterView } from "../controller/cluster-view.ts";
import {
  busyPeerTimeoutMs,
  entriesPerStepMax,
  internalTimeoutMs,
  limitLogIntervalMs,
  reconnectBackoff,
} from "../limits.ts";
import type { PeerClient } from "../peers/peer-client.ts";

export interface MarkerSenderOptions {
  readonly view: Pick<ClusterView, "image">;
  readonly brokers: Pick<PeerClient, "call">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
}

/** A transaction whose result has committed to `__transaction_state` (I32). */
export interface DecidedTransaction {
  readonly transactionalId: string;
  readonly marker: TransactionMarker & { readonly version: TransactionVersion };
  readonly partitions: readonly TopicPartition[];
  /** Returns true once this broker is no longer the transaction's coordinator. */
  readonly isCancelled: () => boolean;
}

/** Writes the markers of decided transactions to the leaders of their partitions. */
export class MarkerSender {
  readonly #options: MarkerSenderOptions;
  readonly #scheduler: FairScheduler<DecidedTransaction>;
  readonly #logger: RateLimitedLogger;

  constructor(options: MarkerSenderOptions) {
    const { clock, timers, log } = options;
    const now = () => clock.monotonicMs();
    this.#options = options;
    this.#scheduler = new FairScheduler({ timers, costPerTick: entriesPerStepMax });
    this.#logger = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
  }

  /** Resolves to true once every marker is stored, and to false if it is cancelled before that. */
  async send(transaction: DecidedTransaction): Promise<boolean> {
    const sending = transaction.partitions.map((each) => this.#sendUntilStored(transaction, each));
    return (await Promise.all(sending)).every((isStored) => isStored);
  }

  /** Retries without limit, because the decision is final and readers wait for the marker. */
  async #sendUntilStored(transaction: DecidedTransaction, target: TopicPartition) {
    const { clock, timers, rng } = this.#options;
    const backoff = new Backoff({ timers, rng });
    const startedAtMs = clock.monotonicMs();
    for (;;) {
      if (!this.#scheduler.tryStart(transaction)) {
        await new Promise<void>((resolve) => this.#scheduler.enqueue(transaction, resolve));
      }
      if (transaction.isCancelled()) return false;
      const failed = await this.#sendOnce(transaction, target);
      // A partition that has seen a later epoch of the producer has already ended this transaction.
      if (failed === null || failed.error === "INVALID_PRODUCER_EPOCH") return true;
      if (clock.monotonicMs() - startedAtMs >= internalTimeoutMs) {
        this.#logStuck(transaction, target, failed);
      }
      await backoff.pause(reconnectBackoff);
    }
  }

  async #sendOnce({ marker }: DecidedTransaction, target: TopicPartition): Promise<Failure | null> {
    const { view, brokers } = this.#options;
    const topic = topicByName(view.image, target.topic);
    const state = topic?.partitions.get(target.partition);
    // A coordinator's metadata includes the creation of every partition to which its transactions
    // have written (`TransactionShard.checkPartition`). So this partition has been deleted.
    if (topic === undefined || state === undefined) return null;
    if (state.leader < 0) return failure("LEADER_NOT_AVAILABLE", "The partition has no leader");
    const partition = { topicId: topic.topicId, partition: target.partition };
    const request = { ...marker, partition, leaderEpoch: state.leaderEpoch };
    return brokers.call(state.leader, { kind: "marker", ...request }, busyPeerTimeoutMs);
  }

  #logStuck(transaction: DecidedTransaction, target: TopicPartition, failed: Failure): void {
    this.#logger.report("stuck", {
      logMessage: "A transaction cannot complete until a partition stores its marker",
      fields: {
        transactionalId: transaction.transactionalId,
        partition: `${target.topic}-${target.partition}`,
        reason: failed.message,
      },
    });
  }
}
