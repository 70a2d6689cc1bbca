import type { ErrorName } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { type AttachResponse, type AttachResult, noTombstoneBounds } from "@sordini/replication";
import type { ReplicaPush } from "../ports/replication-stream.ts";

// The response to an attach is encoded as a push. A push with `diverging` or OFFSET_OUT_OF_RANGE
// tells the follower where to truncate, and any other error refuses the attach. Otherwise the first
// push means "attached".

/** Identifies one attach of one partition. */
export interface AttachKey extends PartitionRef {
  readonly leaderEpoch: number;
  readonly attachId: number;
}

/** Encodes an unsuccessful attach result as a push. */
export function attachPush(
  { topicId, partition, leaderEpoch, attachId }: AttachKey,
  result: Exclude<AttachResult, { readonly kind: "attached" }>,
): ReplicaPush {
  const offsets = {
    highWatermark: -1,
    logStart: -1,
    baseOffset: -1,
    tombstoneBounds: noTombstoneBounds,
  };
  const nothing = { diverging: null, ...offsets, producers: null, recordSets: [] };
  const none = { topicId, partition, leaderEpoch, attachId, ...nothing };
  switch (result.kind) {
    case "diverging":
      return { ...none, error: "NONE", diverging: { epoch: result.epoch, end: result.end } };
    case "restart":
      return { ...none, error: "OFFSET_OUT_OF_RANGE", logStart: result.at };
    case "refused":
      return { ...none, error: result.failure.error };
  }
}

/** The follower attaches again later, and succeeds once enough producers have expired. */
export const snapshotTooLarge = {
  kind: "refused",
  failure: {
    error: "MESSAGE_TOO_LARGE",
    message:
      "The leader's producer snapshot of this partition is too large to send. Lower " +
      "producer.id.expiration.ms until the replica has caught up.",
  },
} as const;

/** Decodes the attach response from a push. */
export function attachResponseOf(push: ReplicaPush): AttachResponse {
  const { leaderEpoch, attachId, error, diverging, logStart } = push;
  return { leaderEpoch, attachId, result: resultOf({ error, diverging, logStart }) };
}

function resultOf({
  error,
  diverging,
  logStart,
}: Pick<ReplicaPush, "error" | "diverging" | "logStart">): AttachResult {
  if (diverging !== null) return { kind: "diverging", epoch: diverging.epoch, end: diverging.end };
  if (error === "NONE") return { kind: "attached" };
  if (error === "OFFSET_OUT_OF_RANGE") return { kind: "restart", at: logStart };
  return {
    kind: "refused",
    failure: { error, message: refusals[error] ?? `The leader responded with ${error}` },
  };
}

const refusals: Partial<Record<ErrorName, string>> = {
  MESSAGE_TOO_LARGE: snapshotTooLarge.failure.message,
  NOT_LEADER_OR_FOLLOWER: "The broker is not the leader of the partition",
  FENCED_LEADER_EPOCH: "The leader has a newer leader epoch",
  UNKNOWN_LEADER_EPOCH: "The leader does not know this leader epoch yet",
};
