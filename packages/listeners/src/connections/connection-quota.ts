import { type LogSink, RateLimitedLogger } from "@sordini/base";
import { idleMsMin, limitLogIntervalMs } from "./limits.ts";

/** A connection, as a quota sees it. */
export interface QuotaMember {
  /** The client's IP address. */
  readonly host: string;
  /** Closes the connection immediately. */
  readonly close: () => void;
}

export interface ConnectionLimits {
  readonly connectionsMax: number;
  readonly connectionsPerAddressMax: number;
}

export interface ConnectionQuotaOptions extends ConnectionLimits {
  /** What the log calls each limit: the name of its setting, if it has one. */
  readonly limitNames: Readonly<Record<keyof ConnectionLimits, string>>;
  /**
   * Whether a new connection may replace any that has not made a call as a node yet, even a busy
   * one. This keeps clients from locking out other nodes. Default: false.
   */
  readonly replacesUnverified?: boolean;
  /** Returns the limit that replaces `connectionsPerAddressMax` for an IP address, if any. */
  readonly overrideOf?: (host: string) => number | undefined;
}

/** An admitted connection's part of the quota. */
export interface ConnectionSlot {
  /** Reports that the connection has no request in flight (true) or has one. It starts idle. */
  readonly onIdle: (isIdle: boolean) => void;
  /** Reports that the connection has been allowed to make a call that only a node may make. */
  readonly onPeerCall: () => void;
  /** Reports that the connection has closed. Further calls do nothing. */
  readonly release: () => void;
}

/** Counts a new connection from an IP address, or returns the name of the rate that it exceeds. */
export type CheckRate = (host: string) => string | null;

interface Entry {
  readonly connection: QuotaMember;
  idleSinceMs: number;
  isReleased: boolean;
}

/**
 * Limits the open connections of a group of listeners. At a limit, a new connection replaces the
 * one that has been idle the longest, so idle connections cannot lock out active clients.
 */
export class ConnectionQuota {
  #options: ConnectionQuotaOptions;
  readonly #warnings: RateLimitedLogger;
  readonly #now: () => number;
  readonly #countByHost = new Map<string, number>();
  /** The idle connections, in the order in which they became idle. */
  readonly #idle = new Set<Entry>();
  /** With `replacesUnverified`, the connections that are not known to be nodes, oldest first. */
  readonly #unverified = new Set<Entry>();
  #checkRate: CheckRate = () => null;
  #count = 0;

  constructor(options: ConnectionQuotaOptions, log: LogSink, now = () => performance.now()) {
    this.#options = options;
    this.#warnings = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
    this.#now = now;
  }

  /** Changes the limits for new connections. Open connections are not closed. */
  setLimits(limits: ConnectionLimits): void {
    this.#options = { ...this.#options, ...limits };
  }

  /** Also limits the rate of new connections from now on. */
  limitRate(checkRate: CheckRate): void {
    this.#checkRate = checkRate;
  }

  /** Returns how many connections an IP address may have. */
  limitOf(host: string): number {
    return this.#options.overrideOf?.(host) ?? this.#options.connectionsPerAddressMax;
  }

  /** The number of open connections. */
  get count(): number {
    return this.#count;
  }

  /** Returns true, and logs the rejection, if an IP address may not connect at all. */
  blocks(host: string): boolean {
    if (this.limitOf(host) > 0) return false;
    this.#reject(host, "connectionsPerAddressMax");
    return true;
  }

  /** Counts a new connection from an IP address. Returns false if it exceeds a rate. */
  countAttempt(host: string): boolean {
    const exceededRate = this.#checkRate(host);
    if (exceededRate === null) return true;
    this.#warnings.report("rate", {
      logMessage: "Rejected a connection because new connections arrive too quickly",
      fields: { address: host, limit: exceededRate },
    });
    return false;
  }

  /** Returns the connection's slot, or null if the caller must reject the connection. */
  admit(connection: QuotaMember): ConnectionSlot | null {
    const { connectionsMax } = this.#options;
    const { host } = connection;
    if (this.#countOf(host) >= this.limitOf(host) && !this.#evict(host)) {
      return this.#reject(host, "connectionsPerAddressMax");
    }
    if (this.#count >= connectionsMax && !this.#evict(null)) {
      return this.#reject(host, "connectionsMax");
    }
    const entry = { connection, idleSinceMs: this.#now(), isReleased: false };
    this.#count += 1;
    this.#countByHost.set(host, this.#countOf(host) + 1);
    this.#idle.add(entry);
    if (this.#options.replacesUnverified === true) this.#unverified.add(entry);
    return {
      onIdle: (isIdle) => {
        this.#idle.delete(entry);
        entry.idleSinceMs = this.#now();
        if (isIdle && !entry.isReleased) this.#idle.add(entry);
      },
      onPeerCall: () => void this.#unverified.delete(entry),
      release: () => this.#release(entry),
    };
  }

  #countOf(host: string): number {
    return this.#countByHost.get(host) ?? 0;
  }

  /** Closes one connection of `host` (of any host, if null). Returns false if none can be. */
  #evict(host: string | null): boolean {
    for (const entry of this.#replaceable()) {
      if (host !== null && entry.connection.host !== host) continue;
      this.#release(entry);
      entry.connection.close();
      return true;
    }
    return false;
  }

  /** Yields the unverified connections, and then those that have been idle for `idleMsMin`. */
  *#replaceable(): Generator<Entry> {
    yield* this.#unverified;
    for (const entry of this.#idle) {
      if (this.#now() - entry.idleSinceMs < idleMsMin) return;
      yield entry;
    }
  }

  #release(entry: Entry): void {
    if (entry.isReleased) return;
    entry.isReleased = true;
    this.#idle.delete(entry);
    this.#unverified.delete(entry);
    this.#count -= 1;
    const { host } = entry.connection;
    const left = this.#countOf(host) - 1;
    if (left > 0) this.#countByHost.set(host, left);
    else this.#countByHost.delete(host);
  }

  #reject(address: string, limit: keyof ConnectionLimits): null {
    const value = limit === "connectionsMax" ? this.#options[limit] : this.limitOf(address);
    this.#warnings.report("limit", {
      logMessage: "Rejected a connection because a connection limit was reached",
      fields: { address, limit: this.#options.limitNames[limit], value },
    });
    return null;
  }
}
