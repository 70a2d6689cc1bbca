import type { Bytes, ConsumedRecord } from "@sordini/client";
import type { DropReason } from "../types/app.ts";
import type { Meta } from "../types/stream.ts";

/** A key as callbacks see it, and as its record carried it. */
export interface Keyed {
  readonly key: unknown;
  /**
   * The bytes that identify the key, without a schema id. It is null if serializing `key` gives
   * those bytes, as it does for text keys and for new keys.
   */
  readonly keyBytes: Bytes | null;
}

/** The source record that has the bytes of a value, or the text in which a store has them. */
export type Original = ConsumedRecord<unknown, unknown> | string;

/** A decoded record, as the operators of a task pass it to each other. */
export interface Message extends Keyed {
  readonly value: unknown;
  /** Set while the value is that of a source record. An operator that changes it omits this. */
  readonly original?: Original | undefined;
  /** Callbacks receive this object. After a windowed aggregation, it is a `WindowMeta`. */
  readonly meta: Meta;
}

/** A message as a source has read it. */
export interface SourceMessage extends Message {
  /** Whether `validTime`, or the task that has repartitioned the record, has refused its time. */
  readonly isRefused: boolean;
}

/**
 * Implements one node of a topology in one task. An operator is synchronous and keeps all of its
 * state in its store, so the task can undo a record that fails, and a hydrated task continues
 * exactly where it stopped.
 */
export interface Operator {
  /** Handles a message from the node at position `input` of the node's `inputs`. */
  process(message: Message, input: number): void;
  readonly schedule?: Schedule | undefined;
  /** Handles a due timeout, which the task has already deleted. */
  readonly onTimeout?: ((timeout: Timeout) => void) | undefined;
}

/**
 * Implements everything that happens at an event time, such as closing a window or firing a timer.
 * The operator stores an entry under a `scheduledKey(atMs, id)`. That entry is due once the store's
 * time reaches `atMs + delayMs`. Between two input records, the task deletes each due entry and
 * passes it to `onDue`, in key order.
 */
export interface Schedule {
  readonly delayMs: number;
  /**
   * Deletes the other state that belongs to a due entry, and returns the entry for `onDue`. Unlike
   * `onDue`, it is not undone if the entry becomes a dead letter, so it must not call user code.
   */
  readonly take?: ((entry: ScheduledEntry) => ScheduledEntry) | undefined;
  onDue(entry: ScheduledEntry): void;
}

export interface ScheduledEntry {
  readonly atMs: number;
  readonly id: string;
  readonly value: string;
}

export interface Timeout {
  readonly name: string;
  readonly encodedKey: string;
  readonly delayMs: number;
  /** The event time of the call that has set it. */
  readonly timeMs: number;
}

export interface OperatorContext {
  /** Passes a message to the downstream nodes. */
  emit(message: Message): void;
  /** Returns a store that the node owns or reads. */
  store(name: string): Store;
  /** Counts the current message as ignored. A late one also goes to the topic for late records. */
  drop(reason: DropReason): void;
  /** Reports that the due entry holds this record, so that a dead letter keeps its trace. */
  onResumed?(meta: Meta): void;
  /** Returns the largest time so far in the current record's partition, if that is a user's. */
  partitionTimeMs?(): number | undefined;
  /** Returns the time on the clock of the timeouts. */
  nowMs?(): number;
}

/** While a store has this key, a replay of its input could give other final results. */
export const unrepeatableKey = "!unrepeatable";

/** One partition of a store, with its uncommitted changes. Keys starting with "!" are reserved. */
export interface Store {
  get(key: string): string | undefined;
  put(key: string, value: string): void;
  delete(key: string): void;
  /** The operator's watermark, or -1. With stream time, the largest time that has reached it. */
  readonly timeMs: number;
  /** Reports a record's time. With stream time, that raises the store's time. */
  advanceTime(timeMs: number): void;
  /** Raises the store's time, even beyond the operator's watermark. */
  raiseTime(timeMs: number): void;
  /** Whether records that are on their way may need all of a table's history. */
  readonly expectsBacklog?: (() => boolean) | undefined;
  /** Throws if the changelog would refuse an entry. It is null if there are no limits. */
  readonly checkWrite: ((key: string, value: string | null) => void) | null;
}

/** The range that contains every result of `scheduledKey`. */
export const scheduledKeys = { from: "@", to: "A" } as const;

/** A range of scheduled keys, whose bounds are one character each. */
export type KeyBounds = Readonly<Record<"from" | "to", string>>;

const timeDigits = 16;

/** Returns a key that sorts by `atMs`, a non-negative safe integer, and then by `id`. */
export function scheduledKey(atMs: number, id: string, range: KeyBounds = scheduledKeys): string {
  return range.from + String(atMs).padStart(timeDigits, "0") + id;
}

export function parseScheduledKey(key: string): { readonly atMs: number; readonly id: string } {
  return { atMs: Number(key.slice(1, 1 + timeDigits)), id: key.slice(1 + timeDigits) };
}
