// The workloads that the Java client and the SDK both run.

export const recordBytes = 1024;
/**
 * The producer's buffer, with and without transactions. A commit has to drain it, so with the usual
 * 32 MiB a transaction would last several times as long as it should.
 */
export const bufferBytes = 4 << 20;

export interface Workload {
  readonly topic: string;
  readonly durationMs: number;
}

/** The durations of one transaction. */
export interface Timing {
  /** The commit call, which begins after the record has been acknowledged. */
  readonly commitMs: number;
  /** From the beginning of the transaction to the end of the commit call. */
  readonly wholeMs: number;
}

export interface Streamed {
  readonly records: number;
  /** The number of transactions, or of flushes if the producer is not transactional. */
  readonly commits: number;
  readonly elapsedMs: number;
}

/** One client library, connected to one cluster. Each call uses new producers. */
export interface Driver {
  /** Commits one-record transactions back to back, on each of `producers` at the same time. */
  commitSingles(workload: Workload, producers: number): Promise<readonly Timing[]>;
  /**
   * Sends records as fast as possible, and commits each transaction after `transactionMs` of
   * sending. If that is null, the producer is only idempotent, and flushes once at the end.
   */
  stream(workload: Workload, transactionMs: number | null): Promise<Streamed>;
}
