/** Share of all connections that one address may have, unless the settings say otherwise. */
export const addressShareMax = 0.75;
/** Share of the descriptors for sockets that peers have for themselves ... */
export const peerShareMax = 0.25;
/** ... and how many connections of peers there may be. */
export const peerConnectionsMax = 2_048;
/** A newcomer may take the place of a connection that has had no call for this long. */
export const idleMsMin = 2_000;
/** Refusals are told this often at most. */
export const refusalLogMs = 10_000;
/** Connections that the kernel keeps until they are accepted. */
export const backlogMax = 512;
/** A Kafka client waits so long for a broker that starts: some give up when all refuse them ... */
export const metadataWaitMsMax = 2_000;
/** ... and it is looked this often whether the broker has heard of its cluster. */
export const metadataLookMs = 20;
