/**
 * The most partitions in one transaction. One record lists them all. Even if each belongs to its
 * own topic with the longest possible name, that record takes 2.6 MB and so fits in a batch.
 */
export const partitionsPerTransactionMax = 10_000;
/**
 * The challenged connections that one transaction remembers
 * (docs/design/transactions.md#delayed-requests). A producer needs only its latest one, and a
 * connection that has been forgotten is merely challenged again.
 */
export const challengedConnectionsMax = 8;
/** The fraction of the memory that new ids may fill. The rest is for open transactions. */
export const newIdsFractionMax = 0.75;
