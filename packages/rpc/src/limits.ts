// The limits on array lengths apply to all arrays of one kind in a request together. They are
// checked on the encoded bytes, so a megabyte of empty elements is rejected before it is decoded.

/** The topics, partitions or configs that one request may name. */
export const entriesPerRequestMax = 10_000;
/** The numbers in nested arrays: replicas, ISR members or the partitions of a group member. */
export const numbersPerRequestMax = 10 * entriesPerRequestMax;
/** The resources in one DescribeConfigs request. Each adds several kilobytes to the response. */
export const describedConfigsPerRequestMax = 2_000;
/** The log directories, and likewise the listeners, that a node may have. */
export const nodeResourcesMax = 100;

/**
 * The largest message that carries records: the largest batch that a topic may accept, plus the
 * other fields. It is the same in both directions, so a leader can replicate whatever it accepts.
 */
export const messageBytesMax = (128 << 20) + (64 << 10);
