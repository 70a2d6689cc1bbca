import { Histogram, Registry } from "@prometheus-io/client";
import type { ErrorName, Millis, NodeId, Steps, TopicId } from "@sordini/base";
import type {
  BrokerMeter,
  CompletedRequest,
  LatencyHistogram,
  PartitionOutcome,
  RequestObserver,
  TrafficSample,
  TrafficSource,
} from "@sordini/broker";
import type { ClientQuotaKey, Image, MetadataDelta, PartitionDelta } from "@sordini/metadata";
import type { HistorySeries } from "@sordini/model";
import type { History, HistoryRead } from "@sordini/model/history";
import { systemClock } from "@sordini/platform/system";
import { type MetricName, metrics } from "./definitions.ts";
import { family, type Labels, labelsOf, type Lines, single } from "./text.ts";

/** The upper bounds of the buckets of both histograms, in seconds. */
const buckets = [
  0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30,
];

interface TopicTraffic {
  readonly topic: string;
  readonly labels: Labels<"topic">;
  bytesIn: number;
  bytesOut: number;
  recordsIn: number;
  recordsOut: number;
  readonly produce: { total: number; failed: number };
  readonly fetch: { total: number; failed: number };
}

/**
 * Counts what happens in a broker. No label comes from a client: operations, errors and quotas have
 * fixed names, and a topic has counters only while the metadata contains it.
 */
export class Recorder implements RequestObserver, BrokerMeter, TrafficSource {
  /** Null if the broker does not serve the console. */
  readonly history: History | null;
  readonly #nodeId: NodeId;
  readonly #registry = new Registry();
  readonly #requestSeconds = this.#histogram("sordini_request_duration_seconds");
  readonly #fsyncSeconds = this.#histogram("sordini_fsync_duration_seconds");
  readonly #topics = new Map<TopicId, TopicTraffic>();
  /** The topics that have had traffic, so that a sample does not visit the others. */
  readonly #activeTopics = new Map<TopicId, TopicTraffic>();
  /** Unlike the sum of the topics, it does not fall when a topic is deleted. */
  readonly #total = { recordsIn: 0, bytesIn: 0, recordsOut: 0, bytesOut: 0 };
  readonly #start = { wallMs: systemClock.wallMs(), monotonicMs: systemClock.monotonicMs() };
  readonly #errors = new Map<string, { labels: Labels<"api" | "error">; count: number }>();
  readonly #throttles = new Map<
    ClientQuotaKey,
    { labels: Labels<"quota">; count: number; totalMs: Millis }
  >();
  #isrShrinks = 0;
  #isrExpansions = 0;

  constructor(nodeId: NodeId, history: History | null = null) {
    this.history = history;
    this.#nodeId = nodeId;
  }

  onCompleted({ operation, durationMs, error }: CompletedRequest): void {
    this.#requestSeconds.observe({ api: operation }, durationMs / 1000);
    if (error !== null) this.#countError(operation, error);
  }

  onPartition(operation: string, outcome: PartitionOutcome): void {
    const { topicId, error, fetchedBytes, fetchedRecords } = outcome;
    if (error !== null) this.#countError(operation, error);
    const topic = this.#topics.get(topicId);
    if (topic === undefined) return;
    const requests = operation === "produce" ? topic.produce : topic.fetch;
    requests.total += 1;
    if (error !== null) requests.failed += 1;
    if (fetchedBytes === 0) return;
    this.#activeTopics.set(topicId, topic);
    topic.bytesOut += fetchedBytes;
    topic.recordsOut += fetchedRecords;
    this.#total.bytesOut += fetchedBytes;
    this.#total.recordsOut += fetchedRecords;
  }

  onAppended(topicId: TopicId, appended: { sizeBytes: number; recordCount: number }): void {
    const topic = this.#topics.get(topicId);
    if (topic === undefined) return;
    this.#activeTopics.set(topicId, topic);
    this.#total.bytesIn += appended.sizeBytes;
    this.#total.recordsIn += appended.recordCount;
    topic.bytesIn += appended.sizeBytes;
    topic.recordsIn += appended.recordCount;
  }

  onThrottled(quota: ClientQuotaKey, delayMs: Millis): void {
    const row = this.#throttles.get(quota) ?? { labels: labelsOf({ quota }), count: 0, totalMs: 0 };
    this.#throttles.set(quota, row);
    row.count += 1;
    row.totalMs += delayMs;
  }

  onMetadata({ topics }: MetadataDelta, { isReplay }: { isReplay: boolean }): void {
    for (const { change, topicId, name, partitions } of topics) {
      if (change === "created") this.#topics.set(topicId, noTraffic(name));
      else if (change === "deleted") this.#forget(topicId);
      else if (!isReplay) for (const partition of partitions) this.#countIsrChanges(partition);
    }
  }

  onFsync(durationMs: Millis): void {
    this.#fsyncSeconds.observe(durationMs / 1000);
  }

  get activeTopicCount(): number {
    return this.#activeTopics.size;
  }

  async sample({ includeTopics }: { readonly includeTopics: boolean }): Promise<TrafficSample> {
    const { values } = await this.#requestSeconds.get();
    const topics = includeTopics ? [...this.#activeTopics.values()] : [];
    return {
      startTimeMs: this.#start.wallMs,
      uptimeMs: systemClock.monotonicMs() - this.#start.monotonicMs,
      total: { ...this.#total },
      topics: topics.map(({ topic, recordsIn, bytesIn, recordsOut, bytesOut }) => ({
        topic,
        recordsIn,
        bytesIn,
        recordsOut,
        bytesOut,
      })),
      produceLatency: latencyOf("produce", values),
      fetchLatency: latencyOf("fetch", values),
    };
  }

  readHistory(query: HistoryRead): Steps<HistorySeries[]> | null {
    return this.history?.read(query, systemClock.monotonicMs()) ?? null;
  }

  /** Returns the text of the histograms. Its size depends only on the operations that were used. */
  histograms(): Promise<string> {
    return this.#registry.metrics();
  }

  /** Writes the counters. A topic with a replica here appears even before it has any traffic. */
  *counters(image: Image): Lines {
    const hosted = image.replicasByBroker.get(this.#nodeId);
    const topics: TopicTraffic[] = [];
    for (const [topicId, topic] of this.#topics) {
      if (hosted?.has(topicId) || topic.produce.total + topic.fetch.total > 0) topics.push(topic);
      yield;
    }
    yield* trafficLines(topics);
    yield* single("kafka_server_replicamanager_isrshrinks_total", this.#isrShrinks);
    yield* single("kafka_server_replicamanager_isrexpands_total", this.#isrExpansions);
    yield* family("sordini_request_errors_total", this.#errors.values(), ({ count }) => count);
    const throttles = [...this.#throttles.values()];
    yield* family("sordini_throttled_requests_total", throttles, ({ count }) => count);
    yield* family("sordini_throttle_seconds_total", throttles, ({ totalMs }) => totalMs / 1000);
  }

  #forget(topicId: TopicId): void {
    this.#topics.delete(topicId);
    this.#activeTopics.delete(topicId);
  }

  #countError(api: string, error: ErrorName): void {
    const key = `${api} ${error}`;
    const row = this.#errors.get(key) ?? { labels: labelsOf({ api, error }), count: 0 };
    this.#errors.set(key, row);
    row.count += 1;
  }

  /** The broker that leads after a change counts it, so the cluster counts each change once. */
  #countIsrChanges({ before, after }: PartitionDelta): void {
    if (before === null || after?.leader !== this.#nodeId) return;
    this.#isrShrinks += before.isr.filter((member) => !after.isr.includes(member)).length;
    this.#isrExpansions += after.isr.filter((member) => !before.isr.includes(member)).length;
  }

  #histogram(name: MetricName): Histogram<string> {
    const { help, labels: labelNames } = metrics[name];
    return new Histogram<string>({ name, help, labelNames, buckets, registers: [this.#registry] });
  }
}

/** Extracts one operation from a Prometheus histogram, whose buckets are cumulative. */
function latencyOf(
  api: string,
  values: Awaited<ReturnType<Histogram<string>["get"]>>["values"],
): LatencyHistogram {
  const series = values.filter(({ labels }) => labels["api"] === api);
  const upTo = [...buckets, "+Inf"].map(
    (bound) => series.find(({ labels }) => labels["le"] === bound)?.value ?? 0,
  );
  const sum = series.find(({ metricName }) => metricName?.endsWith("_sum"));
  return {
    boundsMs: buckets.map((seconds) => seconds * 1000),
    counts: upTo.map((count, index) => count - (upTo[index - 1] ?? 0)),
    sumMs: (sum?.value ?? 0) * 1000,
  };
}

function noTraffic(topic: string): TopicTraffic {
  return {
    topic,
    labels: labelsOf({ topic }),
    bytesIn: 0,
    bytesOut: 0,
    recordsIn: 0,
    recordsOut: 0,
    produce: { total: 0, failed: 0 },
    fetch: { total: 0, failed: 0 },
  };
}

function* trafficLines(topics: readonly TopicTraffic[]): Lines {
  const prefix = "kafka_server_brokertopicmetrics";
  yield* family(`${prefix}_bytesin_total`, topics, ({ bytesIn }) => bytesIn);
  yield* family(`${prefix}_bytesout_total`, topics, ({ bytesOut }) => bytesOut);
  yield* family(`${prefix}_messagesin_total`, topics, ({ recordsIn }) => recordsIn);
  yield* family(`${prefix}_totalproducerequests_total`, topics, ({ produce }) => produce.total);
  yield* family(`${prefix}_failedproducerequests_total`, topics, ({ produce }) => produce.failed);
  yield* family(`${prefix}_totalfetchrequests_total`, topics, ({ fetch }) => fetch.total);
  yield* family(`${prefix}_failedfetchrequests_total`, topics, ({ fetch }) => fetch.failed);
}
