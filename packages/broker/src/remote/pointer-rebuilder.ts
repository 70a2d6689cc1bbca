import { type Epoch, sleep } from "@sordini/base";
import { partitionOf, pointerRevisionOf, remotePointerOf } from "@sordini/metadata";
import { ObjectStoreError, partitionPrefixOf } from "@sordini/remote";
import { mayBeOutdated } from "../downloads/outdated-pointers.ts";
import type { Partition } from "../replicas/partition.ts";
import { asStoreError, type RemoteContext } from "./context.ts";
import type { PointerCommitter } from "./pointer-committer.ts";
import { rebuildManifest } from "./recovered-pointers.ts";
import type { StoreIdentity } from "./store-identity.ts";

const rebuildsMax = 16;

/**
 * After a quorum recovery, only the store knows whether a partition is tiered, and where its log
 * starts and ends. An elected leader therefore takes its role only with a rebuilt pointer (I95).
 */
export class PointerRebuilder {
  /** Why partitions are still waiting, or null. */
  error: string | null = null;
  readonly #context: RemoteContext;
  readonly #identity: StoreIdentity;
  readonly #committer: PointerCommitter;
  readonly #queued = new Set<Partition>();
  readonly #running = new Set<Partition>();
  /** The leader epoch in which the store turned out to have lost all manifests of a partition. */
  readonly #lostIn = new WeakMap<Partition, Epoch>();
  #isStopped = false;

  constructor(context: RemoteContext, identity: StoreIdentity, committer: PointerCommitter) {
    this.#context = context;
    this.#identity = identity;
    this.#committer = committer;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Returns true if the replica may lead. Otherwise its role is assigned again later. */
  prepare(partition: Partition): boolean {
    if (this.#running.has(partition)) return false;
    if (this.#waitingEpochOf(partition) === null) return true;
    this.#queued.add(partition);
    this.#startQueued();
    return false;
  }

  #waitingEpochOf(partition: Partition): Epoch | null {
    const { image, nodeId } = this.#context.view;
    const { ref, log, isInternal, remotePointer: pointer } = partition;
    const state = partitionOf(image, ref);
    if (state?.leader !== nodeId) return null;
    // The recovery may also have lost the store's id. A log that starts at 0 lacks no record.
    if (image.remote.storeId === null && log?.logStart === 0) return null;
    const canBeTiered = !isInternal && log?.config.compaction === null;
    if (!canBeTiered || this.#lostIn.get(partition) === state.leaderEpoch) return null;
    return mayBeOutdated(image, pointer, state.leaderEpoch) ? state.leaderEpoch : null;
  }

  #startQueued(): void {
    for (const partition of this.#queued) {
      if (this.#running.size >= rebuildsMax || this.#isStopped) return;
      this.#queued.delete(partition);
      this.#running.add(partition);
      void this.#run(partition);
    }
  }

  async #run(partition: Partition): Promise<void> {
    const { timers, limits, log } = this.#context;
    try {
      await this.#rebuild(partition);
    } catch (error) {
      const { message: reason } = asStoreError(error);
      const fields = { partition: partition.name, reason };
      if (this.error === null) log.error("A leader is waiting for the object store", fields);
      this.error = `${partition.name} needs the store after a quorum recovery: ${reason}`;
      await sleep(timers, limits.retryMs);
    }
    this.#running.delete(partition);
    const isOver = this.#running.size === 0 && this.#waitingEpochOf(partition) === null;
    if (isOver) this.error = null;
    // The end of exclusive work makes the manager assign the role, which retries a failure.
    partition.exclusively(() => Promise.resolve());
    this.#startQueued();
  }

  async #rebuild(partition: Partition): Promise<void> {
    const { view, store, crc32c, rng, timers, limits } = this.#context;
    const { image, clusterId } = view;
    const { storeId } = image.remote;
    const { ref, topicName: topic } = partition;
    const leaderEpoch = this.#waitingEpochOf(partition);
    if (leaderEpoch === null) return;
    const { isVerified, error } = this.#identity;
    if (!isVerified && error !== null) throw new ObjectStoreError("unavailable", error);
    if (!isVerified || storeId === null) return sleep(timers, limits.uploadCheckMs);
    const target = { store, crc32c, prefix: partitionPrefixOf({ clusterId, ...ref }) };
    const salvaged = remotePointerOf(image, ref);
    const rebuilt = await rebuildManifest(target, { topic, salvaged, leaderEpoch, rng });
    if (rebuilt === null) this.#lostIn.set(partition, leaderEpoch);
    if (rebuilt === null || this.#isStopped) return;
    const { pointer } = rebuilt;
    const revision = pointerRevisionOf(image, ref) + 1;
    await this.#committer.commit({ ...ref, leaderEpoch, revision, pointer }, storeId);
  }
}
