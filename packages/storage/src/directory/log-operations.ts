import { type PartitionKey, partitionKey } from "@sordini/base";
import type { LogId } from "../types.ts";

/**
 * Orders the operations that create, delete or rename logs. Those on one partition run one after
 * the other, so a log is never created while its predecessor's directory is still being removed.
 */
export class LogOperations {
  /** Resolves when each busy partition's last operation has ended. These promises never reject. */
  readonly #last = new Map<PartitionKey, Promise<void>>();

  /** Returns true if an operation on the partition is running or waiting. */
  has(id: LogId): boolean {
    return this.#last.has(partitionKey(id));
  }

  /** Runs `operation` after the partition's earlier ones, or immediately if there are none. */
  run<T>(id: LogId, operation: () => Promise<T>): Promise<T> {
    const key = partitionKey(id);
    const result = this.#last.get(key)?.then(operation) ?? operation();
    const forget = (): void => {
      if (this.#last.get(key) === ended) this.#last.delete(key);
    };
    const ended = result.then(forget, forget);
    this.#last.set(key, ended);
    return result;
  }

  /** Resolves when no operation is running or waiting. */
  async allEnded(): Promise<void> {
    while (this.#last.size > 0) await Promise.all(this.#last.values());
  }
}
