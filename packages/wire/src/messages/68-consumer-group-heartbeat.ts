import { api } from "../api.ts";
import { array, bool, int16, int32, privateField, string, struct, uuid } from "../schema.ts";

export const consumerGroupHeartbeat = api({
  key: 68,
  name: "ConsumerGroupHeartbeat",
  versions: [0, 1],
  flexibleSince: 0,
  request: {
    groupId: string(),
    memberId: string(),
    memberEpoch: int32(),
    instanceId: string({ nullable: true, default: null }),
    rackId: string({ nullable: true, default: null }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    subscribedTopicNames: array(string, { nullable: true, default: null }),
    subscribedTopicRegex: string({ since: 1, nullable: true }),
    serverAssignor: string({ nullable: true, default: null }),
    topicPartitions: array(
      { topicId: uuid(), partitions: array(int32) },
      { nullable: true, default: null },
    ),
    /** The partitions that the member would like to get from the copartitioned assignor. */
    preferred: privateField(0, array({ topic: string(), partitions: array(int32) })),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    memberId: string({ nullable: true, default: null }),
    memberEpoch: int32(),
    heartbeatIntervalMs: int32(),
    assignment: struct(
      {
        topicPartitions: array({
          topicId: uuid(),
          partitions: array(int32),
          /** The topic's name. */
          name: privateField(0, string()),
        }),
      },
      { nullable: true, default: null },
    ),
    /** Whether the member has exactly its target assignment. */
    isSettled: privateField(1, bool()),
  },
});
