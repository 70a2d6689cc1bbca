// The exchange of offsets between brokers

/** A scrape starts a round, unless the previous one ended less than this long ago. */
export const roundPauseMsMin = 1_000;
/** Without a scrape, the next round starts after this pause. */
export const roundPauseMsMax = 10_000;
/** The rounds continue for this long after a scrape, which matches Prometheus's lookback delta. */
export const scrapeIntervalMsMax = 5 * 60_000;
/** The values of a round expire this long after its start. */
export const collectedAgeMsMax = 30_000;
/** How long a leader may read its logs in one round, to find the ages of records. */
export const ageSearchMsMax = 3_000;
/** How long a broker waits for another's response, in addition to that search. */
export const peerTimeoutMs = 3_000;

// Scrapes

/** The pause between two health checks of a broker that is being scraped. */
export const healthPauseMs = 5_000;
/** A scrape leaves out the disk space if a file system takes longer than this to report it. */
export const diskSpaceWaitMsMax = 500;
/** A scrape leaves out the number of file descriptors if counting them takes longer than this. */
export const descriptorsWaitMsMax = 1_000;
/** A scrape is sent in slices of about this many characters. */
export const sliceLengthMax = 64 << 10;

// The history

/** A sample with more topics or committed offsets than this is followed by a longer pause. */
export const sampledItemsPerIntervalMax = 2_000;
/** The longest such pause. */
export const samplePauseMsMax = 120_000;
