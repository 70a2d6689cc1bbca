import type { Steps } from "@sordini/base";
import type { CommandReply, Plan } from "../commands.ts";
import type { Image } from "../image.ts";
import { changesPerPlanMax, partitionsPerPlanMax, partitionsPerStepMax } from "../limits.ts";
import type { MetadataRecord, PartitionChanged, PartitionRecord } from "../records.ts";
import { replay, replayAll } from "../replay.ts";

/**
 * A plan in the making. Each record is replayed as it is added, so that later decisions of the same
 * command see the earlier ones, and a record that cannot be replayed is found before it is
 * committed.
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

  /** The image as it will be once the records so far have committed. */
  get image(): Image {
    return this.#image;
  }

  /** How many more partitions this plan may create or change (B23). */
  get partitionsLeft(): number {
    return partitionsPerPlanMax - this.#partitions;
  }

  /** The same where the rest can wait for another plan. */
  get changesLeft(): number {
    return changesPerPlanMax - this.#partitions;
  }

  add(record: MetadataRecord): void {
    this.#image = replay(this.#image, record);
    this.#records.push(record);
    if (record.kind === "partition" || record.kind === "partitionChanged") this.#partitions++;
  }

  /** New or changed partitions, none of which is decided by the others. */
  *addPartitions(records: readonly (PartitionRecord | PartitionChanged)[]): Steps<void> {
    for (let from = 0; from < records.length; from += partitionsPerStepMax) {
      if (from > 0) yield;
      const some = records.slice(from, from + partitionsPerStepMax);
      this.#image = replayAll(this.#image, some);
      for (const record of some) this.#records.push(record);
      this.#partitions += some.length;
    }
  }

  /** The finished plan, or with `validateOnly` its reply alone. */
  plan<R extends CommandReply>(reply: R, { validateOnly } = { validateOnly: false }): Plan<R> {
    return validateOnly
      ? { records: [], reply, image: this.#before }
      : { records: this.#records, reply, image: this.#image };
  }
}
