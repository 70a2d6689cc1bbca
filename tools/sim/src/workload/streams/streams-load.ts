import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import type { RecordDeletion } from "@sordini/client";
import {
  configsOf,
  partitionsOf,
  type PartitionState,
  topicByName,
  topicsOf,
} from "@sordini/metadata";
import type { StorePartition } from "@sordini/streams/internal";
import { Chance } from "@sordini/toolkit/chance";
import type { ReplicationChecker } from "../../checkers/replication/replication-checker.ts";
import {
  alarmBytesMax,
  appPartitions,
  appTopics,
  changelogOf,
  isAppTopic,
  optionalStores,
  repartitionTopics,
  storeNames,
} from "../../checkers/streams/app.ts";
import { checkOptionalStores } from "../../checkers/streams/deployments.ts";
import {
  checkCopy,
  checkDeletion,
  checkResults,
  checkWrite,
  isCurrent,
  type LocalEntries,
  type TimedOffset,
} from "../../checkers/streams/results.ts";
import { checkDigests } from "../../checkers/streams/digests.ts";
import { checkStatus } from "../../checkers/streams/status.ts";
import { timeoutTopics } from "../../checkers/streams/timeouts.ts";
import { checkReports } from "../../checkers/streams/visits.ts";
import { anyTimestampConfigs } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import { AppLogs } from "./app-logs.ts";
import { digestApp } from "./digest-app.ts";
import { Feeder } from "./feeder.ts";
import { Host } from "./host.ts";
import { SideApp } from "./side-app.ts";
import { TimeoutLoad } from "./timeout-load.ts";
import { VisitFeeder } from "./visit-feeder.ts";

export interface StreamsLoadOptions {
  readonly cluster: SimCluster;
  readonly replication: ReplicationChecker;
  readonly isLost: PartitionTruth["isLost"];
}

/** Some of the brokers' defaults would refuse or delete records that carry an event time. */
const userTopicConfigs = {
  "retention.ms": "-1",
  "retention.bytes": "-1",
  "max.message.bytes": "100000",
  ...anyTimestampConfigs,
};
/** With the app's own settings, a run would end long before the first compaction. */
const compactionConfigs = { "segment.ms": "50", "min.cleanable.dirty.ratio": "0.01" };
const submitMs = 1_000;
const pollMs = 50;
const warmUpMs = 300;
const closeMs = 10_000;

const storePartitions = storeNames.flatMap((store) =>
  appPartitions.map((partition): StorePartition => ({ store, partition })),
);

/** A Streams app whose instances come and go, its input, and its checks. */
export class StreamsLoad {
  readonly #options: StreamsLoadOptions;
  readonly #client: ClusterClient;
  readonly #feeder: Feeder;
  readonly #visitFeeder: VisitFeeder;
  readonly #hosts: readonly Host[];
  readonly #logs: AppLogs;
  /** Half of the runs have a second app, which reads results of the first. */
  readonly #digest: SideApp | null;
  readonly #timeouts: TimeoutLoad | null;
  readonly #sideApps: readonly SideApp[];
  readonly #hasMainApp: boolean;
  readonly #deploys: boolean;
  readonly #writes: LocalEntries[] = [];
  readonly #deletions: TimedOffset[] = [];
  #phase: "churning" | "catching up" | "closing" = "churning";
  /** Why `finish` has not resolved yet. */
  outstanding = "";

  constructor(options: StreamsLoadOptions) {
    const { cluster, replication } = options;
    this.#options = options;
    this.#client = new ClusterClient(cluster);
    const { chance } = this.#client;
    this.#hasMainApp = cluster.shape.hasOnlyTimeouts !== true;
    this.#digest =
      this.#hasMainApp && chance.isHit(0.5) ? new SideApp(cluster, chance, digestApp) : null;
    const hasTimeouts =
      !this.#hasMainApp || new Chance(cluster.world.stream("timeouts")).isHit(1 / 3);
    this.#timeouts = hasTimeouts ? new TimeoutLoad(cluster) : null;
    this.#sideApps = [this.#digest ?? [], this.#timeouts?.instances ?? []].flat();
    this.#feeder = new Feeder(cluster);
    this.#logs = new AppLogs(cluster, { appended: cluster.appended, replication });
    this.#visitFeeder = new VisitFeeder(cluster, this.#logs);
    this.#deploys =
      cluster.shape.deploysStreams ?? new Chance(cluster.world.stream("deployments")).isHit(0.5);
    const hostOptions = {
      deploys: this.#deploys,
      cluster,
      chance: this.#client.chance,
      onWrite: (write: LocalEntries) => void this.#writes.push(write),
      onDeletion: (deletion: RecordDeletion) => this.#onDeletion(deletion),
    };
    this.#hosts = Array.from({ length: cluster.shape.streamsHosts }, () => new Host(hostOptions));
  }

  /** The partitions on which the app depends. */
  get partitions(): readonly PartitionState[] {
    const isUsed = (name: string) =>
      isAppTopic(name) || name === offsetsTopic || name === transactionStateTopic;
    return topicsOf(this.#options.cluster.image)
      .filter(({ name }) => isUsed(name))
      .flatMap(partitionsOf);
  }

  /**
   * Creates the user's topics and starts the input. Call it before `start`, while there are no
   * faults. In most runs it also lets the app build some state, which is rare under faults.
   */
  async prepare(): Promise<void> {
    const { chance, process } = this.#client;
    await this.#createUserTopics();
    this.#timeouts?.instances[0]?.start();
    this.#timeouts?.start();
    if (!this.#hasMainApp) return;
    if (chance.isHit(0.5)) this.#digest?.start();
    await this.#visitFeeder.sendBacklog();
    this.#visitFeeder.start();
    this.#feeder.start();
    if (this.#deploys) return this.#releaseAndRollBack();
    const [first] = this.#hosts;
    if (first === undefined || chance.isHit(0.2)) return;
    const isActive = (target: StorePartition) => first.instance?.isActive(target);
    // The limit on producer state may keep the app from starting until the faults have begun.
    for (let waitedMs = 0; waitedMs < 5_000; waitedMs += pollMs) {
      if (storePartitions.every(isActive)) break;
      if (!first.isRunning) first.start();
      await process.sleep(pollMs);
    }
    await process.sleep(warmUpMs);
  }

  start(): void {
    void this.#supervise();
    if (this.#options.cluster.shape.cleanerBackoffMs > 0) void this.#speedUpCompaction();
  }

  /**
   * Calls `stop` after a delay. The instances keep failing meanwhile, because tasks rarely commit
   * and then move while the cluster itself has faults.
   */
  stopSoon(): void {
    const { chance, process } = this.#client;
    process.after(chance.pick([0, 2_000, 4_000]), () => this.stop());
  }

  /** Ends the input and the faults of the instances. They keep running until `finish`. */
  stop(): void {
    this.#feeder.stop();
    this.#timeouts?.stop();
    this.#visitFeeder.stopWhenSufficient();
    for (const host of this.#hosts) host.stopChurn();
    if (this.#phase === "churning") this.#phase = "catching up";
  }

  /**
   * Waits for `stop` and until the app has caught up (L15), checks it, and closes its instances.
   * Nothing is checked if one of its partitions was lost with a disk. Rejects with a violation.
   */
  async finish(): Promise<void> {
    const { process } = this.#client;
    while (this.#phase === "churning") await process.sleep(pollMs);
    const isAvailable = () => !this.partitions.some(this.#options.isLost);
    while (isAvailable() && !this.#isCaughtUp()) await process.sleep(pollMs);
    this.#phase = "closing";
    this.#visitFeeder.stop();
    if (!isAvailable()) {
      for (const { instance } of this.#hosts) instance?.kill();
      for (const app of this.#sideApps) app.kill();
      return;
    }
    if (this.#hasMainApp) this.#check();
    const calls = appPartitions.flatMap((each) => this.#logs.read(timeoutTopics.calls, each));
    this.#options.cluster.counts.add("Streams timeout calls checked", calls.length);
    this.outstanding = "an instance does not close";
    for (const { instance } of this.#hosts) instance?.close(closeMs);
    for (const app of this.#sideApps) app.close(closeMs);
    while ([...this.#hosts, ...this.#sideApps].some((each) => each.isRunning))
      await process.sleep(pollMs);
  }

  /**
   * Tasks rarely commit under faults, so a version, its opposite and the first one again run before
   * those begin. Each starts beside the previous one. The faults may interrupt the last replay.
   */
  async #releaseAndRollBack(): Promise<void> {
    const { chance, process } = this.#client;
    const first = optionalStores.filter(() => chance.isHit(0.5));
    const second = optionalStores.filter((store) => !first.includes(store));
    for (const [index, version] of [first, second, first].entries()) {
      const host = this.#hosts[index % this.#hosts.length] as Host;
      host.instance?.kill();
      host.start(version);
      await process.sleep(chance.within(0, 1_000));
      for (const other of this.#hosts) {
        if (other !== host && other.isRunning) other.instance?.close(closeMs);
      }
      if (index === 2 && chance.isHit(0.5)) return;
      const isActive = (target: StorePartition) => host.instance?.isActive(target);
      await this.#waitBriefly(() => storePartitions.every(isActive));
      await process.sleep(warmUpMs);
      await this.#waitBriefly(() => this.#logs.backlogOf(appTopics.readings) === undefined);
      checkOptionalStores(this.#logs.read);
    }
  }

  /** The wait is bounded, because the limit on producer state may keep the app from starting. */
  async #waitBriefly(isDone: () => boolean): Promise<void> {
    for (let waitedMs = 0; waitedMs < 2_000 && !isDone(); waitedMs += pollMs) {
      await this.#client.process.sleep(pollMs);
    }
  }

  #isCaughtUp(): boolean {
    const waiting = this.#timeouts?.check(this.#logs.read);
    if (!this.#hasMainApp) {
      this.outstanding = waiting ?? "";
      return waiting === undefined;
    }
    const stale = storePartitions.find((target) => !this.#hasCurrentTask(target));
    const unowned = stale && `no task has the current state of ${stale.store}/${stale.partition}`;
    const sending = this.#feeder.isDone && this.#visitFeeder.isDone ? undefined : "a send hangs";
    const unfinished = this.#logs.backlog ?? unowned ?? sending ?? waiting;
    const reason =
      unfinished ?? this.#missingResult() ?? (this.#digest && checkDigests(this.#logs.read)) ?? "";
    if (reason !== this.outstanding) this.#options.cluster.world.note(`STREAMS ${reason}`);
    this.outstanding = reason;
    return reason === "";
  }

  #missingResult(): string | undefined {
    const { read } = this.#logs;
    return checkReports(read) ?? (this.#deploys ? checkOptionalStores(read) : undefined);
  }

  #hasCurrentTask(target: StorePartition): boolean {
    return this.#hosts.some(({ instance }) => {
      if (instance?.isActive(target) !== true) return false;
      const nextOffset = instance.directory.nextOffsetOf(target);
      return isCurrent({ ...target, nextOffset }, this.#logs.read);
    });
  }

  #check(): void {
    const { counts, image } = this.#options.cluster;
    const { read } = this.#logs;
    checkResults(read);
    for (const write of this.#writes) checkWrite(write, read);
    const copies = this.#hosts.flatMap(({ instance }) => instance?.directory.copies ?? []);
    for (const copy of copies) checkCopy(copy, read);
    const topicId = image.topicIds.get(appTopics.readings) as string;
    checkStatus(read, { topicId, commits: this.#logs.commitsOf(appTopics.readings) });
    for (const deletion of this.#deletions) {
      checkDeletion(deletion, this.#logs.commitsOf(deletion.topic));
    }
    for (const partition of appPartitions) {
      counts.add("Streams totals checked", read(appTopics.totals, partition).length);
      counts.add("Streams windows checked", read(appTopics.windows, partition).length);
      counts.add("Streams late records checked", read(appTopics.late, partition).length);
      counts.add("Streams reports checked", read(appTopics.reports, partition).length);
      counts.add("Streams digests checked", read(appTopics.digests, partition).length);
      const optional = optionalStores.flatMap((store) => read(appTopics[store], partition));
      counts.add("Streams results of optional stores checked", optional.length);
      counts.add("Streams dead letters checked", read(appTopics.deadLetters, partition).length);
    }
    counts.add("repartition topics trimmed", this.#deletions.length);
  }

  #onDeletion({ topic, partition, beforeOffset }: RecordDeletion): void {
    const { cluster, replication } = this.#options;
    const state = topicByName(cluster.image, topic)?.partitions.get(partition);
    // The replication checker reports any other deletion as a violation of I43.
    if (!repartitionTopics.includes(topic) || state === undefined) return;
    if (typeof beforeOffset !== "number") return;
    replication.onDeletionRequested(state, beforeOffset);
    const groupLogOffset = this.#logs.groupHighWatermark;
    this.#deletions.push({ topic, partition, offset: beforeOffset, groupLogOffset });
  }

  async #supervise(): Promise<void> {
    const { chance, process } = this.#client;
    while (this.#phase !== "closing") {
      const isChurning = this.#phase === "churning";
      if (isChurning && chance.isHit(0.7)) chance.pick(this.#hosts).scheduleFault();
      for (const host of this.#hasMainApp ? this.#hosts : []) {
        if (!host.isRunning && (!isChurning || chance.isHit(0.6))) host.start();
      }
      for (const app of this.#sideApps) {
        if (isChurning && chance.isHit(0.05)) app.kill();
        else app.start();
      }
      await process.sleep(chance.within(20, 500));
    }
  }

  async #createUserTopics(): Promise<void> {
    const { cluster, process } = this.#client;
    const settings = {
      partitions: appPartitions.length,
      replicationFactor: cluster.shape.replicationFactor,
      assignments: [],
    };
    const alarmConfigs = { ...userTopicConfigs, "max.message.bytes": `${alarmBytesMax}` };
    const ownConfigs: Record<string, Record<string, string>> = {
      [appTopics.alarms]: alarmConfigs,
      [appTopics.reports]: { ...userTopicConfigs, "message.timestamp.type": "CreateTime" },
    };
    const configsOf = (name: string) =>
      Object.entries(ownConfigs[name] ?? userTopicConfigs).map(([key, value]) => ({ key, value }));
    const main = this.#hasMainApp ? Object.values(appTopics) : [];
    const names: string[] = main.filter((name) => !repartitionTopics.includes(name));
    if (this.#timeouts !== null) names.push(...Object.values(timeoutTopics));
    const missing = () => names.filter((name) => !cluster.image.topicIds.has(name));
    while (missing().length > 0) {
      const topics = missing().map((name) => ({ name, ...settings, configs: configsOf(name) }));
      await this.#client.submit({ kind: "createTopics", validateOnly: false, topics }, submitMs);
      await process.sleep(pollMs);
    }
  }

  async #speedUpCompaction(): Promise<void> {
    const { cluster, process } = this.#client;
    for (const name of storeNames.map(changelogOf)) {
      const resource = { type: "topic", name } as const;
      const changes = Object.entries(compactionConfigs).map(([key, value]) => ({
        resource,
        key,
        value,
      }));
      const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
      const isSet = () => new Map(configsOf(cluster.image, resource)).has("segment.ms");
      while (this.#phase === "churning" && !isSet()) {
        if (cluster.image.topicIds.has(name)) await this.#client.submit(command, submitMs);
        await process.sleep(pollMs);
      }
    }
  }
}
