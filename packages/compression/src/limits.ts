// The limits of this package. Each name contains its unit.

/**
 * Each zstd frame needs a new decoder, which costs as much as decompressing `zstdFrameBytes`. A
 * payload may have one frame per `zstdFrameBytes` of its size limit, within these two bounds.
 */
export const zstdFramesMin = 8;
export const zstdFramesMax = 2048;
export const zstdFrameBytes = 8 << 10;

/** A declared size is preallocated only up to this multiple of the input size. */
export const plausibleExpansionMax = 32;
/** Smaller LZ4 and snappy blocks are decoded in JavaScript, because a native call costs 2.5 µs. */
export const nativeBlockBytesMin = 256;
/** The most that native decoders may allocate before the event loop gets to free their buffers. */
export const nativeBytesPerTickMax = 64 << 20;

/**
 * The inspection work of one event-loop tick, a few milliseconds. A record or header costs 1. A
 * batch that costs more than an eighth of it uses a thread. That is 32,768 records, 64 KiB of LZ4
 * or snappy, 32 KiB of zstd, or 16 KiB of gzip.
 */
export const inlineCostPerTickMax = 256 << 10;
/** Brokers hand a batch that decompresses to more than this to a thread. */
export const inlineInspectedBytesMax = 256 << 10;
/** Clients decompress a gzip or zstd batch with more bytes than this in the thread pool. */
export const inlineDecompressedBytesMax = 64 << 10;
/**
 * The largest batch that is recompressed (`compression.type`) on the event loop. Compressing this
 * much takes 0.05 ms, or 1 to 2 ms at the highest levels of zstd.
 */
export const inlineCompressionBytesMax = 4 << 10;
/**
 * The cleaner is background work, so it uses a thread for a batch that would take more than about
 * half a millisecond. It always compresses at the fastest level, where only gzip is that slow.
 */
export const inlineCleanedRecordsMax = 4096;
export const inlineCleanerCompressionBytesMax = 64 << 10;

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
