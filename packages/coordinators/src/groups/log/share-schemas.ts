import { array, bytes, data, int32, int64, string, struct, uuid } from "@sordini/wire/data";

// The records of share groups. They differ from Kafka's, which keeps the progress in another topic,
// so their types are far above those that Kafka uses. share/group.ts documents the fields.

const groupId = string();
const partition = { groupId, topicId: uuid(), partition: int32() };

export const shareFormats = {
  shareGroup: {
    key: data({ ...keyFormat("ShareGroup", 23_000), fields: { groupId } }),
    value: data({ ...valueFormat("ShareGroup"), fields: { epoch: int32() } }),
  },
  shareMember: {
    key: data({ ...keyFormat("ShareMember", 23_001), fields: { groupId, memberId: string() } }),
    value: data({
      ...valueFormat("ShareMember"),
      fields: {
        memberEpoch: int32(),
        previousEpoch: int32(),
        rackId: string({ nullable: true }),
        clientId: string(),
        clientHost: string(),
        subscribedTopicNames: array(string),
        topics: array({ topicId: uuid(), partitionCount: int32() }),
        assigned: array(
          { topicId: uuid(), partitions: array(int32) },
          { tag: 0, nullable: true, default: null },
        ),
      },
    }),
  },
  shareTopic: {
    key: data({ ...keyFormat("ShareTopic", 23_002), fields: { groupId, topicId: uuid() } }),
    value: data({ ...valueFormat("ShareTopic"), fields: { initialPartitionCount: int32() } }),
  },
  shareProgress: {
    key: data({ ...keyFormat("ShareProgress", 23_003), fields: partition }),
    value: data({
      ...valueFormat("ShareProgress"),
      fields: {
        resetId: int64(),
        stateEpoch: int64(),
        leaderEpoch: int32(),
        sequence: int64(),
        progress: struct({
          start: int64(),
          next: int64(),
          lastEpoch: int32(),
          counts: struct({
            ready: int64(),
            active: int64(),
            retrying: int64(),
            deadLettering: int64(),
            dead: int64(),
            expired: int64(),
          }),
        }),
        expiredAtMs: int64({ tag: 0, default: 0 }),
      },
    }),
  },
  sharePage: {
    key: data({ ...keyFormat("SharePage", 23_004), fields: { ...partition, index: int64() } }),
    value: data({ ...valueFormat("SharePage"), fields: { resetId: int64(), content: bytes() } }),
  },
} as const;

function keyFormat(name: string, type: number) {
  return { name: `${name}Key`, versions: [type, type], flexibleSince: null } as const;
}

function valueFormat(name: string) {
  return { name: `${name}Value`, versions: [0, 0], flexibleSince: 0 } as const;
}
