export { limitLogIntervalMs } from "@sordini/broker";

/**
 * The fraction of connections that clients must leave to other nodes. By default, one address must
 * leave the same fraction to other addresses.
 */
export const reservedConnectionFraction = 0.25;
/** The most connections that other nodes can have, however many file descriptors there are. */
export const peerConnectionsMax = 2_048;
/** A new connection may replace one that has been idle for this long. */
export const idleMsMin = 2_000;
/**
 * The length of the kernel's queue of connections that have not been accepted yet. All clients
 * reconnect at once after a restart, and TCP makes those that do not fit wait for up to a minute.
 * Linux lowers the value to `net.core.somaxconn`.
 */
export const backlogMax = 16_384;
/** How long a Kafka client waits for a starting broker. Some give up if all brokers reject them. */
export const metadataWaitMsMax = 2_000;
/** Each TLS handshake takes 2 to 5 ms of the event loop. */
export const handshakesPerTickMax = 2;

/** The time in which a new connection must complete its TLS handshake and its login. */
export const authenticationMsMax = 10_000;
/**
 * Replaces that limit once, at the first response in Kafka's protocol. SCRAM then needs three more
 * round trips, and the client may still have to fetch its secret.
 */
export const loginMsMax = 20_000;
/**
 * The bytes that a connection may send until then, plus the memory that they cause to be allocated.
 * This is enough for a token of 64 KiB, and for what Node reads ahead of an HTTP request's body.
 */
export const pendingConnectionBytesMax = 256 << 10;
/** The memory of all connections that have not authenticated yet. */
export const pendingPoolBytesMax = 64 << 20;
/** What each of them is charged for its socket and its TLS state. */
export const pendingOverheadBytes = 64 << 10;
/** How many of them may be open even if all other file descriptors for sockets are in use. */
export const pendingConnectionsMin = 16;
/** How often their sockets' byte counts are checked while their protocols report no input. */
export const pendingPollMs = 20;

/** How many plaintext clients are remembered after they have disconnected. */
export const closedPlaintextMax = 1_000;
/** How long they are remembered. A day includes the jobs that run every night. */
export const closedPlaintextMs = 24 * 60 * 60 * 1_000;
