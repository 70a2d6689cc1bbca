import { type LogSink, type Millis, RateLimitedLogger, type Timer } from "@sordini/base";
import { scaledToLimit } from "@sordini/node-ports/memory-limit";
import { systemTimers } from "@sordini/platform/system";
import {
  authenticationMsMax,
  limitLogIntervalMs,
  pendingConnectionBytesMax,
  pendingOverheadBytes,
  pendingPollMs,
  pendingPoolBytesMax,
} from "./limits.ts";

/** A connection whose client has not authenticated yet. */
export interface PendingConnection {
  readonly listener: string;
  /** The client's IP address. */
  readonly host: string;
  /** Returns the bytes read from the TCP socket, including those that TLS or HTTP/2 discards. */
  readonly bytesRead: () => number;
  /** Closes the connection immediately. */
  readonly close: () => void;
}

interface Usage {
  /** The memory that the connection's protocol has reported. */
  chargedBytes: number;
  /** That memory plus the bytes read, as of the last check. */
  bytes: number;
  deadline: Timer;
}

const poolIsFull = "Too many connections are waiting to authenticate";

/**
 * The stage before authentication, for all protocols (docs/design/requests.md#connections). Each
 * connection has a deadline and a limit on its bytes. Together they have a pool of memory and file
 * descriptors that authenticated connections do not use, so a flood can displace only other pending
 * connections.
 */
export class PendingConnections {
  readonly #connectionsMax: () => number;
  readonly #bytesMax = scaledToLimit(pendingPoolBytesMax);
  readonly #warnings: RateLimitedLogger;
  /** The oldest connection comes first. */
  readonly #usages = new Map<PendingConnection, Usage>();
  #bytes = 0;
  #isPollScheduled = false;

  /** @param connectionsMax Returns the number of file descriptors that the pool may use now. */
  constructor(connectionsMax: () => number, log: LogSink) {
    this.#connectionsMax = connectionsMax;
    const now = (): number => performance.now();
    this.#warnings = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
  }

  get count(): number {
    return this.#usages.size;
  }

  /** Adds a new connection. If the pool is full, an older one is closed. */
  add(connection: PendingConnection): void {
    const deadline = this.#closeAfter(connection, authenticationMsMax);
    this.#usages.set(connection, { chargedBytes: 0, bytes: 0, deadline });
    this.#schedulePoll();
    this.#evictExcess();
  }

  /** Removes a connection that has authenticated or closed. Returns false if it was not pending. */
  remove(connection: PendingConnection): boolean {
    const usage = this.#usages.get(connection);
    if (usage === undefined) return false;
    usage.deadline.cancel();
    this.#bytes -= usage.bytes;
    return this.#usages.delete(connection);
  }

  /** Adds to a connection's memory and checks all limits. Returns whether it is still pending. */
  charge(connection: PendingConnection, bytes: number): boolean {
    const usage = this.#usages.get(connection);
    if (usage === undefined) return false;
    usage.chargedBytes += bytes;
    const totalBytes = usage.chargedBytes + connection.bytesRead();
    this.#bytes += totalBytes - usage.bytes;
    usage.bytes = totalBytes;
    if (totalBytes > pendingConnectionBytesMax) {
      this.#close(connection, `Its input took more than ${pendingConnectionBytesMax} bytes`);
    }
    this.#evictExcess();
    return this.#usages.has(connection);
  }

  /** Moves a connection's deadline to `delayMs` from now. */
  setDeadline(connection: PendingConnection, delayMs: Millis): void {
    const usage = this.#usages.get(connection);
    if (usage === undefined) return;
    usage.deadline.cancel();
    usage.deadline = this.#closeAfter(connection, delayMs);
  }

  #closeAfter(connection: PendingConnection, delayMs: Millis): Timer {
    return systemTimers.after(delayMs, () =>
      this.#close(connection, `It did not authenticate within ${delayMs} ms`),
    );
  }

  /** Node reads TLS and HTTP/2 in native code, and emits no event for input that it discards. */
  #schedulePoll(): void {
    if (this.#isPollScheduled) return;
    this.#isPollScheduled = true;
    systemTimers.after(pendingPollMs, () => {
      this.#isPollScheduled = false;
      for (const connection of this.#usages.keys()) this.charge(connection, 0);
      if (this.count > 0) this.#schedulePoll();
    });
  }

  /**
   * Closes the oldest connection of the busiest address on the busiest listener. A flood therefore
   * displaces its own connections, and one on a client listener cannot lock out other nodes.
   */
  #evictExcess(): void {
    while (this.#isOverfull) {
      const ofListener = largestGroup(this.#usages.keys(), ({ listener }) => listener);
      const [oldest] = largestGroup(ofListener, ({ host }) => host);
      if (oldest === undefined) return;
      this.#close(oldest, poolIsFull);
    }
  }

  get #isOverfull(): boolean {
    if (this.count > this.#connectionsMax()) return true;
    return this.#bytes + this.count * pendingOverheadBytes > this.#bytesMax;
  }

  #close(connection: PendingConnection, reason: string): void {
    this.remove(connection);
    connection.close();
    // Browsers and load balancers open connections that they never use.
    if (connection.bytesRead() === 0 && reason !== poolIsFull) return;
    this.#warnings.report(reason, {
      logMessage: "Closed a connection that has not authenticated",
      fields: { listener: connection.listener, address: connection.host, reason },
    });
  }
}

/** Returns the items with the most frequent key, in order. A tie goes to the earliest key. */
function largestGroup<T>(items: Iterable<T>, keyOf: (item: T) => string): readonly T[] {
  let largest: readonly T[] = [];
  for (const group of Map.groupBy(items, keyOf).values()) {
    if (group.length > largest.length) largest = group;
  }
  return largest;
}
