// Brokers and clients share these limits, so that each can read what the other writes.

/** The smaller maximum that a broker applies to produced batches, unless the topic allows more. */
export const producedDecompressedBytesDefault = 64 << 20;
/** The size of the smallest record: length, attributes, two deltas, two lengths, header count. */
export const recordBytesMin = 7;
/** The maximum number of invalid records that the error for a rejected batch lists. */
export const recordErrorsMax = 100;
