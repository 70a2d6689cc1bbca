import { concatenated, type ErrorName, errorCode, type Failure, isFailure } from "@sordini/base";
import type { CommitOffsetsReply } from "@sordini/coordinators";
import { apis } from "@sordini/wire";
import { byTopic, nameOf, topicIdsSince } from "../translate/offset-topics.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/**
 * OffsetCommit v2-10 stores the offsets of a group. Any client may commit while the group has no
 * members. Since v10 topics are named by id.
 */
export const offsetCommit = handler({
  api: apis.offsetCommit,
  versions: [2, 10],
  operations: ["commitOffsets"],
  async handle(request, context) {
    const { broker, version } = context;
    checkTopicNameLengths(request.topics);
    const offsetsByTopic = request.topics.map(({ name, topicId, partitions }) => {
      const topic = nameOf(broker, { name, topicId });
      return partitions.map((each) => ({
        topic,
        topicId: version >= topicIdsSince ? topicId : undefined,
        partition: each.partitionIndex,
        offset: each.committedOffset,
        leaderEpoch: each.committedLeaderEpoch,
        metadata: each.committedMetadata ?? "",
      }));
    });
    const { groupId, memberId, groupInstanceId: instanceId } = request;
    const command = {
      kind: "commitOffsets" as const,
      groupId,
      memberId,
      instanceId,
      generation: request.generationIdOrMemberEpoch,
      retentionMs: request.retentionTimeMs,
      offsets: concatenated(offsetsByTopic),
    };
    const reply = context.member.ended ?? (await broker.commitOffsets(command, context));
    let next = 0;
    const results = request.topics.map(({ name, topicId, partitions }) =>
      partitions.map(({ partitionIndex }) => {
        const error = failureOf(reply, next++)?.error;
        return { name, topicId, partitionIndex, errorCode: codeOf(error, version) };
      }),
    );
    const failed = isFailure(reply)
      ? reply
      : reply.offsets.find(({ failure }) => failure && failure.error !== "UNKNOWN_TOPIC_ID")
          ?.failure;
    return {
      topics: byTopic(concatenated(results)),
      errorMessage: outcomeOf(failed ?? reply).errorMessage,
    };
  },
});

function failureOf(reply: CommitOffsetsReply | Failure, index: number): Failure | null {
  return isFailure(reply) ? reply : (reply.offsets[index]?.failure ?? null);
}

const memberEpochsSince = 9;

/** Clients that predate member epochs do not expect these errors. */
const substitutes: Partial<Record<ErrorName, ErrorName>> = {
  GROUP_ID_NOT_FOUND: "ILLEGAL_GENERATION",
  STALE_MEMBER_EPOCH: "UNSUPPORTED_VERSION",
};

function codeOf(error: ErrorName = "NONE", version: number): number {
  return errorCode(version < memberEpochsSince ? (substitutes[error] ?? error) : error);
}
