import {
  type BrokerFeature,
  type BrokerOptions,
  type Components,
  type FeatureFactory,
  operationSet,
  sampleItems,
} from "@sordini/broker/feature";
import { isImporting, remotePointerOf } from "@sordini/metadata";
import type { ObjectStoreStatus } from "@sordini/model";
import * as v from "valibot";
import * as backupOperations from "./backup-operations.ts";
import { Backups } from "./backup/backups.ts";
import { deleteAfterBackup } from "./backup/before-deletion.ts";
import { LocalCuts } from "./backup/local-cuts.ts";
import { backupCalls } from "./backup/peer-calls.ts";
import { repairCall } from "./collect/repair-calls.ts";
import { defaultRemoteLimits, type RemoteLimits } from "./context.ts";
import type { ObjectStore } from "./format/index.ts";
import * as storeOperations from "./object-store-operations.ts";
import { objectStoreStatusOf, visibleStatusOf } from "./object-store-status.ts";
import { statusSchema } from "./ownership/status-schema.ts";
import { ifTiered } from "./pointers.ts";
import { type RemoteStatus, RemoteStorage } from "./remote-storage.ts";
import { DiskPacer } from "./restore/disk-pacer.ts";
import { resumeLeaders, TieredLog, type TieredLogHost } from "./tiering/tiered-log.ts";
import { TieringDisabler } from "./tiering/tiering-disabler.ts";
import { Tiering } from "./tiering/tiering.ts";

export type { RemoteLimits };

/** The rows that this feature adds to the broker's operation table. */
export const objectStorageOperations = { ...backupOperations, ...storeOperations };
type ObjectStorageOperations = typeof objectStorageOperations;

declare module "@sordini/broker" {
  interface OperationTable extends ObjectStorageOperations {}
}

export interface ObjectStorageSettings {
  /** The store that `sordini.object.store.url` names, if it is set. */
  readonly store: ObjectStore | undefined;
  readonly limits?: Partial<RemoteLimits> | undefined;
}

export type StoreStatistics = ObjectStoreStatus & Pick<RemoteStatus, keyof typeof noCounts>;

const noCounts = { uploadedBytes: 0, failedUploads: 0, deletedObjects: 0 };

export interface ObjectStorage extends BrokerFeature {
  readonly storeParts: StoreParts;
  /** Returns the state of uploads and backups for the metrics, or null without a store. */
  statistics(): StoreStatistics | null;
}

/** Tests and the simulator inspect these parts. They are undefined without a store. */
interface StoreParts {
  readonly remote: RemoteStorage | undefined;
  readonly tiering: Tiering | undefined;
  readonly backups: Backups | undefined;
}

/**
 * Creates the feature with uploads, tiering, backups and restores. Without a store it still accepts
 * a restore, and tells its other callers which setting is missing.
 */
export function objectStorage(settings: ObjectStorageSettings): FeatureFactory {
  return (options, core) => createObjectStorage({ ...options, settings }, core);
}

/** Finds this feature among those of a broker. */
export function objectStorageOf(broker: {
  readonly features: readonly BrokerFeature[];
}): ObjectStorage | undefined {
  return broker.features.find((each): each is ObjectStorage => "storeParts" in each);
}

type Options = BrokerOptions & { readonly settings: ObjectStorageSettings };

function createObjectStorage(options: Options, core: Components): ObjectStorage {
  const remote = createRemoteStorage(options, core);
  const tiering = remote && new Tiering({ ...options, ...core, remote });
  const backups = remote && new Backups({ ...remote.context, ...core, remote });
  const cuts = backups && new LocalCuts(backups.context);
  const disabler = remote ? undefined : new TieringDisabler({ ...core, timers: options.timers });
  const pacer = remote && new DiskPacer(remote);
  const own = { ...core, remote, backups, restore: { ...options, ...core, pacer } };
  const { log, events } = options;
  const deleteTopics = deleteAfterBackup({ ...core, log, events, backups });
  const host: TieredLogHost = { view: core.view, log, remote, tiering, waiting: new Set() };
  return {
    storeParts: { remote, tiering, backups },
    statistics() {
      const status = objectStoreStatusOf(own);
      return status && { ...(remote?.status() ?? noCounts), ...status };
    },
    coldLogs: {
      open: (partition) => new TieredLog(partition, host),
      spanOf: (ref) => ifTiered(remotePointerOf(core.view.image, ref)),
    },
    operations: operationSet({ ...objectStorageOperations, deleteTopics }, own),
    peerCalls: [...backupCalls(cuts), repairCall(remote)],
    healthFacts: ({ mayName }) => ({ objectStore: visibleStatusOf(own, mayName) }),
    healthSchemas: { objectStore: v.exactOptional(v.nullable(statusSchema)) },
    clusterHealthFacts: async (scope) => ({
      restoring: await sampleItems(scope, core.view.topics(), ({ name }) => {
        return isImporting(core.view.image, name) && { topic: name, text: name };
      }),
    }),
    start() {
      remote?.start();
      backups?.start();
    },
    onLeader(leader) {
      cuts?.onLeader(leader);
      remote?.onLeader(leader);
      tiering?.onLeader(leader);
      disabler?.schedule();
    },
    onMetadata(change) {
      remote?.onMetadata(change);
      tiering?.onMetadata(change);
      resumeLeaders(host);
      if (change.delta.configs.length > 0) disabler?.schedule();
    },
    stop() {
      for (const part of [cuts, remote, tiering, backups, disabler]) part?.stop();
    },
  };
}

function createRemoteStorage(options: Options, core: Components): RemoteStorage | undefined {
  const { settings, crc32c, timers, rng, log } = options;
  const { store } = settings;
  if (store === undefined) return undefined;
  const { view, client, sync, clock, sender, partitions } = core;
  const limits = { ...defaultRemoteLimits, ...settings.limits };
  const context = { view, client, sync, clock, store, crc32c, timers, rng, log, limits, sender };
  const url = options.config.staticConfigs.get("sordini.object.store.url") ?? "";
  return new RemoteStorage({ ...context, url, callPeer: core.callPeer }, partitions);
}
