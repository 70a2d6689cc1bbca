// The limits of the Messages page. Its handlers share the broker's event loop and memory.

/** The most rows of a page. */
export const pageRowsMax = 500;
/** The most fields that a page can request as columns. */
export const columnsMax = 200;
/** How long one request scans before it asks the user whether to continue. */
export const scanMsMax = 10_000;
/** The shortest time between two events of a page, apart from the first rows and the last event. */
export const progressIntervalMs = 200;
/** How long a page waits for the offsets from other leaders once one leader has responded. */
export const pageLeaderMs = 5_000;
export const exportRowsMax = 100_000;

/** The partitions that one step of a scan reads. */
export const stepPartitionsMax = 128;
/** The stored bytes that one step reads, in total and from one partition. */
export const stepBytesMax = 2 << 20;
export const stepPartitionBytesMax = 512 << 10;
/** The matches that a scan holds while it waits for other partitions, and their size. */
export const heldRowsMax = 2_000;
export const heldBytesMax = 4 << 20;

/** The worker ends a step after this time or this many decompressed bytes, to let others run. */
export const stepMs = 100;
export const stepDecompressedBytesMax = 16 << 20;
/** A batch that expands beyond this is shown as unreadable. */
export const batchDecompressedBytesMax = 64 << 20;
/** The records of one batch that the worker holds in order to visit them backward. */
export const reversedRecordsMax = 50_000;
/** The worker thread is terminated if one step takes this long, which one record can cause. */
export const workerDeadlineMs = 5_000;

/** The schemas that one request looks up, their total length, and the time for each. */
export const schemaLookupsMax = 100;
export const schemasLengthMax = 4 << 20;
export const schemaLookupMs = 3_000;
/** The versions that a dialog offers to choose from. */
export const schemaChoicesMax = 200;
/** The longest sample value of a schema. */
export const sampleLengthMax = 100_000;

/** A longer key or value, or header value, can be kept or replaced, but not edited. */
export const editableLengthMax = 2 << 20;
export const editableHeaderLengthMax = 64 << 10;
export const draftHeadersMax = 1_000;

/** A live tail sends at most `tailRowsMax` rows at this interval, and skips the rest. */
export const tailIntervalMs = 400;
export const tailRowsMax = 100;
/** A tail that cannot keep up samples this many partitions at a time, in rotation. */
export const tailSampledPartitionsMax = 16;
/** How long a tail searches the new records before it skips the rest. */
export const tailScanMsMax = 1_000;
/** How long a tail waits for the offsets from one leader before it continues without them. */
export const tailLeaderMs = 1_500;
/** How long a tail caches the registry's responses, including errors. */
export const tailSchemasMs = 30_000;

/** How long the preview of a redrive counts dead letters. */
export const redrivePreviewMs = 5_000;
/** How long one request redrives. It must commit before the deadline of the request. */
export const redriveMs = 20_000;
/** A redrive decompresses on the event loop, so its limit is lower than the worker's. */
export const redriveDecompressedBytesMax = 16 << 20;
/** A redrive parses headers on the event loop, and a small batch can expand to millions of them. */
export const redriveHeadersMax = 1_000;
/** The redrives and previews that may run at once. Each user runs one at a time. */
export const redrivesMax = 4;
/** How long a redrive may occupy the event loop at a time. */
export const redriveSliceMs = 2;
/** How long a produced record may stay unacknowledged. */
export const deliveryTimeoutMs = 15_000;
