import type { Millis, TopicId } from "@sordini/base";
import type { ClientQuotaKey, MetadataDelta } from "@sordini/metadata";

/**
 * Receives the events that metrics count and that the request pipeline cannot see (docs/adr/0054).
 * Its methods are called on the data path, so they should only add to counters.
 */
export interface BrokerMeter {
  /** Called when a producer's batches have been appended. A retry is not appended again. */
  onAppended(topicId: TopicId, appended: { sizeBytes: number; recordCount: number }): void;
  /** Called each time that a quota makes a client wait. */
  onThrottled(quota: ClientQuotaKey, delayMs: Millis): void;
  /** `isReplay` is true for changes that happened before this broker started. */
  onMetadata(delta: MetadataDelta, options: { isReplay: boolean }): void;
}

/** Records and bytes that producers have appended, and that consumers have fetched. */
export interface TrafficCounters {
  readonly recordsIn: number;
  readonly bytesIn: number;
  readonly recordsOut: number;
  readonly bytesOut: number;
}

export interface TopicTraffic extends TrafficCounters {
  readonly topic: string;
}

export interface LatencyHistogram {
  /** The inclusive upper bound of each bucket, in ascending order. */
  readonly boundsMs: readonly Millis[];
  /** The requests in each bucket, not cumulative. The last count is for those above all bounds. */
  readonly counts: readonly number[];
  readonly sumMs: Millis;
}

/** What a broker has counted since it started. */
export interface TrafficSample {
  /** By the wall clock. */
  readonly startTimeMs: Millis;
  /** By the monotonic clock. */
  readonly uptimeMs: Millis;
  readonly total: TrafficCounters;
  /** The topics that have had traffic, if they were requested. */
  readonly topics: readonly TopicTraffic[];
  readonly produceLatency: LatencyHistogram;
  readonly fetchLatency: LatencyHistogram;
}

/** Reads the counters that a `BrokerMeter` and a `RequestObserver` keep. */
export interface TrafficSource {
  /** The number of topics that have had traffic. */
  readonly activeTopicCount: number;
  /** Returns a copy of the counters, which later traffic does not change. */
  sample(options: { readonly includeTopics: boolean }): Promise<TrafficSample>;
}

/** What the scrubber has done since the broker started. */
export interface ScrubCounts {
  verifiedBytes: number;
  corruptRanges: number;
  repairedRanges: number;
}
