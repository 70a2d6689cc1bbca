import type { Serde } from "@sordini/client";

/**
 * `T` is assignable to `Json<T>` only if JSON can represent it. For example, it must not contain a
 * Map, a Date or a bigint.
 */
export type Json<T> = T extends string | number | boolean | null
  ? T
  : T extends bigint | symbol | undefined | ((...parameters: never[]) => unknown)
    ? never
    : T extends readonly (infer Element)[]
      ? readonly Json<Element>[]
      : { [P in keyof T]: Json<T[P]> | Extract<T[P], undefined> };

/**
 * The option that says how values of type `T` are written to a store or a repartition topic. It
 * defaults to JSON, and is required if `T` is not JSON. It cannot use the schema registry.
 */
export type SerdeOption<T, Name extends string = "serde"> = [T] extends [Json<T>]
  ? { readonly [Option in Name]?: Serde<T> }
  : { readonly [Option in Name]: Serde<T> };

/**
 * The last argument of an operator that stores values of type `T`. If the compiler reports it as
 * missing, then `T` is not JSON and needs a `serde`.
 */
export type StoredAs<T, More = unknown> = [T] extends [Json<T>]
  ? [options?: { readonly serde?: Serde<T> } & More]
  : [optionsWithSerdeForNonJsonValues: { readonly serde: Serde<T> } & More];

/** The callbacks of `Stream.process`. Both must be synchronous. */
export interface Processor<K, V, State, Out> {
  /** Called for each record that has a key. */
  readonly onRecord: (value: V, context: ProcessorContext<K, State, Out>) => void;
  /**
   * Called once for each timer, after the record that advances the event time to the timer's time
   * or beyond. Timers fire in the order of their times and then their keys. `context.timeMs` is the
   * time of the timer.
   */
  readonly onTimer?: (context: ProcessorContext<K, State, Out>) => void;
}

/** The state and the timers of one key. It is valid only until the callback returns. */
export interface ProcessorContext<K, State, Out> {
  /** The key of the record or timer. */
  readonly key: K;
  /** The event time of the record or timer, in milliseconds since 1970. */
  readonly timeMs: number;
  /** Returns a copy of the key's state. A change to it takes effect only through `set`. */
  get(): State | undefined;
  /** Replaces the key's state. It is kept until `delete` is called. */
  set(state: State): void;
  /** Deletes the key's state, but not its timers. */
  delete(): void;
  /**
   * Sets a timer in event time. A key can have many timers, but only one for each time. In
   * `onTimer`, `atMs` must be later than `timeMs`.
   */
  setTimer(atMs: number): void;
  /** Removes the key's timer for that time, if there is one. */
  cancelTimer(atMs: number): void;
  /** Sends a value downstream, with this key and `timeMs`. */
  emit(value: Out): void;
}
