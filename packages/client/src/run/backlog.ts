import { Fifo } from "@sordini/base";
import type { FetchedBatch, FetchedRecord } from "../consumer/record.ts";
import type { Claim, Work } from "../group/claim.ts";
import { openRecordsMax } from "../limits.ts";
import type { RunSettings } from "./settings.ts";

export interface Task {
  readonly record: FetchedRecord;
  readonly work: Work;
  /** Tasks with the same order key run sequentially. Null means that there is no ordering. */
  readonly orderKey: string | null;
  readonly round: number;
}

interface QueuedBatch {
  readonly bytes: number;
  readonly records: Iterator<FetchedRecord, undefined>;
  /** The offset after the markers and aborted batches that follow this batch, if any do. */
  skipTo: number | null;
}

/** Holds one partition's records that are waiting for a handler, and enforces their order. */
export class Backlog {
  readonly claim: Claim;
  /** The size of the batches that still have records. */
  bytes = 0;
  readonly #orderBy: RunSettings["orderBy"];
  readonly #batches = new Fifo<QueuedBatch>();
  /** For each order key with a running or ready task, the tasks that are queued behind it. */
  readonly #queuesByKey = new Map<string, Fifo<Task>>();
  readonly #ready = new Fifo<Task>();
  #round: number;

  constructor(claim: Claim, orderBy: RunSettings["orderBy"]) {
    this.claim = claim;
    this.#orderBy = orderBy;
    this.#round = claim.round;
  }

  /** False while tasks from before a seek remain, because they still block their order keys. */
  get isEmpty(): boolean {
    return this.#batches.length === 0 && this.claim.openCount === 0 && this.#queuesByKey.size === 0;
  }

  add(batch: FetchedBatch): void {
    this.#forgetIfMoved();
    const bytes = batch.uncompressedBytes;
    this.#batches.push({ bytes, records: batch[Symbol.iterator](), skipTo: null });
    this.bytes += bytes;
  }

  /** Moves the claim to `offset` once all records that were added before are finished. */
  skipTo(offset: number): void {
    this.#forgetIfMoved();
    const { last } = this.#batches;
    if (last === undefined) this.claim.skipTo(offset);
    else last.skipTo = offset;
  }

  /** Returns a task that may start now, or null. Throws CORRUPT_MESSAGE for a corrupt batch. */
  take(): Task | null {
    this.#forgetIfMoved();
    for (let task = this.#ready.shift(); task !== undefined; task = this.#ready.shift()) {
      if (task.round === this.#round) return task;
      this.end(task);
    }
    const openMax = this.#orderBy === "partition" ? 1 : openRecordsMax;
    while (this.claim.openCount < openMax) {
      const task = this.#nextTask();
      if (task === null || task.orderKey === null) return task;
      const waiting = this.#queuesByKey.get(task.orderKey);
      if (waiting === undefined) {
        this.#queuesByKey.set(task.orderKey, new Fifo());
        return task;
      }
      waiting.push(task);
    }
    return null;
  }

  /** Unblocks the next task with the same order key. */
  end({ orderKey }: Task): void {
    if (orderKey === null) return;
    const next = this.#queuesByKey.get(orderKey)?.shift();
    if (next === undefined) this.#queuesByKey.delete(orderKey);
    else this.#ready.push(next);
  }

  #nextTask(): Task | null {
    for (let batch = this.#batches.first; batch !== undefined; batch = this.#batches.first) {
      const { value: record } = batch.records.next();
      if (record !== undefined) {
        const work = this.claim.open({ offset: record.offset, nextOffset: record.offset + 1 });
        return { record, work, orderKey: this.#orderKeyOf(record), round: this.#round };
      }
      this.#batches.shift();
      this.bytes -= batch.bytes;
      if (batch.skipTo !== null) this.claim.skipTo(batch.skipTo);
    }
    return null;
  }

  #orderKeyOf(record: FetchedRecord): string | null {
    if (this.#orderBy === "partition") return "";
    const key = record.rawKey;
    return key && Buffer.from(key.buffer, key.byteOffset, key.length).toString("latin1");
  }

  #forgetIfMoved(): void {
    if (this.#round === this.claim.round) return;
    this.#round = this.claim.round;
    this.#batches.drain();
    this.bytes = 0;
  }
}
