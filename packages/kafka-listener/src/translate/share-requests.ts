import { utf8Decode, utf8Encode } from "@sordini/base";
import type { PartitionFailure } from "@sordini/broker";
import type { SharePartitionResult, ShareRequest } from "@sordini/queues";
import { errorLengthsMax } from "@sordini/model";
import type { apis, RequestOf } from "@sordini/wire";
import type { Substitutes } from "./partition-errors.ts";

// ShareFetch and ShareAcknowledge have the same session fields and acknowledgements.

type Request = RequestOf<typeof apis.shareAcknowledge>;
type Batch = Request["topics"][number]["partitions"][number]["acknowledgementBatches"][number];

/** Replaces the partition errors that the Java consumer does not expect, and treats as fatal. */
export const shareSubstitutes: Substitutes = {
  LEADER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
  BROKER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
  GROUP_AUTHORIZATION_FAILED: "TOPIC_AUTHORIZATION_FAILED",
};

export const noPartitionError = { errorCode: 0, currentLeader: { leaderId: 0, leaderEpoch: 0 } };

/** Translates either request for the broker. `fetch` is null for ShareAcknowledge. */
export function toShareRequest(request: Request, fetch: ShareRequest["fetch"]): ShareRequest {
  return {
    groupId: request.groupId ?? "",
    memberId: request.memberId ?? "",
    sessionEpoch: request.shareSessionEpoch,
    isRenewal: request.isRenewAck,
    partitions: request.topics.flatMap(({ topicId, partitions }) =>
      partitions.map(({ partitionIndex: partition, acknowledgementBatches, listsAllLocks }) => ({
        topicId,
        partition,
        acknowledgements: acknowledgementBatches.map(withShortError),
        listsAllLocks,
      })),
    ),
    fetch,
  };
}

/** Groups the results of partitions by topic. */
export function byTopicId<P>(
  results: readonly SharePartitionResult[],
  translate: (result: SharePartitionResult) => P,
) {
  return Array.from(
    Map.groupBy(results, ({ topicId }) => topicId),
    ([topicId, partitions]) => ({ topicId, partitions: partitions.map(translate) }),
  );
}

/** Returns the private field `staleRecords`, which is omitted if there are none. */
export function staleRecordsOf({ stale }: SharePartitionResult) {
  if (stale.length === 0) return undefined;
  return stale.map(({ from, to }) => ({ firstOffset: from, lastOffset: to - 1 }));
}

/** Returns a partition's error message, shortened to 1,000 characters, or null. */
export function messageOf(failure: PartitionFailure | null): string | null {
  return failure?.message.slice(0, textLengthMax) ?? null;
}

const textLengthMax = 1_000;

/**
 * Truncates the consumer's error, which the leader keeps in memory. Encoding and decoding copies
 * the text, because a slice of a string would retain all of it.
 */
function withShortError(batch: Batch): Batch {
  if (!batch.errorName) return batch;
  const shorten = (text: string, lengthMax: number) =>
    utf8Decode(utf8Encode(text.slice(0, lengthMax)));
  return {
    ...batch,
    errorName: shorten(batch.errorName, errorLengthsMax.name),
    errorMessage: shorten(batch.errorMessage ?? "", errorLengthsMax.message),
    errorStack: shorten(batch.errorStack ?? "", errorLengthsMax.stack),
  };
}
