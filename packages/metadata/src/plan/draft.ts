import { type Failure, itemsPerTickMax, type NodeId, type Rng, type Steps } from "@sordini/base";
import type { DiskUsages } from "../disk-usage.ts";
import type { Image } from "../image.ts";
import { changesPerPlanMax, partitionsPerPlanMax } from "../limits.ts";
import type { LeaderlessPartition, ReportedLog } from "../log-comparison.ts";
import type { MetadataRecord, PartitionRecord, PartitionUpdate } from "../records.ts";
import { replay, replayAll } from "../replay.ts";

/** The result of planning. The caller commits `records` as one batch and then sends `reply`. */
export interface Plan<R> {
  readonly records: readonly MetadataRecord[];
  readonly reply: R;
  /** The image after the records have been replayed. */
  readonly image: Image;
}

/** The result of a planning function. A slow function returns steps, so that it can yield. */
export type PlanResult<R> = Plan<R> | Failure | Steps<Plan<R> | Failure>;

/** The inputs of planning other than the image. */
export interface PlanContext {
  /** The source of randomness for topic ids and replica placement. */
  readonly rng: Rng;
  /** The settings from server.properties, by key. */
  readonly staticConfigs: ReadonlyMap<string, string>;
  /** What the brokers have reported. A move to a broker that is too full is refused. */
  readonly disks?: DiskUsages;
  /** Returns the logs that brokers have reported for a partition in this leader epoch. */
  readonly reportedLogs?: (
    partition: LeaderlessPartition,
  ) => ReadonlyMap<NodeId, ReportedLog> | undefined;
}

/**
 * A plan under construction. Each record is replayed as it is added, so later decisions of the same
 * command see its effect, and a record that cannot be replayed is caught before it is committed.
 */
export class Draft {
  readonly #before: Image;
  readonly #records: MetadataRecord[] = [];
  #image: Image;
  #partitions = 0;

  constructor(image: Image) {
    this.#before = image;
    this.#image = image;
  }

  /** The image after all records added so far. */
  get image(): Image {
    return this.#image;
  }

  /** The number of partitions that this plan may still create or change (B23). */
  get partitionsLeft(): number {
    return partitionsPerPlanMax - this.#partitions;
  }

  /** Like `partitionsLeft`, but with the lower limit for work that can span several plans. */
  get changesLeft(): number {
    return changesPerPlanMax - this.#partitions;
  }

  add(record: MetadataRecord): void {
    this.#image = replay(this.#image, record);
    this.#records.push(record);
    if ("partitionEpoch" in record) this.#partitions++;
  }

  /** Adds independent partition records in bulk, yielding between steps. */
  *addPartitions(records: readonly (PartitionRecord | PartitionUpdate)[]): Steps<void> {
    for (let from = 0; from < records.length; from += itemsPerTickMax) {
      if (from > 0) yield;
      const chunk = records.slice(from, from + itemsPerTickMax);
      this.#image = replayAll(this.#image, chunk);
      for (const record of chunk) this.#records.push(record);
      this.#partitions += chunk.length;
    }
  }

  /** Returns the finished plan. With `validateOnly`, the plan has the reply but no records. */
  plan<R>(reply: R, { validateOnly } = { validateOnly: false }): Plan<R> {
    return validateOnly
      ? { records: [], reply, image: this.#before }
      : { records: this.#records, reply, image: this.#image };
  }
}
