import { MemoryFiles } from "@sordini/storage-testing";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { SimObjectStore } from "../cluster/sim-object-store.ts";
import { remoteLimitsOf } from "../cluster/store-shape.ts";
import { SdkClient } from "./load.ts";
import { type RestoreRun, startCluster, stopCluster, type TakenBackup } from "./restore-run.ts";
import { topics } from "./topics.ts";

/** Something that happens to the store of a healthy cluster under load. */
export interface StoreAccident {
  readonly name: string;
  /** If true, the brokers keep all records until the accident, so that none is lost for good. */
  readonly losesObjects: boolean;
  /** Returns backups that must restore, in addition to the next one. */
  inject(run: RestoreRun): Promise<TakenBackup[]>;
}

const lostObjects: StoreAccident = {
  name: "lost objects",
  losesObjects: true,
  async inject(run) {
    const { store, chance } = run;
    await run.takeBackup();
    const fraction = chance.pick([0.02, 0.2, 0.5]);
    for (const name of store.objects.keys()) if (chance.isHit(fraction)) store.objects.delete(name);
    return awaitReconciliation(run);
  },
};

/** A listing does not show this, so tiering must find it before it deletes the local records. */
const corruptObjects: StoreAccident = {
  name: "corrupt objects",
  losesObjects: true,
  async inject(run) {
    const { store, chance, operator } = run;
    await run.takeBackup();
    const [tiered] = await operator.retry(() =>
      operator.admin.describeTopics([topics.tiered.name]),
    );
    const fraction = chance.pick([0.05, 0.3]);
    for (const [name, bytes] of store.objects) {
      if (!name.includes(`/${tiered?.topicId}/`) || !chance.isHit(fraction)) continue;
      const at = chance.rng.uint32() % bytes.length;
      const flipped = bytes.map((byte, index) => (index === at ? byte ^ 1 : byte));
      store.objects.set(name, chance.pick([flipped, bytes.slice(0, at)]));
    }
    // Nothing reads an object that only earlier backups need, so only the next one must restore.
    await awaitReconciliation(run);
    return [];
  },
};

const rollback: StoreAccident = {
  name: "store rolled back",
  losesObjects: true,
  async inject(run) {
    const { objects } = run.store;
    const earlier = run.chance.pick([[], [...objects], [...(run.backups[0]?.objects ?? [])]]);
    await run.takeBackup();
    objects.clear();
    for (const [name, bytes] of earlier) objects.set(name, bytes);
    return awaitReconciliation(run);
  },
};

/** Starts a cluster on copies of the disks that are older than the latest backup (I103). */
const clone: StoreAccident = {
  name: "clone",
  losesObjects: false,
  async inject(run) {
    const { world, counts, shape, clusterId } = run.cluster;
    const objectStore = new SimObjectStore(world, counts, run.store.objects);
    const refuse = (text: string) => world.fail(new InvariantViolation("I103", text));
    objectStore.listener = {
      afterPut: (name) => refuse(`a clone has written ${name}`),
      beforeDelete: (name) => refuse(`a clone has deleted ${name}`),
    };
    const copy = run.newCluster(shape, objectStore, clusterId);
    copyDisks(run.cluster, copy);
    await run.takeBackup();
    await startCluster(copy);
    await diverge(run, new SdkClient(copy));
    return [];
  },
};

/** Nothing tells this clone from the original, so either of them may keep the store. */
const racingClone: StoreAccident = {
  name: "racing clone",
  losesObjects: true,
  async inject(run) {
    const { cluster, store, operator } = run;
    const earlier = await run.takeBackup();
    const copy = run.newCluster(cluster.shape, store, cluster.clusterId);
    copyDisks(cluster, copy);
    const paused = run.chance.isHit(0.7) ? cluster.nodes() : [];
    for (const { process } of paused) process?.pause();
    await startCluster(copy);
    for (const { process } of paused) process?.resume();
    const client = new SdkClient(copy);
    const resource = { type: "cluster", name: "" } as const;
    const retention = { resource, key: "sordini.backup.retention.ms", value: "1000" };
    await client.retry(() => client.admin.alterConfigs([retention]));
    await diverge(run, client);
    run.refreshCopies();
    await operator.retry(() => operator.admin.adoptObjectStore());
    return [earlier];
  },
};

export const storeAccidents: readonly StoreAccident[] = [
  lostObjects,
  rollback,
  clone,
  racingClone,
  corruptObjects,
];

/** Gives a clone reasons to upload and to delete, and stops it once it has had time for both. */
async function diverge(run: RestoreRun, client: SdkClient): Promise<void> {
  await client.sdk.producer().send(topics.tiered, { key: "clone", value: "clone" });
  void run.requestBackup(client);
  await client.admin.deleteTopics([topics.events.name]);
  await client.process.sleep(collectionMsOf(run));
  stopCluster(client.cluster);
}

/** Tempts tiering to delete the last copies. Returns the oldest backup that is still complete. */
async function awaitReconciliation(run: RestoreRun): Promise<TakenBackup[]> {
  const { operator, store, cluster } = run;
  await run.shortenLocalRetention();
  await operator.process.sleep(collectionMsOf(run));
  const objects = new Map(store.objects);
  const listed = await operator.retry(() => operator.admin.listBackups());
  const toWorldMs = (wallMs: number) => wallMs - operator.process.wallMs() + cluster.nowMs;
  return listed
    .filter(({ id, problems }) => problems.length === 0 && isFinishedIn(objects, id))
    .toSorted((a, b) => a.createdAtMs - b.createdAtMs)
    .slice(0, 1)
    .map(({ id, createdAtMs }) => {
      // Wall clocks are rounded down to milliseconds.
      return { id, objects, beganMs: toWorldMs(createdAtMs) - 1, endedMs: cluster.nowMs };
    });
}

/** A backup may have finished between the copy of the bucket and the listing. */
function isFinishedIn(objects: ReadonlyMap<string, Uint8Array>, id: string): boolean {
  return [...objects.keys()].some((name) => name.includes(id) && name.endsWith(".done"));
}

/** Returns the time within which the collector acts on a surplus or missing object. */
function collectionMsOf({ cluster }: RestoreRun): number {
  const { collectIntervalMs = 0, collectGraceMs = 0 } = remoteLimitsOf(cluster.shape);
  return 3 * collectIntervalMs + collectGraceMs;
}

function copyDisks(from: SimCluster, to: SimCluster): void {
  for (const [nodeId, { disk }] of from.machines) {
    to.node(nodeId).disk.files = new MemoryFiles(disk.files.image());
    to.node(nodeId).disk.store.restore(disk.store.durable);
  }
}
