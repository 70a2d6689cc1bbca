import { utf8Decode } from "@sordini/base";
import {
  clockErrorMsMax,
  partitionsOf,
  type PartitionState,
  scheduledRecordsTopic,
  topicByName,
} from "@sordini/metadata";
import { jobTickHeader } from "@sordini/model";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { CommittedLog, NumberedRecord } from "../../checkers/committed-log.ts";
import { type LatestTime, ScheduleHistory, TickHistory } from "../../checkers/schedule-history.ts";
import { delayedTopic, type SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import { delayedPartitions, repeatingId, ScheduleWriter } from "./schedule-writer.ts";

/** With the default settings, a run would end long before the first compaction. */
const compactionConfigs = {
  "segment.ms": "100",
  "min.cleanable.dirty.ratio": "0.01",
  "delete.retention.ms": "200",
};
const unlimitedRetention = ["retention.ms", "retention.bytes"].map((key) => ({ key, value: "-1" }));
const pollMs = 20;
/** The short delays have ended this long after the writers have stopped. */
const drainMs = 3_000;
/** A broker whose clock is wrong makes each delay this much longer (docs/limits/queues.md). */
const delayMarginMs = 1_000;
/** Each clock reading on the way to a broker is rounded down to a millisecond. */
const roundingMs = 3;

/** The clients of delayed delivery, and the checks of I90 to I92, I120 to I122 and L18. */
export class SchedulerLoad {
  readonly #client: ClusterClient;
  readonly #truth: PartitionTruth;
  readonly #history = new ScheduleHistory((record) => this.#latestMs(record));
  readonly #ticks = new TickHistory(() => this.#latestMs({ isDelay: false, deduplicateMs: 0 }));
  readonly #writers: readonly [ScheduleWriter, ...ScheduleWriter[]];
  readonly #logs: readonly CommittedLog[];
  #isChecked = false;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#client = new ClusterClient(cluster);
    this.#truth = truth;
    const newWriter = () =>
      new ScheduleWriter(new ClusterClient(cluster), this.#history, this.#ticks);
    const others = Array.from({ length: cluster.shape.scheduleWriters - 1 }, newWriter);
    this.#writers = [newWriter(), ...others];
    this.#logs = Array.from({ length: delayedPartitions }, (_, partition) =>
      truth.follow(() => this.#partitionsOf(delayedTopic)[partition]),
    );
  }

  /** Says why `check` has not resolved yet. */
  get outstanding(): string {
    if (this.#writers.some(({ isBusy }) => isBusy)) return "the scheduler accepts no request";
    if (this.#history.undelivered.length === 0) return "the repeating job has no further tick";
    return `not delivered: ${this.#history.undelivered.map(({ name }) => name).join(", ")}`;
  }

  /** Creates the topics. Call it before `start`, while there are no faults. */
  async prepare(): Promise<void> {
    const { cluster, process } = this.#client;
    const { replicationFactor } = cluster.shape;
    const sizes = { partitions: delayedPartitions, replicationFactor, assignments: [] };
    const configs = [{ key: "max.message.bytes", value: "200" }];
    // After the scheduler's producer id has expired, the leader recognizes a retry only by finding
    // the first copy in its log. Retention must therefore not delete that copy (I120).
    if (cluster.shape.expiresProducers) configs.push(...unlimitedRetention);
    const topics = [{ name: delayedTopic, ...sizes, configs }];
    while (this.#partitionsOf(delayedTopic).length === 0) {
      await this.#client.submit({ kind: "createTopics", topics, validateOnly: false }, 1_000);
      await process.sleep(pollMs);
    }
    await this.#writers[0].cancel(["first"]);
    if (cluster.shape.cleanerBackoffMs === 0) return;
    const resource = { type: "topic", name: scheduledRecordsTopic } as const;
    const entries = Object.entries(compactionConfigs);
    const changes = entries.map(([key, value]) => ({ resource, key, value }));
    await this.#client.submit({ kind: "alterConfigs", changes, validateOnly: false }, 1_000);
  }

  start(): void {
    for (const writer of this.#writers) writer.start();
    void this.#waitUntil(() => this.#isChecked);
  }

  stop(): void {
    for (const writer of this.#writers) writer.stop();
  }

  /**
   * Resolves once every record has been delivered, or has been cancelled because it is due after
   * the run. It gives up if a partition was lost with a disk. Rejects with a violation.
   */
  async check(): Promise<void> {
    const { process, cluster } = this.#client;
    const history = this.#history;
    this.stop();
    await this.#waitUntil(() => this.#writers.every(({ isBusy }) => !isBusy));
    const endMs = process.wallMs() + drainMs;
    const hasTicked = () => !this.#ticks.isRegistered || this.#ticks.lastTickMs > endMs - drainMs;
    const isDrained = () => hasTicked() && history.undelivered.every(({ dueMs }) => dueMs > endMs);
    // If most clocks were ahead, even a short delay can end after the run.
    await this.#waitUntil(
      () => isDrained() || (cluster.clockSkewMs > 0 && process.wallMs() > endMs),
    );
    const ids = history.undelivered.map(({ id }) => id);
    if (!this.#isLost) void this.#writers[0].cancel([...ids, repeatingId]);
    await this.#waitUntil(() => history.undelivered.length === 0 && !this.#ticks.isRegistered);
    // A second copy, or a tick after the cancellation, would arrive during this time.
    const quietMs = process.wallMs() + 1_200;
    await this.#waitUntil(() => process.wallMs() > quietMs);
    this.#isChecked = true;
    if (!this.#isLost) cluster.counts.add("runs with all scheduled records checked");
  }

  async #waitUntil(condition: () => boolean): Promise<void> {
    do {
      await this.#client.process.sleep(pollMs);
      this.#logs.forEach((log, partition) => {
        for (const record of log().flat()) this.#onRecord(record, partition);
      });
    } while (!condition() && !this.#isLost);
  }

  #onRecord(record: NumberedRecord, partition: number): void {
    const { counts } = this.#client.cluster;
    if (record.value === null) throw new InvariantViolation("I90", "a record has lost its value");
    const name = utf8Decode(record.value);
    if (name === repeatingId) {
      const tick = record.headers.find(({ key }) => key === jobTickHeader)?.value;
      this.#ticks.onTick(tick ? Number(utf8Decode(tick)) : Number.NaN);
      counts.add("scheduled records repeated");
    } else this.#history.onDelivered(name, partition);
    counts.add("scheduled records delivered");
  }

  #latestMs({ isDelay, deduplicateMs }: Parameters<LatestTime>[0]): number {
    const { cluster, process } = this.#client;
    const nowMs = process.wallMs() + cluster.clockSkewMs;
    if (!isDelay || !cluster.world.hasClockFaults) return nowMs;
    // A broker whose clock is wrong starts a delay at the cluster's time. That has come from the
    // other clocks to the controller, and from there to the broker, so it is late by two messages.
    const lagMs = Math.min(2 * cluster.network.controlDelayMsMax + roundingMs, clockErrorMsMax);
    // The time for which an id is remembered has no margin.
    return nowMs + (deduplicateMs > 0 ? lagMs : Math.max(0, lagMs - delayMarginMs));
  }

  get #isLost(): boolean {
    const names = [delayedTopic, scheduledRecordsTopic];
    return names.flatMap((name) => this.#partitionsOf(name)).some(this.#truth.isLost);
  }

  #partitionsOf(name: string): readonly PartitionState[] {
    const topic = topicByName(this.#client.cluster.image, name);
    return topic === undefined ? [] : partitionsOf(topic);
  }
}
