import { streamsPerConnectionMax } from "@sordini/peers/rpc";

/** The most clients that a node keeps for reuse. At the limit, a new one replaces the oldest. */
export const cachedClientsMax = 256;
/** How long a client is reused. This also bounds the topic metadata that it accumulates. */
export const clientAgeMsMax = 5 * 60_000;

/** The connections to one broker that carry the calls of all users. */
export const channelsPerBrokerMax = 16;
/** A node uses half of the streams that a broker allows on one connection. */
export const callsPerChannelMax = streamsPerConnectionMax / 2;
/** The open calls of one user to one broker: an eighth of what the connections can carry. */
export const callsPerUserMax = 2 * callsPerChannelMax;
/**
 * How long a cancelled call still counts as open. A broker closes a connection that resets more
 * than 50 streams a second, which would end the calls of other users too.
 */
export const cancelledCallMs = 2_000;
/** A connection that has had no call for this long is closed. */
export const channelIdleMsMax = 60_000;
/** A stream fails if it has no connection after this long. */
export const connectTimeoutMs = 3_000;
/** A stream that has sent nothing between two checks, and awaits no response, is closed. */
export const idleCheckIntervalMs = 15_000;
/** A stream is reset if the broker has not ended it this long after the SDK has closed it. */
export const closingMsMax = 1_000;
