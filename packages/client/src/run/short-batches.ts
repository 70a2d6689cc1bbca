import type { Clock, Timer, Timers } from "@sordini/base";
import type { FetchedRecord } from "../consumer/record.ts";
import { copiedRecordOverheadBytes, heldRecordOverheadBytes } from "../limits.ts";
import type { Backlog, Task } from "./backlog.ts";

export interface ShortBatchesOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly minRecords: number;
  readonly maxDelayMs: number;
  /** The memory for the short batches of all partitions. */
  readonly bytesMax: number;
  /** Called when a batch should no longer wait. It must lead to `resume`. */
  readonly onDue: (backlog: Backlog) => void;
}

/** The records of a task so far, and their decompressed size. */
export interface Gathered {
  readonly records: FetchedRecord[];
  bytes: number;
}

interface ShortBatch extends Gathered {
  readonly task: Task;
  /** This counts whole fetched batches, because one record keeps all of its batch in memory. */
  memoryBytes: number;
  readonly timer: Timer;
  isDue: boolean;
  isWaiting: boolean;
}

/**
 * Holds the batches of `runBatches` that have fewer than `minRecords`. Such a task occupies no
 * slot. It is handed out again whenever its partition changes, and then either waits on or starts.
 * Its work stays open, so nothing from its first record on is committed.
 */
export class ShortBatches {
  readonly #options: ShortBatchesOptions;
  readonly #batches = new Map<Backlog, ShortBatch>();
  #memoryBytes = 0;

  constructor(options: ShortBatchesOptions) {
    this.#options = options;
  }

  /** Adds the backlog's records to the task. Returns true if it must wait for more. */
  hold(task: Task, taskBytesMax: number): boolean {
    const { minRecords, bytesMax } = this.#options;
    const { backlog } = task;
    const known = this.#batches.get(backlog);
    const batch = known ?? this.#begin(task);
    const isShort = () => batch.records.length < minRecords && batch.bytes < taskBytesMax;
    let addedBytes = known === undefined ? task.batch.bytes : backlog.bytes;
    if (addedBytes > 0) addedBytes += copiedRecordOverheadBytes;
    while (isShort()) {
      const next = backlog.extend(task);
      if (next === null) break;
      batch.records.push(next.record);
      batch.bytes += next.bytes;
      addedBytes += heldRecordOverheadBytes;
    }
    batch.memoryBytes += addedBytes;
    this.#memoryBytes += addedBytes;
    // Records that are still unread have another leader epoch.
    const canGrow =
      !backlog.hasUnread && !isAtEnd(backlog) && task.round === backlog.ownership.round;
    batch.isWaiting = isShort() && canGrow && !batch.isDue && this.#memoryBytes < bytesMax;
    return batch.isWaiting;
  }

  /** Lets the backlog hand out its waiting task again, if it has one. */
  resume(backlog: Backlog): void {
    const batch = this.#batches.get(backlog);
    if (!batch?.isWaiting) return;
    batch.isWaiting = false;
    backlog.putBack(batch.task);
  }

  /** Ends the wait of the partitions that have reached their end, which may be a marker. */
  endFinished(): void {
    for (const [backlog, { isWaiting }] of this.#batches) {
      if (isWaiting && isAtEnd(backlog)) this.#options.onDue(backlog);
    }
  }

  /** Forgets the backlog's batch, and returns its records. */
  remove(backlog: Backlog): Gathered | undefined {
    const batch = this.#batches.get(backlog);
    this.#batches.delete(backlog);
    this.#memoryBytes -= batch?.memoryBytes ?? 0;
    batch?.timer.cancel();
    return batch;
  }

  close(): void {
    for (const backlog of this.#batches.keys()) this.remove(backlog);
  }

  #begin(task: Task): ShortBatch {
    const { clock, timers, maxDelayMs, onDue } = this.#options;
    const { backlog } = task;
    // The first record may already have waited for the partition's previous batch, or for a slot.
    const delayMs = Math.max(0, backlog.addedAtMs + maxDelayMs - clock.monotonicMs());
    const batch: ShortBatch = {
      task,
      records: [task.record],
      bytes: task.batch.records.bytesPerRecord,
      memoryBytes: 0,
      isDue: delayMs === 0,
      isWaiting: false,
      timer: timers.after(delayMs, () => {
        batch.isDue = true;
        onDue(backlog);
      }),
    };
    this.#batches.set(backlog, batch);
    return batch;
  }
}

function isAtEnd({ ownership: { assigned } }: Backlog): boolean {
  return assigned.position >= assigned.endOffset;
}
