export const clockErrorDays = 30;

/**
 * A broker that notices its wrong clock uses the cluster's time instead, which is late by the delay
 * of a heartbeat. This is the broker's own bound, `ClusterClock.lagMsMax`.
 */
const clusterTimeLagMsMax = 1_000;

/** The periods in which some node had a wrong clock. */
export class ClockErrors {
  readonly #periods: { readonly fromMs: number; toMs: number }[] = [];

  /** Starts a period, and returns the function that ends it. */
  begin(now: () => number = Date.now): () => void {
    const period = { fromMs: now(), toMs: Number.POSITIVE_INFINITY };
    this.#periods.push(period);
    return () => void (period.toMs = now());
  }

  /** Returns the latest true time of a broker's recent timestamp. It is exact outside a period. */
  latestTimeOf(timestampMs: number): number {
    const errorMs = clockErrorDays * 86_400_000;
    const timeMs = timestampMs - Math.round((timestampMs - Date.now()) / errorMs) * errorMs;
    const latestMs = timeMs + clusterTimeLagMsMax;
    const period = this.#periods.findLast(
      ({ fromMs, toMs }) => fromMs <= latestMs && timeMs < toMs,
    );
    return period === undefined ? timeMs : Math.min(latestMs, period.toMs);
  }
}

/** A process runs one cluster at a time. */
export const clockErrors: ClockErrors = new ClockErrors();
