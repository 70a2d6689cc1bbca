import { array, bytes, data, int8, int32, int64, string, struct, uuid } from "@sordini/wire/data";

// The records of KIP-848 consumer groups, as in Kafka's public definitions. Every key names a
// group, and some also name a member.

function keyOfGroup(name: string, kind: number) {
  const fields = { groupId: string() };
  return data({ name, versions: [kind, kind], flexibleSince: null, fields });
}

function keyOfMember(name: string, kind: number) {
  const fields = { groupId: string(), memberId: string() };
  return data({ name, versions: [kind, kind], flexibleSince: null, fields });
}

const format = { versions: [0, 0], flexibleSince: 0 } as const;
const topicPartitions = { topicId: uuid(), partitions: array(int32) };
const ownedPartitions = {
  ...topicPartitions,
  // KIP-1251: one epoch for each partition. Versions that do not know the tag skip it.
  assignmentEpochs: array(int32, { nullable: true, tag: 0, default: null }),
};

export const consumerGroupMetadataKey = keyOfGroup("ConsumerGroupMetadataKey", 3);
export const consumerGroupMetadataValue = data({
  ...format,
  name: "ConsumerGroupMetadataValue",
  fields: { epoch: int32() },
});

export const consumerGroupPartitionMetadataKey = keyOfGroup("ConsumerGroupPartitionMetadataKey", 4);
export const consumerGroupPartitionMetadataValue = data({
  ...format,
  name: "ConsumerGroupPartitionMetadataValue",
  fields: {
    topics: array({
      topicId: uuid(),
      topicName: string(),
      numPartitions: int32(),
      partitionMetadata: array({ partition: int32(), racks: array(string) }, { default: [] }),
    }),
  },
});

export const consumerGroupMemberMetadataKey = keyOfMember("ConsumerGroupMemberMetadataKey", 5);
export const consumerGroupMemberMetadataValue = data({
  ...format,
  name: "ConsumerGroupMemberMetadataValue",
  fields: {
    instanceId: string({ nullable: true }),
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array(string),
    subscribedTopicRegex: string({ nullable: true }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    serverAssignor: string({ nullable: true }),
    classicMemberMetadata: struct(
      {
        sessionTimeoutMs: int32(),
        supportedProtocols: array({ name: string(), metadata: bytes() }),
      },
      { nullable: true, tag: 0, default: null },
    ),
  },
});

export const consumerGroupTargetAssignmentMetadataKey = keyOfGroup(
  "ConsumerGroupTargetAssignmentMetadataKey",
  6,
);
export const consumerGroupTargetAssignmentMetadataValue = data({
  ...format,
  name: "ConsumerGroupTargetAssignmentMetadataValue",
  fields: { assignmentEpoch: int32(), assignmentTimestamp: int64({ tag: 0, default: 0 }) },
});

export const consumerGroupTargetAssignmentMemberKey = keyOfMember(
  "ConsumerGroupTargetAssignmentMemberKey",
  7,
);
export const consumerGroupTargetAssignmentMemberValue = data({
  ...format,
  name: "ConsumerGroupTargetAssignmentMemberValue",
  fields: { topicPartitions: array(topicPartitions) },
});

export const consumerGroupCurrentMemberAssignmentKey = keyOfMember(
  "ConsumerGroupCurrentMemberAssignmentKey",
  8,
);
export const consumerGroupCurrentMemberAssignmentValue = data({
  ...format,
  name: "ConsumerGroupCurrentMemberAssignmentValue",
  fields: {
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    state: int8(),
    assignedPartitions: array(ownedPartitions),
    partitionsPendingRevocation: array(ownedPartitions),
  },
});
