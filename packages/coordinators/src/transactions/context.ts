import type { Millis, Portion } from "@sordini/base";

/** The inputs of a plan other than the state and the command. */
export interface TransactionContext {
  /** The monotonic time, which is used for deadlines. */
  readonly now: Millis;
  /** The wall-clock time, which is used in records. */
  readonly wallMs: Millis;
  /** True while `wallMs` may be wrong, so that nothing may expire by it (I81). */
  readonly isClockSuspect?: boolean;
  readonly settings: TransactionSettings;
  /**
   * Returns a producer id that has never been used, or null if the broker has none left. A plan
   * calls it only for a new transactional id, and when an id's epochs are exhausted. After null,
   * the command changes nothing and fails with COORDINATOR_LOAD_IN_PROGRESS, and the broker should
   * request more ids. The abort of a transaction that has timed out is retried after a backoff.
   */
  takeProducerId(): number | null;
  /** The principal's portion of `sordini.transactions.max.open` on this broker. */
  readonly openPortion: Portion;
  /** The principal may use this portion of `sordini.transactional.ids.max.bytes` on this broker. */
  readonly bytesPortion: Portion;
}

/** The broker's transaction settings. */
export interface TransactionSettings {
  /** `transaction.max.timeout.ms` */
  readonly transactionTimeoutMsMax: Millis;
  /** `transaction.abort.timed.out.transaction.cleanup.interval.ms` */
  readonly timeoutGraceMs: Millis;
  /** `transactional.id.expiration.ms` */
  readonly idExpirationMs: Millis;
}
