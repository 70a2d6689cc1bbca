import type { Millis, Timer } from "@sordini/base";
import { ObjectStoreError } from "../format/index.ts";
import { asStorageError } from "@sordini/storage";
import type { RemoteContext } from "../context.ts";
import type { PartitionUploader } from "./partition-uploader.ts";
import type { StoreOwnership } from "../ownership/store-ownership.ts";

/** A slot is a quarter of `objectBytes`, so that 4 full objects or 16 small ones are in flight. */
const slotsPerObject = 4;
const slotsMax = 16;
const errorLogIntervalMs = 60_000;

/** Runs the uploads of a broker in round-robin order. Unchanged partitions cost nothing. */
export class UploadQueue {
  readonly counts = { uploadedBytes: 0, failedUploads: 0 };
  /** The partitions that may be behind, with the time before which they must not run. */
  readonly #watched = new Map<PartitionUploader, Millis>();
  readonly #due = new Set<PartitionUploader>();
  /** The due partitions that run first, because a deletion waits for them. */
  readonly #urgent = new Set<PartitionUploader>();
  readonly #running = new Set<PartitionUploader>();
  readonly #context: RemoteContext;
  readonly #ownership: StoreOwnership;
  #freeSlots = slotsMax;
  #timer: Timer | null = null;
  #loggedAtMs = -Infinity;

  constructor(context: RemoteContext, ownership: StoreOwnership) {
    this.#context = context;
    this.#ownership = ownership;
  }

  get watched(): Iterable<PartitionUploader> {
    return this.#watched.keys();
  }

  /** Notes that a partition has changed. It is called for every commit, so it does little. */
  watch(uploader: PartitionUploader): void {
    if (this.#watched.has(uploader)) return;
    this.#watched.set(uploader, -Infinity);
    this.#scheduleCheck();
  }

  remove(uploader: PartitionUploader): void {
    this.#watched.delete(uploader);
    this.#due.delete(uploader);
    this.#urgent.delete(uploader);
    if (this.#watched.size > 0) return;
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Queues the next step of a watched partition, if it is due. */
  check(uploader: PartitionUploader): void {
    const notBeforeMs = this.#watched.get(uploader);
    if (notBeforeMs === undefined) return;
    const { isVerified } = this.#ownership;
    this.#settleCuts(uploader);
    if (this.#running.has(uploader) || this.#due.has(uploader)) return;
    const state = uploader.poll();
    if (state === "idle") this.remove(uploader);
    if (state !== "due" || !isVerified || this.#context.clock.monotonicMs() < notBeforeMs) return;
    this.#due.add(uploader);
    this.#startSteps();
  }

  /** Moves a partition that is due to the front of the queue. */
  prioritize(uploader: PartitionUploader): void {
    if (this.#due.has(uploader)) this.#urgent.add(uploader);
  }

  #settleCuts({ cuts, isConsistent, remote }: PartitionUploader): void {
    cuts.settle({ isCopyUsable: this.#ownership.isVerified && isConsistent && remote.isCurrent });
  }

  #scheduleCheck(): void {
    this.#timer ??= this.#context.timers.after(this.#context.limits.uploadCheckMs, () => {
      this.#timer = null;
      for (const uploader of this.watched) this.check(uploader);
      if (this.#watched.size > 0) this.#scheduleCheck();
    });
  }

  #startSteps(): void {
    for (;;) {
      const [uploader] = this.#urgent.size > 0 ? this.#urgent : this.#due;
      if (uploader === undefined) return;
      // The size is an estimate, so a single slot must have space to spare.
      const isSmall = 2 * uploader.pendingBytes < this.#context.limits.objectBytes / slotsPerObject;
      const slots = isSmall ? 1 : slotsPerObject;
      if (slots > this.#freeSlots) return;
      this.#due.delete(uploader);
      this.#urgent.delete(uploader);
      if (this.#ownership.isVerified) void this.#run(uploader, slots);
    }
  }

  async #run(uploader: PartitionUploader, slots: number): Promise<void> {
    const bytesMax = Math.ceil((this.#context.limits.objectBytes * slots) / slotsPerObject);
    this.#running.add(uploader);
    this.#freeSlots -= slots;
    let sizeBytes = 0;
    try {
      sizeBytes = await uploader.upload(bytesMax);
      uploader.error = null;
    } catch (error) {
      this.#onError(uploader, error instanceof ObjectStoreError ? error : asStorageError(error));
    }
    this.#freeSlots += slots;
    this.#startSteps();
    await uploader.commit();
    this.#running.delete(uploader);
    // A step without records waits for the next check, so that it cannot spin.
    if (sizeBytes === 0) return this.#settleCuts(uploader);
    this.counts.uploadedBytes += sizeBytes;
    this.check(uploader);
  }

  #onError(uploader: PartitionUploader, { message }: Error): void {
    if (!this.#watched.has(uploader)) return;
    const { clock, limits, log } = this.#context;
    const nowMs = clock.monotonicMs();
    uploader.error = message;
    this.counts.failedUploads += 1;
    this.#watched.set(uploader, nowMs + limits.retryMs);
    if (nowMs - this.#loggedAtMs < errorLogIntervalMs) return;
    this.#loggedAtMs = nowMs;
    const fields = { partition: uploader.remote.leader.name, reason: message };
    log.warn("Failed to upload to the object store; retrying", fields);
  }
}
