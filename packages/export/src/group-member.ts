import { type ClientApi, type Consumer, isFatal, SordiniError } from "@sordini/client";
import type { OffsetToCommit, TopicPartition } from "@sordini/client";

interface MemberOptions {
  readonly client: ClientApi;
  readonly topic: string;
  readonly group: string;
  /** Called after the assignment has changed. */
  readonly onChanged: () => void;
  readonly onFailed: (error: unknown) => void;
  readonly warn: (message: string) => void;
}

/** A member of the export's group. It reads nothing: it gets partitions, and reports progress. */
export class GroupMember implements AsyncDisposable {
  /** The assigned partitions, each with the offset that this member has committed for it. */
  readonly owned = new Map<number, number | null>();
  readonly #consumer: Consumer;
  readonly #options: MemberOptions;

  constructor(options: MemberOptions) {
    const { client, topic, group, onChanged, onFailed } = options;
    const release = (partitions: readonly TopicPartition[]): void => {
      for (const { partition } of partitions) this.owned.delete(partition);
      onChanged();
    };
    this.#options = options;
    this.#consumer = client.consumer({
      group,
      autoCommitMs: false,
      onAssigned: (partitions) => {
        this.#consumer.pause(partitions);
        for (const { partition } of partitions) this.owned.set(partition, null);
        onChanged();
      },
      onRevoked: release,
      onLost: release,
    });
    // All partitions are paused, so the first batch never arrives.
    this.#consumer.batches(topic).next().catch(onFailed);
  }

  /** Commits the positions that have changed. The next call repeats a commit that has failed. */
  async commit(positionOf: (partition: number) => number | null): Promise<void> {
    const { topic, warn } = this.#options;
    const offsets = [...this.owned].flatMap(([partition, committed]): OffsetToCommit[] => {
      const offset = positionOf(partition);
      return offset === null || offset === committed ? [] : [{ topic, partition, offset }];
    });
    if (offsets.length === 0) return;
    try {
      await this.#consumer.commit(offsets);
    } catch (error) {
      // A partition may be revoked at any time, and its next owner commits the same position.
      if (offsets.some(({ partition }) => !this.owned.has(partition))) return;
      const isRevoking = error instanceof SordiniError && error.code === "INVALID_REQUEST";
      if (isFatal(error) && !isRevoking) throw error;
      return warn(`The group's lag may be shown too high: ${(error as Error).message}`);
    }
    for (const { partition, offset } of offsets) {
      if (this.owned.has(partition)) this.owned.set(partition, offset);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#consumer.close({ timeoutMs: 2_000 });
  }
}
