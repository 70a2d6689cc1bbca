import { type ErrorName, errorCode, type Failure, isFailure } from "@sordini/base";
import type { CommitOffsetsReply } from "@sordini/coordinators";
import { apis } from "@sordini/wire";
import { byTopic, nameOf, topicIdsSince } from "../groups/places.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/**
 * OffsetCommit v2-10: how far a group has come, said by a member, or by anybody while it has none.
 * Since v10 topics are named by their ids.
 */
export const offsetCommit = handler({
  api: apis.offsetCommit,
  versions: [2, 10],
  async handle(request, { broker, caller, groupCalls, version }) {
    checkTopicNameLengths(request.topics);
    const asked = request.topics.flatMap(({ name, topicId, partitions }) => {
      const topic = nameOf(broker, { name, topicId });
      return partitions.map((partition) => ({ name, topicId, topic, ...partition }));
    });
    const { groupId, memberId, groupInstanceId: instanceId } = request;
    const command = {
      ...({ kind: "commitOffsets", groupId, memberId, instanceId } as const),
      generation: request.generationIdOrMemberEpoch,
      retentionMs: request.retentionTimeMs,
      offsets: asked.map((each) => ({
        topic: each.topic,
        topicId: version >= topicIdsSince ? each.topicId : undefined,
        partition: each.partitionIndex,
        offset: each.committedOffset,
        leaderEpoch: each.committedLeaderEpoch,
        metadata: each.committedMetadata ?? "",
      })),
    };
    const reply = await groupCalls.submit(command, caller);
    const results = asked.map(({ name, topicId, partitionIndex }, index) => {
      const error = failureOf(reply, index)?.error;
      return { name, topicId, partitionIndex, errorCode: codeOf(error, version) };
    });
    return { topics: byTopic(results) };
  },
});

function failureOf(reply: CommitOffsetsReply | Failure, index: number): Failure | null {
  return isFailure(reply) ? reply : (reply.offsets[index]?.failure ?? null);
}

const memberEpochsSince = 9;

/** What clients are told that do not expect these errors, since they know of no member epochs. */
const before: Partial<Record<ErrorName, ErrorName>> = {
  GROUP_ID_NOT_FOUND: "ILLEGAL_GENERATION",
  STALE_MEMBER_EPOCH: "UNSUPPORTED_VERSION",
};

function codeOf(error: ErrorName = "NONE", version: number): number {
  return errorCode(version < memberEpochsSince ? (before[error] ?? error) : error);
}
