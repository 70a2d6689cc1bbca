/** The most unused member ids that one group may have issued at a time (KIP-394). */
export const pendingIdsMax = 10_000;
/**
 * How long a new member may wait for its first generation. It cannot send heartbeats until then, so
 * without this limit the group could wait for a client that has died.
 */
export const newMemberWaitMsMax = 300_000;
/** Every tombstone repeats the group id. This limits the total length of those ids in one plan. */
export const groupIdLengthPerPlanMax = 250_000;
/**
 * The same limit for OffsetCommit and OffsetDelete, which are atomic and fail if they exceed it.
 */
export const groupIdLengthPerRequestMax = 4_000_000;
/** The most protocols that one member may list. Each JoinGroup compares all of them. */
export const protocolsMax = 64;
/** The most characters of a client id or an instance id that go into a generated member id. */
export const memberIdPrefixLengthMax = 255;
/**
 * The lower bound on a classic group's rebalance timeout. With a timeout of zero no member could
 * join or sync in time, and the group would rebalance forever.
 */
export const rebalanceTimeoutMsMin = 1_000;
/**
 * The fraction of member memory that new members may fill. The rest lets existing groups rebalance.
 */
export const newMembersFractionMax = 0.75;
/**
 * The largest total size of the record keys of a consumer group's members. It is enough for 10,000
 * typical members. One plan may write each key four times and must fit in a 10 MB batch.
 */
export const memberKeysBytesMax = 1_500_000;
/** A consumer group is downgraded to a classic group only if its member metadata fits in this. */
export const downgradeBytesMax = 3_000_000;
/** The longest id of a share group's member. Clients generate a UUID. */
export const shareMemberIdLengthMax = 255;
/** The heartbeat interval of a share group's member while one of its topics does not exist yet. */
export const missingTopicHeartbeatMs = 1_000;
/** After this many heartbeat intervals of silence, the others get a share member's partitions. */
export const silentHeartbeatsMax = 2;
