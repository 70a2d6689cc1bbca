import type { Broker } from "@sordini/broker";
import { createQueues } from "@sordini/queues";
import { objectStorage, objectStorageOf, type RemoteLimits } from "../src/feature.ts";
import type { ObjectStore } from "../src/format/index.ts";

/** Returns the `brokerOptions` of a test cluster whose brokers have this feature. */
export function withStore(store: ObjectStore | undefined, limits: Partial<RemoteLimits> = {}) {
  return { features: [createQueues, objectStorage({ store, limits })] };
}

/** Returns the component that uploads a broker's partitions. The broker must have a store. */
export function remoteOf(broker: Broker) {
  return objectStorageOf(broker)!.storeParts.remote!;
}
