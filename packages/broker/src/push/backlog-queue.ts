import type { Clock } from "@sordini/base";
import { partitionPushBytesMax, replicationWindowBytesMax } from "../limits.ts";
import { PushWindow, type PushWindowLimits } from "./push-window.ts";

/** Even without a queue, a push may have to wait for the follower's previous sync and its own. */
export const backlogLimits: PushWindowLimits = {
  bytesMax: () => replicationWindowBytesMax,
  slowdownMax: 2,
};

/**
 * The partitions of one replication stream that catch up without a throttle. They share a window,
 * and wait here for space in it and for a background time slice.
 */
export class BacklogQueue<Partition> {
  readonly window: PushWindow<Partition>;
  readonly #waiting = new Set<Partition>();
  /** The partitions whose next push is being read. Each reserves a whole push in the window. */
  readonly #reading = new Set<Partition>();
  /** The members of `#reading` whose read has ended. */
  readonly #ready = new Set<Partition>();

  constructor(clock: Clock) {
    this.window = new PushWindow(clock, backlogLimits);
  }

  /** Whether a waiting partition may push now. */
  get hasNext(): boolean {
    return this.#ready.size > 0 || (this.#waiting.size > 0 && this.#isOpen);
  }

  get #isOpen(): boolean {
    return this.window.freeBytes > this.#reading.size * partitionPushBytesMax;
  }

  isWaiting(partition: Partition): boolean {
    return this.#waiting.has(partition) || this.#ready.has(partition);
  }

  /** Lets the partition wait until `shift` returns it. */
  add(partition: Partition): void {
    (this.#reading.has(partition) ? this.#ready : this.#waiting).add(partition);
  }

  /** Removes and returns the partition that has waited longest among those that may push now. */
  shift(): Partition | undefined {
    if (!this.hasNext) return undefined;
    const [first] = this.#ready.size > 0 ? this.#ready : this.#waiting;
    this.release(first as Partition);
    return first;
  }

  /** Keeps a partition's part of the window until its disk read has ended. */
  reserve(partition: Partition): void {
    this.#reading.add(partition);
  }

  /** Ends the wait or the reservation of a partition that no longer uses the window. */
  release(partition: Partition): void {
    this.#waiting.delete(partition);
    this.#reading.delete(partition);
    this.#ready.delete(partition);
  }
}
