/** The maximum payload of an append, snapshot chunk or push. A single entry may exceed it. */
export const appendBytesMax = 512 * 1024;
/** The maximum size of a message between controllers. */
export const raftMessageBytesMax = 64 * 1024 * 1024;
/** The size of a state slot. It is one disk sector, so that a write is never torn. */
export const slotBytesMax = 512;
/** The number of planned but uncommitted commands above which new ones are throttled. */
export const commandsInFlightMax = 5_000;
/**
 * The maximum size of one command's records. They form one entry, and an entry that does not fit
 * into a message could never be replicated (B23). New commands are throttled while twice this
 * size is uncommitted.
 */
export const commandBytesMax = 8 * 1024 * 1024;
/** How long a voter change waits for a temporary obstacle to clear, such as an earlier change. */
export const voterChangeWaitMs = 3_000;
/** How long adding a voter waits for a newly started node to connect and catch up. */
export const newVoterWaitMs = 10_000;
/**
 * The fraction of the caller's timeout that those waits may use, so that the caller receives the
 * reason for a refusal before it times out.
 */
export const callerWaitFraction = 0.8;
/**
 * The limits of one part of a snapshot. Each part is encoded in its own event-loop tick, and is
 * typically 256 KiB and 3 ms of work.
 */
export const snapshotParts = { recordsMax: 1_000, bytesMax: 4 * 1024 * 1024 } as const;
/** Above this size, the interval between snapshots grows in proportion to the snapshot's size. */
export const smallSnapshotBytesMax = 4 * 1024 * 1024;
/**
 * How long the controller waits before it first probes a broker, after the session stream breaks or
 * after a controller failover. A dying process may close its listener after its stream, so the
 * probe is repeated, and the delay is multiplied by `absenceProbeGrowth` each time.
 */
export const absenceProbeDelayMs = 1;
export const absenceProbeGrowth = 4;
/** Node ids are int32, as in Kafka. */
export const nodeIdMax = 2 ** 31 - 1;
/** The maximum number of endpoints that a broker may register. */
export const endpointsMax = 50;
/** The maximum length of a host, listener or rack name. It is the limit of DNS. */
export const nameLengthMax = 255;
/** A voter that has sent nothing for this long is reported as unreachable. */
export const voterSilentMs = 1_000;
/** The maximum number of topics in one part of a split request. */
export const topicsPerPartMax = 250;
/** The maximum number of partitions in one part of a split request. One topic may exceed it. */
export const partitionsPerPartMax = 500;
/**
 * How far a quorum recovery advances all epochs. It must exceed the number of epochs that the old
 * quorum can have assigned after the last state that was salvaged.
 */
export const recoveryEpochGap = 10_000;
/** How far a quorum recovery advances the next producer id. See `recoveryEpochGap`. */
export const recoveryProducerIdGap = 100_000_000;
/** The advertised endpoints that a controller remembers, and likewise its Raft connections. */
export const raftAddressesMax = 128;
/** How long a node's other endpoints are also tried after its advertised endpoint has failed. */
export const endpointFallbackMs = 10_000;
/** How long a new active controller waits for the brokers' disk reports before it plans moves. */
export const diskReportsWaitMs = 1_000;
/** The balancer reacts to a commit after this delay, so that a burst of commits costs one step. */
export const balancerDelayMs = 20;
/** The least time between two plans, unless the brokers change or all planned moves have ended. */
export const replanIntervalMs = 10_000;
/** How long a move of the balancer waits for a target that is down. A restart takes less. */
export const unreachableTargetMs = 30_000;
/** The planned moves that the balancer examines for one command. */
export const movesPerCommandMax = 200;
/** The moves that a dry run lists. It only counts the others. */
export const plannedMovesListedMax = 1_000;
/** The dry runs that may run or wait at a time. */
export const dryRunsMax = 16;
/** The longest that an election by log comparison waits for replicas that are away. */
export const logElectionWaitMsMax = 5_000;
/** The longest that it waits for a broker whose log recovery is making progress. */
export const logRecoveryWaitMsMax = 60_000;
/** The most that CPU starvation adds to Raft's timeouts. */
export const raftOverloadMsMax = 2_000;
/** The Raft messages that may wait for a sync. Further ones are dropped, as a transport may do. */
export const gatedMessagesMax = 1_000;
/** How long brokers may take to reconnect after this node itself has closed their connections. */
export const forcedReconnectMsMax = 2_000;
/** While most brokers are silent, a lease gets this many extensions of a third of its timeout. */
export const leaseExtensionsMax = 12;
/** The least time between two resignations of a controller that hears from no broker. */
export const isolatedResignationIntervalMs = 60_000;

/** The copies of Raft entries kept per status. Each holds at most one log and its snapshot. */
export const quarantinedCopiesMax = 16;
