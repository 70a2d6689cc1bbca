import { array, bytes, data, int32, int64, string, uuid } from "@sordini/wire/data";

// The records of `__consumer_offsets`, field by field as in Kafka's public definitions, so that
// Kafka's tools can read the topic. The version of a key identifies the record type.

/** Key versions 0 and 1 are identical. */
export const offsetCommitKey = data({
  name: "OffsetCommitKey",
  versions: [0, 1],
  flexibleSince: null,
  fields: { group: string(), topic: string(), partition: int32() },
});

export const offsetCommitValue = data({
  name: "OffsetCommitValue",
  versions: [0, 4],
  flexibleSince: 4,
  fields: {
    offset: int64(),
    leaderEpoch: int32({ since: 3, default: -1 }),
    metadata: string(),
    commitTimestamp: int64(),
    expireTimestamp: int64({ since: 1, until: 1, default: -1 }),
    topicId: uuid({ since: 4, tag: 0 }),
    // Sordini's own tag: no Kafka version has both an expiry and a topic id. Kafka's tools skip it.
    taggedExpireTimestamp: int64({ since: 4, tag: 10_000, default: -1 }),
  },
});

export const groupMetadataKey = data({
  name: "GroupMetadataKey",
  versions: [2, 2],
  flexibleSince: null,
  fields: { group: string() },
});

export const groupMetadataValue = data({
  name: "GroupMetadataValue",
  versions: [0, 4],
  flexibleSince: 4,
  fields: {
    protocolType: string(),
    generation: int32(),
    protocol: string({ nullable: true }),
    leader: string({ nullable: true }),
    currentStateTimestamp: int64({ since: 2, default: -1 }),
    members: array({
      memberId: string(),
      groupInstanceId: string({ since: 3, nullable: true }),
      clientId: string(),
      clientHost: string(),
      rebalanceTimeout: int32({ since: 1, default: -1 }),
      sessionTimeout: int32(),
      subscription: bytes(),
      assignment: bytes(),
    }),
  },
});
