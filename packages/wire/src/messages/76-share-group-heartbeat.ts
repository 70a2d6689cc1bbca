import { api } from "../api.ts";
import { array, bool, int16, int32, privateField, string, struct, uuid } from "../schema.ts";

export const shareGroupHeartbeat = api({
  key: 76,
  name: "ShareGroupHeartbeat",
  versions: [1, 1],
  flexibleSince: 0,
  request: {
    groupId: string(),
    memberId: string(),
    memberEpoch: int32(),
    rackId: string({ nullable: true, default: null }),
    subscribedTopicNames: array(string, { nullable: true, default: null }),
    /** Asks for all partitions of the topics, instead of a portion of them. */
    wantsAllPartitions: privateField(0, bool()),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    memberId: string({ nullable: true, default: null }),
    memberEpoch: int32(),
    heartbeatIntervalMs: int32(),
    assignment: struct(
      { topicPartitions: array({ topicId: uuid(), partitions: array(int32) }) },
      { nullable: true, default: null },
    ),
  },
});
