import type { Timer, Timers } from "@sordini/base";
import {
  type Components,
  internalTimeoutMs,
  type LeaderReplica,
  leaderReplicaOf,
  type Partition,
} from "@sordini/broker/feature";
import {
  partitionOf,
  type PointerChange,
  pointerRevisionOf,
  pointersPerCommitMax,
} from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { tieredPointerOf } from "../pointers.ts";

type Options = Pick<Components, "view" | "client" | "sender" | "partitions"> & {
  readonly timers: Timers;
};

const stepPauseMs = 500;

/** Returns the next pointer on the way to disabling tiering, or `current` to wait. */
export function towardsUntiered(current: RemotePointer, leader: LeaderReplica): RemotePointer {
  if (leader.localStart > current.logStart) return { ...current, logStart: leader.localStart };
  // Afterwards the local start of any electable replica may become the log start.
  return leader.lowWatermark >= current.logStart ? { ...current, isTiered: false } : current;
}

/** Disables the tiering of topics on a broker without a store, which has no `Tiering`. */
export class TieringDisabler {
  readonly #options: Options;
  #timer: Timer | null = null;
  #isStopped = false;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Checks this broker's leaders soon, if the cluster has a store. */
  schedule(): void {
    const { view, timers } = this.#options;
    if (view.image.remote.storeId === null || this.#isStopped) return;
    this.#timer ??= timers.after(stepPauseMs, () => void this.#step());
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #step(): Promise<void> {
    const { view, client, sender, partitions } = this.#options;
    const { storeId } = view.image.remote;
    const disabled = partitions.list.filter((each) => this.#isDisabled(each));
    const steps = await Promise.all(disabled.map((each) => this.#nextChange(each)));
    const changes = steps.filter((each) => each !== null).slice(0, pointersPerCommitMax);
    if (storeId !== null && changes.length > 0) {
      // The next step reads the outcome from the metadata, and repeats what has failed.
      await client.submit(
        { kind: "commitPointers", ...sender(), storeId, changes },
        internalTimeoutMs,
      );
    }
    this.#timer = null;
    if (disabled.length > 0) this.schedule();
  }

  #isDisabled(partition: Partition): boolean {
    const { view } = this.#options;
    return (
      tieredPointerOf(partition) !== null &&
      !view.topicSetting(partition.topicName, "remote.storage.enable") &&
      view.topicSetting(partition.topicName, "remote.log.delete.on.disable")
    );
  }

  async #nextChange(partition: Partition): Promise<PointerChange | null> {
    const { image } = this.#options.view;
    const { ref, log } = partition;
    const leader = leaderReplicaOf(partition);
    const current = tieredPointerOf(partition);
    const leaderEpoch = partitionOf(image, ref)?.leaderEpoch;
    if (leader === null || current === null || leaderEpoch === undefined) return null;
    if (log?.acceptsDeletions === true && !partition.isBusy) {
      // An earlier leader may have raised only the pointer.
      await partition
        .raiseLogStart(Math.min(current.logStart, leader.highWatermark))
        .catch((error: unknown) => partition.failed(error));
    }
    const pointer = towardsUntiered(current, leader);
    if (pointer === current) return null;
    return { ...ref, leaderEpoch, revision: pointerRevisionOf(image, ref) + 1, pointer };
  }
}
