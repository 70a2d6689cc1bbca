import * as v from "valibot";
import { bytes, integer, partitionFields, peerMethod, quantity } from "../ports/peer-calls.ts";

// The calls with which replicas repair each other's corrupt ranges (docs/design/storage.md#repair).

/** Reads intact batches from any log of a broker, including one that awaits its deletion. */
export const readRange = peerMethod({
  name: "readRange",
  route: "direct",
  request: v.object({
    ...partitionFields,
    from: quantity,
    to: quantity,
    epoch: integer,
    /** See `RangeRequest.acceptsUnconfirmed`. */
    acceptsUnconfirmed: v.optional(v.boolean()),
    /** Asks the replica to compact its log below this offset soon. It is usually 0. */
    cleanedEndMin: quantity,
    /** Asks a leader to apply retention now, because a full disk waits for its log start. */
    wantsRetention: v.optional(v.boolean()),
  }),
  response: v.object({ batches: bytes, cleanedEnd: quantity, logStart: quantity }),
});

/**
 * Tells whether a replica has all committed records and has recently verified its whole log. If no
 * verification is recent enough, it starts one, and the caller must retry.
 */
export const verifyReplica = peerMethod({
  name: "verifyReplica",
  route: "direct",
  request: v.object({
    ...partitionFields,
    /** The replica's metadata must have reached this leader epoch. */
    leaderEpoch: quantity,
    /** A verification counts only if it began at most this long ago. */
    ageMsMax: quantity,
  }),
  response: v.object({ isIntact: v.boolean() }),
});

export type ReadRangeRequest = v.InferOutput<typeof readRange.request>;
export type VerifyReplicaRequest = v.InferOutput<typeof verifyReplica.request>;
