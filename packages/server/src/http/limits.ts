// The limits of the HTTP listener. It has a connection quota of its own, so that the probes still
// work when clients have reached `max.connections`.

/** The open connections of all HTTP listeners. A new one replaces the oldest. */
export const connectionsMax = 64;
export const connectionsPerAddressMax = 48;
/** A connection is closed unless the headers of its first request arrive within this time. */
export const firstRequestMsMax = 10_000;
/** The size of a request's headers. It leaves space for a large token. */
export const headerBytesMax = 16 << 10;

/** The scrapes that may run at once. Prometheus runs one for each path. */
export const scrapesMax = 8;
export const scrapesPerAddressMax = 4;
/** A scrape that takes longer is aborted, so that a slow reader cannot keep its slot. */
export const scrapeMsMax = 30_000;

/** The logins that may be running or waiting at once. */
export const loginsMax = 64;
export const loginsPerAddressMax = 8;
