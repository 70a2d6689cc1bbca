import type { HistorySeries, TrafficSample } from "@sordini/model";
import type { SordiniError } from "../errors.ts";

export type {
  HistoryQuery,
  HistorySeries,
  LatencyHistogram,
  TopicTraffic,
  TrafficCounters,
  TrafficSample,
} from "@sordini/model";

/** Options for `describeTraffic`. */
export interface TrafficOptions {
  /** The brokers to query. Default: all. */
  readonly nodeIds?: readonly number[] | undefined;
  /** Also returns the counters of each topic that the caller may describe. Default: false. */
  readonly includeTopics?: boolean | undefined;
}

/** A result of `describeTraffic`. */
export interface BrokerTraffic {
  readonly nodeId: number;
  /**
   * Null if `error` is set. Also null, without an error, if the broker does not count its traffic
   * because it has no HTTP listener.
   */
  readonly traffic: TrafficSample | null;
  /** Why the broker could not be queried, or null. */
  readonly error: SordiniError | null;
}

/** The result of `describeHistory`. */
export interface ClusterHistory {
  /** How long ago each value of a series was measured, oldest first. */
  readonly agesMs: readonly number[];
  readonly series: readonly HistorySeries[];
  /** The brokers whose part is missing. `error` is null if a broker does not serve the console. */
  readonly missing: readonly { readonly nodeId: number; readonly error: SordiniError | null }[];
}
