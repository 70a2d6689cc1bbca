import { type Failure, failure, isFailure } from "@sordini/base";
import type { ListenerSupport } from "@sordini/broker";
import type { CommitOffsetsReply, NewOffset } from "@sordini/coordinators";
import { outcome } from "./results.ts";

// The SDK names topics by id. An offset of a deleted topic is dropped without an error.

type RequestedOffset = Omit<NewOffset, "topic" | "topicId"> & { readonly topicId: string };

/** Adds the topic names that the coordinator needs, and drops the offsets of deleted topics. */
export function toNewOffsets(
  broker: Pick<ListenerSupport, "metadata">,
  offsets: readonly RequestedOffset[],
): readonly NewOffset[] | Failure {
  if (!offsets.every(({ offset }) => Number.isSafeInteger(offset))) {
    return failure("INVALID_REQUEST", "An offset must be an integer below 2^53");
  }
  return offsets.flatMap(({ topicId, partition, offset, metadata, leaderEpoch }) => {
    const topic = broker.metadata.topicName(topicId);
    return topic === undefined
      ? []
      : [{ topic, topicId, partition, offset, metadata, leaderEpoch }];
  });
}

/** Returns the error fields of a commit, which are those of its first refused partition. */
export function commitOutcome(reply: CommitOffsetsReply | Failure): ReturnType<typeof outcome> {
  if (isFailure(reply)) return outcome(reply);
  const failures = reply.offsets.flatMap((each) => each.failure ?? []);
  return outcome(failures.find(({ error }) => error !== "UNKNOWN_TOPIC_ID") ?? reply);
}
