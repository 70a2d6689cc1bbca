// The limits of the Kafka listener. Shared limits are defined in `base` and `broker`.

export {
  clientFraction,
  entryOverheadBytes,
  metadataCatchUpMsMax,
  partitionsPerReaderMax,
  requestTimeoutMsMax,
  reservedBytes,
  sweepIntervalMs,
} from "@sordini/broker";

/** A request's buffer is at most this multiple of the bytes that have arrived. */
export const frameGrowth = 4;
/** The initial size of a request's buffer, unless the request is smaller. */
export const frameBytesMin = 1 << 10;
/** A request is charged this much on top of its bytes before a login, and once it is decoded. */
export const requestOverheadBytes = 4 << 10;
/**
 * No further request starts while running requests and queued responses take this many bytes. A
 * decoded request takes up to 50 times its size. The broker core counts Produce requests.
 */
export const inFlightPauseBytes = 8 << 20;
/** Above this many bytes the largest connection is closed. It fits two of the largest requests. */
export const inFlightBytesMax = 4 * inFlightPauseBytes;
/** The estimated memory of all decoded requests whose handlers have not ended. */
export const decodedBytesMax = 256 << 20;
/** Once those fill their budget, writes and small requests may take this much more. */
export const decodedReserveBytes = 64 << 20;
/** Small requests that may wait, such as fetches, have a separate reserve of this size. */
export const waitingReserveBytes = 32 << 20;
/** A request of this size is small. It fits a heartbeat, or a commit for a hundred partitions. */
export const smallRequestBytesMax = 4 << 10;
/** A response up to this size is written at once. It fits the usual fetch of one partition. */
export const unslicedBytesMax = 1_100_000;
/** The rest of a larger one is written in slices of at least this size. */
export const sliceBytesMin = 256 << 10;
/** About how much a core encrypts and writes in 1 ms. It turns a time slice into bytes. */
export const slicedBytesPerMs = 1 << 20;
/** The Produce requests of one connection that may wait for their responses at the same time. */
export const requestsPerConnectionMax = 64;
/**
 * The closed connections of one listener whose last Produce requests may wait. A quota can make
 * them wait for days, and `max.connections` no longer counts them.
 */
export const drainingConnectionsMax = 1_000;
/** The invalid records that one Produce response lists. Further batches get only their error. */
export const recordErrorsPerRequestMax = 10_000;
/** How long a ProducerSession request waits. It must be shorter than the SDK's timeout. */
export const producerPollMs = 3_000;
/** The partitions in one page of DescribeTopicPartitions. */
export const describedPartitionsMax = 2_000;
/** The partitions or configs that one request may list under names too long for a topic. */
export const overlongNameEntriesMax = 64;

/** The fetch sessions that one connection may use at a time. Clients use one. */
export const fetchSessionsPerConnectionMax = 8;
/** The unknown partitions in a cached fetch session. No budget of the broker counts them. */
export const fetchSessionUnknownPartitionsMax = 16;
/** The fetch sessions that are kept without a connection, and the partitions in all of them. */
export const detachedFetchSessionsMax = 1_000;
export const detachedFetchPartitionsMax = 50_000;

/** The JSON of one Call. It fits the largest schema, with its quotes and line breaks escaped. */
export const callBytesMax = 3 << 20;

/** How long AwaitMemberUpdate waits, so that the connection of a dead machine becomes idle. */
export const memberPollMs = 15_000;

/** After parsing this much of the assignments, `describeGroupProgress` lets other work run. */
export const assignmentBytesPerTickMax = 32 << 10;
