import type { Millis, Offset } from "@sordini/base";
import type {
  CommittedRead,
  RecordedTransaction,
  TransactionalWrite,
  TransactionHistory,
  TransactionOutcome,
} from "@sordini/toolkit/history";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { PartitionName } from "../cluster-client.ts";
import { compactedTopic, nameOf } from "./transaction-topics.ts";

/** A record to send. Its producer sets `offset` when the record is acknowledged. */
export interface PendingWrite extends TransactionalWrite {
  offset: Offset | null;
}

const hotKeyCount = 3;

/** Collects the history of the transactional workloads. */
export class Ledger implements TransactionHistory {
  readonly transactions: LedgerEntry[] = [];
  readonly reads: CommittedRead[] = [];
  readonly #cluster: SimCluster;

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
  }

  begin(transactionalId: string): LedgerEntry {
    const name = `${transactionalId}/${this.transactions.length}`;
    const transaction = new LedgerEntry(name, this.#cluster);
    this.transactions.push(transaction);
    return transaction;
  }
}

/** The history of one transaction. It counts as aborted until its commit is requested. */
export class LedgerEntry implements RecordedTransaction {
  readonly name: string;
  readonly writes: PendingWrite[] = [];
  outcome: TransactionOutcome = "aborted";
  commitRequestedAtMs: Millis = Number.POSITIVE_INFINITY;
  readonly #cluster: SimCluster;

  constructor(name: string, cluster: SimCluster) {
    this.name = name;
    this.#cluster = cluster;
  }

  /**
   * Returns a new record. In the compacted topic, half of the records overwrite a few keys. The
   * others have a key of their own, so that they stay in the log as evidence of the outcome.
   */
  newWrite(partition: PartitionName, { isOverwrite }: { isOverwrite: boolean }): PendingWrite {
    const value = `${this.name}.${this.writes.length}`;
    const hotKey = `k${this.writes.length % hotKeyCount}`;
    const key = partition.topic === compactedTopic ? { key: isOverwrite ? hotKey : value } : {};
    const write = { value, partition: nameOf(partition), offset: null, ...key };
    this.writes.push(write);
    return write;
  }

  onCommitRequested(): void {
    this.outcome = "unknown";
    this.commitRequestedAtMs = this.#cluster.nowMs;
  }

  onEnded(outcome: TransactionOutcome): void {
    this.outcome = outcome;
    if (outcome === "unknown") this.#cluster.counts.add("transactions with an unknown outcome");
    this.#cluster.world.note(`transaction ${this.name}: ${outcome}`);
  }
}
