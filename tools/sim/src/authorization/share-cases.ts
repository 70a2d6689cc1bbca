import { onGroup, onTopic, reads, type Targets, toBeListed, writes } from "./cases.ts";

const memberOf = ({ shareGroupId }: Targets) => ({
  groupId: shareGroupId,
  memberId: "c2hhcmUtZ3JvdXAtbWVtYg",
});

/** Returns the AlterShareGroupOffsets request that creates the targets' share group. */
export function shareResetOf({ shareGroupId, topic }: Pick<Targets, "shareGroupId" | "topic">) {
  const partitions = [{ partitionIndex: 0, startOffset: 0 }];
  return { groupId: shareGroupId, topics: [{ topicName: topic, partitions }] };
}

/** The cases of share groups, with the permissions of KIP-932. */
export const shareCases = {
  shareGroupHeartbeat: writes([onGroup("read"), onTopic("describe")], (targets) => ({
    ...memberOf(targets),
    memberEpoch: 0,
    subscribedTopicNames: [targets.topic],
  })),
  shareGroupDescribe: reads([onGroup("describe")], ({ shareGroupId }) => ({
    groupIds: [shareGroupId],
    includeAuthorizedOperations: true,
  })),
  shareFetch: writes([onGroup("read"), onTopic("read")], (targets) => ({
    ...memberOf(targets),
    shareSessionEpoch: 0,
    maxWaitMs: 500,
    maxBytes: 1_000,
    maxRecords: 1,
    batchSize: 1,
    topics: [{ topicId: targets.topicId, partitions: [{ partitionIndex: 0 }] }],
  })),
  shareAcknowledge: reads([onGroup("read")], (targets) => ({
    ...memberOf(targets),
    shareSessionEpoch: 0,
  })),
  describeShareGroupOffsets: [
    reads([onGroup("describe"), onTopic("describe")], ({ shareGroupId, topic }) => ({
      groups: [{ groupId: shareGroupId, topics: [{ topicName: topic, partitions: [0] }] }],
    })),
    {
      variant: "of all topics",
      ...reads([onGroup("describe"), toBeListed(onTopic("describe"))], ({ shareGroupId }) => ({
        groups: [{ groupId: shareGroupId, topics: null }],
      })),
    },
  ],
  alterShareGroupOffsets: writes([onGroup("read"), onTopic("read")], shareResetOf),
  deleteShareGroupOffsets: writes([onGroup("delete"), onTopic("read")], (targets) => ({
    groupId: targets.shareGroupId,
    topics: [{ topicName: targets.topic }],
  })),
};
