// Every queue, buffer and wait of this listener has its bound here. Bytes and milliseconds unless
// the name says otherwise.

/** Memory that a request gets: so many times the bytes of it that have come ... */
export const frameGrowth = 4;
/** ... and this much at least, if it is not smaller. */
export const frameBytesMin = 1 << 10;
/**
 * Bytes of requests that are not answered yet, and of answers that wait for an earlier one: of one
 * connection and of all there is room for the first two. Beyond the others the largest connection
 * is closed. Decoded, a request takes up to 50 times its bytes. Records are counted by the core.
 */
export const atWorkPerConnectionRoomBytes = 2 << 20;
export const atWorkRoomBytes = 8 << 20;
export const atWorkPerConnectionBytesMax = 16 << 20;
export const atWorkBytesMax = 32 << 20;
/** What a connection may have at work while the others have all of that. */
export const atWorkShareBytes = 64 << 10;
/** Produce requests of one connection that may wait for their responses at the same time. */
export const requestsPerConnectionMax = 64;
/** How often connections are looked for that have been idle for too long. */
export const idleSweepMsMax = 5_000;
/** Of connections that are closed for what came over them, one line in this time tells. */
export const closingLogMsMin = 1_000;
/** How long a broker that starts keeps such a client waiting, which may know others ... */
export const startMsMax = 1_000;
/** ... and how often is looked, here and there, whether the metadata has come. */
export const metadataLookMs = 5;
/** How long a request may take that does not say ... */
export const requestMsDefault = 30_000;
/** ... and at most. */
export const requestMsMax = 300_000;
/** Partitions on one page of DescribeTopicPartitions. */
export const describedPartitionsMax = 2_000;

/** Partitions that one request may list under topic names that are too long to be valid. */
export const overlongNamePartitionsMax = 64;

/** Fetch sessions that read through one connection at a time. Clients use one. */
export const fetchSessionsPerConnectionMax = 8;
/** Partitions of one fetch session, including those that do not exist. */
export const fetchSessionPartitionsMax = 100_000;
/** Unknown partitions in a session that is kept. No budget of the broker counts them. */
export const fetchSessionUnknownPartitionsMax = 16;
/** Fetch sessions that are kept without a connection, and the partitions in all of them. */
export const detachedFetchSessionsMax = 1_000;
export const detachedFetchPartitionsMax = 50_000;
