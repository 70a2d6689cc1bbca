/**
 * The maximum total number of entries in the arrays of one message. A decoded entry can take 50
 * times its encoded size, so a byte limit alone would not bound memory. No real client comes close.
 */
export const entriesMax = 250_000;

/**
 * Byte fields up to this size are copied into the frame, and larger ones are sent as separate
 * pieces. An extra piece costs the socket about as much as copying this many bytes.
 */
export const copiedBytesMax = 2048;
