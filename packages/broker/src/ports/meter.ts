import type { Millis, Steps, TopicId } from "@sordini/base";
import type { ClientQuotaKey, MetadataDelta } from "@sordini/metadata";
import type { HistorySeries, TrafficSample } from "@sordini/model";
import type { HistoryRead } from "@sordini/model/history";

export type {
  LatencyHistogram,
  TopicTraffic,
  TrafficCounters,
  TrafficSample,
} from "@sordini/model";

/**
 * Receives the events that metrics count and that the request pipeline cannot see. Its methods are
 * called on the data path, so they should only add to counters.
 */
export interface BrokerMeter {
  /** Called when a producer's batches have been appended. A retry is not appended again. */
  onAppended(topicId: TopicId, appended: { sizeBytes: number; recordCount: number }): void;
  /** Called each time that a quota makes a client wait. */
  onThrottled(quota: ClientQuotaKey, delayMs: Millis): void;
  /** `isReplay` is true for changes that happened before this broker started. */
  onMetadata(delta: MetadataDelta, options: { isReplay: boolean }): void;
}

/** Reads the counters that a `BrokerMeter` and a `RequestObserver` keep. */
export interface TrafficSource {
  /** The number of topics that have had traffic. */
  readonly activeTopicCount: number;
  /** Returns a copy of the counters, which later traffic does not change. */
  sample(options: { readonly includeTopics: boolean }): Promise<TrafficSample>;
  /** Returns null if this broker keeps no history. */
  readHistory(query: HistoryRead): Steps<HistorySeries[]> | null;
}

/** What the scrubber has done since the broker started. */
export interface ScrubCounts {
  verifiedBytes: number;
  corruptRanges: number;
  repairedRanges: number;
}
