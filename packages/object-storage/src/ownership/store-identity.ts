import { isFailure, type Millis, randomUuid, type Uuid } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker/feature";
import { brokersOf, hasTieredPartitions } from "@sordini/metadata";
import { callOptionsFor, listAll, markersPrefix, putDocument } from "../format/index.ts";
import { asStoreError, type RemoteContext } from "../context.ts";

/**
 * Verifies that this broker sees the store that the pointers refer to (I94). The metadata names a
 * marker object with a random name, which no other store can have.
 */
export class StoreIdentity {
  /** The error message of the latest check, or null if it succeeded. */
  error: string | null = null;
  /** Whether another cluster with the same id has used the store. */
  isRefused = false;
  readonly #context: RemoteContext;
  #verifiedId: Uuid | null = null;
  /** The id that this broker proposes. Retries reuse it, so that they leave no further objects. */
  #proposedId: Uuid | null = null;

  constructor(context: RemoteContext) {
    this.#context = context;
  }

  /** Whether this broker has found the cluster's marker. An outage of the store leaves it true. */
  get isVerified(): boolean {
    const { storeId } = this.#context.view.image.remote;
    return storeId !== null && storeId === this.#verifiedId;
  }

  /** Checks the marker, and returns the pause before the next check. */
  async check(): Promise<Millis> {
    const { view, limits, log } = this.#context;
    if (!view.isCaughtUp) return limits.uploadCheckMs / 10;
    const reason = await this.#verify().catch((error: unknown) => asStoreError(error).message);
    if (reason !== null && reason !== this.error) {
      log.error("Cannot use the object store", { reason });
    }
    this.error = reason;
    return reason === null ? limits.markerCheckMs : limits.retryMs;
  }

  get #prefix(): string {
    return `${this.#context.view.clusterId}/stores/`;
  }

  async #verify(): Promise<string | null> {
    const { view, store } = this.#context;
    const refusal = this.isVerified ? null : await this.#checkClaims();
    if (refusal !== null) return refusal;
    const { storeId } = view.image.remote;
    if (storeId === null) return this.#adopt(null);
    if (storeId === this.#proposedId) this.#proposedId = null;
    try {
      await store.get(this.#prefix + storeId, callOptionsFor());
    } catch (error) {
      if (asStoreError(error).kind !== "missing") throw error;
      this.#verifiedId = null;
      return (await this.#checkClaims()) ?? this.#replace(storeId);
    }
    if (this.#verifiedId !== storeId) await this.#claim(storeId);
    this.#verifiedId = storeId;
    return null;
  }

  /**
   * Writes one object per log directory to show that this cluster owns the prefix. This follows the
   * commit of the store's id, so a failed proposal leaves no claim.
   */
  async #claim(storeId: Uuid): Promise<void> {
    const { image, clusterId } = this.#context.view;
    const own = image.brokers.get(this.#context.view.nodeId);
    for (const directoryId of own?.directoryIds ?? []) {
      await putDocument(this.#context, `${clusterId}/claims/${storeId}.${directoryId}`, {});
    }
  }

  /**
   * Returns an error if only another cluster has claimed the prefix. Operators reuse cluster ids,
   * but the ids of log directories are random, and survive the loss of all metadata.
   */
  async #checkClaims(): Promise<string | null> {
    const { view, store, sync } = this.#context;
    const prefix = `${view.clusterId}/claims/`;
    const claimed = new Set<string | null>();
    for await (const { name } of listAll(store, prefix)) {
      for (const id of name.slice(prefix.length).split(".")) claimed.add(id);
    }
    const isForeign = () =>
      claimed.size > 0 &&
      !claimed.has(view.image.remote.storeId) &&
      !brokersOf(view.image).some((each) => each.directoryIds.some((id) => claimed.has(id)));
    // Another broker of this cluster may have adopted the store a moment ago.
    if (isForeign() && !(await sync.barrier(internalTimeoutMs))) {
      return "Cannot check who owns the object store, because the active controller is unreachable";
    }
    this.isRefused = isForeign();
    if (!this.isRefused) return null;
    return (
      `Another cluster with the id ${view.clusterId} has used this object store, so this one ` +
      "uploads nothing and has no backups. Set sordini.object.store.url to another path, or " +
      "create this cluster with another id. `sordini restore --from` can still read the store."
    );
  }

  /**
   * Adopts this broker's store in place of the cluster's, or returns the reason why it cannot. Each
   * broker that cannot find the marker writes a note to its store. If the notes of all brokers are
   * in one store, the operator has moved the cluster there.
   */
  async #replace(storeId: Uuid): Promise<string | null> {
    const { view, store, sender } = this.#context;
    const problem =
      `The object store of broker ${view.nodeId} is not the one that the cluster has been using: ` +
      `it lacks ${this.#prefix}${storeId}. ` +
      "Set sordini.object.store.url to the same shared store on every broker.";
    if (hasTieredPartitions(view.image)) {
      return `${problem} Topics are tiered, so a new store needs a copy of all objects.`;
    }
    const prefix = `${this.#prefix}${storeId}.missing/`;
    const own = prefix + sender().brokerEpoch;
    const names = new Set<string>();
    for await (const { name } of listAll(store, prefix)) names.add(name);
    if (!names.has(own)) await putDocument(this.#context, own, {});
    names.add(own);
    const others = brokersOf(view.image).filter((each) => !names.has(prefix + each.brokerEpoch));
    if (others.length === 0) return this.#adopt(storeId);
    const ids = others.map(({ brokerId }) => brokerId).join(", ");
    return `${problem} The cluster changes to this store once these brokers see it too: ${ids}.`;
  }

  async #adopt(previousStoreId: Uuid | null): Promise<string | null> {
    const { view, client, sync, sender, rng, log } = this.#context;
    const { clusterId } = view;
    const storeId = (this.#proposedId ??= randomUuid(rng));
    await putDocument(this.#context, markersPrefix + clusterId, { clusterId });
    await putDocument(this.#context, this.#prefix + storeId, {});
    const command = { kind: "adoptObjectStore", ...sender(), storeId, previousStoreId } as const;
    const reply = await client.submit(command, internalTimeoutMs);
    if (isFailure(reply)) return reply.message;
    await sync.barrier(internalTimeoutMs);
    if (view.image.remote.storeId === previousStoreId) {
      return "This broker has not yet replayed the metadata that names the object store";
    }
    if (previousStoreId !== null) {
      log.warn("The cluster has changed to a new object store, and uploads everything again");
    }
    return this.#verify();
  }
}
