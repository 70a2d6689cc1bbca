// The limits of this package. Each name contains its unit.

/**
 * Each zstd frame needs a new decoder, which costs as much as decompressing `zstdFrameBytes`. A
 * payload may have one frame per `zstdFrameBytes` of its size limit, within these two bounds.
 */
export const zstdFramesMin = 8;
export const zstdFramesMax = 2048;
export const zstdFrameBytes = 8 << 10;

/**
 * The inspection work of one event-loop tick, a few milliseconds. A record or header costs 1. A
 * batch that costs more than an eighth of it (32,768 records or 16 KiB compressed) uses a thread.
 */
export const inlineCostPerTickMax = 256 << 10;
/** Brokers and clients hand a batch with more uncompressed bytes than this to a thread. */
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
/** An idle thread exits after this long, which frees its memory. */
export const threadIdleMsMax = 10_000;
