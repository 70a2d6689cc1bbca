import type { TrafficSample } from "@sordini/model";
import type { SordiniError } from "../errors.ts";

export type {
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
