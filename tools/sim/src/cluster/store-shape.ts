import type { Millis } from "@sordini/base";
import type { RemoteLimits } from "@sordini/object-storage/feature";
import type { Chance } from "@sordini/toolkit/chance";

/** The part of a shape that concerns the object store. */
export interface StoreShape {
  /** True if the brokers have an object store. The other fields matter only then. */
  readonly hasStore: boolean;
  /** The fraction of the store's calls that have a fault while the faults last. */
  readonly storeFaultFraction: number;
  readonly objectBytes: number;
  readonly uploadDelayMs: Millis;
  readonly remoteCacheBytes: number;
  readonly backupRetentionMs: Millis;
  /** True if topics of the other workloads are tiered too. */
  readonly tiersOtherTopics: boolean;
}

interface Speeds {
  readonly syncMs: { readonly max: Millis };
  readonly ioMs: { readonly max: Millis };
  readonly network: { readonly latencyMs: { readonly max: Millis } };
}

/** Uploading the many topics of a Streams app would make a run too slow. */
export function drawStoreShape(chance: Chance, hasStreamsApp: boolean): StoreShape {
  return {
    hasStore: chance.isHit(1 / 8) && !hasStreamsApp,
    storeFaultFraction: chance.pick([0, 0.03, 0.1, 0.2]),
    objectBytes: chance.pick([600, 4_000]),
    uploadDelayMs: chance.pick([200, 1_000]),
    remoteCacheBytes: chance.pick([4_000, 1 << 20]),
    backupRetentionMs: chance.pick([1_000, 4_000]),
    tiersOtherTopics: chance.isHit(0.6),
  };
}

/** Returns limits with which a run has many objects, pages, backups and rounds of the collector. */
export function remoteLimitsOf(shape: StoreShape & Speeds): Partial<RemoteLimits> {
  // A backup must finish within half of the grace period.
  const isFast = shape.syncMs.max + shape.ioMs.max + shape.network.latencyMs.max < 10;
  return {
    objectBytes: shape.objectBytes,
    blockBytes: shape.objectBytes / 2,
    pageLength: 3,
    cacheBytes: shape.remoteCacheBytes,
    uploadDelayMs: shape.uploadDelayMs,
    catchUpMs: isFast ? 1_000 : 5_000,
    uploadCheckMs: 100,
    retryMs: 200,
    ownershipCheckMs: 5_000,
    collectIntervalMs: 1_000,
    collectGraceMs: isFast ? 2_000 : 8_000,
    backupWaitMs: 600,
    holdMsMax: 2_000,
  };
}

export function storeConfigsOf(shape: StoreShape): readonly (readonly [string, string])[] {
  if (!shape.hasStore) return [];
  return [
    ["sordini.object.store.url", "s3://simulated"],
    ["sordini.backup.interval.ms", "2000"],
    ["sordini.backup.retention.ms", `${shape.backupRetentionMs}`],
  ];
}

/** The settings of a topic that keeps almost nothing on the brokers' disks. */
export const tieredConfigs = {
  "remote.storage.enable": "true",
  "local.retention.bytes": "1",
  "segment.ms": "200",
};
