import type {
  Consumer,
  ConsumerOptions,
  RecordsOf,
  Sources,
  StartPosition,
} from "../../types/consumer.ts";
import type { BatchRunOptions, HandlerContext, PartitionRecords } from "../../types/group.ts";
import type { RecordMetadata } from "../../types/producer.ts";
import type { Topic } from "../../types/topic.ts";

/** The part of a `PoolClient` of the `pg` package that the SDK uses. */
export interface PostgresConnection {
  query(text: string, values?: unknown[]): Promise<{ command: string; rows: unknown[] }>;
  release(destroy?: boolean): void;
  on(event: "error", listener: (error: Error) => void): unknown;
  off(event: "error", listener: (error: Error) => void): unknown;
}

/** The part of a `Pool` of the `pg` package that the SDK uses. */
export interface PostgresPool<Db extends PostgresConnection = PostgresConnection>
  extends Pick<PostgresConnection, "on" | "off"> {
  readonly ending?: boolean;
  connect(): Promise<Db>;
  /** This is never called. TypeScript infers `Db` only if both overloads of `pg` are listed. */
  connect(callback: never): void;
}

/** Options for `postgresSink`. */
export interface PostgresSinkOptions<Db extends PostgresConnection = PostgresConnection>
  extends Omit<ConsumerOptions, "group" | "from" | "startAt"> {
  /**
   * Your pool, which the sink never ends. It uses one connection for each running handler, and
   * another to check on a query that takes long.
   */
  readonly pool: PostgresPool<Db>;
  /** Sinks with the same group share the partitions, and their rows in `consumer_offsets`. */
  readonly group: string;
  /**
   * Where to start in a topic for which the database has no offsets. "committed" continues where
   * an ordinary consumer of the group has stopped. By default, the sink starts at "earliest", but
   * refuses to if the group has already read the topic.
   */
  readonly from?: StartPosition | "committed";
}

/** The second argument of a sink's handler. */
export interface PostgresHandlerContext<Db> extends HandlerContext {
  /**
   * A connection in the transaction that also stores the batch's offset. Await every query, because
   * it refuses them once the handler has returned. Do not commit, roll back or release it. To
   * continue after an SQL error, use a savepoint.
   */
  readonly db: Db;
}

/** Options for `PostgresSink.stored`. @beta */
export interface StoredOptions {
  /** How long to wait. Default: 30 s. */
  readonly timeoutMs?: number | undefined;
  /** Makes the call reject with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

/** A group member that keeps its offsets in PostgreSQL. Its other methods are a `Consumer`'s. */
export interface PostgresSink<Db>
  extends AsyncDisposable,
    Pick<Consumer, "close" | "probe" | "lag" | "pause" | "resume"> {
  /**
   * Like `consumer.runBatches`, but what `handler` writes through `db` is stored exactly once.
   * Unless you pass `retry`, it retries lost or silent connections, a read-only server,
   * serialization failures and deadlocks without limit, and rejects with any other error of the
   * handler. If PostgreSQL refuses a value, the sink halves the batch until it has stored the
   * records before the refused one, and adds that record's offset to the error's message.
   *
   * Rejects with `NonRetriableError` if the group's offsets were reset, if the stored offsets refer
   * to a log that has been replaced, if it needs `from`, if records were deleted before it stored
   * them and `outOfRange` is not set, or if the database refuses the login or access to
   * `consumer_offsets`.
   */
  run<const S extends Topic | RegExp>(
    topics: Sources<S>,
    handler: (
      batch: PartitionRecords<RecordsOf<S>>,
      context: PostgresHandlerContext<Db>,
    ) => unknown,
    options?: BatchRunOptions,
  ): Promise<void>;

  /**
   * Resolves once the sink's group has stored the record at this position, so that a later read
   * from `pool` sees the handler's writes. Any instance may store it, and this one need not `run`.
   * Rejects at the deadline with a `TimeoutError` that says how far the group is, and at once if
   * the topic is missing or access is denied. @beta
   *
   * @example await sink.stored(await producer.send("orders", order), { timeoutMs: 5_000 });
   */
  stored(position: RecordMetadata, options?: StoredOptions): Promise<void>;

  /**
   * Calls `clear`, and rewinds the topics' stored offsets in the same transaction. The next `run`
   * then stores every record that the topics still have, or those from `from` if that is a time or
   * an offset. While the group has members, it changes nothing and rejects with `NON_EMPTY_GROUP`.
   *
   * @example await sink.rebuild("orders", (db) => db.query("TRUNCATE orders"));
   */
  rebuild(topics: Sources<Topic>, clear: (db: Db) => unknown): Promise<void>;
}
