import { recordBatchBytesMax } from "@sordini/base";

// The limits on array lengths, here and in `base`, apply to all arrays of one kind in a request
// together. They are checked on the encoded bytes, so a megabyte of empty elements is rejected
// before it is decoded.

/**
 * The largest message that carries records: the largest batch that a topic may accept, plus the
 * other fields. It is the same in both directions, so a leader can replicate whatever it accepts.
 */
export const messageBytesMax = recordBatchBytesMax + (64 << 10);

/**
 * The open HTTP/2 streams of one connection to a listener that also serves clients. A relay opens
 * at most half as many, because the count includes recently cancelled streams.
 */
export const streamsPerConnectionMax = 128;
/**
 * A silent connection is pinged after the first interval, and closed after the second. The second
 * outlasts a broker's session, because a closed connection is taken for a crash.
 */
export const keepaliveTimeMs = 10_000;
export const keepaliveTimeoutMs = 10_000;
/** The bytes in one message of a relay stream. grpc-js buffers 16 messages of a paused stream. */
export const relayedBytesMax = 16 << 10;
