// The history of the clients' requests and results. It is recorded during a run and checked
// afterwards. Simulated clusters and chaos tests use the same format.

/**
 * Identifies a record. Records are numbered from 0 in the order of sending, so that the checkers
 * can track millions of them in flat arrays.
 */
export type RecordName = number;

/** Stands for a record that was read but that no producer of the run wrote. */
export const unknownRecord: RecordName = -1;

export type HistoryEvent =
  Sent | Acknowledged | Failed | Refused | Read | Listed | Expired | ReadToEnd | Fault;

export interface Sent {
  readonly kind: "sent";
  /** Milliseconds since the start of the run, as in all events. */
  readonly atMs: number;
  readonly name: RecordName;
  /** The producer. Its records to one partition must keep their order. */
  readonly producer: number;
  /** True if the record must be stored at most once, even if it is retried. */
  readonly once?: boolean;
}

export interface Acknowledged {
  readonly kind: "acknowledged";
  readonly atMs: number;
  readonly name: RecordName;
  readonly partition: number;
  readonly offset: number;
}

/** The producer gave up. Unless the failure is definite, the record may still have been stored. */
export interface Failed {
  readonly kind: "failed";
  readonly atMs: number;
  readonly name: RecordName;
  readonly error: string;
  /** True if the error guarantees that the record was never appended (I23). */
  readonly definite?: boolean;
}

/** A broker rejected the sequence number or epoch of an idempotent producer. */
export interface Refused {
  readonly kind: "refused";
  readonly atMs: number;
  readonly name: RecordName;
  readonly partition: number;
  readonly error: string;
}

export interface Read {
  readonly kind: "read";
  readonly atMs: number;
  readonly reader: string;
  readonly partition: number;
  readonly offset: number;
  readonly name: RecordName;
}

/** A client received the latest offset of a partition. */
export interface Listed {
  readonly kind: "listed";
  readonly atMs: number;
  readonly reader: string;
  readonly partition: number;
  readonly offset: number;
}

/** Retention may have deleted the records below this offset before they were read. */
export interface Expired {
  readonly kind: "expired";
  readonly atMs: number;
  readonly partition: number;
  readonly offset: number;
}

/** This reader has read every partition from start to end after the faults ended. */
export interface ReadToEnd {
  readonly kind: "readToEnd";
  readonly atMs: number;
  readonly reader: string;
}

export interface Fault {
  readonly kind: "fault";
  readonly atMs: number;
  readonly what: string;
}
