import { type Failure, isFailure } from "@sordini/base";
import { transactionStateTopic } from "@sordini/broker/feature";
import type { TopicPartition } from "@sordini/metadata";
import type { CutTransaction } from "./cut-calls.ts";

/**
 * What the transaction coordinators had decided at a cut. A producer id identifies a transaction
 * even in version 1: a producer's next transaction cannot write before the completion of the
 * previous one has committed, and by then all markers of that one have committed too.
 */
export class Decisions {
  /** Describes the first coordinator that could not be read. Null if all were read. */
  readonly missing: string | null = null;
  readonly #producerIds = new Set<number>();
  readonly #byPartition = new Map<string, CutTransaction[]>();

  /** `shards` has the incomplete transactions of each partition of `__transaction_state`. */
  constructor(shards: readonly (CutTransaction[] | Failure)[]) {
    for (const [index, shard] of shards.entries()) {
      if (!isFailure<CutTransaction[]>(shard)) for (const each of shard) this.#add(each);
      else this.missing ??= `${transactionStateTopic}-${index} is missing: ${shard.message}`;
    }
  }

  /** Returns the transactions in a partition that were decided as committed, but not complete. */
  commitsIn(partition: TopicPartition): readonly CutTransaction[] {
    return this.#byPartition.get(keyOf(partition)) ?? [];
  }

  /** Returns the producer ids of `commitsIn`. */
  committedIn(partition: TopicPartition): number[] {
    return this.commitsIn(partition).map(({ producerId }) => producerId);
  }

  /** Whether a missing coordinator may have committed the producer's unfinished transaction. */
  isUnknown(producerId: number): boolean {
    return this.missing !== null && !this.#producerIds.has(producerId);
  }

  #add(transaction: CutTransaction): void {
    this.#producerIds.add(transaction.producerId);
    for (const key of transaction.committedIn.map(keyOf)) {
      const others = this.#byPartition.get(key);
      if (others === undefined) this.#byPartition.set(key, [transaction]);
      else others.push(transaction);
    }
  }
}

function keyOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
