// The limits of this package. Each name contains its unit.

/**
 * Each zstd frame needs a new decoder, which costs as much as decompressing `zstdFrameBytes`. A
 * payload may have one frame per `zstdFrameBytes` of its size limit, within these two bounds.
 */
export const zstdFramesMin = 8;
export const zstdFramesMax = 2048;
export const zstdFrameBytes = 8 << 10;

/** The inspection work of one event-loop tick, a few milliseconds. A record or header costs 1. */
export const inlineCostPerTickMax = 256 << 10;
/** A batch that costs more than this goes to a thread: 32,768 records or 16 KiB compressed. */
export const inlineBatchCostMax = inlineCostPerTickMax / 8;
/** A batch that decompresses to more than this goes to a thread. */
export const inlineDecompressedBytesMax = 64 << 10;
/**
 * The largest batch that is recompressed (`compression.type`) on the event loop. Compressing this
 * much takes 0.05 ms, or 1 to 2 ms at the highest levels of zstd.
 */
export const inlineCompressionBytesMax = 4 << 10;

/** Batches that decompress to more than this have their own thread, so that others do not wait. */
export const quickDecompressedBytesMax = 4 << 20;
/**
 * The number of batches that may wait for one thread, in total and per connection. A connection's
 * full queue is 0.25 s of work with normal batches, and 30 s with the worst ones.
 */
export const queuedBatchesMax = 8192;
export const queuedBatchesPerCallerMax = 256;
/** The compressed size of the batches that may wait for one thread. */
export const queuedBytesMax = 64 << 20;
/** A batch is copied to a thread in pieces of this size, one per event-loop tick. */
export const pieceBytesMax = 1 << 20;
/** A thread is terminated if one batch takes this long. The largest batch takes about a second. */
export const inspectionMsMax = 30_000;
/** An idle thread exits after this long, which frees its memory. */
export const threadIdleMsMax = 10_000;
