// The limits that several packages share. Changing one affects all of them.

// Requests

/** The topics, partitions or configs that one request or forwarded command may name (B23). */
export const entriesPerRequestMax = 10_000;
/** The numbers in all nested arrays of a request: replicas, ISR members or assigned partitions. */
export const numbersPerRequestMax = 10 * entriesPerRequestMax;
/** The log directories, and likewise the listeners, that a node may list in a request. */
export const nodeResourcesMax = 100;
/** The longest string in UTF-8, including config values. Kafka stores its size in 16 bits. */
export const stringBytesMax = 32_767;
/**
 * The longest group id, member id, client id, pattern or offset metadata, in characters. It must
 * fit into `stringBytesMax`: a character takes up to three bytes, and a member id adds a UUID.
 */
export const groupTextLengthMax = 10_000;
/** The most preferred partitions of a group member that the SDK sends and a coordinator reads. */
export const preferredPartitionsMax = 10_000;
/**
 * The longest transactional id, in characters. It bounds the time that ListTransactions needs to
 * match one id against a pattern, during which the broker cannot do other work.
 */
export const transactionalIdLengthMax = 1_000;

// Memory

/**
 * The largest record batch, compressed or decompressed, and so the upper bound for
 * `max.message.bytes`. Producers build no larger batch, brokers accept none, and consumers are
 * prepared to decompress this much. A batch must fit into one message between brokers.
 */
export const recordBatchBytesMax = 128 << 20;
/** The bytes that one connection may buffer per direction: the largest batch plus a margin. */
export const connectionBytesMax = 152 << 20;

/** The largest batch of a coordinator: enough for a group of 10,000 members of 1 kB each. */
export const coordinatorBatchBytesMax = 10 * 1024 * 1024;
/**
 * The largest snapshot or checkpoint that a node receives or reads into memory. It is enough for
 * the metadata of about 10 million partitions, or the checkpoint of a million logs.
 */
export const snapshotBytesMax = 1 << 30;
/**
 * The size of each budget for pending data: fetched batches that have not been sent, produce
 * results that have not been sent, and compressed batches that wait for one thread.
 */
export const pendingBytesMax = 64 << 20;

// Sharing the event loop

/** The bytes that are read, written, copied or sent as one unit. */
export const chunkBytesMax = 1 << 20;
/** The in-memory items (partitions, producers or queued sends) that a loop processes per tick. */
export const itemsPerTickMax = 2_000;
/** The time per event-loop tick for work whose cost cannot be counted in advance. */
export const timeSliceMs = 3;

// Timing

/** The timeout of a request that specifies none, and of inspecting one batch on a thread. */
export const requestTimeoutMsDefault = 30_000;
/** How long a request waits for a new leader, and a follower for its registration to arrive. */
export const readinessWaitMsMax = 5_000;
/** The delay before retrying something that should succeed soon. Less would be busy polling. */
export const quickRetryMs = 10;
/** The delay before repeating a failed request, append or probe, like `retry.backoff.ms`. */
export const retryBackoffMs = 100;
/** The longest interval between checks for expired broker leases and for lagging followers. */
export const livenessCheckMs = 250;
/** A timer that is late by more than this indicates that the process was stalled (B40). */
export const stallToleratedMs = 20;
/** The minimum time between two log lines about malformed requests or rejected Raft messages. */
export const rejectionLogIntervalMs = 1_000;

/** The highest value of `sordini.object.store.cleanup.interval.ms`. */
export const storeCleanupIntervalMsMax = 1_800_000;
