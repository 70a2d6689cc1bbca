import { assert, crc32c, type Millis, randomUuid } from "@sordini/base";
import { type BackupSummary, SordiniError } from "@sordini/client";
import { nodeCompression } from "@sordini/compression";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { BackupPeriod } from "../checkers/one-instant.ts";
import type { Shape } from "../cluster/shape.ts";
import { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimObjectStore } from "../cluster/sim-object-store.ts";
import type { SimProcess } from "../world/sim-process.ts";
import { JobWorker } from "./job-worker.ts";
import { Load, SdkClient } from "./load.ts";
import { startStreamsApp } from "./streams-app.ts";
import { consumed, positionsMax, queueGroup, topicDefinitions, topics } from "./topics.ts";
import {
  commitOffsets,
  registerSchemas,
  scheduleRecords,
  transact,
  trimRecords,
  writeRecords,
} from "./writers.ts";

/** A backup that the cluster has called complete. */
export interface TakenBackup extends BackupPeriod {
  readonly id: string;
  /** A copy of the bucket from before the backup's expiry, which takes only seconds. */
  objects: ReadonlyMap<string, Uint8Array>;
}

const waitMsMax: Millis = 30_000;

/**
 * The longest delay of some calls between brokers. Replication stays fast, so that many operations
 * fit between two brokers' holds, between a cut and its upload, and between two commit markers.
 */
const callDelaysMs: Readonly<Record<string, Millis>> = { holdCut: 120, uploadCut: 300, marker: 40 };

/** The original cluster, its load, and the operator who requests its backups. */
export class RestoreRun {
  readonly cluster: SimCluster;
  readonly store: SimObjectStore;
  readonly load: Load;
  readonly operator: SdkClient;
  readonly chance: Chance;
  readonly backups: TakenBackup[] = [];
  /** The latest error that was retried. It explains a timeout. */
  lastError = "none";
  #siblingCount = 0;
  #isBackingUp = false;

  constructor(cluster: SimCluster) {
    assert(cluster.objectStore !== null, "a run with restores needs an object store");
    this.cluster = cluster;
    this.store = cluster.objectStore;
    this.load = new Load(cluster);
    this.operator = new SdkClient(cluster);
    this.chance = new Chance(cluster.world.stream("restores"));
    cluster.network.onPeerCall = (name) => {
      if (name === "holdCut" && this.#isBackingUp) {
        cluster.counts.add("holds under load");
        this.load.burst(220);
      }
      return this.chance.isHit(0.5) ? this.chance.within(0, callDelaysMs[name] ?? 0) : 0;
    };
  }

  /** Creates the topics and starts the clients. */
  async startLoad(): Promise<void> {
    const { load, cluster } = this;
    const { admin, sdk } = this.operator;
    const resource = { type: "group", name: queueGroup } as const;
    const configs = Object.entries({
      "share.auto.offset.reset": "earliest",
      "share.record.lock.duration.ms": "2000",
      "errors.deadletterqueue.topic.name": topics.deadJobs.name,
      "errors.deadletterqueue.copy.record.enable": "true",
    });
    await admin.createTopics(topicDefinitions(cluster.shape));
    await admin.alterConfigs(configs.map(([key, value]) => ({ resource, key, value })));
    const filler = Array.from({ length: positionsMax }, () => ({ value: "" }));
    await sdk.producer().sendMany(consumed.topic, filler);
    if (cluster.shape.streamsHosts > 0) await startStreamsApp(load);
    const writers = [writeRecords, trimRecords, scheduleRecords, commitOffsets, registerSchemas];
    for (const run of writers) void run(load);
    for (const version of [1, 2] as const) void transact(load, version);
    void new JobWorker(load).run();
    load.burst(100);
    await this.operator.process.sleep(500);
  }

  /** Lets the tiered topic delete its local records as soon as they are uploaded. */
  async shortenLocalRetention(): Promise<void> {
    const { operator } = this;
    const resource = { type: "topic", name: topics.tiered.name } as const;
    const change = { resource, key: "local.retention.bytes", value: "1" };
    await operator.retry(() => operator.admin.alterConfigs([change]));
  }

  /** Requests a backup during a burst of load. Returns null unless it is complete. */
  async tryBackup(): Promise<TakenBackup | null> {
    const { cluster, store, chance } = this;
    this.load.burst(80);
    await this.operator.process.sleep(chance.within(20, 80));
    const beganMs = cluster.nowMs;
    this.#isBackingUp = true;
    const summary = await this.requestBackup(this.operator);
    this.#isBackingUp = false;
    if (summary === null || summary.problems.length > 0) return null;
    const objects = new Map(store.objects);
    const backup = { id: summary.id, beganMs, endedMs: cluster.nowMs, objects };
    cluster.world.note(`BACKUP ${backup.id} is complete`);
    this.backups.push(backup);
    return backup;
  }

  /** Returns null if the request fails. */
  async requestBackup({ admin }: SdkClient): Promise<BackupSummary | null> {
    try {
      const summary = await admin.createBackup();
      this.lastError = summary.problems[0] ?? "none";
      return summary;
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
      this.lastError = error.message;
      return null;
    }
  }

  /** Requests backups until one is complete. */
  async takeBackup(): Promise<TakenBackup> {
    for (;;) {
      const backup = await this.tryBackup();
      if (backup !== null) return backup;
      await this.operator.process.sleep(1_000);
    }
  }

  /** Copies the bucket again for the unexpired backups, so that a wrong deletion affects them. */
  refreshCopies(): void {
    const { nowMs, shape } = this.cluster;
    const unexpired = this.backups.filter((it) => nowMs < it.beganMs + shape.backupRetentionMs);
    for (const backup of unexpired) backup.objects = new Map(this.store.objects);
  }

  /** Creates another cluster in the same world, with its own network. */
  newCluster(shape: Shape, objectStore: SimObjectStore, clusterId = randomUuid(this.chance.rng)) {
    const { world, counts } = this.cluster;
    const sibling = { number: ++this.#siblingCount, clusterId, objectStore, counts };
    return new SimCluster({ world, shape, sibling, checkers: () => [], trace: true });
  }

  /** Runs events until `work` has settled. Throws InvariantViolation (L21) if it takes too long. */
  async complete<T>(what: string, work: Promise<T>): Promise<T> {
    const { world } = this.cluster;
    world.note(`AWAIT ${what}`);
    let isDone = false;
    void Promise.allSettled([work]).then(() => (isDone = true));
    if (await world.run(world.nowMs + waitMsMax, () => isDone)) return work;
    const text = `timed out after ${waitMsMax} ms of waiting for ${what}`;
    throw new InvariantViolation("L21", `${text}; the last error was: ${this.lastError}`);
  }
}

/** Starts the nodes, and resolves once every broker is unfenced. */
export async function startCluster(cluster: SimCluster): Promise<void> {
  cluster.startFirst();
  const process = cluster.newClient();
  do await process.sleep(50);
  while (cluster.brokerIds.some((id) => cluster.brokerAt(id)?.isFenced !== false));
}

/** Kills the nodes and their clients. */
export function stopCluster(cluster: SimCluster): void {
  cluster.stopClientsAndCheckers();
  for (const node of cluster.nodes()) cluster.kill(node);
}

/** Returns what the production code needs to read backups within `process`. */
export function sourcePortsOf(store: SimObjectStore, process: SimProcess) {
  const runtime = { clock: process, timers: process, compression: nodeCompression, crc32c };
  return { ...runtime, store: store.connect(process) };
}
