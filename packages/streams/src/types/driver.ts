import type { ReceivedValue, RecordFor, RecordHeaders, Topic } from "@sordini/client";
import type { RecordFailedError } from "../errors.ts";
import type { ProcessingOptions, RecordCounts } from "./app.ts";
import type { Readers } from "./queries.ts";
import type { KeyOf, TopologyDefinition } from "./topology.ts";

/** The options of `testDriver`. `advanceTime` takes the place of the clock and of `idleMs`. */
export interface TestDriverOptions extends Pick<ProcessingOptions, "deadLetter"> {
  /** The partition count of all topics, or of each topic by name. Default: 1. */
  readonly partitions?: number | Readonly<Record<string, number>>;
  /**
   * Whether all partitions become idle once a record or a backlog is processed, as if
   * `idlePartitionMs` had passed. If false, only `advanceTime` makes them idle. Default: true.
   */
  readonly idlePartitions?: boolean;
  /**
   * The settings that make a written topic refuse records, by its name: `max.message.bytes`,
   * `cleanup.policy`, and `message.timestamp.before.max.ms` and `after.max.ms`, which count from
   * the driver's creation. Default: the brokers' default size, and no limit on timestamps.
   */
  readonly configs?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /**
   * Makes the tasks interleave, commit and crash at random, as they may on a cluster. The same seed
   * gives the same run. Default: each task in turn processes all of its input, and none crashes.
   */
  readonly seed?: number;
}

/** The options of `TestDriver.deploy`. */
export interface TestDeployOptions {
  /** As for `start`: with "latest", new stores start empty. Default: "earliest". */
  readonly from?: "earliest" | "latest";
  /** The stores and `keyBy`s to reset first, as the option `stores` of `resetApp` does. */
  readonly resetStores?: readonly string[];
}

/**
 * Runs a topology in memory. Each asynchronous method resolves once all of its consequences are
 * committed, even after a repartition, and calls take effect in the order they were made. Once a
 * record has stopped the topology, every method that is asynchronous rejects with that record's
 * error. A topic that the topology does not use fails with `MISSING_TOPIC`.
 */
export interface TestDriver<Tables> {
  /**
   * Writes a record to a source topic and processes it. Its default timestamp is the largest that
   * was sent so far, which starts at 0 and also grows with `advanceTime`. Rejects with
   * `SerializationError` for an invalid record.
   */
  send<const T extends Topic>(topic: T, record: RecordFor<T>): Promise<void>;
  /** Like `send` for each record in turn. If one cannot be serialized, none is sent. */
  sendMany<const T extends Topic>(topic: T, records: Iterable<RecordFor<T>>): Promise<void>;
  /**
   * Stops processing, as in an outage. `send` then only writes its record, so a backlog builds up.
   * `advanceTime` rejects with INVALID_OPTION until `resume` is called.
   */
  pause(): void;
  /** Processes the backlog that has built up since `pause`. */
  resume(): Promise<void>;
  /**
   * Returns the records that a topic has received since the last call, in the order written. The
   * topic `<app>-streams-late` has the late records for which the topology names no topic.
   */
  read<const T extends Topic>(topic: T): TestRecord<KeyOf<T>, ReceivedValue<T>>[];
  /**
   * Advances the event time of windows, joins of two streams and timers, as `idleMs` does in an app
   * without input. It first advances the clock of the timeouts, which otherwise stands still.
   */
  advanceTime(byMs: number): Promise<void>;
  /** Discards all tasks and local stores, and hydrates them from the changelogs. */
  crash(): Promise<void>;
  /**
   * Replaces the topology by another version of the same app, whose stores are kept, filled or
   * retired as on a cluster. Resolves to this driver, with the types of the new tables. If `start`
   * would refuse, it rejects with the same error, and the previous version continues. While the
   * driver is paused, stores are not filled yet.
   */
  deploy<Next>(
    topology: TopologyDefinition<Next>,
    options?: TestDeployOptions,
  ): Promise<TestDriver<Next>>;
  readonly tables: Readers<Tables>;
  readonly counts: RecordCounts;
  /** The failures that were written to the `deadLetter` topic, oldest first. */
  readonly deadLetters: readonly RecordFailedError[];
}

/** A record that `TestDriver.read` returns. */
export interface TestRecord<Key, Value> {
  readonly key: Key | null;
  readonly value: Value | null;
  readonly timestampMs: number;
  readonly partition: number;
  /** Absent if the record has no headers. */
  readonly headers?: RecordHeaders;
}
