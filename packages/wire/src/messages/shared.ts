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
  /** How long released records wait before their next delivery, instead of the group's backoff. */
  delayMs: privateField(0, int32()),
  /** Whether the member has not started the released records, so that no attempt is counted. */
  isUnstarted: privateField(1, bool()),
  /** The error with which the records failed, for the headers of their dead letters. */
  errorName: privateField(2, string()),
  errorMessage: privateField(3, string()),
  errorStack: privateField(4, string()),
};
