// The limits of the broker core. Before adding one, check whether a shared limit, here or in
// `@sordini/base`, already covers it (docs/design/requests.md#budgets).

import { withEqualJitter } from "@sordini/base";

// Shared limits. The listeners use these too.

/** The fraction of a budget that one connection may use. */
export const clientFraction = 0.25;
/** The bytes that a connection may still use when other connections have exhausted a budget. */
export const reservedBytes = 64 * 1024;
/** The approximate memory of one pending append or result, apart from its records. */
export const entryOverheadBytes = 256;
/**
 * The most partitions or other entries in all fetch cursors. Large requests have the same limit.
 */
export const trackedEntriesMax = 500_000;
/** The partitions that one fetch session or follower may name. */
export const partitionsPerReaderMax = 100_000;
/** The size of each table of pending work: leader waits, deletions, commands, producers. */
export const pendingEntriesMax = 100_000;

/**
 * The cost that one scheduler may spend per event-loop tick. A partition, batch, result or step
 * costs 1.
 */
export const costPerTickMax = 1_500;
/** Appending or fetching this many bytes also costs 1. */
export const bytesPerCost = 8 * 1024;
/** The partitions or other entries that are cheap enough to process without yielding. */
export const entriesPerStepMax = 256;
/** The changes that one request may make. Their lines of the audit log are written in one tick. */
export const auditedChangesMax = 32_000;
/** How many brokers check the health of the whole cluster for their metrics. */
export const healthReportersMax = 3;
/** The topics for which one connection caches its permission to read, and likewise to write. */
export const allowedTopicsCachedMax = 256;
/** How many large requests run at the same time. Timestamp lookups have the same limit. */
export const slowRequestsRunningMax = 4;
/** The concurrent disk reads of one fetch cursor, of one follower, or of producer state loading. */
export const diskReadsMax = 16;
/**
 * A fetch response counts as full after this many partitions had a batch that did not fit into its
 * remaining bytes. Otherwise, a backlog in 1,000 partitions would cost 1,000 reads for each fetch.
 */
export const oversizedReadsMax = 16;

/** The longest request timeout that a client may specify. */
export const requestTimeoutMsMax = 300_000;
/**
 * The timeout of a broker's own request to the controller or a group coordinator, and of another
 * node's first message on a stream. It allows for a Raft election.
 */
export const internalTimeoutMs = 5_000;
/**
 * The timeout of a request that would start from the beginning if it were repeated, such as a write
 * that must commit. On an overloaded cluster, a shorter one could expire every time. It does not
 * delay a failover, because the calls to a broker end when it is fenced or degraded.
 */
export const busyPeerTimeoutMs = 20_000;
/** The timeout of controller requests that are repeated anyway, such as ISR changes (I19). */
export const controllerShortTimeoutMs = 2_000;
/** The timeout of a request for producer ids doubles with each failure, up to this limit. */
export const producerIdsTimeoutMsMax = 16_000;
/** How long a client's request waits for the broker's metadata to catch up. */
export const metadataCatchUpMsMax = 1_000;
/** The delay before retrying or rechecking something slow to change, such as a full disk. */
export const slowRetryMs = 1_000;
/** How often the listeners check for stalled streams and idle connections. */
export const sweepIntervalMs = 5_000;
/** The minimum time between two log lines about a limit that has been reached. */
export const limitLogIntervalMs = 10_000;

// Produce

/** The fraction of the produce budget that one connection may use. */
export const produceCallerFraction = 0.5;
/**
 * Produce requests fail above this multiple of the budget, in case a listener ignores `canAccept`.
 */
export const produceInFlightOverrunMax = 2;
/**
 * Small requests share buffers of up to this size, so each is charged only for its batches. Node's
 * pool of Buffers has 64 KiB, and some bytes more for alignment.
 */
export const pooledBufferBytesMax = 65 << 10;
/** The records of one partition in a produce request. A segment's index counts in 32 bits. */
export const produceRecordsMax = 1_000_000_000;

// Producer state

/**
 * A producer snapshot is taken when a load would have to replay this many bytes, even if the
 * segment has not rolled. Periodic maintenance and a clean shutdown use the lower threshold
 * `chunkBytesMax`.
 */
export const producerReplayBytesMax = 64 * 1024 * 1024;
/** Replaying one batch takes about as long as reading this many more bytes. */
export const producerReplayOverheadBytes = 4096;
/**
 * A producer snapshot is delayed until its size is at most this fraction of the bytes to replay.
 */
export const producerSnapshotFractionMax = 0.1;
/** A log's aborted transactions move from memory to disk when there are this many. */
export const abortedPerStore = 1024;
/** Above this number, a log's aborted transactions leave memory even if they are not on disk. */
export const abortedInMemoryMax = 16 * abortedPerStore;
/** The largest producer snapshot that a leader sends. It holds at least 890,000 producers. */
export const pushedSnapshotBytesMax = 120 * 1024 * 1024;
/** How many producers expire in one event-loop tick. */
export const producersExpiredPerTickMax = 10_000;
/** How long a leader remembers a rejected producer in order to keep its batches in order. */
export const refusedProducerMsMax = 60_000;

// Fetch and ListOffsets

/** How long a request that is normally immediate waits for a cold log. */
export const coldWaitMs = 500;

/** The open fetch cursors of all clients. */
export const fetchCursorsMax = 20_000;
/** The longest wait of a fetch. Kafka closes a connection that has been idle for this long. */
export const fetchWaitMsMax = 600_000;
/** The requests with timestamp lookups that may be queued or running. */
export const timeLookupRequestsMax = 1_000;
/** A request lets other requests run after this many timestamp lookups. */
export const timeLookupsPerStepMax = 8;
/** The number and size of the reads that search for the first record of a backlog. */
export const backlogReadsMax = 5;
export const backlogReadBytes = 256 * 1024;
/** If the timestamps of a batch span this long, the age of a backlog comes from its records. */
export const backlogInspectedSpanMs = 1_000;

// Replication

/** The push messages that one stream may send in one event-loop tick. */
export const pushMessagesPerTickMax = 4;
/** The follower's credit that a push uses in addition to its batches. */
export const pushOverheadBytes = 64;
/** The credit that a follower grants to one leader: the bytes that it may have to buffer. */
export const replicationWindowBytesMax = 16 * 1024 * 1024;
/** The size of one partition's push, which leaves most of a message to other partitions. */
export const partitionPushBytesMax = 256 * 1024;
/** On a fast stream, one throttled push holds what the stream copies in this much time. */
export const catchUpChunkMs = 50;
/** The size of a throttled push on a slow stream, where live pushes may wait long behind it. */
export const catchUpChunkBytes = 128 * 1024;
/** The smallest window of a stream's background pushes: the bytes that are unacknowledged. */
export const catchUpWindowBytes = 4 * catchUpChunkBytes;
/** A move's window grows to at most this much of its rate. At the default, it does not grow. */
export const catchUpWindowMs = 15;
/** How much delay the backlog of a follower may add to its stream before less of it is sent. */
export const backlogDelayMs = 5;
/** The same while producers write so fast that the follower barely gains on them. */
export const urgentBacklogDelayMs = 50;
/** After a pause, throttled replication may use the rate of this much time at once. */
export const catchUpBurstMs = 10;
/** The longest delay before followers learn of a high watermark that moved without new records. */
export const offsetsDelayMsMax = 20;
/** The same delay if clients fetch from followers. */
export const offsetsDelayForReadersMsMax = 2;
/** How many followers may wait for their registration, and how many messages each may buffer. */
export const pendingFollowersMax = 100;
export const pendingUpdatesMax = 64;

// The controller

/** The delays before reconnecting. Jitter spreads out the brokers that lost the same peer. */
export const reconnectBackoff = { firstMs: 20, growth: 2, maxMs: 250, jitter: withEqualJitter };
/** How long the broker waits for a controller to accept or reject its session. */
export const sessionAcceptMs = { first: 1_000, max: 2_000, leaderMax: 16_000 } as const;
/**
 * How long the broker retries while another process holds its id. A broker with a new disk must
 * outlast the session of its previous process, which a new or overloaded controller extends to
 * several session timeouts. Kafka's `initial.broker.registration.timeout.ms` has the same default.
 */
export const duplicateWaitMsMax = 60_000;
/**
 * The longest shutdown, after which the server exits without having closed its logs. Orchestrators
 * typically kill a process after this time.
 */
export const shutdownMsMax = 30_000;
/** How long a stopping broker waits for new leaders. The remaining time is for closing its logs. */
export const handoverMsMax = shutdownMsMax - 10_000;
/** How long a stopping broker waits for an active controller. An election takes less time. */
export const shutdownNoControllerMsMax = 1_500;
/**
 * The cleaner seals a coordinator's active segment above this size, whatever its `segment.bytes`.
 * The next coordinator has to replay that segment, which takes about 0.1 s for each MiB.
 */
export const coordinatorActiveBytesMax = 1 << 20;
/** Topics that are being created automatically at the same time. */
export const topicCreationsMax = 100;
/** An admin command counts as this many pending entries, plus one per item that it names. */
export const commandCost = 20;
/** How many requests of one operation may query other nodes at a time, one per connection. */
export const queriesRunningMax = 8;
/** Such a request counts as this many entries, so that 1,000 of one operation can be queued. */
export const queryCost = trackedEntriesMax / 1_000;

// Maintenance

/** The partitions whose role or configuration may change in one event-loop tick. */
export const partitionUpdatesPerTickMax = 64;
/**
 * The logs that are created concurrently. They share fsyncs, so a larger number is faster, but the
 * Raft log uses the same I/O queue and must not wait behind thousands of them.
 */
export const logCreationsMax = 256;
/** The longest delay of work that is not urgent: a producer snapshot or a scan for tombstones. */
export const maintenanceDelayMsMax = 3_600_000;

// Coordinators

/** How often a request may repeat a group, partition or transactional id. Kafka has no limit. */
export const entryRepeatsMax = 4;
/** The bytes that a coordinator replays in one event-loop tick: about a thousand records. */
export const coordinatorReplayBytesPerTick = 128 * 1024;
/** The uncommitted commands, and bytes, at which a coordinator shard rejects client requests. */
export const coordinatorCommandsInFlightMax = 10_000;
export const coordinatorBytesInFlightMax = 16 * 1024 * 1024;
/**
 * How long a coordinator waits for followers to confirm its leadership before it checks with the
 * controllers.
 */
export const leadershipProbeWaitMs = 20;
/** How long a request waits for a loading coordinator before it fails. */
export const coordinatorLoadWaitMsMax = 500;
/**
 * How long a fetch of stable offsets waits for a transaction to end. Offsets are usually pending
 * for a few milliseconds, which is much less than a client waits before it retries.
 */
export const stableOffsetsWaitMsMax = 100;
/** How long a member whose session ended has to open a new one before it is removed. */
export const memberGraceMs = 200;

// Transactions

/** The most calls or results in one message between brokers. */
export const peerCallsPerMessageMax = 128;
/** How long a producer whose session ended has to open a new one before its transaction aborts. */
export const producerGraceMs = 500;
/**
 * How long a new coordinator waits for an SDK producer with an open transaction, or for a Streams
 * instance, which may have died with the old coordinator. It outlasts a long stall of a living one.
 */
export const takeOverGraceMs = 25_000;
/** A transaction is hanging once it has been idle this much longer than the largest timeout. */
export const transactionOverdueMs = 60_000;

/** The most connections that one response lists. Encoding them takes a few milliseconds. */
export const connectionsListedMax = 5_000;

// Metrics

/** The size of a coordinator's report of its groups. A partition costs 1, and a group 10 more. */
export const groupReportCostMax = 100_000;

/** The size of the schemas in all requests that the schema registry is checking. */
export const schemaCheckBytesMax = 64 * 1024 * 1024;
/** What such a request, and each of its references, counts in addition to its schema's text. */
export const schemaCheckOverheadBytes = 16 * 1024;
/** How many times a registration is checked while other registrations keep changing its subject. */
export const registrationAttemptsMax = 8;
/** The most incompatibilities that a response lists. */
export const incompatibilitiesReportedMax = 20;
/** How long a Metadata request waits for a failover. Most take less than half of this. */
export const fencingWaitMsMax = 200;

/** How many quarantined items one node lists in a response. */
export const quarantineItemsListedMax = 500;

/** How long a node may take to list its quarantine for an operator. */
export const quarantineListMsMax = 4_000;

/** Health reports a removed replica that has waited this long for the verification of the rest. */
export const removedReplicaOverdueMs = 300_000;
