import { array, bool, int8, int32, int64, privateField, string } from "../schema.ts";

/** The current leader (KIP-951), which saves the client a Metadata request after an error. */
export const leaderIdAndEpoch = {
  leaderId: int32({ default: -1 }),
  leaderEpoch: int32({ default: -1 }),
};

/** The endpoint of a leader that a response names in `leaderIdAndEpoch`. */
export const nodeEndpoint = {
  nodeId: int32(),
  host: string(),
  port: int32(),
  rack: string({ nullable: true, default: null }),
};

/** The value of an authorized-operations field when the client did not request it. */
export const operationsOmitted = -0x8000_0000;

/** Explains an error code to the SDK where Kafka has no message. It is always private field 0. */
export const privateErrorMessage = privateField(0, string({ nullable: true }));

/** The voters after a change of the quorum, with the public prefixes of their directory ids. */
export const privateVoters = privateField(1, array({ nodeId: int32(), directoryId: string() }));

/** The outcome of a range of records that a member of a share group has acquired (KIP-932). */
export const acknowledgementBatch = {
  firstOffset: int64(),
  lastOffset: int64(),
  /** One type for the whole range, or one for each offset. See `acknowledgeTypes`. */
  acknowledgeTypes: array(int8),
  /**
   * How long released records wait before their next delivery, instead of the group's backoff. In a
   * worker's renewal, it is added to the lock, up to eight lock durations in total.
   */
  delayMs: privateField(0, int32()),
  /** Whether the release uses no attempt. With `delayMs`, it postpones the records. */
  isUnstarted: privateField(1, bool()),
  /** The error with which the records failed, for the headers of their dead letters. */
  errorName: privateField(2, string()),
  /** The message of the error in `errorName`. */
  errorMessage: privateField(3, string()),
  /** The stack trace of the error in `errorName`. */
  errorStack: privateField(4, string()),
  /** The token of the acquired range, which a worker repeats in every acknowledgement. */
  recordToken: privateField(5, int32()),
  /** The delivery count of the acquired range, which a worker also repeats. */
  deliveryCount: privateField(6, int32()),
  /**
   * In a renewal, announces that a `mustRunAlone` record is about to be the worker's only job. The
   * worker starts it after the response. Later renewals need not repeat the field.
   */
  isRunningAlone: privateField(7, bool()),
};

/**
 * Says that a partition's acknowledgements name every lock that the worker knows of, with a result
 * or a renewal. Its other locks were in responses that it never got, and return uncounted. A worker
 * sets it in a new session, for an added partition and after a partition's error, until a response
 * has no acknowledge error. It must not set it while an earlier fetch of the session is in flight.
 */
export const listsAllLocks = privateField(0, bool());

/**
 * The offsets whose acknowledgements had no effect, because the worker has lost their locks for
 * good, or has sent the same failure before. All others were applied and stored. To accept a
 * finished record is not stale.
 */
export const staleRecords = privateField(0, array({ firstOffset: int64(), lastOffset: int64() }));
