import { isRestoring } from "@sordini/metadata";
import { Backups } from "./backup/backups.ts";
import { backupCalls } from "./backup/peer-calls.ts";
import type { BrokerOptions } from "../../broker/src/broker-options.ts";
import type { Components } from "../../broker/src/components.ts";
import type { BrokerFeature } from "../../broker/src/feature.ts";
import { sampleItems } from "../../broker/src/health-source.ts";
import { defaultRemoteLimits } from "./context.ts";
import { objectStoreStatusOf } from "./ownership/object-store-status.ts";
import { RemoteStorage } from "./remote-storage.ts";
import { Tiering } from "./tiering/tiering.ts";
import { objectStorageOperations } from "../../broker/src/requests/broker-api.ts";
import { operationSet } from "../../broker/src/requests/operation.ts";

/** The parts that replicas, retention and the metrics call. They are undefined without a store. */
export interface StoreParts {
  readonly remote: RemoteStorage | undefined;
  readonly tiering: Tiering | undefined;
  readonly backups: Backups | undefined;
}

/**
 * Creates the feature with uploads, tiering, backups and restores. Without a store it still accepts
 * a restore, and tells its other callers which setting is missing.
 */
export function createObjectStorage(
  options: BrokerOptions,
  core: Components,
): BrokerFeature & { readonly parts: StoreParts } {
  const remote = createRemoteStorage(options, core);
  const tiering = remote && new Tiering({ ...options, ...core, remote });
  const backups = remote && new Backups({ ...remote.context, ...core, remote });
  const own = { ...core, remote, backups, restore: { ...options, ...core, remote } };
  return {
    parts: { remote, tiering, backups },
    operations: operationSet(objectStorageOperations, own),
    peerCalls: backupCalls(backups?.context),
    healthFacts: () => ({ objectStore: objectStoreStatusOf(own) }),
    clusterHealthFacts: async (scope) => ({
      restoring: await sampleItems(scope, core.view.topics(), ({ name }) => {
        return isRestoring(core.view.image, name) && { topic: name, text: name };
      }),
    }),
    start() {
      remote?.start();
      backups?.start();
    },
    onLeader(leader) {
      remote?.onLeader(leader);
      tiering?.onLeader(leader);
    },
    onMetadata(change) {
      remote?.onMetadata(change);
      tiering?.onMetadata(change);
    },
    stop() {
      for (const part of [remote, tiering, backups]) part?.stop();
    },
  };
}

function createRemoteStorage(options: BrokerOptions, core: Components): RemoteStorage | undefined {
  const { objectStore: store, crc32c, timers, rng, log } = options;
  if (store === undefined) return undefined;
  const { view, client, sync, clock, sender, partitions } = core;
  const limits = { ...defaultRemoteLimits, ...options.remoteLimits };
  const context = { view, client, sync, clock, store, crc32c, timers, rng, log, limits, sender };
  return new RemoteStorage(context, partitions);
}
