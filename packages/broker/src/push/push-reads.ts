import { type Failure, Fifo } from "@sordini/base";
import { asStorageError } from "@sordini/storage";
import { diskReadsMax } from "../limits.ts";
import type { AttachState, DiskRead, Followers, PushSender } from "../replicas/followers.ts";

/** An attached partition, with the state of its disk read. */
export interface ReadingPartition extends AttachState {
  readonly followers: Followers;
  /** True while a disk read is running or waiting to start. Its result is stored in `ready`. */
  isReading: boolean;
  /** True if the next read probably needs the disk, so it counts towards the limit on reads. */
  isCold: boolean;
  ready: AttachState["ready"];
}

export interface PushReadsOptions<P> {
  readonly sender: PushSender;
  /** Returns false if the partition has since been detached or attached again. */
  readonly isAttached: (partition: P) => boolean;
  /** Called when an attached partition has finished its read, or may now start one. */
  readonly onReady: (partition: P) => void;
  /** Called after `onReady` if the read has failed. */
  readonly onFailed: (partition: P, error: Failure) => void;
}

/** Tracks the disk reads for one follower's pushes, and limits how many run at a time. */
export class PushReads<P extends ReadingPartition> {
  readonly #options: PushReadsOptions<P>;
  readonly #parked = new Fifo<P>();
  #count = 0;

  constructor(options: PushReadsOptions<P>) {
    this.#options = options;
  }

  /** Parks the partition and returns true if too many disk reads are already running. */
  parkIfBusy(partition: P): boolean {
    if (!partition.isCold || partition.ready !== null || this.#count < diskReadsMax) return false;
    if (!partition.followers.hasMoreFor(this.#options.sender)) return false;
    partition.isReading = true;
    this.#parked.push(partition);
    return true;
  }

  /** Counts a read that has started, and stores its result in the partition. */
  track(partition: P, { baseOffset, reading }: DiskRead): void {
    const { isAttached, onReady, onFailed } = this.#options;
    partition.isReading = true;
    partition.isCold = true;
    this.#count += 1;
    const settle = (ready: AttachState["ready"]): void => {
      this.#count -= 1;
      partition.isReading = false;
      partition.ready = ready;
      this.#resumeParked();
      if (isAttached(partition)) onReady(partition);
    };
    reading.then(settle, (error: unknown) => {
      const reason = asStorageError(error).message;
      settle(null);
      if (!isAttached(partition)) return;
      const message = `Cannot read ${partition.followers.name} at offset ${baseOffset}: ${reason}`;
      onFailed(partition, { error: "KAFKA_STORAGE_ERROR", message });
    });
  }

  #resumeParked(): void {
    const partition = this.#parked.shift();
    if (partition === undefined) return;
    partition.isReading = false;
    if (this.#options.isAttached(partition)) this.#options.onReady(partition);
    else this.#resumeParked();
  }
}
