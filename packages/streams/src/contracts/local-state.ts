import type { Clock, Timers } from "@sordini/base";
import type { ClientApi, ClientLogger, TopicPartition } from "@sordini/client";
import type { HydrationProgress } from "../types/app.ts";
import type { Subtopology } from "./plan.ts";
import type { LocalStore, StorePartition, StoreProvider } from "./store.ts";

export interface LocalStateOptions {
  readonly client: ClientApi;
  readonly clock: Clock;
  readonly timers: Timers;
  /** The caller closes the provider, after it has closed the local state. */
  readonly stores: StoreProvider;
  readonly partitionCounts: ReadonlyMap<Subtopology, number>;
  /** Whether to also keep up-to-date copies of the stores of tasks that run elsewhere. */
  readonly standby?: boolean | undefined;
  /**
   * A copy counts as warm if it lags by at most this many offsets, like `acceptable.recovery.lag`
   * in Kafka Streams, or by at most a tenth of its changelog's end offset.
   */
  readonly acceptableLag?: number | undefined;
  /** How long a changelog may be unknown to the brokers before it counts as deleted. */
  readonly topicTimeoutMs?: number | undefined;
  readonly onHydration?: ((progress: HydrationProgress) => void) | undefined;
  readonly logger?: ClientLogger | undefined;
  /**
   * Called at most once, when a store or a changelog has become unusable. The instance must stop
   * without committing anything more. It may be called synchronously from a store's `get`.
   */
  readonly onError: (error: unknown) => void;
}

/** The stores of one instance, as its runtime uses them. `LocalState` implements this. */
export interface TaskStores {
  /** Opens the copies that an earlier run has left. Call it once, before anything else. */
  start(): Promise<void>;
  /**
   * Appends a barrier record to the changelog, hydrates the store up to that record, and makes the
   * caller its only writer.
   *
   * Call it only after the task's stable committed offsets have been fetched. It retries while
   * brokers are unavailable, and rejects with `signal.reason` if the signal is aborted first.
   */
  acquire(target: StorePartition, signal: AbortSignal): Promise<LocalStore>;
  /**
   * Ends the use of a store, or cancels its hydration. It does nothing if the store is not
   * acquired. Later calls of `apply` are ignored, because the changelog has those changes. The
   * store may be acquired again at once.
   */
  release(target: StorePartition): void;
  /** Returns the source partitions of the tasks whose local stores are nearly up to date. */
  warmPartitions(): TopicPartition[];
  /** Cancels all hydrations, writes the held changes and closes the copies. */
  close(): Promise<void>;
}
