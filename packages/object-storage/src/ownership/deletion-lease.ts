import type { Millis } from "@sordini/base";
import { brokersOf, isLive } from "@sordini/metadata";
import { callOptionsFor, listAll, putDocument } from "../format/index.ts";
import { asStoreError, type RemoteContext } from "../context.ts";
import type { StoreIdentity } from "./store-identity.ts";

/** The lease is acquired after this many renewals in a row have found no other cluster. */
const renewalsMin = 5;

/**
 * Allows the live broker with the lowest id to delete objects while no other cluster uses them
 * (I97). A cluster on copies of our disks has all of our stored ids, but its metadata does not
 * reach our objects. So every broker keeps writing a heartbeat object with its incarnation id. The
 * heartbeat of an unregistered process is removed, and reveals another cluster if it returns.
 */
export class DeletionLease {
  /** Why this broker's heartbeat or lease cannot be renewed, or null. */
  error: string | null = null;
  readonly #context: RemoteContext;
  readonly #identity: StoreIdentity;
  /** Renewals are counted instead of time, because an outage of the store hides other clusters. */
  #renewalsNeeded = renewalsMin;
  #hasFoundOtherCluster = false;
  /** The heartbeats that were removed since the lease was last held. */
  #removed = new Set<string>();

  constructor(context: RemoteContext, identity: StoreIdentity) {
    this.#context = context;
    this.#identity = identity;
  }

  get isHeld(): boolean {
    return this.#isResponsible && this.#renewalsNeeded === 0;
  }

  /** Writes the heartbeat and renews the lease. Returns the pause before the next call. */
  async renew(): Promise<Millis> {
    const { view, limits, sender } = this.#context;
    if (!this.#isResponsible) {
      this.#renewalsNeeded = renewalsMin;
      this.#hasFoundOtherCluster = false;
    }
    if (!this.#identity.isVerified) return limits.retryMs;
    const prefix = `${view.clusterId}/heartbeats/`;
    try {
      await putDocument(this.#context, prefix + sender().incarnationId, {});
      if (this.#isResponsible) await this.#checkHeartbeats(prefix);
    } catch (error) {
      this.#renewalsNeeded = Math.max(1, this.#renewalsNeeded);
      this.#report(asStoreError(error).message);
      return limits.retryMs;
    }
    this.#report(this.#hasFoundOtherCluster ? otherClusterMessage : null);
    return Math.ceil(limits.collectGraceMs / renewalsMin);
  }

  get #isResponsible(): boolean {
    const { image, nodeId } = this.#context.view;
    return this.#identity.isVerified && brokersOf(image).find(isLive)?.brokerId === nodeId;
  }

  async #checkHeartbeats(prefix: string): Promise<void> {
    const { view, store } = this.#context;
    const registered = new Set(brokersOf(view.image).map((each) => prefix + each.incarnationId));
    const unregistered: string[] = [];
    for await (const { name } of listAll(store, prefix)) {
      if (!registered.has(name)) unregistered.push(name);
    }
    const hasReturned = unregistered.some((name) => this.#removed.has(name));
    if (hasReturned) {
      this.#renewalsNeeded = renewalsMin;
      this.#hasFoundOtherCluster = true;
    }
    for (const name of unregistered) {
      await store.delete(name, callOptionsFor());
      this.#removed.add(name);
    }
    if (!hasReturned) this.#renewalsNeeded = Math.max(0, this.#renewalsNeeded - 1);
    if (this.#renewalsNeeded > 0) return;
    this.#hasFoundOtherCluster = false;
    this.#removed = new Set(unregistered);
  }

  #report(reason: string | null): void {
    if (reason !== null && this.error === null) {
      this.#context.log.warn("Cannot delete unused objects from the object store", { reason });
    }
    this.error = reason;
  }
}

const otherClusterMessage =
  "A broker that is not registered here uses this cluster's objects. If a second cluster runs on " +
  "copies of this cluster's disks, stop it or change its sordini.object.store.url.";
