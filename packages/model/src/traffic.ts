/**
 * The counters of one broker since it started. To get a rate, subtract two samples with the same
 * `startTimeMs`, and divide by the difference of their `uptimeMs`.
 */
export interface TrafficSample {
  /** When the broker started to count, in milliseconds since the epoch. A restart changes it. */
  readonly startTimeMs: number;
  /** The time since then, on the broker's monotonic clock. */
  readonly uptimeMs: number;
  /** The traffic of all topics, including deleted ones and those that the caller cannot see. */
  readonly total: TrafficCounters;
  /**
   * The topics that have had traffic on this broker. Empty without `includeTopics`. A topic that is
   * deleted and created again starts at zero.
   */
  readonly topics: readonly TopicTraffic[];
  /** The time from the arrival of a produce request until its acknowledgement. */
  readonly produceLatency: LatencyHistogram;
  /** The time of a fetch, without the time that it waited for new records. */
  readonly fetchLatency: LatencyHistogram;
}

/** What producers have appended and consumers have fetched. Replication is not included. */
export interface TrafficCounters {
  readonly recordsIn: number;
  readonly bytesIn: number;
  /** Counts whole batches, so a consumer that starts inside a batch adds all of its records. */
  readonly recordsOut: number;
  readonly bytesOut: number;
}

/** The traffic of one topic on one broker. */
export interface TopicTraffic extends TrafficCounters {
  readonly topic: string;
}

/** The number of requests in each range of durations. */
export interface LatencyHistogram {
  /** The inclusive upper bound of each bucket, in ascending order. */
  readonly boundsMs: readonly number[];
  /**
   * The requests in each bucket, without those of lower buckets. There is one more count than there
   * are bounds: the last is for the requests that took longer than every bound.
   */
  readonly counts: readonly number[];
  /** The total duration of the requests. */
  readonly sumMs: number;
}

/** Selects a part of the last hour's history. */
export interface HistoryQuery {
  readonly of: "traffic" | "lag";
  /** Only the traffic of this topic, or the lag in it. */
  readonly topic?: string | undefined;
  /** Only the lag of this group. Without it, the lag of all groups is returned in less detail. */
  readonly group?: string | undefined;
}

/** One quantity over time. */
export interface HistorySeries {
  /**
   * For lag, which is in records, this is the group's id. For traffic, it is a field of
   * `TrafficCounters`, as a rate per second, or `produceP99Ms` or `fetchP99Ms`.
   */
  readonly name: string;
  /** The oldest value is first. Null means that the value is unknown. */
  readonly values: readonly (number | null)[];
}
