import type { RecordHeaders, SentKey, SentValue, Serde, Topic } from "@sordini/client";
import type { Processor, SerdeOption, StoredAs } from "./state.ts";

/** The third argument of most callbacks. */
export interface Meta {
  /** The event time, in milliseconds since 1970. */
  readonly timeMs: number;
  /**
   * The headers of the record that has caused this one. They are written with it. A closed window
   * and the output of a timer have none.
   */
  readonly headers: RecordHeaders;
}

/** A window: `[startMs, endMs)`, or the times of a session's first and last record. */
export interface WindowBounds {
  /** The first millisecond of the window. */
  readonly startMs: number;
  /** The millisecond after a tumbling or hopping window, or the last one of a session. */
  readonly endMs: number;
}

/** The `meta` of a windowed result. `keyBy`, `merge` and stateful operators remove the bounds. */
export interface WindowMeta extends Meta, WindowBounds {}

/** A callback of a stream. Branches share their values, so it must not modify its arguments. */
export type Callback<K, V, M, Result> = (value: V, key: K, meta: M) => Result;

/**
 * Accepts a topic to which keys of type `K` and values of type `V` can be sent. For another topic,
 * the compiler's error shows the serde that it would need.
 */
type SinkFor<T extends Topic, K, V> = [K] extends [SentKey<T> | null]
  ? [V] extends [SentValue<T> | null]
    ? unknown
    : { readonly value: { readonly serialize: (value: Exclude<V, null>) => unknown } }
  : { readonly key: { readonly serialize: (key: Exclude<K, null>) => unknown } };

declare const keyType: unique symbol;

/**
 * An unbounded sequence of records. To branch, use a stream twice.
 *
 * A record without a key fails in an aggregation, `toTable` or `process`. As in SQL, joins drop and
 * count it, except that `leftJoin` keeps a left record. Aggregations and joins drop and count null
 * and undefined values. Storing an undefined value or writing it to a topic fails the record.
 *
 * A `name` identifies an operator's state and its internal topic, so it must stay the same across
 * deployments. It consists of ASCII letters, digits, ".", "_" and "-". An operator throws
 * `INVALID_TOPOLOGY` for a bad name or option. A callback that throws fails its record, which ends
 * the app with `RecordFailedError` unless it has a `deadLetter` topic.
 */
export interface Stream<K, V, M extends Meta = Meta> {
  /** This property exists only in the type. It requires equal key types in a join. */
  readonly [keyType]?: (key: NonNullable<K>) => NonNullable<K>;
  /** Replaces each value. The key and the event time stay the same. */
  map<R>(mapper: Callback<K, V, M, R>): Stream<K, R, M>;
  /** Keeps the records that pass a type guard, and narrows the type of their values. */
  filter<R extends V>(predicate: (value: V, key: K, meta: M) => value is R): Stream<K, R, M>;
  /** Keeps the records for which `predicate` returns true. */
  filter(predicate: Callback<K, V, M, boolean>): Stream<K, V, M>;
  /** Replaces each record by any number of records with the same key and event time. */
  flatMap<R>(mapper: Callback<K, V, M, Iterable<R> & object>): Stream<K, R, M>;
  /**
   * Like `map`, but calls overlap. Results keep their order. After a crash or a rebalance, a call
   * may be repeated, so its side effects happen at least once. `signal` is aborted when the result
   * is no longer needed.
   */
  mapAsync<R>(
    mapper: Callback<K, V, M & { readonly signal: AbortSignal }, PromiseLike<R>>,
    options?: MapAsyncOptions,
  ): Stream<K, R, M>;
  /** Returns the records of both streams. Their topics need the same number of partitions. */
  merge<K2 extends K | null, V2>(other: Stream<K2, V2>): Stream<K | K2, V | V2>;
  /**
   * Gives each record a new key, and sends it through the topic `<app>-<name>-repartition`, so that
   * equal keys meet in one task. A null or undefined key fails the record, so filter such records
   * first, or return a placeholder.
   */
  keyBy(
    name: string,
    keyOf: Callback<K, V, M, string>,
    ...options: StoredAs<NonNullable<V>>
  ): Stream<string, V>;
  /** Like the other `keyBy`, for keys that are not strings. Equal keys must have equal bytes. */
  keyBy<K2, Sent = K2>(
    name: string,
    keyOf: Callback<K, V, M, NonNullable<NoInfer<Sent>>>,
    options: { readonly keySerde: Serde<Sent, K2> } & SerdeOption<NonNullable<V>>,
  ): Stream<K2, V>;

  /** Counts the records of each key. */
  count(name: string): Table<NonNullable<K>, number>;
  /**
   * Folds the values of each key, starting from `initial()`. `add` is synchronous, and may modify
   * and return `aggregate`. If it returns null, the key is deleted and starts over. An aggregate
   * has the largest event time of its records.
   */
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: NonNullable<V>, key: NonNullable<K>) => NoInfer<A> | null,
    ...options: StoredAs<NoInfer<A>>
  ): Table<NonNullable<K>, A>;
  /** Keeps the last value of each key, in offset order. A null value deletes the key. */
  toTable(
    name: string,
    ...options: StoredAs<NonNullable<V>>
  ): Table<NonNullable<K>, NonNullable<V>>;
  /**
   * Groups each key's records by `tumbling` or `hopping` windows. Windows close by the largest
   * event time that has reached the aggregation in its partition, over all keys.
   */
  window<const Late extends Topic = never>(
    windows: TimeWindows,
    options?: WindowOptions<Late & NoInfer<SinkFor<Late, K, V>>>,
  ): WindowedStream<NonNullable<K>, NonNullable<V>>;
  /** Groups each key's records by `session` windows. */
  window<const Late extends Topic = never>(
    windows: SessionWindows,
    options?: WindowOptions<Late & NoInfer<SinkFor<Late, K, V>>>,
  ): SessionStream<NonNullable<K>, NonNullable<V>>;

  /**
   * Joins each record with its key's value in the table, whose version `options` selects. A
   * record whose key is not in the table has no result. A change of the table emits nothing.
   */
  join<T, R>(
    table: Table<NonNullable<K>, T>,
    joiner: (value: NonNullable<V>, other: T, key: NonNullable<K>) => R,
    options?: TableJoinOptions,
  ): Stream<NonNullable<K>, R, M>;
  /**
   * Joins each pair of records that have the same key and are at most `withinMs` apart. A result
   * has the larger of their event times.
   */
  join<T, R, const Left extends Topic = never, const Right extends Topic = never>(
    other: Stream<K | null, T>,
    joiner: (value: NonNullable<V>, other: NonNullable<T>, key: NonNullable<K>) => R,
    options: JoinOptions<NonNullable<V>, NonNullable<T>> &
      LateJoinOptions<Left & NoInfer<SinkFor<Left, K, V>>, Right & NoInfer<SinkFor<Right, K, T>>>,
  ): Stream<NonNullable<K>, R>;
  /** Like `join`, but passes null if the table lacks the key, or if the key is null. */
  leftJoin<T, R>(
    table: Table<NonNullable<K>, T>,
    joiner: (value: NonNullable<V>, other: T | null, key: K) => R,
    options?: TableJoinOptions,
  ): Stream<K, R, M>;
  /**
   * Like `join`, but a record that has found no partner is joined with null once the join's event
   * time is more than `after + graceMs` past the record's. That happens at once if its key is null.
   */
  leftJoin<T, R, const Left extends Topic = never, const Right extends Topic = never>(
    other: Stream<K | null, T>,
    joiner: (value: NonNullable<V>, other: NonNullable<T> | null, key: K) => R,
    options: JoinOptions<NonNullable<V>, NonNullable<T>> &
      LateJoinOptions<Left & NoInfer<SinkFor<Left, K, V>>, Right & NoInfer<SinkFor<Right, K, T>>>,
  ): Stream<K, R>;

  /**
   * Runs custom logic with state and timers for each key. It also receives null values. The types
   * cannot be inferred from the callbacks' bodies, so write `process<State, Out>(...)`.
   *
   * With `onTimer`, a record that is ahead of the watermark is stored until its time has come.
   * `inputSerde` encodes its value, and is needed if that is an instance of a class. `late` is
   * an existing topic for the records that such a processor drops because their time is refused.
   */
  process<State, Out>(
    name: string,
    processor: Processor<NonNullable<K>, V, State, Out>,
    ...options: StoredAs<
      State,
      { readonly inputSerde?: Serde<NonNullable<V>>; readonly late?: Topic }
    >
  ): Stream<NonNullable<K>, Out>;
  /** Writes each record to an existing topic. Its event time becomes the record's timestamp. */
  to<const T extends Topic>(topic: T & NoInfer<SinkFor<T, K, V>>): void;
}

/** The options of a join of a stream with a table. */
export interface TableJoinOptions {
  /**
   * With "latest", the table is loaded first, and a record sees at least every update that was
   * written before it. With "as-of", it sees the table as of its event time, so the table's topic
   * must keep its history.
   *
   * Default: "latest" for `table(topic)`, also after `map`, `filter` and joins with such tables.
   * It is "as-of" for a table that is computed from a stream, and if the table's topic also feeds
   * the stream of this join or of an "as-of" join.
   */
  readonly version?: "latest" | "as-of" | undefined;
}

/** The options of `Stream.window`. */
export interface WindowOptions<Late = Topic> {
  /**
   * An existing topic for the records that have missed a window. Each is written once, as `to`
   * would write it just before `window`. Default: `<app>-streams-late`, which the app creates.
   */
  readonly late?: Late;
}

/** Says where the late records of a join of two streams go. */
export interface LateJoinOptions<Left = Topic, Right = Topic> {
  /** An existing topic for the late records of each stream. Default: `<app>-streams-late`. */
  readonly late?: { readonly left?: Left; readonly right?: Right };
}

/** The options of `Stream.mapAsync`. */
export interface MapAsyncOptions {
  /** The maximum number of calls that run at the same time in each partition. Default: 16. */
  readonly concurrency?: number;
}

/**
 * The options of a join of two streams. `leftSerde` and `rightSerde` encode the buffered values,
 * and are required unless those are `Storable`.
 */
export type JoinOptions<Left, Right> = JoinWindow &
  SerdeOption<Left, "leftSerde"> &
  SerdeOption<Right, "rightSerde">;

/** Says which records of two streams are joined. */
export interface JoinWindow {
  /** Names the store that buffers both streams. */
  readonly name: string;
  /** How much earlier or later than a left record a right record may be. Bounds are inclusive. */
  readonly withinMs: number | { readonly before: number; readonly after: number };
  /**
   * How long to wait for out-of-order records. A record is buffered until the join's event time is
   * more than `before + after + graceMs` past the record's. One that arrives after that is late.
   * `join` still joins it with what is buffered, and `leftJoin` gives no result. In a `leftJoin`, a
   * left record without a partner is late as soon as it is more than `after + graceMs` behind.
   */
  readonly graceMs: number;
}

/**
 * The latest value of each key. `map`, `filter` and joins store nothing: their callbacks run again
 * for each lookup and query, so they must be pure and synchronous.
 */
export interface Table<K, V> {
  /** This property exists only in the type. It requires equal key types in a join. */
  readonly [keyType]?: (key: K) => K;
  /** Replaces each value. A null result removes the key. */
  map<R extends Defined>(mapper: (value: V, key: K) => R | null): Table<K, R>;
  /** Keeps the keys whose value passes a type guard, and narrows the type of the values. */
  filter<R extends V>(predicate: (value: V, key: K) => value is R): Table<K, R>;
  /**
   * Keeps the keys for which `predicate` returns true. Any other update becomes a deletion if the
   * key was kept before, and has no effect otherwise.
   */
  filter(predicate: (value: V, key: K) => boolean): Table<K, V>;
  /**
   * Joins the keys that are in both tables. A change of either table updates the result, with the
   * larger of the two event times. A null result removes the key.
   */
  join<T, R extends Defined>(
    other: Table<K, T>,
    joiner: (value: V, other: T, key: K) => R | null,
  ): Table<K, R>;
  /** Like `join`, but keeps all keys of this table, and passes null where the other has none. */
  leftJoin<T, R extends Defined>(
    other: Table<K, T>,
    joiner: (value: V, other: T | null, key: K) => R | null,
  ): Table<K, R>;
  /** Returns every update. A null value means that the table no longer has the key. */
  changes(): Stream<K, V | null>;
  /** Keeps a topic up to date with the table. Each commit writes only a key's last update. */
  to<const T extends Topic>(topic: T & NoInfer<SinkFor<T, K, V>>): void;
}

/** Any value but null and undefined. */
type Defined = object | string | number | boolean | bigint | symbol;

/** The result of `tumbling` or `hopping`. */
export interface TimeWindows {
  readonly kind: "time";
  /** The length of each window. */
  readonly sizeMs: number;
  /** The time between the starts of two windows. */
  readonly advanceMs: number;
  /** How long after its end a window still accepts records, in event time. */
  readonly graceMs: number;
}

/** The result of `session`. */
export interface SessionWindows {
  readonly kind: "session";
  /** The largest distance between two consecutive records of a session. */
  readonly gapMs: number;
  /** How long after its gap has passed a session still accepts records, in event time. */
  readonly graceMs: number;
}

/** A stream that is grouped by key and by tumbling or hopping windows. */
export interface WindowedStream<K, V> {
  /** Counts the records of each key in each window. */
  count(name: string): WindowedTable<K, number>;
  /** Like `Stream.aggregate`, for each key in each window. */
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: V, key: K) => NoInfer<A> | null,
    ...options: StoredAs<NoInfer<A>>
  ): WindowedTable<K, A>;
}

/** A stream that is grouped by key and by session. */
export interface SessionStream<K, V> {
  /** Counts the records of each session. */
  count(name: string): WindowedTable<K, number>;
  /**
   * Like `Stream.aggregate`, for each session. When a record connects two sessions, `merge`
   * combines their aggregates before `add` is called. A result has the time of the session's end.
   */
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: V, key: K) => NoInfer<A> | null,
    options: NoInfer<{ readonly merge: (earlier: A, later: A, key: K) => A } & SerdeOption<A>>,
  ): WindowedTable<K, A>;
}

/** The aggregate of each key in each open window. */
export interface WindowedTable<K, V> {
  /**
   * Returns every update. A null value means that `add` has deleted the aggregate, or that a longer
   * session replaces this one. Closing a window is not an update.
   */
  changes(): Stream<K, V | null, WindowMeta>;
  /** Returns the final result of each window once, when it closes, ordered by end and then key. */
  closed(): Stream<K, V, WindowMeta>;
}
