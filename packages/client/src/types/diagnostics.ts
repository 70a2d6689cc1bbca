import type { ConsumedRecord } from "./consumer.ts";
import type { OutgoingRecord, RecordMetadata } from "./producer.ts";

// The types of the client's logger, and of its events on `node:diagnostics_channel`.

/** Logs one message, with pino's order of arguments. A warning's error is in the field `err`. */
export type LogMethod = (fields: Record<string, unknown>, message: string) => void;

/** The part of pino's interface that the client uses. An exception from a method is ignored. */
export interface ClientLogger {
  readonly debug: LogMethod;
  readonly info: LogMethod;
  readonly warn: LogMethod;
}

/**
 * The event of `tracingChannel("sordini:send")`, one for each valid record. `start` is published in
 * the caller's async context, and `asyncEnd` once the record is acknowledged or has failed.
 *
 * In a `run` with a `transactionalId`, `tx.send` only collects the record. Its `asyncEnd` follows
 * at once, without a `result`. A delayed job has no `result` either.
 */
export interface SendEvent {
  readonly topic: string;
  /** The record as the application passed it. */
  readonly record: OutgoingRecord<unknown, unknown>;
  /** Null outside a transaction. */
  readonly transactionalId: string | null;
  /**
   * Headers to add to the record, such as `traceparent`. Set them during `start`. Each replaces the
   * record's own headers of that name.
   */
  readonly addedHeaders: Record<string, string>;
  /** Set before `asyncEnd` if the record was acknowledged. */
  result?: RecordMetadata;
  /** Set before `error` and `asyncEnd` if the record failed. */
  error?: unknown;
}

/**
 * The event of `tracingChannel("sordini:process")`, one for each call of a handler by
 * `consumer.run` or `queue.run`. The handler runs inside the stores that are bound to `start`, and
 * `asyncEnd` is published when it has finished.
 */
export interface ProcessEvent {
  readonly group: string;
  /**
   * Reading its `key` or `value` throws if the topic's serde rejects the bytes. For `runBatches`,
   * this is the first record of the batch.
   */
  readonly record: ConsumedRecord<unknown, unknown>;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  /**
   * Set it during `start` to run the handler in a context that has no store to bind. It must call
   * `handle` once, through the previous `wrapHandler` if there is one, and return the result.
   * @internal
   */
  wrapHandler?: <T>(handle: () => T) => T;
  /** Set before `error` and `asyncEnd` if the handler threw. */
  error?: unknown;
}

/**
 * The event of `tracingChannel("sordini:transaction")`. `start` is published in the async context
 * of the transaction's first write, so an empty transaction has no event. `asyncEnd` is published
 * when the first call of `commit` or `abort` is done.
 */
export interface TransactionEvent {
  readonly transactionalId: string;
  /** Set before `asyncEnd`. */
  result?: "committed" | "aborted" | "unknown";
  /** Set before `error` and `asyncEnd` unless the transaction is committed. */
  error?: unknown;
}

/**
 * The message of `channel("sordini:context")`, with which Streams runs code in a record's trace.
 * @internal
 */
export interface ContextEvent<Result = unknown> {
  readonly headers: ConsumedRecord["headers"];
  /** The publisher calls this afterwards. A subscriber replaces it with a wrapper. */
  run: () => Result;
}
