// Bounds that brokers and clients share: what one side writes, the other side can read.

/**
 * Bytes that the records of any batch may take when they are decompressed. Producers build no
 * larger batch, brokers accept none, and consumers are ready to decompress this much.
 */
export const unpackedBytesMax = 128 << 20;
/** A broker decompresses no more of a produced batch, unless its topic allows larger batches. */
export const producedUnpackedBytesDefault = 64 << 20;
/** The smallest record: length, attributes, two deltas, two lengths, a header count. */
export const recordBytesMin = 7;
/** Records of a refused batch that are named; the others are refused with them all the same. */
export const recordErrorsMax = 100;
