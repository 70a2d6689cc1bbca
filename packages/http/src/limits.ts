// The limits of the HTTP listener. It has a connection quota of its own, so that the probes still
// work when clients have reached `max.connections`.
import { scaledToLimit } from "@sordini/node-ports/memory-limit";

/** The authenticated connections of all HTTP listeners, and separately the pending ones. */
export const connectionsMax = 256;
export const connectionsPerAddressMax = 192;
/** A connection is closed unless the body of a request arrives within this time. */
export const bodyMsMax = 30_000;
/** The size of a request's headers. It leaves space for a large token. */
export const headerBytesMax = 16 << 10;
/** The most chunks of a request's body, plus one for every `chunkBytesMin` bytes of its size. */
export const smallChunksMax = 256;
export const chunkBytesMin = 256;

/** The scrapes that may run at once. Prometheus runs one for each path. */
export const scrapesMax = 8;
export const scrapesPerAddressMax = 4;
/** A scrape that takes longer is aborted, so that a slow reader cannot keep its slot. */
export const scrapeMsMax = 30_000;

/** The logins that may be running or waiting at once. A client may start many requests together. */
export const loginsMax = 128;
export const loginsPerAddressMax = 32;

/** The console's sessions. At a limit, a new session replaces the least recently used one. */
export const sessionsMax = 2_000;
export const sessionsPerUserMax = 20;
/** A session ends after this time, even if it is in use. */
export const sessionMsMax = 12 * 3_600_000;

/** The size of a request's body. A record or a schema grows when it is written as JSON. */
export const bodyBytesMax = 8 << 20;
/** The size of a login's body, which is read before the sender is known. */
export const loginBytesMax = 16 << 10;
/** The total memory of the console and schema registry requests that are in progress. */
export const requestBytesMax = scaledToLimit(64 << 20);
export const requestBytesPerUserMax = scaledToLimit(32 << 20);
/** What a request is charged on top of its body. */
export const requestOverheadBytes = 128 << 10;
/**
 * The memory for responses that clients have not read yet, in total and for one user. When a limit
 * is exceeded, the node closes the connection that has the largest unread response.
 */
export const unreadBytesMax = scaledToLimit(128 << 20);
export const unreadBytesPerUserMax = scaledToLimit(48 << 20);
