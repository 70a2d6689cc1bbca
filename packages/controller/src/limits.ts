/** Bytes of one snapshot chunk on its way to a follower. */
export const snapshotChunkBytesMax = 256 * 1024;
/** A larger snapshot file is refused: some 10 million partitions. */
export const snapshotBytesMax = 1024 * 1024 * 1024;
/** Payload bytes of one append; one entry may be larger. */
export const appendBytesMax = 512 * 1024;
/** A larger message between controllers is malformed. */
export const raftMessageBytesMax = 64 * 1024 * 1024;
/** Bytes of one synced slot: within one disk sector, so that a write is never torn. */
export const slotBytesMax = 512;
/** Commands planned and not yet committed, beyond which new ones are throttled. */
export const commandsInFlightMax = 5_000;
/**
 * Record bytes of one command. They are one entry, which travels whole to every controller and
 * broker: one that a message cannot hold would never be committed, by no controller (B23).
 */
export const commandBytesMax = 8 * 1024 * 1024;
/** Record bytes planned and not yet committed, beyond which new commands are throttled. */
export const commandBytesInFlightMax = 16 * 1024 * 1024;
/** A change of voters waits this long for what must come first, such as an earlier change. */
export const voterChangeWaitMs = 3_000;
/** The same for a node that was just started, until it follows and has caught up ... */
export const newVoterWaitMs = 10_000;
/** ... and no longer than this share of what the caller waits, who is to hear why. */
export const callerWaitShare = 0.8;
/** Between two looks at that. */
export const voterChangeRetryMs = 20;
/** Metadata record bytes in one push to a broker; one entry may be larger. */
export const sessionPushBytesMax = 512 * 1024;
/** Broker sessions of one controller. */
export const sessionsMax = 1_000;
/**
 * The image in a snapshot is encoded in parts, each in a turn of the event loop: normally about
 * 256 KiB in three milliseconds. Where records are large a part has fewer.
 */
export const snapshotParts = { recordsMax: 1_000, bytesMax: 4 * 1024 * 1024 } as const;
/** A session timer later than this means that the controller itself was stalled (B40). */
export const stallToleratedMs = 20;
/** How often sessions are looked at, at least: the most that a stall can go unnoticed. */
export const sessionCheckMs = 250;
/** Pause before a broker is fenced again whose fencing did not commit. */
export const fenceRetryMs = 100;
/** From a broken stream, or a takeover, to the first look at a broker's address. */
export const absenceProbeDelayMs = 10;
/** Between two looks, until the broker is back or fenced. */
export const absenceProbeIntervalMs = 100;
/** Node ids, as Kafka has them: int32. */
export const nodeIdMax = 2 ** 31 - 1;
/** Log directories and endpoints that a broker may register. */
export const registeredDirectoriesMax = 100;
export const endpointsMax = 50;
/** Characters of a host, a listener's name or a rack; DNS allows no more. */
export const nameLengthMax = 255;
/** Refused Raft messages: one line of the log in this time, with how many there were. */
export const refusalLogMsMin = 1_000;
/** A voter that was not heard for so long is missing. */
export const voterSilentMs = 1_000;
/** Topics, and their partitions, of a request that become one entry; one topic may have more. */
export const topicsPerPartMax = 250;
export const partitionsPerPartMax = 500;

/**
 * How far the epochs of a recovered quorum are ahead of what is left of the old one: more than a
 * cluster gives away in the time between two states that are found on disks.
 */
export const recoveryEpochGap = 10_000;
/** The same for producer ids. */
export const recoveryProducerIdGap = 100_000_000;
/** Advertised endpoints of other controllers that a controller remembers. */
export const advertisedEndpointsMax = 256;
/** After a connection to an advertised endpoint fails, the other endpoints are tried this long. */
export const endpointFallbackMs = 10_000;
