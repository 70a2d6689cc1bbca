import type { SentKey, SentValue, Serde, Topic } from "@sordini/client";
import type { Processor, StoredAs } from "./state.ts";

/** The third argument of most callbacks. */
export interface Meta {
  /** The event time, in milliseconds since 1970. */
  readonly timeMs: number;
}

/** A window: `[startMs, endMs)`, or the times of a session's first and last record. */
export interface WindowBounds {
  readonly startMs: number;
  readonly endMs: number;
}

export interface WindowMeta extends Meta, WindowBounds {}

export type Callback<K, V, M, Result> = (value: V, key: K, meta: M) => Result;

/** `T` itself if keys of type `K` and values of type `V` can be sent to it. */
export type SinkFor<T extends Topic, K, V> = [K] extends [SentKey<T> | null]
  ? [V] extends [SentValue<T> | null]
    ? T
    : { readonly value: Serde<V, unknown> }
  : { readonly key: Serde<NonNullable<K>, unknown> };

/**
 * An unbounded sequence of records. To branch, use a stream twice. Operators that keep state drop
 * records whose key or value is null, and count them.
 */
export interface Stream<K, V, M extends Meta = Meta> {
  map<R>(mapper: Callback<K, V, M, R>): Stream<K, R, M>;
  filter<R extends V>(predicate: (value: V, key: K, meta: M) => value is R): Stream<K, R, M>;
  filter(predicate: Callback<K, V, M, boolean>): Stream<K, V, M>;
  flatMap<R>(mapper: Callback<K, V, M, Iterable<R>>): Stream<K, R, M>;
  /** Like `map`, but calls overlap. Results keep their order. Side effects are at least once. */
  mapAsync<R>(
    mapper: Callback<K, V, M & { readonly signal: AbortSignal }, Promise<R>>,
    options?: MapAsyncOptions,
  ): Stream<K, R, M>;
  merge<K2 extends K | null, V2>(other: Stream<K2, V2>): Stream<K | K2, V | V2>;
  /** Gives each record a new key, and sends it through the topic `<app>-<name>-repartition`. */
  keyBy(
    name: string,
    keyOf: Callback<K, V, M, string | null>,
    ...options: StoredAs<NonNullable<V>>
  ): Stream<string, V>;
  keyBy<K2>(
    name: string,
    keyOf: Callback<K, V, M, K2 | null>,
    ...options: StoredAs<NonNullable<V>, { readonly keySerde: Serde<K2> }>
  ): Stream<K2, V>;

  count(name: string): Table<NonNullable<K>, number>;
  /** Returning null from `add` deletes the key, and the next record starts from `initial` again. */
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: NonNullable<V>, key: NonNullable<K>) => A | null,
    ...options: StoredAs<A>
  ): Table<NonNullable<K>, A>;
  /** Keeps the latest value of each key. A null value deletes the key. */
  toTable(
    name: string,
    ...options: StoredAs<NonNullable<V>>
  ): Table<NonNullable<K>, NonNullable<V>>;
  window(windows: TimeWindows): WindowedStream<NonNullable<K>, NonNullable<V>>;
  window(windows: SessionWindows): SessionStream<NonNullable<K>, NonNullable<V>>;

  join<T, R>(
    table: Table<NonNullable<K>, T>,
    joiner: (value: NonNullable<V>, other: T, key: NonNullable<K>) => R,
  ): Stream<NonNullable<K>, R, M>;
  join<K2 extends NonNullable<K> | null, T, R>(
    other: Stream<K2, T>,
    joiner: (value: NonNullable<V>, other: NonNullable<T>, key: NonNullable<K>) => R,
    options: JoinOptions<NonNullable<V>, NonNullable<T>>,
  ): Stream<NonNullable<K>, R>;
  leftJoin<T, R>(
    table: Table<NonNullable<K>, T>,
    joiner: (value: NonNullable<V>, other: T | null, key: K) => R,
  ): Stream<K, R, M>;
  leftJoin<K2 extends NonNullable<K> | null, T, R>(
    other: Stream<K2, T>,
    joiner: (value: NonNullable<V>, other: NonNullable<T> | null, key: K) => R,
    options: JoinOptions<NonNullable<V>, NonNullable<T>>,
  ): Stream<K, R>;

  /** Runs custom logic with state and timers for each key. */
  process<State, Out>(
    name: string,
    processor: Processor<NonNullable<K>, V, State, Out>,
    ...options: StoredAs<State>
  ): Stream<NonNullable<K>, Out>;
  /** Writes each record to an existing topic. Its event time becomes the record's timestamp. */
  to<const T extends Topic>(topic: T & SinkFor<T, K, V>): void;
}

export interface MapAsyncOptions {
  /** The maximum number of calls that run at the same time in each partition. Default: 16. */
  readonly concurrency?: number;
}

/** The options of a join of two streams. */
export interface JoinOptions<Left, Right> {
  /** Names the store that buffers both streams. */
  readonly name: string;
  /** How much earlier or later than a left record a right record may be. Bounds are inclusive. */
  readonly withinMs: number | { readonly before: number; readonly after: number };
  readonly graceMs: number;
  readonly leftSerde?: Serde<Left>;
  readonly rightSerde?: Serde<Right>;
}

/** The latest value of each key. */
export interface Table<K, V> {
  map<R>(mapper: (value: V, key: K) => R | null): Table<K, R>;
  filter(predicate: (value: V, key: K) => boolean): Table<K, V>;
  join<T, R>(other: Table<K, T>, joiner: (value: V, other: T, key: K) => R | null): Table<K, R>;
  leftJoin<T, R>(
    other: Table<K, T>,
    joiner: (value: V, other: T | null, key: K) => R | null,
  ): Table<K, R>;
  /** Returns every update. A null value means that the key was deleted. */
  changes(): Stream<K, V | null>;
  /** Keeps a topic up to date with the table. Each commit writes only a key's last update. */
  to<const T extends Topic>(topic: T & SinkFor<T, K, V>): void;
}

/** The result of `tumbling` or `hopping`. */
export interface TimeWindows {
  readonly kind: "time";
  readonly sizeMs: number;
  readonly advanceMs: number;
  readonly graceMs: number;
}

/** The result of `session`. */
export interface SessionWindows {
  readonly kind: "session";
  readonly gapMs: number;
  readonly graceMs: number;
}

export interface WindowedStream<K, V> {
  count(name: string): WindowedTable<K, number>;
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: V, key: K) => A | null,
    ...options: StoredAs<A>
  ): WindowedTable<K, A>;
}

export interface SessionStream<K, V> {
  count(name: string): WindowedTable<K, number>;
  aggregate<A>(
    name: string,
    initial: () => A,
    add: (aggregate: A, value: V, key: K) => A | null,
    options: StoredAs<A>[0] & { readonly merge: (earlier: A, later: A, key: K) => A },
  ): WindowedTable<K, A>;
}

/** The aggregate of each key in each open window. */
export interface WindowedTable<K, V> {
  changes(): Stream<K, V | null, WindowMeta>;
  /** Returns the final result of each window once, when the window closes. */
  closed(): Stream<K, V, WindowMeta>;
}
