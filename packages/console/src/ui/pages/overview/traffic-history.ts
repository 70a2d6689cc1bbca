// Brokers report counters that only grow. These functions turn them into rates and percentiles.

import type { LatencyHistogram, TrafficCounters, TrafficSample } from "@sordini/client";
import { type Interval, intervalBetween } from "../../client/counters.ts";

/** The counters of all brokers at one time. */
export interface Reading {
  readonly timeMs: number;
  readonly brokers: readonly { readonly nodeId: number; readonly traffic: TrafficSample | null }[];
}

/** The traffic between two readings. Rates are per second, and null means unknown. */
export interface TrafficPoint extends Readonly<Record<keyof TrafficCounters, number | null>> {
  readonly timeMs: number;
  readonly produceP99Ms: number | null;
  readonly fetchP99Ms: number | null;
}

export interface TrafficHistory {
  readonly latest: Reading | null;
  readonly points: readonly TrafficPoint[];
}

export const emptyHistory: TrafficHistory = { latest: null, points: [] };

export const historyMs = 10 * 60_000;

/** Readings that are further apart, as after the tab was hidden, leave a gap in the charts. */
const intervalMsMax = 15_000;

/** Adds the traffic since the previous reading, and drops points that are too old. */
export function addReading({ latest, points }: TrafficHistory, reading: Reading): TrafficHistory {
  const { timeMs } = reading;
  const kept = points.filter((point) => point.timeMs > timeMs - historyMs && point.timeMs < timeMs);
  const isContinuous = latest !== null && timeMs - latest.timeMs <= intervalMsMax;
  if (!isContinuous && kept.length === 0) return { latest: reading, points: [] };
  const intervals = isContinuous ? intervalsOf(latest, reading) : [];
  return { latest: reading, points: [...kept, pointOf(timeMs, intervals)] };
}

/** Leaves out the brokers that are missing from a reading, or that restarted in between. */
function intervalsOf(previous: Reading, current: Reading): Interval<TrafficSample>[] {
  return current.brokers.flatMap(({ nodeId, traffic: after }) => {
    const before = previous.brokers.find((broker) => broker.nodeId === nodeId)?.traffic;
    return intervalBetween(before, after) ?? [];
  });
}

function pointOf(timeMs: number, intervals: readonly Interval<TrafficSample>[]): TrafficPoint {
  const rate = (counter: keyof TrafficCounters): number | null => {
    const rates = intervals.map(({ before, after, seconds }) => {
      return (after.total[counter] - before.total[counter]) / seconds;
    });
    return rates.length === 0 ? null : sum(rates);
  };
  const p99 = (latency: "produceLatency" | "fetchLatency"): number | null =>
    percentile(
      intervals.flatMap(({ before, after }) => bucketsBetween(before[latency], after[latency])),
      0.99,
    );
  return {
    timeMs,
    recordsIn: rate("recordsIn"),
    recordsOut: rate("recordsOut"),
    bytesIn: rate("bytesIn"),
    bytesOut: rate("bytesOut"),
    produceP99Ms: p99("produceLatency"),
    fetchP99Ms: p99("fetchLatency"),
  };
}

interface Bucket {
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
}

function bucketsBetween(before: LatencyHistogram, after: LatencyHistogram): Bucket[] {
  return after.counts.map((count, index) => {
    const fromMs = after.boundsMs[index - 1] ?? 0;
    // The last bucket has no upper bound, so its requests count as taking its lower bound.
    const toMs = after.boundsMs[index] ?? fromMs;
    return { fromMs, toMs, count: count - (before.counts[index] ?? 0) };
  });
}

/** Interpolates within a bucket, as Prometheus does. Returns null if there were no requests. */
function percentile(buckets: readonly Bucket[], fraction: number): number | null {
  const merged = Map.groupBy(buckets, ({ fromMs }) => fromMs);
  let rank = fraction * sum(buckets.map(({ count }) => count));
  for (const [fromMs, same] of [...merged].sort(([a], [b]) => a - b)) {
    const count = sum(same.map((bucket) => bucket.count));
    const toMs = Math.max(...same.map((bucket) => bucket.toMs));
    if (count > 0 && rank <= count) return fromMs + ((toMs - fromMs) * rank) / count;
    rank -= count;
  }
  return null;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
