import type { Clock, Timer, Timers } from "@sordini/base";
import type { OpenBatch } from "../consumer/open-batch.ts";
import type { RecordBuffer } from "../consumer/record-buffer.ts";
import { copiedRecordOverheadBytes, heldRecordOverheadBytes } from "../limits.ts";
import type { Backlog, Gathered, Task } from "./backlog.ts";
import type { BatchSettings } from "./settings.ts";

export interface GathererOptions extends BatchSettings {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly buffer: RecordBuffer;
  /** The memory for the short batches of all partitions. */
  readonly bytesMax: number;
  /** Called when a short batch should no longer wait. */
  readonly onDue: (backlog: Backlog) => void;
}

interface Gathering extends Gathered {
  readonly task: Task;
  /** The batch of the latest record. */
  batch: OpenBatch;
  /** This counts whole fetched batches, because one record keeps all of its batch in memory. */
  memoryBytes: number;
  /** The part of `memoryBytes` that is included in the total. */
  countedBytes: number;
  timer: Timer | null;
  isDue: boolean;
}

/**
 * Extends each task of `runBatches` with the buffered records that follow it. A batch with fewer
 * than `minRecords` waits here without a slot, and grows at each turn of its partition. Its work
 * stays open, so nothing from its first record on is committed.
 */
export class Gatherer {
  readonly #options: GathererOptions;
  readonly #short = new Map<Backlog, Gathering>();
  #memoryBytes = 0;

  constructor(options: GathererOptions) {
    this.#options = options;
  }

  /** Returns a task that may start now, or null. */
  take(backlog: Backlog, taskBytesMax: number): Task | null {
    let gathering = this.#short.get(backlog);
    if (gathering === undefined) {
      const task = backlog.take();
      if (task === null || task.gathered !== null) return task;
      gathering = begin(task);
    }
    const canGrow = this.#extend(gathering, taskBytesMax);
    if (canGrow && this.#holdIfShort(gathering)) return null;
    this.remove(backlog);
    const { task, records, bytes, leaderEpoch } = gathering;
    task.gathered = { records, bytes, leaderEpoch };
    return task;
  }

  /** Forgets the backlog's short batch. */
  remove(backlog: Backlog): void {
    const gathering = this.#short.get(backlog);
    this.#short.delete(backlog);
    this.#memoryBytes -= gathering?.countedBytes ?? 0;
    gathering?.timer?.cancel();
  }

  /** Adds the buffered records. Returns false if no later record could be added either. */
  #extend(gathering: Gathering, taskBytesMax: number): boolean {
    const { buffer, maxRecords } = this.#options;
    const { task, records } = gathering;
    const { assigned, round } = task.work.ownership;
    if (task.round !== round) return false;
    while (records.length < maxRecords && gathering.bytes < taskBytesMax) {
      const batch = buffer.open(assigned);
      if (batch === null) return assigned.position < assigned.endOffset;
      if (batch !== gathering.batch) {
        if (batch.fetched.leaderEpoch !== gathering.leaderEpoch) return false;
        gathering.batch = batch;
        gathering.memoryBytes += batch.bytes + copiedRecordOverheadBytes;
      }
      const record = buffer.read(assigned, batch);
      if (record === null) continue;
      records.push(record);
      task.work.nextOffset = record.offset + 1;
      gathering.bytes += batch.records.bytesPerRecord;
      gathering.memoryBytes += heldRecordOverheadBytes;
    }
    return false;
  }

  #holdIfShort(gathering: Gathering): boolean {
    const { clock, timers, minRecords, maxDelayMs, bytesMax, onDue } = this.#options;
    const { task, records, memoryBytes, countedBytes } = gathering;
    const totalBytes = this.#memoryBytes + memoryBytes - countedBytes;
    if (records.length >= minRecords || gathering.isDue || totalBytes >= bytesMax) return false;
    // The first record may already have waited for the partition's previous batch, or for a slot.
    const delayMs = (task.batch as OpenBatch).fetchedAtMs + maxDelayMs - clock.monotonicMs();
    if (delayMs <= 0) return false;
    gathering.timer ??= timers.after(delayMs, () => {
      gathering.isDue = true;
      onDue(task.backlog);
    });
    gathering.countedBytes = memoryBytes;
    this.#memoryBytes = totalBytes;
    this.#short.set(task.backlog, gathering);
    return true;
  }
}

function begin(task: Task): Gathering {
  const batch = task.batch as OpenBatch;
  return {
    task,
    batch,
    records: [task.record],
    leaderEpoch: batch.fetched.leaderEpoch,
    bytes: batch.records.bytesPerRecord,
    memoryBytes: batch.bytes + copiedRecordOverheadBytes,
    countedBytes: 0,
    timer: null,
    isDue: false,
  };
}
