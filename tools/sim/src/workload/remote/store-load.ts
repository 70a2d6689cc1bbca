import { isFailure } from "@sordini/base";
import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import { type Admin, SordiniError } from "@sordini/client";
import {
  brokersOf,
  clockErrorMsMax,
  partitionsOf,
  type PartitionState,
  remotePointerOf,
  topicsOf,
} from "@sordini/metadata";
import type { Backup } from "@sordini/object-storage";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { checkBackupComplete, checkBackupRecords } from "../../checkers/remote/backups.ts";
import { Bucket } from "../../checkers/remote/bucket.ts";
import { isStoreTopic, RemoteHistory, restoredTopic } from "../../checkers/remote/history.ts";
import { PointerChecker } from "../../checkers/remote/pointers.ts";
import { Reachability } from "../../checkers/remote/reachability.ts";
import type { ReplicationChecker } from "../../checkers/replication/replication-checker.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimObjectStore } from "../../cluster/sim-object-store.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import { createSdk } from "../sdk-client.ts";
import type { Topics } from "../topics.ts";
import { stateOf } from "../transactions/transaction-topics.ts";
import { OldReader } from "./old-reader.ts";
import { RecordFeeder } from "./record-feeder.ts";
import { Restorer } from "./restorer.ts";
import { StoreAdmin } from "./store-admin.ts";
import { isLive } from "../../checkers/definitions.ts";

export interface StoreLoadOptions {
  readonly cluster: SimCluster;
  readonly replication: ReplicationChecker;
  readonly topics: Topics;
  readonly isLost: PartitionTruth["isLost"];
}

const pollMs = 100;

/** The clients of tiered storage and backups, and their checks. */
export class StoreLoad {
  /** Why `finish` has not resolved yet. */
  outstanding = "";
  readonly #isLost: PartitionTruth["isLost"];
  readonly #client: ClusterClient;
  readonly #store: SimObjectStore;
  readonly #bucket: Bucket;
  readonly #history: RemoteHistory;
  readonly #reachability: Reachability;
  readonly #feeder: RecordFeeder;
  readonly #reader: OldReader;
  readonly #admin: StoreAdmin;
  readonly #restorer: Restorer;
  readonly #sdk: Admin;
  readonly #backups = new Map<string, Backup>();
  #phase: "preparing" | "running" | "stopped" = "preparing";

  constructor({ cluster, replication, topics, isLost }: StoreLoadOptions, store: SimObjectStore) {
    this.#isLost = isLost;
    this.#client = new ClusterClient(cluster);
    const { process } = this.#client;
    const bucket = new Bucket(store.objects, cluster.clusterId);
    const history = new RemoteHistory({ appended: cluster.appended, replication });
    const mayHavePassed = (timeMs: number): boolean => {
      const errorMs = cluster.world.hasClockFaults ? clockErrorMsMax + cluster.clockSkewMs : 0;
      return process.wallMs() + errorMs >= timeMs;
    };
    this.#store = store;
    this.#bucket = bucket;
    this.#history = history;
    this.#reachability = new Reachability({
      bucket,
      image: () => cluster.image,
      mayHaveExpired: (createdAtMs) => mayHavePassed(createdAtMs + cluster.shape.backupRetentionMs),
      onBackup: (backup) => this.#onBackup(backup),
    });
    store.listener = this.#reachability;
    const pointers = new PointerChecker({ cluster, bucket, history, mayHavePassed });
    cluster.onImage(() => pointers.check());
    this.#feeder = new RecordFeeder(cluster, history);
    this.#reader = new OldReader(cluster, history);
    this.#admin = new StoreAdmin(cluster, replication, topics);
    this.#restorer = new Restorer(cluster, history);
    this.#sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 }).admin();
  }

  /** Creates the topics and their first records. Call it while there are no faults. */
  async prepare(): Promise<void> {
    await this.#admin.createTopics();
    this.#feeder.start();
    await this.#client.process.sleep(this.#client.chance.pick([0, 1_500, 1_500]));
  }

  start(): void {
    this.#phase = "running";
    this.#setFaultFraction(this.#client.cluster.shape.storeFaultFraction);
    this.#reader.start();
    this.#admin.start();
    void this.#requestBackups();
  }

  stop(): void {
    this.#phase = "stopped";
    this.endFaults();
    for (const load of [this.#feeder, this.#reader, this.#admin]) load.stop();
  }

  endFaults(): void {
    this.#setFaultFraction(0);
  }

  /** Resolves once uploads, a backup, a restore and the collector have finished (L19). */
  async finish(): Promise<void> {
    const { cluster } = this.#client;
    await this.#waitFor(() => this.#endPeriodicBackups());
    await this.#waitFor(() => this.#findLag());
    this.outstanding = "a requested backup has not finished";
    await this.#waitFor(() => (this.#isAnyLost ? null : this.#requestBackup()));
    await this.#waitFor(() => (this.#isAnyLost ? null : this.#restorer.outstanding));
    this.#restorer.stop();
    for (const { name } of topicsOf(cluster.image)) if (isStoreTopic(name)) await this.#read(name);
    await this.#waitFor(() => (cluster.nowMs > this.#store.settledAtMs ? null : "a call is late"));
    if (cluster.world.hasClockFaults) this.#expireFutureBackups();
    const orphans = new Set(this.#reachability.findOrphans());
    await this.#waitFor(() => this.#findOrphan(orphans));
    if (!this.#isAnyLost) cluster.counts.add("remote runs checked to the end");
  }

  #setFaultFraction(fraction: number): void {
    this.#store.faultFraction = fraction;
    this.#restorer.store.faultFraction = fraction;
  }

  #onBackup(backup: Backup): void {
    const { cluster, chance } = this.#client;
    this.#backups.set(backup.id, backup);
    checkBackupRecords(backup, this.#bucket, this.#history);
    const beganMs = cluster.world.hasClockFaults ? -Infinity : backup.createdAtMs;
    checkBackupComplete(backup, this.#history, beganMs);
    cluster.counts.add("remote backups checked");
    if (this.#phase === "stopped" || (this.#phase === "running" && chance.isHit(0.4))) {
      this.#restorer.start(backup, this.#store.objects);
    }
  }

  async #requestBackups(): Promise<void> {
    const { chance, process } = this.#client;
    while (this.#phase === "running") {
      await process.sleep(chance.within(0, 2_000));
      if (this.#phase === "running") await this.#requestBackup();
    }
  }

  /** Creates and checks a backup. Returns null if it is complete, and otherwise the reason. */
  async #requestBackup(): Promise<string | null> {
    const beganMs = this.#client.process.wallMs();
    try {
      const { id, problems } = await this.#sdk.createBackup();
      const backup = this.#backups.get(id);
      if (backup === undefined) throw new InvariantViolation("I99", `${id} was never stored`);
      checkBackupComplete(backup, this.#history, beganMs);
      return problems.length === 0 ? null : `the backup is incomplete: ${problems[0]}`;
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
      return `the backup has failed: ${error.message}`;
    }
  }

  /** Turns off the periodic backups, which would hide an uploader that only works on request. */
  async #endPeriodicBackups(): Promise<string | null> {
    const resource = { type: "cluster", name: "" } as const;
    const changes = [{ resource, key: "sordini.backup.interval.ms", value: "0" }];
    const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
    const result = await this.#client.submit(command, 1_000);
    const isDone = result.outcome === "responded" && !isFailure(result.reply);
    return isDone || this.#isAnyLost ? null : "the periodic backups cannot be turned off";
  }

  #findLag(): string | null {
    const { image } = this.#client.cluster;
    if (!this.#feeder.isDone && !this.#isAnyLost) return "a send or a transaction has not ended";
    for (const state of this.#partitions) {
      const name = image.topics.get(state.topicId)?.name;
      if (name === offsetsTopic || name === transactionStateTopic || this.#isLost(state)) continue;
      const { end = 0, logStart = 0 } = remotePointerOf(image, state) ?? {};
      const { lastStable } = this.#history.logOf(state);
      if (Math.max(end, logStart) >= lastStable) continue;
      return `${name}-${state.partition} is uploaded only up to ${end} of ${lastStable}`;
    }
    return null;
  }

  async #read(topic: string): Promise<void> {
    let position = 0;
    await this.#waitFor(async () => {
      const state = stateOf(this.#client.cluster, { topic, partition: 0 });
      if (state === undefined || this.#isLost(state)) return null;
      if (topic === restoredTopic && this.#restorer.outstanding !== null) return null;
      for (let from = -1; from < position;) {
        from = position;
        position = await this.#reader.read(topic, from);
        if (position >= this.#history.logOf(state).lastStable) return null;
      }
      return `${topic} cannot be read at offset ${position}`;
    });
  }

  /**
   * Deletes the backups that a wrong clock has dated in the future, except the newest. L19 allows
   * an orphan to stay until earlier backups have expired, and a run cannot wait an hour for that.
   */
  #expireFutureBackups(): void {
    const { objects } = this.#store;
    const documents = [...objects.keys()].filter((name) => name.endsWith(".backup")).sort();
    for (const name of documents.slice(0, -1)) {
      if (this.#bucket.backupAt(name).createdAtMs <= this.#client.process.wallMs()) continue;
      objects.delete(name);
      objects.delete(name.replace(/\.backup$/, ".done"));
      this.#reachability.backups.delete(name);
      this.#client.cluster.counts.add("future backups expired");
    }
  }

  /**
   * Describes an object of `earlier` that is still an orphan, or returns null. An object whose
   * commit was still running stops being an orphan without a deletion.
   */
  #findOrphan(earlier: ReadonlySet<string>): string | null {
    const { image } = this.#client.cluster;
    if (!brokersOf(image).some(isLive)) return null;
    // A leader without enough replicas may be unable to finish the upload that it has begun.
    const lost = this.#partitions.filter(this.#isLost);
    const orphan = this.#reachability
      .findOrphans()
      .filter((name) => earlier.has(name))
      .find((name) => !lost.some((each) => name.includes(`${each.topicId}/${each.partition}/`)));
    return orphan === undefined ? null : `the orphan ${orphan} was not collected`;
  }

  async #waitFor(findReason: () => string | null | Promise<string | null>): Promise<void> {
    for (let reason = await findReason(); reason !== null; reason = await findReason()) {
      this.outstanding = reason;
      await this.#client.process.sleep(pollMs);
    }
  }

  get #partitions(): PartitionState[] {
    return topicsOf(this.#client.cluster.image).flatMap(partitionsOf);
  }

  get #isAnyLost(): boolean {
    return this.#partitions.some(this.#isLost);
  }
}
