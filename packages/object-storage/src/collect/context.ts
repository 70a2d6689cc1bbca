import type { CallPeer, ClusterClock } from "@sordini/broker/feature";
import type { Image } from "@sordini/metadata";
import type { RemoteContext } from "../context.ts";
import type { StoreOwnership } from "../ownership/store-ownership.ts";

export interface CollectContext extends RemoteContext {
  readonly clock: ClusterClock;
  readonly callPeer: CallPeer;
  readonly ownership: Pick<StoreOwnership, "isVerified" | "isResponsible" | "mayDelete">;
}

/** The number of requests that the reconciler has in flight. */
export const concurrentCallsMax = 8;
/** The ownership of the store is checked again after this many deletions. */
export const deletionsPerCheckMax = 1000;

/** Returns a name that changes whenever the cluster or its store has been set back. */
export function lineageOf({ remote }: Image): string {
  return `${remote.storeId}.${remote.state?.validFrom}`;
}
