import type { ClientApi, ConsumedRecord, ReceivedKey, ReceivedValue, Topic } from "@sordini/client";
import type { App, StartOptions, View, ViewOptions } from "./app.ts";
import type { DeploymentPlan, PlanOptions } from "./deployment.ts";
import type { ReaderOf } from "./queries.ts";
import type { RunOptions, RunSummary } from "./run.ts";
import type { Stream, Table, WindowedTable } from "./stream.ts";

/**
 * The key type of a source. Keys are text unless the topic has a key serde. A key that is not UTF-8
 * is then an unreadable string, which keeps its bytes.
 */
export type KeyOf<T extends Topic> = T extends { readonly key: object } ? ReceivedKey<T> : string;

/** The options of a source. `V` includes null if the source reads tombstones. */
export interface SourceOptions<T extends Topic, V = ReceivedValue<T>> {
  /**
   * Returns the event time, as a date or in whole milliseconds since 1970. Default: the record's
   * timestamp. If a topic is read twice, both sources must have the same function.
   */
  readonly time?: (
    value: V,
    record: ConsumedRecord<KeyOf<T>, ReceivedValue<T>>,
  ) => number | bigint | Date;
  /**
   * A time that is further ahead of the app's clock is refused: windows, joins of two streams and
   * processors with timers treat its record as late. At least 1,000. Default: one hour.
   */
  readonly maxFutureMs?: number;
  /** Returns false to refuse a record's time too, so that it does not move the watermark. */
  readonly validTime?: (
    timeMs: number,
    record: ConsumedRecord<KeyOf<T>, ReceivedValue<T>>,
  ) => boolean;
  /**
   * How the producers choose a key's partition. By default, a store or a join learns from its first
   * keys whether they use the partitioner of Java, librdkafka or Sarama, or kafkajs's legacy one. A
   * record in another partition then fails with `WRONG_PARTITION`, unless it passes a `keyBy`.
   *
   * `"custom"` declares that the producers keep each key in one partition of their own choice, so
   * nothing is checked. Adding it keeps the state. Each topic of a join needs it.
   *
   * A function is checked for every record, and changing it needs new stores. It applies to all
   * topics of a join, and gets the same `topic` for each.
   */
  readonly partitioner?: SourcePartitioner | "custom";
  /**
   * Reads the topic through an internal one, with the same keys and in event-time order. Use it for
   * a table whose topic has gained partitions, or has another count than the stream that joins it.
   * It applies to all streams and tables of the topic. Default: false.
   */
  readonly repartition?: boolean;
}

/** Returns the partition of a serialized key. A `Partitioner` of the SDK is such a function. */
export type SourcePartitioner = (choice: {
  readonly topic: string;
  readonly key: Uint8Array;
  readonly partitionCount: number;
}) => number;

/** The options of a source that is read as a table. */
export interface TableOptions<T extends Topic> extends SourceOptions<T, ReceivedValue<T> | null> {
  /** Names the table's store. Default: the name of the topic. */
  readonly name?: string;
}

/** The argument of the function that defines a topology. */
export interface Sources {
  /** Reads a topic as a stream. Records with a null value are skipped. */
  stream<const T extends Topic>(
    this: void,
    topic: T,
    options?: { readonly tombstones?: false } & SourceOptions<T>,
  ): Stream<KeyOf<T> | null, ReceivedValue<T>>;
  /** Reads a topic as a stream, including the records with a null value. */
  stream<const T extends Topic>(
    this: void,
    topic: T,
    options: { readonly tombstones: true } & SourceOptions<T, ReceivedValue<T> | null>,
  ): Stream<KeyOf<T> | null, ReceivedValue<T> | null>;
  /**
   * Reads a topic as a table. The record with the highest offset sets a key's value, and a null
   * value deletes the key. Records without a key are dropped and counted. The table stores the
   * bytes of each record, and the topic's serde decodes them on each read.
   */
  table<const T extends Topic>(
    this: void,
    topic: T,
    options?: TableOptions<T>,
  ): Table<KeyOf<T>, NonNullable<ReceivedValue<T>>>;
}

/** What the function of a topology may return: nothing, or the tables to query by their names. */
export type TopologyResult<Tables> =
  | void
  | {
      readonly [Name in keyof Tables]: Tables[Name] extends Table<infer K, infer V>
        ? Table<K, V>
        : Tables[Name] extends WindowedTable<infer K, infer V>
          ? WindowedTable<K, V>
          : Table<unknown, unknown>;
    };

declare const tables: unique symbol;

/** The part of a topology that needs no cluster, which is all that `testDriver` uses. */
export interface TopologyDefinition<Tables> {
  /** The id of the consumer group, and the prefix of the internal topics. */
  readonly name: string;
  /** Only carries the type of the tables. It does not exist at run time. */
  readonly [tables]?: Tables;
  /** Returns the topology as a Mermaid flowchart. */
  describe(): string;
}

/** A stream processing application. It is only a definition, and can be started many times. */
export interface Topology<Tables> extends TopologyDefinition<Tables> {
  /**
   * Resolves to what `start` would do with each store and `keyBy`, and changes nothing. The app may
   * be running. Rejects as `start` does if topics are missing or their partition counts differ.
   * The plan is also refused if the registry would refuse the schema of a sink.
   * @beta
   */
  plan(client: ClientApi, options?: PlanOptions): Promise<DeploymentPlan>;
  /**
   * Creates the internal topics, starts an instance and resolves once it has joined the group.
   * Rejects with a `SordiniError` or a `StreamsError`, such as `INVALID_OPTION`, `MISSING_TOPIC`,
   * `PARTITION_COUNT_MISMATCH`, `TOPOLOGY_CHANGED` or `STATE_DIRECTORY_LOCKED`. @beta
   */
  start(client: ClientApi, options: StartOptions): Promise<App<Tables>>;
  /**
   * Recomputes the results for a range of event time, as a temporary app beside the live one.
   * It writes only to the topics in `sinks` and `deadLetter`, closes all windows at the end, and
   * deletes its topics and state. It calls the function that defines the topology once more.
   *
   * Rejects as `start` does, with `RECORD_FAILED`, or with `RANGE_DELETED` if records of the range
   * may have been deleted. The results that were committed before a failure remain. @beta
   */
  run(client: ClientApi, options: RunOptions): Promise<RunSummary>;
  /**
   * Resolves to a local copy of one table once the copy has caught up. It joins no group, and needs
   * only Read on the table's changelogs, and access to the registered schemas of its rows. Rejects
   * with MISSING_TOPIC if the app has never run.
   *
   * Two more permissions are optional. With Read on `<app>-metadata`, which also allows queries of
   * all tables, it rejects with TOPOLOGY_CHANGED if the app's stores differ from this topology's.
   * With DescribeConfigs on the changelogs, it rebuilds a stored copy that is older than their
   * `delete.retention.ms`. Otherwise it assumes that this setting is one day. @beta
   */
  view<Name extends keyof Tables & string>(
    client: ClientApi,
    table: Name,
    options?: ViewOptions,
  ): Promise<View<ReaderOf<Tables[Name]>>>;
}
