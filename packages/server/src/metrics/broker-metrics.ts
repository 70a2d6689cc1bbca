import type { Clock, NodeId, Timers } from "@sordini/base";
import type { Broker, BrokerStatistics, GroupReport } from "@sordini/broker";
import type { MetricsPeers } from "@sordini/peers";
import { emptyImage, type Image } from "@sordini/metadata";
import { budgetLines } from "./budget-lines.ts";
import { OffsetExchange } from "./exchange.ts";
import type { Brokers, Scope } from "./exchange-round.ts";
import { groupLines } from "./group-lines.ts";
import { HealthMetrics } from "./health-metrics.ts";
import { HistorySampler } from "./history-sampler.ts";
import { KnownOffsets } from "./known-offsets.ts";
import { objectStoreLines } from "./object-store-lines.ts";
import {
  clusterLines,
  partitionLines,
  type PartitionRow,
  partitionRowsOf,
} from "./partition-lines.ts";
import { queueLines, scheduleLines } from "./queue-lines.ts";
import type { Recorder } from "./recorder.ts";
import { replicaLines, replicaRowsOf } from "./replica-lines.ts";
import { type Lines, single } from "./text.ts";

/** The part of a `Broker` that metrics read. */
export interface MeasuredBroker extends Pick<Broker, "checkHealth"> {
  readonly statistics: Pick<BrokerStatistics, keyof BrokerStatistics>;
  readonly isFenced: boolean;
  readonly offlineDirectories: readonly string[];
}

export interface BrokerMetricsOptions {
  readonly nodeId: NodeId;
  readonly broker: MeasuredBroker;
  readonly recorder: Recorder;
  readonly peers: Pick<MetricsPeers, keyof MetricsPeers>;
  /** The name of the listener on which brokers call each other. */
  readonly listener: string;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** The metrics of a node's broker role. */
export class BrokerMetrics {
  readonly #options: BrokerMetricsOptions;
  readonly #exchange: OffsetExchange;
  readonly #health: HealthMetrics;
  readonly #sampler: HistorySampler | null;
  #isClosed = false;

  constructor(options: BrokerMetricsOptions) {
    const { broker, peers } = options;
    this.#options = options;
    const brokers = this.#brokers();
    const probe = async (id: NodeId) => (await brokers.describeBacklogs(id, [], 0)) !== null;
    this.#health = new HealthMetrics({ ...options, check: () => broker.checkHealth(probe) });
    const image = () => broker.statistics.image;
    const { history } = options.recorder;
    this.#sampler = history && new HistorySampler({ ...options, history, brokers, image });
    this.#exchange = new OffsetExchange({
      ...options,
      brokers,
      image,
      onIdle: () => peers.disconnect(),
    });
  }

  /** Resolves to the committed offsets of the groups that this broker coordinates. */
  reportGroups(): Promise<GroupReport> {
    return this.#options.broker.statistics.reportGroups();
  }

  /**
   * Writes this broker's own series. The series of a metric must be adjacent, so it also writes the
   * `leaderless` partitions, which this node reports if it is the active controller.
   */
  *nodeLines(groups: GroupReport, leaderless: readonly PartitionRow[]): Lines {
    const { broker, recorder } = this.#options;
    const { statistics, isFenced, offlineDirectories } = broker;
    const image = statistics.image ?? emptyImage;
    const known = this.#knownOffsets(image, "node");
    yield* this.#health.lines();
    yield* single("sordini_broker_fenced", isFenced);
    yield* single("sordini_broker_controller_connected", statistics.hasControllerSession);
    yield* single("kafka_log_logmanager_offlinelogdirectorycount", offlineDirectories.length);
    yield* single("sordini_reassignment_remaining_bytes", statistics.bytesLeftToMove);
    const { verifiedBytes, corruptRanges, repairedRanges } = statistics.scrubCounts;
    yield* single("sordini_log_scrubbed_bytes_total", verifiedBytes);
    yield* single("sordini_log_corrupt_ranges_total", corruptRanges);
    yield* single("sordini_log_repaired_ranges_total", repairedRanges);
    yield* objectStoreLines(statistics.objectStore);
    yield* budgetLines(statistics.budgets);
    const replicas = yield* replicaRowsOf(statistics);
    yield* replicaLines(replicas);
    // The controller learns before the broker that a partition has lost its leader.
    const offline = new Set(leaderless.map(({ labels }) => labels));
    const leaders = replicas.leaders.filter(
      ({ labels }) => offline.size === 0 || !offline.has(labels),
    );
    yield* partitionLines([...leaders, ...leaderless]);
    yield* groupLines([groups], { image, known });
    yield* queueLines([groups], { image, known });
    yield* scheduleLines(statistics.schedules());
    yield* single("sordini_metrics_missing_brokers", known.missingBrokerCount);
    yield* recorder.counters(image);
  }

  /** Writes kafka_exporter's series for the whole cluster. */
  *clusterLines(groups: GroupReport): Lines {
    const { image } = this.#options.broker.statistics;
    if (image === null) {
      yield "# This broker is starting and has not loaded the cluster's metadata yet.\n";
      return;
    }
    const known = this.#knownOffsets(image, "cluster");
    yield* clusterLines(image);
    const rows = yield* partitionRowsOf(image, {
      isWanted: () => true,
      offsetsOf: (state) => known.offsetsOf(state),
    });
    yield* partitionLines(rows);
    const reports = [groups, ...known.otherReports()];
    yield* groupLines(reports, { image, known });
    yield* queueLines(reports, { image, known });
    yield* single("sordini_metrics_missing_brokers", known.missingBrokerCount);
  }

  close(): void {
    this.#isClosed = true;
    this.#exchange.close();
    this.#health.close();
    this.#sampler?.close();
    this.#options.peers.disconnect();
  }

  #knownOffsets(image: Image, scope: Scope): KnownOffsets {
    const { nodeId, broker } = this.#options;
    const collected = this.#exchange.onScrape(scope);
    return new KnownOffsets({ nodeId, image, local: broker.statistics, collected });
  }

  /** Calls this broker directly, and the others at their addresses in the metadata. */
  #brokers(): Brokers {
    const { nodeId, broker, peers, listener } = this.#options;
    const { statistics } = broker;
    const addressOf = (brokerId: NodeId) => {
      const endpoints = statistics.image?.brokers.get(brokerId)?.endpoints;
      const endpoint = endpoints?.find((each) => each.listener === listener);
      // A round that is still running at shutdown must not open new connections.
      return endpoint === undefined || this.#isClosed ? null : { ...endpoint, nodeId: brokerId };
    };
    return {
      async reportGroups(brokerId) {
        if (brokerId === nodeId) return statistics.reportGroups();
        const address = addressOf(brokerId);
        return address && peers.reportGroups(address);
      },
      async describeBacklogs(brokerId, queries, searchMs) {
        if (brokerId === nodeId) return statistics.describeBacklogs(queries, searchMs);
        const address = addressOf(brokerId);
        return address && peers.describeBacklogs(address, queries, searchMs);
      },
    };
  }
}
