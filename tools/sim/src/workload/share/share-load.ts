import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import { partitionsOf, type PartitionState, topicsOf } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import type { ReplicationChecker } from "../../checkers/replication/replication-checker.ts";
import { isShareTopic, jobPartitions } from "../../checkers/share/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import type { LoadLoop } from "../load-loop.ts";
import { JobFeeder } from "./job-feeder.ts";
import { JobLog } from "./job-log.ts";
import { KafkaMember } from "./kafka-member.ts";
import { type GroupSettings, ObservedGroup } from "./observed-group.ts";
import { pauseOnce } from "./pause.ts";
import { QueueWorker } from "./queue-worker.ts";
import { configureGroup, createDeadLetterTopic, createJobsTopic, resetGroup } from "./setup.ts";

export interface ShareLoadOptions {
  readonly cluster: SimCluster;
  readonly replication: ReplicationChecker;
  readonly isLost: PartitionTruth["isLost"];
}

const checkIntervalMs = 200;

/** A share group, its input and its checks. */
export class ShareLoad {
  /** Why the group has not drained yet (L17), or null once the workload has ended. */
  outstanding: string | null = "the share group has not started";
  readonly #options: ShareLoadOptions;
  readonly #client: ClusterClient;
  readonly #feeder: JobFeeder;
  readonly #logs: readonly JobLog[];
  readonly #group: ObservedGroup;
  readonly #members: readonly LoadLoop[];

  constructor(options: ShareLoadOptions) {
    const { cluster, replication } = options;
    const { shareMembers, usesQueueWorkers, retention } = cluster.shape;
    const sources = { appended: cluster.appended, replication };
    this.#options = options;
    this.#client = new ClusterClient(cluster);
    this.#feeder = new JobFeeder(cluster);
    this.#logs = jobPartitions.map((partition) => new JobLog(cluster, partition, sources));
    const settings = {
      ...drawSettings(this.#client.chance),
      ...(usesQueueWorkers ? queueWorkerSettings : {}),
    };
    const expiresByAge = retention.retentionMs >= 0 && retention.retentionBytes < 0;
    // The groups that start at the latest offset cover Kafka's rule.
    const delaysRetention = expiresByAge && settings.offsetReset === "earliest";
    const group = new ObservedGroup(cluster, { ...settings, delaysRetention }, sources);
    this.#group = group;
    // A group never mixes the two kinds, because a `KafkaMember` would hide a stuck SDK worker.
    const Member = usesQueueWorkers ? QueueWorker : KafkaMember;
    this.#members = Array.from({ length: shareMembers }, () => new Member(cluster, group));
  }

  /** The partitions on which the group depends. */
  get partitions(): readonly PartitionState[] {
    return topicsOf(this.#options.cluster.image)
      .filter(
        ({ name }) => isShareTopic(name) || name === offsetsTopic || name === transactionStateTopic,
      )
      .flatMap(partitionsOf);
  }

  /** Starts the group. Call it before `start`, while there are no faults. */
  async prepare(): Promise<void> {
    const client = this.#client;
    const { chance, process, cluster } = client;
    const group = this.#group;
    await configureGroup(client, group);
    await createJobsTopic(client);
    if (group.settings.delaysRetention) await resetGroup(client, group, 0);
    if (chance.isHit(0.4)) {
      await this.#feeder.fillPage();
      const start = Math.max(0, (this.#logs[0] as JobLog).committed.highWatermark - 5);
      if (group.settings.offsetReset === "earliest") await resetGroup(client, group, start);
    }
    // A worker creates its dead-letter topic itself.
    if (group.settings.hasDeadLetters && !cluster.shape.usesQueueWorkers) {
      process.after(chance.pick([0, 0, 3_000]), () => void createDeadLetterTopic(client, group));
    }
    for (const load of [this.#feeder, ...this.#members]) load.start();
    await process.sleep(chance.pick([0, 700, 700]));
  }

  start(): void {
    void this.#checkUntilDrained();
    if (this.#client.chance.isHit(0.3)) {
      void pauseOnce(this.#client, this.#group, () => this.outstanding !== null);
    }
  }

  /** Ends the input and the faults of the members, which run until the group has drained. */
  stop(): void {
    this.#feeder.stop();
    this.#group.isChurning = false;
  }

  /** Checks throughout the run, because retention would later excuse a skipped record. */
  async #checkUntilDrained(): Promise<void> {
    while (this.outstanding !== null) {
      await this.#client.process.sleep(checkIntervalMs);
      const reason = this.partitions.some(this.#options.isLost) ? null : this.#check();
      this.outstanding = this.#group.isChurning ? "the members still have faults" : reason;
    }
    for (const member of this.#members) member.stop();
  }

  #check(): string | null {
    const reasons = this.#logs.map((log, partition) => this.#group.check(partition, log));
    const isOpen = this.#logs.some(({ committed }) => committed.hasOpenTransaction);
    if (isOpen || !this.#feeder.isDone) return "a send or a transaction of jobs has not ended";
    const reason = reasons.find((each) => each !== null) ?? null;
    if (reason === null && !this.#group.isChurning)
      this.#client.cluster.counts.add("share groups drained");
    return reason;
  }
}

/** The settings that the SDK's workers enforce. */
const queueWorkerSettings = {
  offsetReset: "earliest",
  readsCommitted: true,
  hasDeadLetters: true,
} as const;

function drawSettings(chance: Chance): Omit<GroupSettings, "delaysRetention"> {
  return {
    groupId: "share-group",
    offsetReset: chance.isHit(0.3) ? "latest" : "earliest",
    readsCommitted: chance.isHit(0.7),
    deliveryCountLimit: chance.pick([2, 3, 5, 100]),
    hasDeadLetters: chance.isHit(0.75),
    backoffMs: chance.pick([0, 0, 200]),
  };
}
