// Type aliases that all packages share. 64-bit values such as offsets are JavaScript numbers, and
// ByteReader checks that they are safe integers when it decodes them.

/** The offset of a record in a partition log, or the index of a Raft entry, starting at 0. */
export type Offset = number;
/** The leader epoch of a partition, or a Raft term. It increases with every new leader. */
export type Epoch = number;
/** A duration or a time in milliseconds. A field's name or comment says which clock it uses. */
export type Millis = number;
/** The `node.id` of a controller or broker. The two roles share one id space, as in KRaft. */
export type NodeId = number;
/** Assigned by the active controller at registration, and higher after each restart (KIP-903). */
export type BrokerEpoch = number;
/** 128 random bits in base64url, 22 characters, as Kafka prints topic and cluster ids. */
export type Uuid = string;
export type TopicId = Uuid;
/** The id of a log directory. A disk that has been wiped gets a new one (KIP-853, I14). */
export type DirectoryId = Uuid;

/** Identifies a partition in maps and between brokers. Unlike topic names, ids are never reused. */
export type PartitionKey = `${TopicId}:${number}`;

export function partitionKey(id: { topicId: TopicId; partition: number }): PartitionKey {
  return `${id.topicId}:${id.partition}`;
}
