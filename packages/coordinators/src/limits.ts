/**
 * Characters of a name that ends up in a record: a group's, a member's, a client's. Kafka's strings
 * hold 32,767 bytes, of which a character takes up to three; a member's id adds its uuid.
 */
export const nameLengthMax = 10_000;
/** Member ids of one group that were given out and not used yet (KIP-394). */
export const promisedIdsMax = 10_000;
/**
 * How long a new member may wait for a generation. It cannot send heartbeats before it knows its
 * id, so that whoever has given up would otherwise be waited for.
 */
export const newMemberWaitMsMax = 300_000;
/** Offsets that one plan takes back: about a tenth of a megabyte. The rest follows in others. */
export const offsetsPerPlanMax = 1_000;
/** Fewer where the group's id, which each of them repeats, would take more characters. */
export const groupIdLengthPerPlanMax = 250_000;
/** The same of what a client commits or deletes, which cannot go in steps: more is refused. */
export const groupIdLengthPerRequestMax = 4_000_000;
/** Protocols that one member may name: clients know a handful, and each join compares them all. */
export const protocolsMax = 64;
/** Characters of a client id, or of an instance id, with which a new member id begins. */
export const memberIdPrefixLengthMax = 255;
/**
 * A classic group waits at least so long for its members, whatever they say: in no time nobody can
 * join or sync, and the group would call them together again and again.
 */
export const rebalanceTimeoutMsMin = 1_000;
/** Of the memory for members, what newcomers may fill: the rest lets present groups rebalance. */
export const newcomersShareMax = 0.75;
/**
 * Bytes of the keys of a consumer group's members, each of which repeats the group's id: ten
 * thousand usual ones. One plan may write each four times, and must fit a batch of ten megabytes.
 */
export const memberKeysBytesMax = 1_500_000;
/** Bytes of what the generation says of its members with which a group becomes classic again. */
export const downgradeBytesMax = 3_000_000;
