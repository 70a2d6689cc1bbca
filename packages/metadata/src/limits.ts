/**
 * The maximum number of partitions that one plan creates or changes, which is about 1 MB of
 * records. A plan is one Raft entry that every node must hold and replay, so an unbounded request
 * would crash the active controller and then each of its successors (B23).
 */
export const partitionsPerPlanMax = 10_000;
/**
 * The maximum number of leader and ISR changes in one plan or AlterPartition command, and of
 * offsets that one coordinator plan deletes. The rest follows in further plans, which bounds what a
 * node replays in one event-loop tick.
 */
export const changesPerPlanMax = 1_000;
/** The maximum number of partitions that move at once. One plan can complete or cancel them all. */
export const reassignmentsMax = partitionsPerPlanMax;
/** The maximum number of registered brokers, including fenced ones. Every node holds them all. */
export const registeredBrokersMax = 1_000;
/**
 * The maximum total length, in characters, of the lists and items that one request appends to or
 * subtracts from. Each edit rewrites a whole list, even one that the topic only inherits (B23).
 */
export const editedLengthPerPlanMax = 1 << 20;
/** The maximum number of entities with quotas. Every node holds them all. */
export const quotaEntitiesMax = 100_000;
/** The maximum length of the user name in a quota, which may be a certificate's subject. */
export const quotaUserLengthMax = 1_024;
/** The maximum number of SCRAM users. Every node holds them all. */
export const usersMax = 20_000;
/** The users that one request may change. A broker computes three hashes for each. */
export const userChangesPerRequestMax = 1_000;
/** The maximum length of the name of a SCRAM user, in characters. */
export const userNameLengthMax = 255;
/** The maximum length of a salt. Kafka's tools generate about 25 bytes. */
export const saltBytesMax = 256;
/** The maximum number of ACLs in a cluster. Every node holds them all. */
export const aclsMax = 100_000;
/** The ACLs of one principal on one pattern. A change copies them all, and a check reads them. */
export const aclsPerPrincipalAndPatternMax = 1_000;
/** The longest resource name, principal or host of an ACL, in characters. */
export const aclFieldLengthMax = 1_000;
/** The total length of those three fields in the ACLs that one plan creates or deletes (B23). */
export const aclTextPerPlanMax = 1 << 20;
/** The comparisons of filters with ACLs in one plan. Other commands wait while they run. */
export const aclsExaminedPerPlanMax = 10 * aclsMax;
/** Kafka's limit, which keeps a partition's directory name within the file name limit. */
export const topicNameLengthMax = 249;
/** The number of producer ids allocated at a time. Ids unused at shutdown are skipped (I29). */
export const producerIdsPerBlock = 1_000;

/** The remote pointers that a broker commits with one command. */
export const pointersPerCommitMax = 500;
