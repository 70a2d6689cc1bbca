import { type Epoch, joinBytes, sleep } from "@sordini/base";
import type { Partition } from "@sordini/broker/feature";
import { partitionOf, pointerRevisionOf, remotePointerOf } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { ObjectStoreError, partitionPrefixOf, type PartitionTarget } from "../format/index.ts";
import { encodeProducers } from "@sordini/replication";
import type { LogSnapshot } from "@sordini/storage";
import { mayBeOutdated } from "./outdated-pointers.ts";
import { asStoreError, type RemoteContext } from "../context.ts";
import { hasDiverged } from "./diverged-logs.ts";
import type { PointerCommitter } from "./pointer-committer.ts";
import { rebuildManifest } from "./recovered-pointers.ts";
import type { StoreOwnership } from "../ownership/store-ownership.ts";
import { downloadProducers } from "./uploaded-producers.ts";
import { pointerOf, tieredPointerOf } from "../pointers.ts";

interface DownloadedProducers {
  /** The copy at whose end the snapshot was taken. */
  readonly pointer: RemotePointer;
  readonly snapshot: LogSnapshot;
}

const rebuildsMax = 16;

/**
 * Downloads what an elected leader needs before it takes its role. After a quorum recovery, only
 * the store knows whether a partition is tiered, and where its log starts and ends (I95). If the
 * leader lacks tiered records, only the store knows which batches their producers may retry (I27).
 */
export class TieredStateRebuilder {
  /** The latest error of the store that keeps a leader waiting, or null. */
  error: string | null = null;
  readonly #context: RemoteContext;
  readonly #ownership: StoreOwnership;
  readonly #committer: PointerCommitter;
  readonly #queued = new Set<Partition>();
  readonly #running = new Set<Partition>();
  /** The leader epoch in which the store turned out to have lost all manifests of a partition. */
  readonly #manifestsLostIn = new WeakMap<Partition, Epoch>();
  readonly #producers = new WeakMap<Partition, DownloadedProducers>();
  #isStopped = false;

  constructor(context: RemoteContext, ownership: StoreOwnership, committer: PointerCommitter) {
    this.#context = context;
    this.#ownership = ownership;
    this.#committer = committer;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Returns true if the elected leader has to wait for a download. */
  isPending(partition: Partition): boolean {
    return this.#running.has(partition) || this.#isWaiting(partition);
  }

  /** Starts the next download, after which the replica's state is decided again. */
  start(partition: Partition): void {
    if (this.#running.has(partition)) return;
    this.#queued.add(partition);
    this.#startQueued();
  }

  /** Returns the producer state with which a diverged log restarts, once nothing is pending. */
  takeProducers(partition: Partition): LogSnapshot | null {
    const downloaded = this.#producers.get(partition);
    this.#producers.delete(partition);
    return downloaded?.pointer === tieredPointerOf(partition) ? downloaded.snapshot : null;
  }

  #isWaiting(partition: Partition): boolean {
    return this.#waitingEpochOf(partition) !== null || this.#needsProducers(partition);
  }

  #needsProducers(partition: Partition): boolean {
    const { image, nodeId } = this.#context.view;
    const { ref, log } = partition;
    const pointer = tieredPointerOf(partition);
    if (pointer === null || pointer.end <= pointer.logStart) return false;
    if (log?.online !== true || partitionOf(image, ref)?.leader !== nodeId) return false;
    return hasDiverged(log, pointer) && this.#producers.get(partition)?.pointer !== pointer;
  }

  /** Returns the leader epoch that needs a rebuilt pointer, or null if the pointer is current. */
  #waitingEpochOf(partition: Partition): Epoch | null {
    const { image, nodeId } = this.#context.view;
    const { ref, log, isInternal } = partition;
    const state = partitionOf(image, ref);
    if (state?.leader !== nodeId) return null;
    const canBeTiered = !isInternal && log?.config.compaction === null;
    if (!canBeTiered || this.#manifestsLostIn.get(partition) === state.leaderEpoch) return null;
    return mayBeOutdated(image, ref, pointerOf(partition)) ? state.leaderEpoch : null;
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
      const leaderEpoch = this.#waitingEpochOf(partition);
      if (leaderEpoch !== null) await this.#rebuildPointer(partition, leaderEpoch);
      else if (this.#needsProducers(partition)) await this.#downloadProducers(partition);
    } catch (error) {
      const { message: reason } = asStoreError(error);
      const fields = { partition: partition.name, reason };
      if (this.error === null) log.error("A leader is waiting for the object store", fields);
      this.error = `${partition.name} needs the store before its leader can serve: ${reason}`;
      await sleep(timers, limits.retryMs);
    }
    this.#running.delete(partition);
    const isOver = this.#running.size === 0 && !this.#isWaiting(partition);
    if (isOver) this.error = null;
    // If the download has failed, the lifecycle starts it again.
    partition.decideAgain();
    this.#startQueued();
  }

  async #downloadProducers(partition: Partition): Promise<void> {
    const { view, clock, timers, log } = this.#context;
    const pointer = tieredPointerOf(partition) as RemotePointer;
    const options = {
      clock,
      log,
      expirationMs: view.setting("producer.id.expiration.ms"),
      acceptsLosses: view.topicSetting(partition.topicName, "remote.log.delete.on.disable"),
    };
    const state = await downloadProducers(
      { ...this.#targetOf(partition), timers },
      pointer,
      options,
    );
    const content = joinBytes([...encodeProducers(state, clock.monotonicMs())]);
    const snapshot = { end: state.end, epoch: pointer.lastEpoch, content };
    this.#producers.set(partition, { pointer, snapshot });
  }

  #targetOf({ ref }: Partition): PartitionTarget {
    const { view, store, crc32c } = this.#context;
    return { store, crc32c, prefix: partitionPrefixOf({ clusterId: view.clusterId, ...ref }) };
  }

  async #rebuildPointer(partition: Partition, leaderEpoch: Epoch): Promise<void> {
    const { view, rng, timers, limits } = this.#context;
    const { image } = view;
    const { storeId } = image.remote;
    const { ref, topicName: topic } = partition;
    const { isVerified, error } = this.#ownership;
    if (!isVerified && error !== null) throw new ObjectStoreError("unavailable", error);
    if (!isVerified || storeId === null) return sleep(timers, limits.uploadCheckMs);
    const target = this.#targetOf(partition);
    const salvaged = remotePointerOf(image, ref);
    const rebuilt = await rebuildManifest(target, { topic, salvaged, leaderEpoch, rng });
    if (rebuilt === null) this.#manifestsLostIn.set(partition, leaderEpoch);
    if (rebuilt === null || this.#isStopped) return;
    const { pointer } = rebuilt;
    const revision = pointerRevisionOf(image, ref) + 1;
    await this.#committer.commit({ ...ref, leaderEpoch, revision, pointer }, storeId);
  }
}
