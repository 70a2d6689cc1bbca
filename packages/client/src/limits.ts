import { decompressedBytesMax } from "@sordini/records";

// Defaults of options, and bounds that are not options. Bytes and milliseconds.

export const clientIdDefault = "sordini-client";
/** It travels in the headers of each call, for which brokers have little room. */
export const clientIdLengthMax = 1_000;
export const connectTimeoutMsDefault = 3_000;
export const requestTimeoutMsDefault = 30_000;
export const closeTimeoutMsDefault = 30_000;
/**
 * An answer is waited for at most this long, some 23 days, whatever was asked for: a deadline that
 * is much later is none for grpc-js, or an exception, and has passed already for its servers.
 */
export const answerWaitMsMax = 2_000_000_000;
/** Brokers take 128, among them those that were cancelled a moment ago. */
export const streamsPerConnectionMax = 64;
export const metadataMaxAgeMsDefault = 60_000;
export const topicTimeoutMsDefault = 2_000;
/** A broker that does not answer a small question by then is passed over for another one. */
export const attemptTimeoutMsMax = 1_000;
/** Who leads what is asked of each broker in turn for this long, and for one turn at least. */
export const metadataRoundMs = 1_000;
/** Pause before the same thing is tried again: this at first, growing up to the other. */
export const retryDelayMsMin = 10;
export const retryDelayMsMax = 100;
/**
 * Partitions that are asked about again, for each millisecond of the pause before: to ask about
 * thousands at once and again would keep brokers from the very work that is waited for.
 */
export const partitionsAskedAgainPerMs = 40;
/** The longest of such pauses. */
export const wideRetryDelayMsMax = 500;
/** A partition that is stuck for this long is worth a word (`onWaiting`) ... */
export const waitingAfterMs = 1_000;
/** ... and another one after this. */
export const waitingAgainMs = 5_000;
/** How often a call under way is looked at for that. */
export const waitingTickMs = 250;
/** A broker whose metadata lags for longer than this is believed in spite of that. */
export const lagMsMax = 10_000;
/** Names in one request: the longest of them together take half of what a broker reads at once. */
export const namesPerRequestMax = 2_000;
/** Partitions in one request; brokers take 10,000. */
export const partitionsPerRequestMax = 5_000;
/** Topics with their settings, and resources, in one request. */
export const changesPerRequestMax = 500;
/** Groups that one admin call asks their coordinators about at the same time. */
export const groupsAtOnceMax = 16;
/** Committed offsets that one request changes: with the longest topic names, 300 kB. */
export const groupOffsetsPerRequestMax = 1_000;
/** Items of an admin call that the message of its error names; `items` has all of them. */
export const itemsInMessageMax = 5;
/** How long a created topic is waited for until every partition of it has a leader. */
export const leadersWaitMsMax = 5_000;

export const batchBytesDefault = 256 << 10;
export const requestBytesDefault = 1 << 20;
export const bufferBytesDefault = 32 << 20;
export const deliveryTimeoutMsDefault = 120_000;
/** Most bytes of a batch of several records before compression, and of a request with several. */
export const batchBytesMax = 32 << 20;
/** Most bytes of a batch that holds one large record. No topic accepts more. */
export const singleRecordBatchBytesMax = decompressedBytesMax;
/** Batches of one partition in one request; brokers take 1,024. */
export const batchesPerRequestMax = 256;
/** Sends that waited and are put into batches in one turn of the event loop. */
export const servedPerTurnMax = 5_000;
/** Emptied batch buffers that are kept for the next batches. */
export const spareBuildersMax = 32;
/** Compression and decompression of more than this leaves the event loop where Node can do that. */
export const offLoopBytesMin = 64 << 10;
/** So does what has more zstd frames, each of which takes a decoder of its own. */
export const inlineZstdFramesMax = 8;
/** How often deadlines of batches are looked at, and whether a leader has gone silent. */
export const senderTickMs = 50;
/** Without an answer for this long, metadata is asked whether the leader is still the same. */
export const silentLeaderMs = 1_000;

export const fetchBytesDefault = 16 << 20;
/** Used credit is given back when it has grown to this share of the stream's credit. */
export const creditReturnShare = 1 / 4;
export const fetchWaitMsDefault = 500;
export const decompressedBytesMaxDefault = decompressedBytesMax;
/**
 * A new consumer's partitions begin together when all of their beginnings are known by then, which
 * also covers the election of a leader; later, those begin that can.
 */
export const startTogetherMs = 500;
/** How often a consumer asks whether leaders have changed or partitions were added. */
export const consumerTickMs = 2_000;
/** Metadata that is younger need not be asked for again before an offset is taken to be its. */
export const freshMetadataMs = 1_000;
/** Partitions that one message of a consume stream adds, or gives up. */
export const assignmentsPerMessageMax = 5_000;

/** A coordinator that has not answered by then is looked for anew; it gives up after 5 s itself. */
export const coordinatorCallMs = 6_000;
/** Without an answer for this long, other brokers are asked whether it is still the same. */
export const silentCoordinatorMs = 1_000;
/** A member speaks at least this often: only so does it notice a coordinator that fell silent. */
export const heartbeatMsMax = 2_000;
/**
 * A broker gives up no silent connection sooner: so long after a heartbeat a member still is one.
 */
export const sureMsMax = 5_000;
/** A static member waits this long for its coordinator to notice that its last process is gone. */
export const instanceReleaseMs = 3_000;
/** A member waits this long for the answer to its leave. */
export const leaveWaitMsMax = 1_000;
/** Characters of metadata, of up to three bytes, after which a commit begins another request. */
export const commitMetadataLengthMax = 200_000;
export const autoCommitMsDefault = 1_000;
export const maxProcessingMsDefault = 300_000;
/** A member hands records out for this long before the event loop gets a turn. */
export const busyMsMax = 10;
/** Characters of a group's id, a pattern, an offset's metadata: no coordinator takes more. */
export const groupTextLengthMax = 10_000;
export const backoffMsDefault = [100, 10_000] as const;
/** How far handlers may be ahead of a partition's first unfinished record, in records. */
export const openRecordsMax = 1_000;
/** A partition is paused when what waits for handlers has grown to this share of `fetchBytes`. */
export const backlogShareMax = 1 / 4;
/** Characters of each header that tells why a record is a dead letter. */
export const deadLetterTextLengthMax = 1_000;
