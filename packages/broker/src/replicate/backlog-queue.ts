import type { Clock } from "@sordini/base";
import { partitionPushBytesMax, replicationWindowBytesMax } from "../limits.ts";
import { PushWindow } from "./push-window.ts";

/**
 * The partitions of one replication stream that catch up without a throttle. They share a window,
 * and wait here while it is full.
 */
export class BacklogQueue<Partition> {
  readonly window: PushWindow<Partition>;
  readonly #waiting = new Set<Partition>();
  /** The partitions whose next push is being read. Each reserves a whole push in the window. */
  readonly #reading = new Set<Partition>();

  constructor(clock: Clock) {
    this.window = new PushWindow(clock, replicationWindowBytesMax);
  }

  /** Whether a waiting partition may push now. */
  get hasNext(): boolean {
    return this.#waiting.size > 0 && this.#isOpen;
  }

  get #isOpen(): boolean {
    return this.window.freeBytes > this.#reading.size * partitionPushBytesMax;
  }

  isWaiting(partition: Partition): boolean {
    return this.#waiting.has(partition);
  }

  /** Removes and returns the partition that has waited longest, if it may push now. */
  shift(): Partition | undefined {
    if (!this.hasNext) return undefined;
    const [first] = this.#waiting;
    this.#waiting.delete(first as Partition);
    return first;
  }

  /** Returns true if the partition may push now. Otherwise it waits until `shift` returns it. */
  admit(partition: Partition): boolean {
    if (this.#reading.delete(partition) || this.#isOpen) return true;
    this.#waiting.add(partition);
    return false;
  }

  /** Keeps an admitted partition's part of the window until its disk read has ended. */
  reserve(partition: Partition): void {
    this.#reading.add(partition);
  }

  /** Ends the wait or the reservation of a partition that no longer uses the window. */
  release(partition: Partition): void {
    this.#waiting.delete(partition);
    this.#reading.delete(partition);
  }
}
