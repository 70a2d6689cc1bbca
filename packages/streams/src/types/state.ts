import type { HeadersInput, RecordHeaders, Serde } from "@sordini/client";

type Scalar = string | number | boolean | bigint | null | undefined | Date | Uint8Array;

/**
 * `T` is assignable to `Storable<T>` if it can be stored without a serde. That includes JSON,
 * bigints, dates, bytes, maps and sets at any depth, but no functions and no other classes. A part
 * of the type `unknown` is checked when it is stored.
 */
export type Storable<T> = unknown extends T
  ? T
  : T extends Scalar
    ? T
    : T extends symbol | ((...parameters: never[]) => unknown)
      ? never
      : T extends readonly (infer Element)[]
        ? readonly Storable<Element>[]
        : T extends ReadonlyMap<infer Key, infer Value>
          ? ReadonlyMap<Storable<Key>, Storable<Value>>
          : T extends ReadonlySet<infer Element>
            ? ReadonlySet<Storable<Element>>
            : { [P in keyof T]: Storable<T[P]> };

/**
 * The option that says how values of type `T` are written to a store or a repartition topic. It is
 * required unless `T` is `Storable`.
 */
export type SerdeOption<T, Name extends string = "serde"> = [T] extends [Storable<T>]
  ? { readonly [Option in Name]?: Serde<T> }
  : { readonly [Option in Name]: Serde<T> };

/**
 * The last argument of an operator that stores values of type `T`. If the compiler reports it as
 * missing, then `T` is not `Storable` and needs a `serde`.
 */
export type StoredAs<T, More = unknown> = [T] extends [Storable<T>]
  ? [options?: { readonly serde?: Serde<T> } & More]
  : [optionsWithSerdeForClassInstances: { readonly serde: Serde<T> } & More];

/** The callbacks of `Stream.process`. All must be synchronous. */
export interface Processor<K, V, State, Out> {
  /** Called for each record that has a key. */
  readonly onRecord: (value: V, context: ProcessorContext<K, State, Out>) => void;
  /**
   * Called once for each timer, after the record that advances the event time to the timer's time
   * or beyond. Timers fire in the order of their times and then their keys. `context.timeMs` is the
   * time of the timer.
   */
  readonly onTimer?: (context: ProcessorContext<K, State, Out>) => void;
  /**
   * Called exactly once for each timeout that is neither replaced nor cleared. The processor has
   * then had every record that was written to its sources before the due time. `context.timeMs` is
   * the task's event time, and not the clock's. A processor cannot also have `onTimer`. @beta
   */
  readonly onTimeout?: (name: string, context: ProcessorContext<K, State, Out>) => void;
}

/** The state and the timers of one key. It is valid only until the callback returns. */
export interface ProcessorContext<K, State, Out> {
  /** The key of the record or timer. */
  readonly key: K;
  /** The event time of the record or timer, in milliseconds since 1970. */
  readonly timeMs: number;
  /** The headers of the record. A timer or a timeout has none. */
  readonly headers: RecordHeaders;
  /** Returns a copy of the key's state. A change to it takes effect only through `set`. */
  get(): State | undefined;
  /** Replaces the key's state. It is kept until `delete` is called. */
  set(state: State): void;
  /** Deletes the key's state, but not its timers or timeouts. */
  delete(): void;
  /**
   * Sets a timer in event time. A key can have many timers, but only one for each time. In
   * `onTimer`, `atMs` must be later than `timeMs`. Throws otherwise, or if there is no `onTimer`.
   */
  setTimer(atMs: number): void;
  /** Removes the key's timer for that time, if there is one. */
  cancelTimer(atMs: number): void;
  /**
   * Sets or replaces the key's timeout of this name. The delay runs by the clock, from the commit
   * of this call. Throws if there is no `onTimeout`. @beta
   */
  setTimeout(name: string, delayMs: number): void;
  /** Removes the key's timeout of this name, if there is one. @beta */
  clearTimeout(name: string): void;
  /**
   * Sends a value downstream, with this key, `timeMs` and `headers`. To answer an earlier command,
   * keep `[...context.headers]` in the state, and pass them in place of the current ones.
   */
  emit(value: Out, options?: { readonly headers: HeadersInput }): void;
}
