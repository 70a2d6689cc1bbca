import { errorCode, type Failure, failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { byTopic, nameOf } from "../translate/offset-topics.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { handler } from "./handler.ts";

/**
 * TxnOffsetCommit v0-6 stores offsets that take effect when the producer's transaction commits.
 * Since v3 it names the consumer, so that the group can fence it (KIP-447). Since v5 it adds the
 * group to the transaction without an AddOffsetsToTxn request (KIP-890). Since v6 topics are named
 * by id (KIP-1319).
 */
export const txnOffsetCommit = handler({
  api: apis.txnOffsetCommit,
  versions: [0, 6],
  operations: ["commitOffsets"],
  async handle(request, context) {
    const { broker, version } = context;
    checkTopicNameLengths(request.topics);
    const { groupId, memberId, transactionalId, producerId, producerEpoch } = request;
    const requested = request.topics.flatMap(({ name, topicId, partitions }) => {
      const topic = nameOf(broker, { name, topicId });
      return partitions.map((partition) => ({ name, topicId, topic, ...partition }));
    });
    const offsets = requested.map((each) => ({
      topic: each.topic,
      topicId: version >= topicIdsSince ? each.topicId : undefined,
      partition: each.partitionIndex,
      offset: each.committedOffset,
      leaderEpoch: each.committedLeaderEpoch,
      metadata: each.committedMetadata ?? "",
    }));
    const command = {
      kind: "commitOffsets",
      groupId,
      memberId,
      instanceId: request.groupInstanceId,
      generation: request.generationIdOrMemberEpoch,
      retentionMs: -1,
      offsets,
      transaction: {
        transactionalId,
        producerId,
        producerEpoch,
        version: version >= transactionVersion2Since ? 2 : 1,
      },
    } as const;
    const reply = await broker.commitOffsets(command, context);
    const results = requested.map(({ name, topicId, topic, partitionIndex }, index) => {
      const refusal = isFailure(reply) ? reply : (reply.offsets[index]?.failure ?? null);
      // A client takes UNKNOWN_TOPIC_ID from its coordinator to mean that the topic was deleted.
      const wasBehind =
        refusal?.error === "UNKNOWN_TOPIC_ID" &&
        topic === "" &&
        nameOf(broker, { name, topicId }) !== "";
      const error = wasBehind ? catchingUp : refusal;
      return {
        name,
        topicId,
        partitionIndex,
        errorCode: codeOf(error, version),
        errorMessage: error?.message,
      };
    });
    return { topics: byTopic(results) };
  },
});

const catchingUp = failure(
  "COORDINATOR_LOAD_IN_PROGRESS",
  "The group coordinator has only just learned of this topic; retry",
);
const loadInProgressSince = 2;
const transactionVersion2Since = 5;
const topicIdsSince = 6;
/** As in Kafka, a fenced producer gets INVALID_PRODUCER_EPOCH in every version. */
const errorVersions = { fencedSince: Number.POSITIVE_INFINITY, abortableSince: 4 };

function codeOf(failure: Failure | null, version: number): number {
  // Older clients treat this error as fatal (KAFKA-7296).
  if (failure?.error === "COORDINATOR_LOAD_IN_PROGRESS" && version < loadInProgressSince) {
    return errorCode("COORDINATOR_NOT_AVAILABLE");
  }
  // Older producers treat the errors that were meant for consumers as fatal.
  const isStale =
    failure?.error === "STALE_MEMBER_EPOCH" || failure?.error === "GROUP_ID_NOT_FOUND";
  if (isStale && version < topicIdsSince) return errorCode("ILLEGAL_GENERATION");
  return transactionErrorCode(failure, version, errorVersions);
}
