import type { Offset } from "@sordini/base";
import { baseOffsetAt } from "@sordini/records";
import { LogCorruptError, type PartitionLog, asStorageError } from "@sordini/storage";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimProcess } from "../world/sim-process.ts";
import { LoadLoop } from "./load-loop.ts";

/**
 * Readers that stop in the uncommitted part of a log and resume there once it is committed. By
 * then, a truncation may have replaced it with another leader's batches. Slow followers do the
 * same, but too rarely for a test, so these readers access the logs directly.
 */
export class Stragglers extends LoadLoop {
  readonly #cluster: SimCluster;
  readonly #process: SimProcess;
  readonly #chance: Chance;
  readonly #mayFlipBits: boolean;
  /** The offsets at which readers have stopped. */
  readonly #stops = new WeakMap<PartitionLog, Set<Offset>>();

  constructor(cluster: SimCluster, { mayFlipBits }: { readonly mayFlipBits: boolean }) {
    super();
    this.#cluster = cluster;
    this.#process = cluster.newClient();
    this.#chance = new Chance(cluster.world.stream("stragglers"));
    this.#mayFlipBits = mayFlipBits;
  }

  protected override async next(): Promise<void> {
    await this.#process.sleep(this.#chance.within(10, 60));
    for (const { broker } of this.#cluster.nodes()) {
      for (const { log, replica, isBusy } of broker?.replicas ?? []) {
        if (log?.online === true && !isBusy) this.#visit(log, replica.highWatermark);
      }
    }
  }

  /** Does not await the reads, because a read never completes if its process dies. */
  #visit(log: PartitionLog, highWatermark: Offset): void {
    const stops = this.#stops.get(log) ?? new Set();
    this.#stops.set(log, stops);
    for (const stop of stops) {
      if (stop >= highWatermark) continue;
      stops.delete(stop);
      void this.#readBatch(log, stop);
    }
    if (this.#cluster.shape.erratic) void this.#readAfterSnapshot(log);
    if (highWatermark >= log.logEnd) return;
    const offset = this.#chance.between(highWatermark, log.logEnd - 1);
    void this.#readBatch(log, offset).then((stop) => stops.add(stop));
  }

  /** Reads at the end of a snapshot, whose stored file position may predate a truncation. */
  async #readAfterSnapshot(log: PartitionLog): Promise<void> {
    const snapshot = await log.loadSnapshot().catch((error: unknown) => void asStorageError(error));
    if (snapshot && log.online) await this.#readBatch(log, snapshot.end);
  }

  /** Reads one batch and returns the next offset. */
  async #readBatch(log: PartitionLog, offset: Offset): Promise<Offset> {
    if (offset < log.logStart || offset >= log.logEnd) return offset;
    try {
      const { recordSets, nextOffset } = await log.read({
        offset,
        bytesMax: 1,
        end: log.logEnd,
      });
      const first = recordSets[0] === undefined ? offset : baseOffsetAt(recordSets[0], 0);
      // Only the cleaner leaves gaps, here or on the replica that this one was copied from.
      if (first <= offset || this.#cluster.shape.cleanerBackoffMs > 0) return nextOffset;
      throw new InvariantViolation("I45", `a read at offset ${offset} began at ${first}`);
    } catch (error) {
      const storageError = asStorageError(error);
      if (this.#mayFlipBits || !(storageError instanceof LogCorruptError)) return offset;
      throw new InvariantViolation(
        "I45",
        `corruption without a disk fault: ${storageError.message}`,
      );
    }
  }
}
