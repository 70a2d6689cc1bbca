// How many entries the lists of one request may have, all lists of a name together: counted in the
// bytes, before anything is made of them, so that a megabyte of nothing costs next to nothing.

/** Topics, or their ids, that one request may name. */
export const topicsPerRequestMax = 10_000;
/** Partitions that one request may name, also in assignments by hand. */
export const partitionsPerRequestMax = 10_000;
/** Replicas in such assignments, of all partitions together. */
export const replicasPerRequestMax = 100_000;
/** Partitions that one member of a group may say to have. */
export const partitionsPerMemberMax = 100_000;
/** Settings that one request may give or change. */
export const configsPerRequestMax = 10_000;
/** Resources whose settings one request may ask for: each answer is some kilobytes. */
export const describedConfigsPerRequestMax = 2_000;
/** Log directories and listeners that a broker may have. */
export const directoriesPerRequestMax = 1_000;
export const endpointsPerRequestMax = 100;
/** Members of the in-sync sets that one request may propose. */
export const isrMembersPerRequestMax = 100_000;

/**
 * Largest message of those that carry data: a record batch of the largest size that a topic may
 * take, and what stands around it. In each direction alike, or what a leader has taken could not
 * reach its followers.
 */
export const messageBytesMax = (128 << 20) + (64 << 10);
