/** Bytes of batches that one produce stream may have unanswered: the client's send window. */
export const produceWindowBytesMax = 32 << 20;
/** What an answer that is owed or not yet sent costs in memory ... */
export const produceResultBytes = 256;
/** ... and how much of that one connection may be owed ... */
export const produceResultsPerConnectionBytesMax = 8 << 20;
/** ... and all together. */
export const produceResultsBytesMax = 64 << 20;
/** Results that one turn of the event loop encodes, for all producers of a listener. */
export const produceResultsPerTurnMax = 2_000;
/** Largest message of methods that carry no data here: questions, commands, acknowledgements. */
export const controlMessageBytesMax = 1 << 20;
/** Largest message of a consume stream, which may name `consumePartitionsMax` partitions. */
export const consumeMessageBytesMax = 8 << 20;
/**
 * HTTP/2 receive window of a listener's streams, so that produce data is not throttled at 64 KiB a
 * round trip; smaller ones cost CPU, too. What a stream can send before it is read counts as
 * received, so that the ledger bounds all windows together.
 */
export const receiveWindowBytes = 4 << 20;
/** Bytes of batches in one pushed consume response, unless the client asks for less. */
export const consumeResponseBytesMax = 1 << 20;
/** Answers of a consume stream, and bytes of batches in them, that have not left yet ... */
export const consumeAnswersUnderWayMax = 16;
/** ... when no further one is made. */
export const consumeUnderWayBytesMax = 64 << 10;
/** Credit that a consumer can pile up. */
export const consumeCreditBytesMax = 256 << 20;
/** Partitions that one consume stream may hold. */
export const consumePartitionsMax = 100_000;
export const consumeWaitMsDefault = 500;
/** A shorter wait is taken for this one: many streams that ask often would keep the broker busy. */
export const consumeWaitMsMin = 10;
export const consumeWaitMsMax = 60_000;
/** HTTP/2 streams that one connection may have open: an SDK has a few to each broker. */
export const streamsPerConnectionMax = 128;
/** The same of another node, which forwards what its clients ask beside its own questions. */
export const streamsPerPeerMax = 1_000;
/** Unary calls of one connection that are answered at once; later ones wait for their turn. */
export const unaryCallsPerConnectionMax = 16;
/** In one turn of the event loop unary calls begin for so long, and at least one does. */
export const unaryTurnMsMax = 2;
/** Streams that a connection may reset at once ... */
export const streamResetsMax = 200;
/** ... and in each second after that (Rapid Reset, CVE-2023-44487). */
export const streamResetsPerSecondMax = 50;
/** Bytes of one call's headers. */
export const headerBytesMax = 16 << 10;
/** Bytes of messages that are not whole yet, or have not begun: of one connection ... */
export const receivedPerConnectionBytesMax = 136 << 20;
/** ... and of all. */
export const receivedBytesMax = 192 << 20;
/** Bytes of clients that one turn of the event loop takes in ... */
export const inboundBytesPerTurnMax = 512 << 10;
/** ... and for how long it does so, twice: when the sockets are read, and from what waits. */
export const inboundTurnMsMax = 3;
/** A stream that a client opens weighs as much as so many bytes. */
export const openedStreamBytes = 4 << 10;
/** A message is whole this long after its first byte. */
export const messageMsMax = 60_000;
/** A connection with this many bytes of unsent responses gets no further response. */
export const unreadPerConnectionPauseBytes = 16 << 20;
/** Bytes of unsent responses of one connection: the limit above plus the largest batch. */
export const unreadPerConnectionBytesMax = 152 << 20;
/** Bytes of unsent responses of all connections. */
export const unreadBytesMax = 256 << 20;
/** What a connection may have unread even when all others together have too much. */
export const unreadShareBytes = 2 << 20;
/** Answers of which nothing is read for this long end their stream. */
export const unreadMsMax = 30_000;
/** A refused stream whose status has not left by then is closed without it. */
export const statusMsMax = 1_000;
/** How often stalled streams are looked for. */
export const sweepMs = 5_000;
/** A silent connection is probed after this long ... */
export const keepaliveTimeMs = 10_000;
/** ... and given up when the probe is not answered. */
export const keepaliveTimeoutMs = 5_000;
/** How long an admin call waits for the active controller when the caller does not say. */
export const requestTimeoutMsDefault = 30_000;
/**
 * Raft messages queued for a peer that does not read; later ones are dropped, as a network would.
 */
export const raftQueuedMessagesMax = 256;
/** Of streams that end because of what arrived, one line of the log in this time tells. */
export const nonsenseLogMsMin = 1_000;
/** On a stream between nodes the first message, which says who is there, comes within this time. */
export const helloMsMax = 5_000;
/** Log directories that one node may name. */
export const peerDirectoriesMax = 100;
/** What a controller may ask of a broker as its session's timeout and interval of heartbeats. */
export const sessionIntervalMsMin = 1;
export const sessionIntervalMsMax = 86_400_000;
/** What one step of a long answer looks at or encodes, before others may have their turn. */
export const partitionsPerStep = 500;
/** Longest time that an admin request may give itself. */
export const requestTimeoutMsMax = 300_000;
/** What is asked of a group waits this long for its commit; then its client asks again. */
export const groupCallMs = 5_000;
/** A member with so many answers that have not left asks without reading them. */
export const sessionAnswersUnsentMax = 8;
/** Addresses of other controllers to which a controller keeps connections. */
export const raftLinksMax = 128;
/** JSON values in one forwarded command. The largest valid command has about 300,000. */
export const forwardedValuesMax = 400_000;
