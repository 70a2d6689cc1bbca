/**
 * Partitions that one plan creates or changes. One plan is one Raft entry, which every controller
 * and every broker must be able to hold and replay: a single request that goes beyond would crash
 * each active controller in turn (B23). About one megabyte.
 */
export const partitionsPerPlanMax = 10_000;
/** Of those, what is planned before others may have their turn: some five milliseconds. */
export const partitionsPerStepMax = 2_000;
/**
 * Partitions that change in one plan where a broker comes or goes. The rest follows in plans of
 * their own, so that no node has to replay more in one turn of its event loop.
 */
export const changesPerPlanMax = 1_000;
/** Leaders that one plan elects wherever it is needed, as in Kafka; here, too, the rest follows. */
export const electionsPerPlanMax = 1_000;
/** Names in one request that changes topics: each costs a look and a line of the answer (B23). */
export const topicsPerPlanMax = 10_000;
/**
 * Brokers that may be registered, fenced ones too. Each is in the memory of every node, and may
 * bring a hundred directories and endpoints.
 */
export const registeredBrokersMax = 1_000;
/** Configuration changes in one request. */
export const configChangesPerPlanMax = 10_000;
/**
 * Characters of the lists that one request adds to or takes from, and of the items that it names:
 * each edit reads and writes a whole list, also one that thousands of topics only inherit (B23).
 */
export const editedLengthPerPlanMax = 1 << 20;
/** As in Kafka: a partition's directory name must fit into a file name. */
export const topicNameLengthMax = 249;
/** Ids that a broker is given at once (I29). What it has not used when it stops is never used. */
export const producerIdsPerBlock = 1_000;
/** Fields of an unreadable value that an error message repeats. */
export const shownFieldsMax = 4;

/** Topics, partitions or configs that one forwarded command may list. */
export const forwardedEntriesMax = 10_000;
/** Replicas in all manual assignments of one forwarded command. */
export const forwardedReplicasMax = 10 * forwardedEntriesMax;
