import { errorCode, type Failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { byTopic } from "../translate/offset-topics.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { transactionErrorCode } from "../translate/transaction-errors.ts";
import { handler } from "./handler.ts";

/**
 * TxnOffsetCommit v0-5 stores offsets that take effect when the producer's transaction commits.
 * Since v3 it names the consumer, so that the group can fence it (KIP-447). Since v5 it adds the
 * group to the transaction without an AddOffsetsToTxn request (KIP-890).
 */
export const txnOffsetCommit = handler({
  api: apis.txnOffsetCommit,
  versions: [0, 5],
  operations: ["commitOffsets"],
  async handle(request, context) {
    const { broker, version } = context;
    checkTopicNameLengths(request.topics);
    const { groupId, memberId, transactionalId, producerId, producerEpoch } = request;
    const offsets = request.topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => ({
        topic: name,
        partition: each.partitionIndex,
        offset: each.committedOffset,
        leaderEpoch: each.committedLeaderEpoch,
        metadata: each.committedMetadata ?? "",
      })),
    );
    const command = {
      kind: "commitOffsets",
      groupId,
      memberId,
      instanceId: request.groupInstanceId,
      generation: request.generationId,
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
    const results = offsets.map(({ topic, partition }, index) => {
      const failure = isFailure(reply) ? reply : (reply.offsets[index]?.failure ?? null);
      return { name: topic, partitionIndex: partition, errorCode: codeOf(failure, version) };
    });
    return { topics: byTopic(results) };
  },
});

const loadInProgressSince = 2;
const transactionVersion2Since = 5;
/** As in Kafka, a fenced producer gets INVALID_PRODUCER_EPOCH in every version. */
const errorVersions = { fencedSince: Number.POSITIVE_INFINITY, abortableSince: 4 };

function codeOf(failure: Failure | null, version: number): number {
  // Older clients treat this error as fatal (KAFKA-7296).
  if (failure?.error === "COORDINATOR_LOAD_IN_PROGRESS" && version < loadInProgressSince) {
    return errorCode("COORDINATOR_NOT_AVAILABLE");
  }
  return transactionErrorCode(failure, version, errorVersions);
}
