import type { Millis, Offset } from "@sordini/base";
import { coordinatorPartitionOf, offsetsTopic } from "@sordini/broker";
import { decodeRecord } from "@sordini/coordinators";
import { topicByName } from "@sordini/metadata";
import type { ShareProgress } from "@sordini/model";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import {
  type CommittedLog,
  followCommittedLog,
  type LogSources,
  TransactionalLog,
} from "../../checkers/committed-log.ts";
import { checkDeliveries } from "../../checkers/share/deliveries.ts";
import {
  type Delivery,
  type GroupRules,
  jobPartitions,
  jobsTopic,
  type SentAcknowledgement,
  type ShareHistory,
} from "../../checkers/share/history.ts";
import { checkOutcomes } from "../../checkers/share/outcomes.ts";
import { Counts } from "../../cluster/counts.ts";
import { clockRateMax } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { stateOf } from "../transactions/transaction-topics.ts";
import { type JobLog, textOf } from "./job-log.ts";

export interface GroupSettings extends GroupRules {
  readonly groupId: string;
  readonly offsetReset: "earliest" | "latest";
  readonly backoffMs: Millis;
  /** Whether the group is a job queue from before the first job, and only age deletes records. */
  readonly delaysRetention: boolean;
}

/** Records what the members of a share group do, and follows what the cluster stores for it. */
export class ObservedGroup {
  readonly settings: GroupSettings;
  readonly deadLetterTopic: string;
  /** The initial offsets that a reset or `latest` has chosen. Other partitions start at 0. */
  readonly initialOffsets = new Map<number, Offset>();
  /** How often the handlers of the SDK's workers have failed, by `partition:offset`. */
  readonly handlerErrors = new Counts();
  /** Once this is false, members accept every record and have no more faults. */
  isChurning = true;
  /** Since when all running brokers have known of a pause. Otherwise, it is Infinity. */
  pausedSinceMs: Millis = Infinity;
  readonly #cluster: SimCluster;
  readonly #histories: readonly ShareHistory[];
  readonly #groupLog: CommittedLog;
  readonly #stored = new Map<number, { stateEpoch: number; progress: ShareProgress }>();
  readonly #deadLetters: TransactionalLog<{ partition: number; offset: Offset; value: string }>;

  constructor(cluster: SimCluster, settings: GroupSettings, sources: LogSources) {
    const { groupId } = settings;
    this.settings = settings;
    this.deadLetterTopic = `${groupId}-failed`;
    this.#cluster = cluster;
    this.#histories = jobPartitions.map((partition) => ({
      name: `${groupId} in ${jobsTopic}-${partition}`,
      rules: settings,
      deliveries: [],
      acknowledgements: [],
      unansweredFetches: 0,
    }));
    this.#groupLog = followCommittedLog(() => {
      const partitions = topicByName(cluster.image, offsetsTopic)?.partitions;
      return partitions?.get(coordinatorPartitionOf(groupId, partitions.size));
    }, sources);
    const findLetters = () => stateOf(cluster, { topic: this.deadLetterTopic, partition: 0 });
    this.#deadLetters = new TransactionalLog(findLetters, sources, ({ headers, value }) => {
      const field = (name: string) =>
        Number(textOf(headers.find(({ key }) => key === `__dlq.errors.${name}`)?.value));
      cluster.counts.add("share dead letters checked");
      return { partition: field("partition"), offset: field("offset"), value: textOf(value) };
    });
  }

  /** Adds to the number of fetches whose results the history lacks. */
  addUnansweredFetches(count: number): void {
    for (const history of this.#histories) history.unansweredFetches += count;
  }

  onDelivered(partition: number, seen: Pick<Delivery, "offset" | "value" | "sentAtMs">): void {
    const { nowMs: receivedAtMs, clockSkewMs, world } = this.#cluster;
    const stateEpoch = this.#storedOf(partition)?.stateEpoch ?? -1;
    const lesserFault = world.hasClockFaults ? "detectable" : "none";
    const clockFault = clockSkewMs > 0 ? "undetectable" : lesserFault;
    this.#histories[partition]?.deliveries.push({
      ...seen,
      receivedAtMs,
      isDuringPause: seen.sentAtMs > this.pausedSinceMs,
      stateEpoch,
      clockFault,
      clockRateMax,
    });
    this.#lowerInitialOffset(partition, seen.offset);
  }

  /** Records an acknowledgement before it is sent. The caller sets its `outcome` afterwards. */
  onAcknowledging(
    partition: number,
    { offset, type, delayMs }: Pick<SentAcknowledgement, "offset" | "type" | "delayMs">,
  ): SentAcknowledgement {
    const { nowMs, shape } = this.#cluster;
    const { retentionMs } = shape.retention;
    const delayMsMax = retentionMs < 0 ? Infinity : retentionMs / 2;
    const sent: SentAcknowledgement = {
      offset,
      type,
      delayMs: Math.min(delayMs || this.settings.backoffMs, delayMsMax),
      sentAtMs: nowMs,
      stateEpoch: this.#storedOf(partition)?.stateEpoch ?? -1,
      outcome: "unknown",
    };
    this.#histories[partition]?.acknowledgements.push(sent);
    return sent;
  }

  /** Throws a violation of I86 to I89, I112 or I140. Returns why it has not drained, or null. */
  check(partition: number, log: JobLog): string | null {
    const history = this.#histories[partition] as ShareHistory;
    const stored = this.#storedOf(partition);
    const truth = {
      jobs: log.jobs,
      firstOffset: Math.max(log.logStart(), this.initialOffsets.get(partition) ?? 0),
      deadLetters: this.#deadLetters.records.filter((each) => each.partition === partition),
    };
    checkDeliveries(history, truth);
    if (this.settings.delaysRetention) this.#checkRetention(partition, log, stored?.progress);
    if (stored === undefined) return `${history.name} has no stored state`;
    return checkOutcomes(history, truth, stored.progress);
  }

  /** A run is much shorter than the delay, so retention may remove only finished jobs. */
  #checkRetention(partition: number, log: JobLog, progress: ShareProgress | undefined): void {
    const { name } = this.#histories[partition] as ShareHistory;
    const logStart = log.logStart();
    if (logStart === 0) return;
    this.#cluster.counts.add("queue log starts checked");
    const { expired = 0, dead = 0 } = progress?.counts ?? {};
    // A dead letter also counts as expired if compaction has removed its job. It stays in that
    // count when the letter itself expires, and leaves `dead`.
    const letters = this.#deadLetters.records.filter(
      (each) => each.partition === partition && each.value === "",
    );
    const compactedMax =
      this.#cluster.shape.cleanerBackoffMs > 0 ? Math.max(dead, letters.length) : 0;
    if (logStart <= (progress?.start ?? 0) && expired <= compactedMax) return;
    throw new InvariantViolation("I112", `${name} has lost unfinished jobs below ${logStart}`);
  }

  #storedOf(partition: number) {
    for (const { key, value } of this.#groupLog().flat()) {
      const record = key && decodeRecord({ key, value });
      if (record?.kind !== "shareProgress" || record.value === null) continue;
      if (record.key.groupId !== this.settings.groupId) continue;
      this.#stored.set(record.key.partition, record.value);
      this.#lowerInitialOffset(record.key.partition, record.value.progress.start);
    }
    return this.#stored.get(partition);
  }

  #lowerInitialOffset(partition: number, offset: Offset): void {
    if (this.settings.offsetReset !== "latest") return;
    const known = this.initialOffsets.get(partition) ?? Infinity;
    this.initialOffsets.set(partition, Math.min(known, offset));
  }
}
