import type { Millis } from "./types.ts";

/** The source of time for ported code. Sessions, leases and timeouts use the monotonic clock. */
export interface Clock {
  /** Returns the milliseconds since an arbitrary point. The value never decreases. */
  monotonicMs(): Millis;
  /** Returns Unix time, which may jump. It is meant for record timestamps and retention. */
  wallMs(): Millis;
}

/** A scheduled callback. Cancelling it after it has run does nothing. */
export interface Timer {
  cancel(): void;
}

/** The timers of ported code. */
export interface Timers {
  /** Calls `callback` once, `delayMs` (>= 0) from now, never before `after` has returned. */
  after(delayMs: Millis, callback: () => void): Timer;
  /** Calls `callback` once at the end of the current event-loop tick, to coalesce work. */
  soon(callback: () => void): void;
}

/** A source of random 32-bit words: seeded in tests, drawn from the system in production. */
export interface Rng {
  /** Returns a uniformly distributed integer in [0, 2^32). */
  uint32(): number;
}

/** Receives log messages with their structured fields. The server formats and writes them. */
export interface LogSink {
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** A message that is logged later, if at all. The docs check finds it by the name `logMessage`. */
export interface LogLine {
  readonly logMessage: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Returns the CRC-32C of `bytes`. Pass an earlier result as `seed` to continue that checksum. */
export type Crc32c = (bytes: Uint8Array, seed?: number) => number;
