import { type Epoch, type Failure, failure, type Offset, type Uuid } from "@sordini/base";
import type { LeaderReplica, Partition } from "@sordini/broker/feature";
import { partitionOf, pointerRevisionOf, remotePointerOf } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import {
  getManifest,
  type Manifest,
  partitionPrefixOf,
  type PartitionTarget,
} from "../format/index.ts";
import type { RemoteContext } from "../context.ts";
import type { PointerCommitter } from "./pointer-committer.ts";
import { uploadStartOf } from "./diverged-logs.ts";
import { mayBeOutdated } from "./outdated-pointers.ts";

type Edit = (current: RemotePointer | undefined) => RemotePointer | undefined;

/**
 * A leader's access to the copy of its partition, for one leader epoch and one store. It serializes
 * the changes of the pointer. They need the controller, but never wait for the store.
 */
export class RemoteLog {
  readonly partition: Partition;
  readonly leader: LeaderReplica;
  readonly leaderEpoch: Epoch;
  readonly target: PartitionTarget;
  readonly #context: RemoteContext;
  readonly #committer: PointerCommitter;
  readonly #storeId: Uuid | null;
  #changes: Promise<unknown> = Promise.resolve();
  #cached: { readonly file: string; readonly manifest: Manifest } | null = null;

  constructor(
    { partition, leader }: Pick<RemoteLog, "partition" | "leader">,
    context: RemoteContext,
    committer: PointerCommitter,
  ) {
    const { store, crc32c, view } = context;
    this.partition = partition;
    this.leader = leader;
    this.leaderEpoch = leader.state.leaderEpoch;
    const prefix = partitionPrefixOf({ clusterId: view.clusterId, ...leader.ref });
    this.target = { store, crc32c, prefix };
    this.#context = context;
    this.#committer = committer;
    this.#storeId = view.image.remote.storeId;
  }

  get pointer(): RemotePointer | undefined {
    return remotePointerOf(this.#context.view.image, this.leader.ref);
  }

  /** The offset at which the committed copy continues. */
  get uploadStart(): Offset {
    return uploadStartOf(this.pointer ?? { logStart: 0, end: 0 });
  }

  /** The sequence of the next manifest. */
  get nextSequence(): number {
    return (this.pointer?.sequence ?? 0) + 1;
  }

  /** False once the leader epoch has ended, or the cluster has changed its store. */
  get isCurrent(): boolean {
    const { image } = this.#context.view;
    if (this.partition.role !== this.leader || image.remote.storeId !== this.#storeId) return false;
    return partitionOf(image, this.leader.ref)?.leaderEpoch === this.leaderEpoch;
  }

  /** True after a quorum recovery, until the pointer has been rebuilt from the store. */
  get mayBeOutdated(): boolean {
    return mayBeOutdated(this.#context.view.image, this.leader.ref, this.pointer);
  }

  /**
   * Returns the manifest that the pointer names at the time of the call, or null without a pointer.
   * It may still list extents below the log start. Rejects with an ObjectStoreError.
   */
  async manifest(): Promise<Manifest | null> {
    const file = this.pointer?.manifest;
    if (file === undefined) return null;
    if (this.#cached?.file === file) return this.#cached.manifest;
    const manifest = await getManifest(this.target, file);
    this.cacheManifest(file, manifest);
    return manifest;
  }

  /** Returns the manifest with this name if it is in memory. */
  knownManifest(file: string): Manifest | undefined {
    return this.#cached?.file === file ? this.#cached.manifest : undefined;
  }

  /** Keeps a manifest in memory, if it is the current one. */
  cacheManifest(file: string, manifest: Manifest): void {
    if (this.pointer?.manifest === file) this.#cached = { file, manifest };
  }

  /**
   * Commits the result of `edit`, which is called after all earlier changes and may return its
   * argument. Resolves to null when this broker has replayed the change. It has no timeout, and
   * fails only when `isCurrent` has become false, so callers must bound their pending calls.
   */
  change(edit: Edit): Promise<Failure | null> {
    const result = this.#changes.then(async () => {
      if (this.isCurrent && (await this.#commit(edit(this.pointer)))) return null;
      const message = `Leader epoch ${this.leaderEpoch} of ${this.leader.name} has ended`;
      return failure("NOT_LEADER_OR_FOLLOWER", message);
    });
    this.#changes = result;
    return result;
  }

  async #commit(pointer: RemotePointer | undefined): Promise<boolean> {
    if (pointer === undefined || pointer === this.pointer) return true;
    const { ref } = this.leader;
    const revision = pointerRevisionOf(this.#context.view.image, ref) + 1;
    const change = { ...ref, leaderEpoch: this.leaderEpoch, revision, pointer };
    return this.#storeId !== null && this.#committer.commit(change, this.#storeId);
  }
}
