import { livenessCheckMs } from "./limits.ts";
import type { Millis } from "./types.ts";

// Nodes measure how long their disks and links take, and compare the results
// (docs/design/replication.md#slow-brokers).

/** A shorter latency is never a reason to avoid a node, however fast its peers are. */
export const slowMsMin: Millis = 250;
/** How many times slower than its peers a node must be before it is avoided. */
export const slowFactor = 4;

/** How often an idle disk and each link are probed. */
const probeIntervalMs: Millis = 750;

/** Measurements that are older than this count neither for nor against a node. */
export const progressWindowMs: Millis = 2_500;

const windowSamples = progressWindowMs / livenessCheckMs;
/** A latency is sustained if this many samples of the window reach it. */
const sustainedSamples = 2_000 / livenessCheckMs;

/** The recent latency of a disk or a link. An operation that is pending counts with its age. */
export interface Latency {
  /** The latency is at least this high now, and was for most of the window. */
  readonly sustainedMs: Millis;
  /** The highest latency in the window. */
  readonly peakMs: Millis;
}

/** One measurement of a disk. An operation that is pending counts with its age. */
export interface DiskSample {
  /** How long a group commit takes. It grows with the work, such as a checkpoint of 1,000 logs. */
  readonly commitMs: Millis;
  /** How long a group commit waits for its next sync to finish, however many it needs. */
  readonly syncMs: Millis;
}

/**
 * Returns true if `ownMs` is at least `msMin`, and several times slower than more than half of
 * `peersMs`. It is therefore false if all nodes are slow, or if there are no peers.
 */
export function isMuchSlower(
  ownMs: Millis,
  peersMs: readonly Millis[],
  msMin = slowMsMin,
): boolean {
  if (ownMs < msMin) return false;
  return 2 * peersMs.filter((peerMs) => ownMs >= slowFactor * peerMs).length > peersMs.length;
}

/**
 * Returns the size below which an ISR needs even a degraded broker (I74). With fewer members than
 * `minIsr`, slow writes would become failed writes. With one member, the next failure would take
 * the partition offline.
 */
export function neededIsrSize(minIsr: number): number {
  return Math.max(2, minIsr);
}

/** Times operations that run one after another. */
export class OperationTimer {
  #startMs: Millis | null = null;
  #lastMs: Millis = 0;
  #longestMs: Millis = 0;
  #endedAtMs: Millis = Number.NEGATIVE_INFINITY;

  get isPending(): boolean {
    return this.#startMs !== null;
  }

  /** True if the last operation was slow, or the pending one is. */
  isSlow(now: Millis): boolean {
    return Math.max(this.#lastMs, now - (this.#startMs ?? now)) >= slowMsMin;
  }

  /** True if no operation has ended recently. */
  isStale(now: Millis): boolean {
    return now - this.#endedAtMs >= probeIntervalMs;
  }

  /** Starts an operation. The retry of a pending operation keeps the original start. */
  start(now: Millis): void {
    this.#startMs ??= now;
  }

  end(now: Millis): void {
    this.#lastMs = now - (this.#startMs ?? now);
    this.#longestMs = Math.max(this.#longestMs, this.#lastMs);
    this.#startMs = null;
    this.#endedAtMs = now;
  }

  /**
   * Ends the pending operation and starts the next. Parallel operations end almost together, so the
   * longest one since the last sample counts as the last one.
   */
  restart(now: Millis): void {
    this.end(now);
    this.#lastMs = this.#longestMs;
    this.start(now);
  }

  /** Returns the longest time among the pending operation, the last one and any not yet sampled. */
  sample(now: Millis): Millis {
    const sampleMs = Math.max(this.#longestMs, this.#lastMs, now - (this.#startMs ?? now));
    this.#longestMs = 0;
    return sampleMs;
  }
}

/**
 * Summarizes one sample per `livenessCheckMs`. It counts samples instead of time, so that a pause
 * of the measuring process is only one spike.
 */
export class LatencyWindow {
  readonly #samples = Array.from({ length: windowSamples }, () => 0);

  /** Adds a sample and returns the summary, in whole milliseconds. */
  add(sampleMs: Millis): Latency {
    this.#samples.shift();
    this.#samples.push(Math.round(sampleMs));
    const sorted = this.#samples.toSorted((a, b) => b - a);
    const sustainedMs = Math.min(sorted[sustainedSamples - 1] as Millis, Math.round(sampleMs));
    return { sustainedMs, peakMs: sorted[0] as Millis };
  }
}
