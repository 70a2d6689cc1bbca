import { storeCleanupIntervalMsMax } from "@sordini/base";
import type { FeatureFactory } from "@sordini/broker";
import { createAppMonitor } from "@sordini/broker/apps";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { objectStorage } from "@sordini/object-storage/feature";
import { createQueues } from "@sordini/queues";
import type { ServerConfig } from "@sordini/server-config";

/** Lists the features that a server adds to its broker (docs/design/requests.md#features). */
export function featuresOf(config: ServerConfig): FeatureFactory[] {
  const { objectStoreUrl } = config;
  const limits = {
    collectGraceMs: config.number("sordini.object.store.cleanup.interval.ms"),
    collectGraceMsMax: storeCleanupIntervalMsMax,
  };
  const store = objectStoreUrl === null ? undefined : openObjectStore(objectStoreUrl);
  return [createQueues, createAppMonitor, objectStorage({ store, limits })];
}
