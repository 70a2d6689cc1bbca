/**
 * The maximum total number of entries in the arrays of one message. A decoded entry can take 50
 * times its encoded size, so a byte limit alone would not bound memory. No real client comes close.
 */
export const entriesMax = 250_000;

/**
 * The topics, groups or other items that a client's request may name, besides one for each topic
 * of the cluster. A broker authorizes all of them in one event-loop tick.
 */
export const namesPerRequestMax = 32_000;

/** Likewise, the entries of all its arrays. It fits a fetch or a commit of 100,000 partitions. */
export const requestEntriesMax = 140_000;

/**
 * V8 hashes a string of about this length or more by its length alone, so a Map of such names takes
 * quadratic time. Each one therefore counts as `namesPerLongString` names.
 */
export const hashedLengthMax = 16_000;
export const namesPerLongString = 64;

/** The tagged fields in a client's request. An empty one takes only two bytes. */
export const tagsPerRequestMax = 4 * entriesMax;

/** The bytes of all strings in a client's request. Only records can make a request larger. */
export const textBytesPerRequestMax = 16 << 20;

/**
 * Byte fields up to this size are copied into the frame, and larger ones are sent as separate
 * pieces. An extra piece costs the socket about as much as copying this many bytes.
 */
export const copiedBytesMax = 2048;

/** The size of a client's request, unless it is Produce or RestoreRecords, which carry batches. */
export const plainRequestBytesMax = 16 << 20;
