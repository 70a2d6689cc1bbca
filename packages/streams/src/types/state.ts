import type { Serde } from "@sordini/client";

/** Equals `T` if JSON can represent it. A Map, a Date or a bigint inside makes it differ. */
export type Json<T> = T extends string | number | boolean | null
  ? T
  : T extends bigint | symbol | undefined | ((...parameters: never[]) => unknown)
    ? never
    : { [P in keyof T]: Json<T[P]> | Extract<T[P], undefined> };

/** Says how values are written to a store or to a repartition topic. */
export interface ValueOptions<T> {
  /** Default: JSON. A serde that uses the schema registry is not supported here. */
  readonly serde?: Serde<T>;
}

/** The last argument of an operator that stores a `T`. It needs a serde unless `T` is JSON. */
export type StoredAs<T, More = unknown> = [T] extends [Json<T>]
  ? [options?: ValueOptions<T> & More]
  : [options: Required<ValueOptions<T>> & More];

/** The callbacks of `Stream.process`. Both must be synchronous. */
export interface Processor<K, V, State, Out> {
  onRecord(value: V, context: ProcessorContext<K, State, Out>): void;
  /** Called once event time has reached a timer. `context.timeMs` is the time of that timer. */
  onTimer?(context: ProcessorContext<K, State, Out>): void;
}

/** The state and the timers of one key. It is valid only until the callback returns. */
export interface ProcessorContext<K, State, Out> {
  readonly key: K;
  /** The event time of the record or timer, in milliseconds since 1970. */
  readonly timeMs: number;
  /** Returns a copy of the key's state. A change to it takes effect only through `set`. */
  get(): State | undefined;
  set(state: State): void;
  delete(): void;
  /** Sets a timer in event time. A key can have many timers, but only one for each time. */
  setTimer(atMs: number): void;
  cancelTimer(atMs: number): void;
  /** Sends a value downstream, with this key and `timeMs`. */
  emit(value: Out): void;
}
