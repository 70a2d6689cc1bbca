/** The unfinished records of one group in one partition. Beyond that, new records wait. */
export const shareUnfinishedMax = 100_000;
/**
 * The memory of a broker's share windows, in units of one unfinished record (about 150 bytes). A
 * window's own cost covers a few records, so that it makes progress when the total is used up.
 */
export const shareCosts = {
  total: 2_000_000,
  window: 32,
  bitmap: 4,
  reason: 40,
  retryReason: 4,
} as const;
/** How long a worker's locks outlast its connection. */
export const workerGraceMs = 5_000;
/** The member ids that workers may use. The stored pages name them, so they must be short. */
export const workerIdPattern = /^[\w.:+/=-]{1,64}$/;
export const shareSessionsPerConnectionMax = 100;
/** The pages in one write of a share window. A page has at most 128 kB. */
export const sharePagesPerWriteMax = 64;
/** If a record's headers exceed one of these limits, its dead letter holds only a reference. */
export const deadLetterHeadersMax = { count: 10_000, bytes: 1024 * 1024 } as const;
/** The longest delay before a change that no request waits for is stored. */
export const shareWriteDelayMs = 250;
/** The smallest read for a share fetch. Later fetches use the rest of it. */
export const shareReadBytesMin = 64 * 1024;
/** The number and the size of the reads that are kept for later share fetches. */
export const shareCachedChunksMax = 256;
export const shareCachedChunkBytesMax = 4 * shareReadBytesMin;
/** How many log ends the description of one share group requests at a time. */
export const shareOffsetReadsMax = 500;
/** The timeout of those requests, so that a silent leader fails only its own partitions. */
export const shareOffsetsWaitMsMax = 5_000;

/** A page of jobs ends after this many reads in one partition, or after this time. */
export const jobPageReadsMax = 256;

/** The same limit for a search by id, which parses all that it reads and never fills its page. */
export const jobSearchReadsMax = 16;
export const jobPageMsMax = 2_000;
/** How long a list of dead jobs waits for the letters that are being written. */
export const pendingLettersWaitMs = 500;
/** The calls for single jobs that a leader works on at a time. */
export const jobCallsMax = 256;
