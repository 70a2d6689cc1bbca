// Every queue, batch, wait and retry of the broker core has its bound here. Bytes and milliseconds
// unless the name says otherwise.

/** Beyond this multiple of the bound a request is refused: its listener ignores `canAccept`. */
export const produceInFlightOverrunMax = 2;
/** Share of that bound that one caller may have; the rest is for the others. */
export const produceCallerShare = 0.5;
/** What an append costs of it beyond its bytes, until it is written, or for acks=all committed. */
export const produceOverheadBytes = 256;
/** Batches in a row that one partition of a produce request may carry. */
export const produceBatchCountMax = 1024;
/** Batches of one produce request, over all of its partitions. */
export const produceRequestBatchCountMax = 16_384;
/** Records of one partition in a produce request: a segment's index counts them in 32 bits. */
export const produceRunRecordsMax = 1_000_000_000;
/**
 * What one turn of the event loop appends, and one request of a turn where it is too large for
 * that: a partition and a batch cost one, and so do so many bytes.
 */
export const produceCostPerTurn = 1_500;
export const produceCostPerSlice = 300;
export const produceBytesPerCost = 16 * 1024;
/** Ids for new producers that a broker keeps in store ... */
export const producerIdsLeftMin = 500;
/** ... and how long it waits for a controller to give it more. */
export const producerIdsWaitMsMax = 2_000;
/**
 * A producer snapshot is taken when a load would have to replay this much, even if the segment has
 * not rolled. Periodic maintenance and a clean shutdown take one at the lower limit.
 */
export const producerReplayBytesMax = 64 * 1024 * 1024;
export const producerReplayBytesIdleMax = 1024 * 1024;
/** Replaying one batch takes about as long as reading this many more bytes. */
export const producerReplayOverheadBytes = 4096;
/** The size of one read during a replay, and how many logs are replayed at a time. */
export const producerReplayReadBytes = 1024 * 1024;
export const producerReplaysAtOnceMax = 16;
/** A producer snapshot waits until its size is at most this share of what it saves replaying. */
export const producerSnapshotShareMax = 0.1;
/** The idle times in a producer snapshot are brought up to date this often. */
export const producerSnapshotAgeMsMax = 3_600_000;
/** The largest producer snapshot that a leader sends: at least 890,000 producers of a partition. */
export const pushedSnapshotBytesMax = 120 * 1024 * 1024;
/** How many producers expire in one event-loop tick. */
export const producersExpiredPerTickMax = 10_000;
/**
 * At the bound of the producer state, a search that found no idle producer is not repeated sooner.
 */
export const producerReclaimPauseMs = 1_000;
/** Refusals and early expiry at that bound are each logged at most this often. */
export const producerBoundLogIntervalMs = 10_000;
/** How many refused producers a leader tracks to keep their batches in order, and for how long. */
export const refusedProducersMax = 100_000;
export const refusedProducerMsMax = 60_000;
/** How many bytes of consecutive empty batches one fetch skips at most. */
export const emptyBatchesSkippedBytesMax = 1024 * 1024;
/** Longest wait that a produce request may ask for. */
export const produceTimeoutMsMax = 300_000;

/** How long a request waits for a leader that is not ready yet. */
export const leaderWaitMsMax = 5_000;
/** Partitions of requests that wait for their leader, over all callers and of one caller. */
export const leaderWaitsMax = 100_000;
export const leaderWaitsPerCallerMax = 20_000;
/** How long a request waits for the broker to catch up with the controller's metadata. */
export const metadataSyncMsMax = 1_000;
/** The pause before the broker asks for the controller's high watermark again after an error. */
export const metadataSyncRetryMs = 20;

/** Readers with a cursor, over all callers and of one: as many as it may have streams. */
export const fetchCursorsMax = 20_000;
export const fetchCursorsPerCallerMax = 1_000;
/** Partitions that all cursors read together, and those of one caller. */
export const fetchPlacesMax = 500_000;
export const fetchPlacesPerCallerMax = 100_000;
/** Bytes that were read for clients and have not left yet, of all callers and of one. */
export const fetchHeldBytesMax = 64 * 1024 * 1024;
export const fetchHeldBytesPerCallerMax = 16 * 1024 * 1024;
/** What a caller that holds nothing is read while the others hold all of that. */
export const fetchStarvedBytes = 64 * 1024;
/** Reads from a disk that one cursor has under way. */
export const fetchReadsMax = 16;
/** Partitions that cursors look at, and bytes that they answer with, in one event-loop turn. */
export const fetchLooksPerTurnMax = 1_000;
export const fetchBytesPerCost = 8 * 1024;
/** Requests that look offsets up by time at once, one a caller ... */
export const timeLookupsMax = 4;
/** ... and those that do or wait for it, of all callers and of one. */
export const timeLookupsWaitingMax = 1_000;
export const timeLookupsPerCallerMax = 100;
/** Look-ups of one request before others get a turn of the event loop, and its place. */
export const timeLookupsPerTurnMax = 8;
/** Partitions whose records are being deleted, for all callers and for one. */
export const deletionsMax = 100_000;
export const deletionsPerCallerMax = 20_000;
/** Longest wait for all replicas that a deletion may ask for. */
export const deletionWaitMsMax = 300_000;
/** Longest wait of a fetch. Kafka closes a connection that has been silent for this long. */
export const fetchWaitMsMax = 600_000;

/** Payload of one push message of replication: one frame of the transport. */
export const pushMessageBytesMax = 1024 * 1024;
/** Share of one partition in a push message while others wait: round robin among the dirty ones. */
export const pushPartitionBytesMax = 256 * 1024;
/** Partitions in one push message, which a follower takes in one event-loop turn. */
export const pushPartitionCountMax = 256;
/**
 * Push messages that one event-loop turn may give to one stream before others get theirs; fewer
 * where they are of many partitions.
 */
export const pushMessagesPerTurnMax = 4;
/** What a push costs of a follower's credit beyond its batches. */
export const pushOverheadBytes = 64;
/** Credit that a follower grants to one leader: the bytes that it may have to hold in memory. */
export const replicationWindowBytesMax = 16 * 1024 * 1024;
/** Disk reads for one follower's stream at a time. */
export const followerReadsMax = 8;

/** First and longest pause before a broken connection to a peer is opened again; jittered. */
export const reconnectDelayMsMin = 20;
export const reconnectDelayMsMax = 250;
/** Wait for a controller to accept or reject a session. */
export const sessionAcceptMsMax = 1000;
/**
 * A process whose broker id another one holds gives up after this: longer than a session timeout,
 * so that a machine that comes back at once outlives the session of its own past.
 */
export const duplicateWaitMsMax = 10_000;
/** Pause before a partition attaches again after its leader refused it. */
export const attachRetryMsMax = 10;
/** Pause before a log is opened, truncated or created again after the disk refused. */
export const logRetryMsMax = 1000;
/** Between two looks for a log to clean, whatever the settings say: all partitions are asked. */
export const cleanerRestMsMin = 10;
/** Who is held back looks so often whether the rate is another one, or the work is for nothing. */
export const paceLookMsMax = 1000;
/** How often a full log directory is asked whether there is room again. */
export const roomCheckMsMax = 1000;

/** Changes of in-sync replica sets in one command. */
export const isrChangesPerCommandMax = 1000;
/** Wait for the controller's answer to a proposal; then the same proposal is sent again (I19). */
export const isrProposalTimeoutMsMax = 2000;
/** How often leaders look at followers that lag. */
export const isrTickMsMax = 250;

/** Longest wait of one attempt to submit a command to one controller. */
export const submitAttemptMsMax = 5000;
/** The same where it waits for a node that was just started, to make it a voter. */
export const quorumChangeAttemptMsMax = 15_000;
/** Wait for an answer about the quorum. */
export const describeQuorumMsMax = 5000;
/** Longest controlled shutdown; then the broker stops with what leadership it still has. */
export const shutdownMsMax = 30_000;
/** A broker that shuts down waits this long for an active controller; an election takes less. */
export const shutdownAloneMsMax = 1_500;
/** Snapshot bytes that one controller session may send before the last part. */
export const snapshotBytesMax = 1024 * 1024 * 1024;
/** A follower hears of a high watermark that moved without new records this late at most ... */
export const offsetsDelayMsMax = 20;
/** ... or, where clients read from followers, this late. */
export const offsetsDelayForReadersMsMax = 2;
/** A follower whose registration our metadata does not have yet waits for it this long ... */
export const waitingFollowerMs = 5_000;
/** ... together with so many others ... */
export const waitingFollowersMax = 100;
/** ... and so many messages: those by which it attaches its partitions ... */
export const waitingUpdatesMax = 64;
/** ... which name so many of them, of all that wait and of one. */
export const waitingPositionsMax = 200_000;
export const waitingPositionsPerFollowerMax = 100_000;
/** Partitions that one follower wants to follow before they are led here. */
export const earlyAttachesMax = 100_000;

/** A request that names, or is answered with, more things than this is worked at in turns. */
export const wideEntriesMin = 250;
/** Requests of this kind at work at once, one a caller. */
export const wideAtOnceMax = 4;
/** One turn of the event loop is given to them for that long, or for so many steps ... */
export const wideTurnMsMax = 2;
export const wideStepsPerTurnMax = 2_000;
/** ... and requests that name so many things may wait for theirs, of all callers and of one. */
export const wideEntriesMax = 500_000;
export const wideEntriesPerCallerMax = 150_000;
/** How often one question may name the same group, or offset: Kafka lets clients repeat them. */
export const groupMentionsMax = 4;
/**
 * What admin requests that wait for the active controller may cost, of all callers and of one: a
 * request costs this much, and one for each thing that it names.
 */
export const commandCost = 20;
export const commandCostMax = 100_000;
export const commandCostPerCallerMax = 30_000;
/** Partitions of one new topic that count: more than may be are refused soon. */
export const commandPartitionsCountedMax = 10_000;
/** Partitions that metadata has changed and that one turn of the event loop attends to. */
export const partitionsPerTurnMax = 64;
/** The same for a look at partitions of which most have no news. */
export const partitionLooksPerTurnMax = 256;
/**
 * Logs that are being created at once. They wait for the same few syncs, so that more at once are
 * made sooner; but their folders share a queue with the Raft log's files, which would wait for
 * thousands.
 */
export const logCreationsMax = 256;
/** A timer later than this means that the process itself stood still (B40). */
export const stallToleratedMs = 20;

/** Of a coordinator's log in one turn of the event loop: about a thousand records. */
export const groupLogBytesPerTurn = 128 * 1024;
/** What one command writes down: a group of ten thousand members, with a kilobyte of each. */
export const groupBatchBytesMax = 10 * 1024 * 1024;
/** Commands of one coordinator, and bytes of their records, that may wait for their commit. */
export const groupCommandsInFlightMax = 10_000;
export const groupBytesInFlightMax = 16 * 1024 * 1024;
/** A coordinator waits this long for its followers' echoes before it asks the controllers too. */
export const leadershipProbeWaitMs = 20;
/** A coordinator waits this long for the controllers, which allows for a Raft election. */
export const leadershipCheckMsMax = 5_000;
/** Subscription patterns are matched for this long per tick, or against this many topic names. */
export const patternMsPerTickMax = 5;
export const patternMatchesPerTickMax = 2_000;
/** A group whose records did not commit is looked at again after so long. */
export const groupRetryMs = 100;
/** A coordinator whose log could not be read begins anew after so long. */
export const groupLogRetryMs = 2_000;
/** Longest wait for a commit that a call of a group may ask for. */
export const groupCallMsMax = 300_000;
/** Who asks a coordinator that is still loading waits so long before he is told. */
export const groupLoadWaitMsMax = 500;
/** A member whose stream broke has left unless it opens another one within so long ... */
export const memberGraceMs = 200;
/** ... or so long, where it has a new coordinator to find first. */
export const memberTakeOverGraceMs = 2_000;
/** Longest wait for the topic of groups to be created ... */
export const offsetsTopicCreationMsMax = 5_000;
/** ... and then for the leader of a group's partition. */
export const coordinatorWaitMsMax = 1_000;

/** After a restart, a compacted log that needs no cleaning is checked for tombstones this soon. */
export const tombstoneScanDelayMsMax = 3_600_000;

/** Topics that are being created automatically at the same time. */
export const topicCreationsMax = 100;
/** How long a Metadata request waits for the automatic creation of a topic. */
export const topicCreationMsMax = 2_000;
